/*
 * A long cable between two TUN devices, for kernels without netem. It passes IP packets, so TCP's handshake, slow start
 * and windows meet the delay as on a real link. The kernel hands over many segments as one packet, which keeps the
 * cost low.
 *
 * Usage: relay DEVICE DEVICE DELAY_MS
 * Each line of input is the rate of each direction from now on, in bit/s, or 0 for no limit. The answer is a line with
 * the bytes of TCP payload and the turns of direction since the last line. The relay ends with its input.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <linux/virtio_net.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

struct packet {
  struct packet *next;
  double due;
  /* The length of the longest chain of packets, each sent after the one before had arrived, that ends with this one. */
  long turn;
  size_t length;
  unsigned char bytes[];
};

struct side {
  int device;
  /* The packets on their way from this side. The senders' windows limit their number, so none is dropped. */
  struct packet *first, *last;
  double busy_until;
  long turn_received;
};

/* Times are in seconds. Packets that are due within `batch` of each other leave together, which saves wake-ups. */
static const double batch = 0.0005;
static double delay, rate;
static long long payload_bytes;
static struct side sides[2];

static void fail(const char *what) {
  perror(what);
  exit(1);
}

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static int create_device(const char *name) {
  struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI | IFF_VNET_HDR};
  strncpy(request.ifr_name, name, IFNAMSIZ - 1);
  int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (device < 0) fail("/dev/net/tun");
  if (ioctl(device, TUNSETIFF, &request) < 0 || ioctl(device, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4) < 0) fail(name);
  return device;
}

static void enqueue(struct side *from, const unsigned char *bytes, size_t length) {
  struct virtio_net_hdr offload;
  memcpy(&offload, bytes, sizeof offload);
  const unsigned char *ip = bytes + sizeof offload, *tcp = ip + 4 * (ip[0] & 15);
  size_t ip_length = length - sizeof offload;
  int is_tcp = ip[0] >> 4 == 4 && ip[9] == 6;
  size_t headers = is_tcp ? (size_t)(tcp - ip) + 4 * (tcp[12] >> 4) : ip_length;
  size_t payload = ip_length - headers;
  size_t segments = offload.gso_size > 0 ? (payload + offload.gso_size - 1) / offload.gso_size : 1;
  int is_syn = is_tcp && (tcp[13] & 2);

  double time = now();
  if (from->busy_until < time) from->busy_until = time;
  if (rate > 0) from->busy_until += 8.0 * (payload + segments * headers) / rate;
  payload_bytes += payload;

  struct packet *packet = malloc(sizeof *packet + length);
  if (packet == NULL) fail("malloc");
  /* A bare acknowledgement is no turn: no program waits for it. */
  long turn = payload > 0 || is_syn ? from->turn_received + 1 : 0;
  *packet = (struct packet){.due = from->busy_until + delay, .turn = turn, .length = length};
  memcpy(packet->bytes, bytes, length);
  if (from->first == NULL) from->first = packet;
  else from->last->next = packet;
  from->last = packet;
}

static void receive(struct side *from) {
  static unsigned char bytes[1 << 17];
  ssize_t length;
  while ((length = read(from->device, bytes, sizeof bytes)) > 0) enqueue(from, bytes, length);
}

static void deliver(struct side *from, struct side *to) {
  while (from->first != NULL && from->first->due <= now() + batch) {
    struct packet *packet = from->first;
    from->first = packet->next;
    /* A device that is down loses the packet, as a cable would. */
    int has_arrived = write(to->device, packet->bytes, packet->length) > 0;
    if (has_arrived && packet->turn > to->turn_received) to->turn_received = packet->turn;
    free(packet);
  }
}

static void answer(void) {
  char line[64];
  if (fgets(line, sizeof line, stdin) == NULL) exit(0);
  rate = atof(line);
  long one = sides[0].turn_received, other = sides[1].turn_received;
  printf("%lld %ld\n", payload_bytes, one > other ? one : other);
  fflush(stdout);
  payload_bytes = 0;
  for (struct side *side = sides; side < sides + 2; side++) {
    side->turn_received = 0;
    for (struct packet *packet = side->first; packet != NULL; packet = packet->next) packet->turn = 0;
  }
}

static struct timespec until_next_packet(void) {
  double time = now(), wait = 60;
  for (struct side *side = sides; side < sides + 2; side++)
    if (side->first != NULL && side->first->due - time < wait) wait = side->first->due - time;
  if (wait < 0) wait = 0;
  return (struct timespec){.tv_sec = wait, .tv_nsec = (wait - (long)wait) * 1e9};
}

int main(int count, char **arguments) {
  if (count != 4) {
    fputs("usage: relay DEVICE DEVICE DELAY_MS\n", stderr);
    return 2;
  }
  for (int side = 0; side < 2; side++) sides[side].device = create_device(arguments[1 + side]);
  delay = atof(arguments[3]) / 1000;
  struct pollfd inputs[] = {{sides[0].device, POLLIN, 0}, {sides[1].device, POLLIN, 0}, {STDIN_FILENO, POLLIN, 0}};
  for (;;) {
    struct timespec wait = until_next_packet();
    if (ppoll(inputs, 3, &wait, NULL) < 0) continue;
    /* A device has gone with its namespace. */
    if ((inputs[0].revents | inputs[1].revents) & POLLERR) return 0;
    for (int side = 0; side < 2; side++) {
      if (inputs[side].revents & POLLIN) receive(&sides[side]);
      deliver(&sides[side], &sides[1 - side]);
    }
    if (inputs[2].revents != 0) answer();
  }
}

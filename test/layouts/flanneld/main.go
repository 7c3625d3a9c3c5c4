// A stand-in for flanneld, with its settings and its start, and without a network. Flags win over FLANNELD_* variables,
// the certificate is read once, and the start waits while PREFIX/config is missing. Then it logs each new value of
// PREFIX/probe. It sends its one gRPC request by hand, so that it needs no module. etcd's HTTP gateway would not do, since
// it takes no user from a certificate.
package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

const pause = 300 * time.Millisecond

type options struct {
	etcdEndpoints, etcdPrefix, etcdKeyfile, etcdCertfile, etcdCAFile string
	ipMasq                                                           bool
}

func readOptions() options {
	var own options
	flag.StringVar(&own.etcdEndpoints, "etcd-endpoints", "http://127.0.0.1:4001,http://127.0.0.1:2379", "")
	flag.StringVar(&own.etcdPrefix, "etcd-prefix", "/coreos.com/network", "")
	flag.StringVar(&own.etcdKeyfile, "etcd-keyfile", "", "")
	flag.StringVar(&own.etcdCertfile, "etcd-certfile", "", "")
	flag.StringVar(&own.etcdCAFile, "etcd-cafile", "", "")
	flag.BoolVar(&own.ipMasq, "ip-masq", false, "")
	flag.Parse()
	given := map[string]bool{}
	flag.Visit(func(one *flag.Flag) { given[one.Name] = true })
	flag.VisitAll(func(one *flag.Flag) {
		value := os.Getenv("FLANNELD_" + strings.ToUpper(strings.ReplaceAll(one.Name, "-", "_")))
		if value != "" && !given[one.Name] {
			must(one.Value.Set(value))
		}
	})
	return own
}

func must(err error) {
	if err != nil {
		log.Fatal("Failed to create SubnetManager: ", err)
	}
}

type client struct {
	http      *http.Client
	endpoints []string
	current   int
}

func newClient(own options) *client {
	config := &tls.Config{}
	if own.etcdCAFile != "" {
		text, err := os.ReadFile(own.etcdCAFile)
		must(err)
		config.RootCAs = x509.NewCertPool()
		config.RootCAs.AppendCertsFromPEM(text)
	}
	if own.etcdCertfile != "" && own.etcdKeyfile != "" {
		pair, err := tls.LoadX509KeyPair(own.etcdCertfile, own.etcdKeyfile)
		must(err)
		config.Certificates = []tls.Certificate{pair}
		leaf, err := x509.ParseCertificate(pair.Certificate[0])
		must(err)
		log.Printf("Loaded the certificate %x", leaf.SerialNumber)
	}
	return &client{
		http:      &http.Client{Timeout: 3 * time.Second, Transport: &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true}},
		endpoints: strings.Split(own.etcdEndpoints, ","),
	}
}

func (etcd *client) getFrom(endpoint, key string) (string, error) {
	request := append(binary.AppendUvarint([]byte{1<<3 | 2}, uint64(len(key))), key...)
	framed := append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(request))), request...)
	answer, err := etcd.http.Post(endpoint+"/etcdserverpb.KV/Range", "application/grpc", bytes.NewReader(framed))
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		return "", err
	}
	if answer.Trailer.Get("Grpc-Status") != "0" || len(body) < 5 {
		why := answer.Header.Get("Grpc-Message") + answer.Trailer.Get("Grpc-Message")
		return "", fmt.Errorf("%s answers %s: %s", endpoint, answer.Status, why)
	}
	const kvs, value = 2, 5
	return string(field(field(body[5:], kvs), value)), nil
}

// field returns the first field with this number of a message that has only numbers and bytes, or else nil.
func field(message []byte, wanted uint64) []byte {
	for len(message) > 0 {
		tag, tagBytes := binary.Uvarint(message)
		number, numberBytes := binary.Uvarint(message[tagBytes:])
		message = message[tagBytes+numberBytes:]
		if tag&7 != 2 {
			continue
		}
		if tag>>3 == wanted {
			return message[:number]
		}
		message = message[number:]
	}
	return nil
}

// get waits until an endpoint answers. A missing key has the empty value.
func (etcd *client) get(key string) string {
	for {
		value, err := etcd.getFrom(etcd.endpoints[etcd.current], key)
		if err == nil {
			return value
		}
		log.Print(err)
		etcd.http.CloseIdleConnections()
		etcd.current = (etcd.current + 1) % len(etcd.endpoints)
		time.Sleep(pause)
	}
}

func notifySystemd() {
	if socket, err := net.Dial("unixgram", os.Getenv("NOTIFY_SOCKET")); err == nil {
		fmt.Fprint(socket, "READY=1")
		socket.Close()
	}
}

func main() {
	own := readOptions()
	log.Printf("CLI flags config: %+v", own)
	etcd := newClient(own)
	for etcd.get(own.etcdPrefix+"/config") == "" {
		log.Print("Couldn't fetch network config: flannel config not found in etcd store")
		time.Sleep(time.Second)
	}
	notifySystemd()
	for last := ""; ; time.Sleep(pause) {
		if value := etcd.get(own.etcdPrefix + "/probe"); value != last {
			log.Printf("Read %s/probe=%s", own.etcdPrefix, value)
			last = value
		}
	}
}

/** RPCs as ts-proto's generic definitions describe them. */
import { BinaryWriter } from "@bufbuild/protobuf/wire";
import { EtcdError } from "../cluster.ts";
import type { DeepPartial } from "../proto/rpc.ts";
import { grpcStatus } from "./status.ts";

export interface Codec<T> {
  encode(message: T, writer?: BinaryWriter): { finish(): Uint8Array };
  decode(bytes: Uint8Array): T;
}

export interface Method<Request, Response> {
  /** /package.Service/Method. */
  readonly path: string;
  readonly request: Codec<Request>;
  readonly response: Codec<Response>;
}

export interface Definition<Request, Response> {
  readonly name: string;
  readonly requestType: Codec<Request> & { create(fields?: DeepPartial<Request>): Request };
  readonly responseType: Codec<Response>;
}

/** The method of a generated service definition. */
export function methodOf<Request, Response>(
  service: { readonly fullName: string },
  definition: Definition<Request, Response>,
): Method<Request, Response> {
  return {
    path: `/${service.fullName}/${definition.name}`,
    request: definition.requestType,
    response: definition.responseType,
  };
}

/** A new writer allocates its buffer again each time that a message outgrows it. */
let writer = new BinaryWriter();

export function encode<T>(codec: Codec<T>, message: T): Uint8Array {
  try {
    return codec.encode(message, writer).finish();
  } catch (error) {
    writer = new BinaryWriter();
    throw error;
  }
}

/** @throws EtcdError with status INTERNAL when the bytes are not such a message. */
export function decode<T>(codec: Codec<T>, bytes: Uint8Array): T {
  try {
    return codec.decode(bytes);
  } catch (error) {
    throw new EtcdError("status", "the server sent a message that cannot be decoded", grpcStatus.INTERNAL, error);
  }
}

// The type of each answer, found from the address of its request in the server's OpenAPI document.
import type { Answer, Method, Path } from '../../../typescript/src/types';

type WithoutQuery<Address extends string> = Address extends `${infer Before}?${string}` ? Before : Address;

type FitsPart<Part, Pattern> = Pattern extends `{${string}}` ? true : Part extends Pattern ? true : false;

/** Compares part by part. In the route, a part in braces stands for any value. */
type Fits<Address, Route> = Route extends `${infer Pattern}/${infer OtherPatterns}`
  ? Address extends `${infer Part}/${infer OtherParts}`
    ? FitsPart<Part, Pattern> extends true
      ? Fits<OtherParts, OtherPatterns>
      : false
    : false
  : Address extends `${string}/${string}`
    ? false
    : FitsPart<Address, Route>;

/** A route without braces comes first, as on the server: `/v1/orders/preview` names no order. */
type RouteOf<M extends Method, Address> =
  Address extends Path<M>
    ? Address
    : { [Route in Path<M>]: Fits<Address, Route> extends true ? Route : never }[Path<M>];

export type AnswerTo<M extends Method, Address extends string> = Answer<M, RouteOf<M, WithoutQuery<Address>> & Path<M>>;

/** An address that the server has a route for. Any other does not compile. */
export type Known<M extends Method, Address extends string> = [RouteOf<M, WithoutQuery<Address>>] extends [never]
  ? 'no such route'
  : Address;

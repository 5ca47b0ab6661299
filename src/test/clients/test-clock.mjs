// Gives a client the time of the tests, which differs from the machine's by HITO_SHIFT milliseconds.
const MachineDate = Date;
const now = () => MachineDate.now() + Number(process.env.HITO_SHIFT);

globalThis.Date = new Proxy(MachineDate, {
  construct: (target, values, subclass) => Reflect.construct(target, values.length > 0 ? values : [now()], subclass),
  get: (target, name) => (name === "now" ? now : target[name]),
});

// The entry point of embed.js, which defines <leader-election>. See docs/embedding.md.
import { LeaderElection } from "./element.js";

// `load` is both a method and an attribute. React and Vue assign to a property if one exists, which would replace the method.
const { load } = LeaderElection.prototype;
Object.defineProperty(LeaderElection.prototype, "load", {
  get: () => load,
  set(value) {
    this.setAttribute("load", value ?? "");
  },
});

if (!customElements.get("leader-election")) customElements.define("leader-election", LeaderElection);

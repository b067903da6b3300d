import conclave, { renderForSearch } from "conclave/markdown-it";

const base = "/handbook/";
// The scripts in package.json copy the web app to public/conclave/.
const site = `${base}conclave/`;

export default {
  title: "Elections",
  base,
  head: [["script", { src: `${site}embed.js`, defer: "" }]],
  themeConfig: { search: { provider: "local", options: { _render: renderForSearch } } },
  markdown: { config: (md) => md.use(conclave, { site }) },
  // Only needed if you also write the element as HTML.
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === "leader-election" } } },
};

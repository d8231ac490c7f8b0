import{l as n,p as s}from"./chunk-CGMUSXY2.js";import{a as r}from"./chunk-DT2EU6QP.js";import{E as e,Ja as o,i as t}from"./chunk-35HFKBLV.js";var d=()=>!!(e&&o.session&&!o.session.account)&&!o.session.scopes.includes("operator"),p=()=>!!o.session?.address&&s()===n,a,f=()=>a??=r(import("./play-join-253R67V4.js")).catch(i=>{throw a=void 0,i});function h(){return e?t`<p class="play-notice">
    <b>Play money.</b> Nobody can buy or cash out ${e}.
    ${p()?t`<a href="/account">Only this browser has your key.</a>`:""}
  </p>`:""}export{d as a,p as b,f as c,h as d};

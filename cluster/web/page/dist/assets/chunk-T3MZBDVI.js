import{l as n,p as s}from"./chunk-6C6O3FD6.js";import{b as r}from"./chunk-EYSWTGEH.js";import{F as e,Ka as o,i as t}from"./chunk-LBEBO2O2.js";var d=()=>!!(e&&o.session&&!o.session.account)&&!o.session.scopes.includes("operator"),p=()=>!!o.session?.address&&s()===n,a,f=()=>a??=r(import("./play-join-ZFCT7MHV.js")).catch(i=>{throw a=void 0,i});function h(){return e?t`<p class="play-notice">
    <b>Play money.</b> Nobody can buy or cash out ${e}.
    ${p()?t`<a href="/account">Only this browser has your key.</a>`:""}
  </p>`:""}export{d as a,p as b,f as c,h as d};

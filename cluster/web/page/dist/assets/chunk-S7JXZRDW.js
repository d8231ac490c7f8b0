import{m as r,r as n,v as s}from"./chunk-22JW2IEE.js";import{c as o}from"./chunk-TDMC75YQ.js";import{T as e,i as t}from"./chunk-5PQNY5ZP.js";var d=()=>!!(e&&o.session&&!o.session.account)&&!o.session.scopes.includes("operator"),p=()=>!!o.session?.address&&s()===n,a,f=()=>a??=r(import("./play-join-3PWRTZAJ.js")).catch(i=>{throw a=void 0,i});function h(){return e?t`<p class="play-notice">
    <b>Play money.</b> Nobody can buy or cash out ${e}.
    ${p()?t`<a href="/account">Only this browser has your key.</a>`:""}
  </p>`:""}export{d as a,p as b,f as c,h as d};

import{g as s,l as a,p as i}from"./chunk-4RINGGLB.js";import{c as o}from"./chunk-DIKIV4VE.js";import{O as t,c as r}from"./chunk-P5E4SSGA.js";import{g as n,h as e}from"./chunk-3X76MOMO.js";var g=()=>!!(t&&o.session&&!o.session.account)&&!o.session.scopes.includes("operator"),m=()=>!!o.session?.address&&i()===a,p,x=()=>p??=s(import("./play-join-JHK2AIR3.js")).catch(l=>{throw p=void 0,l});function $(){return t?r`<p class="play-notice">
    <b>${e("Play money.")}</b> ${e(n`Nobody can buy or cash out ${t}.`)}
    ${m()?r`<a href="/account">${e("Only this browser has your key.")}</a>`:""}
  </p>`:""}export{g as a,m as b,x as c,$ as d};

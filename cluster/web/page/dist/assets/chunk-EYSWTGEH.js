import{a as i}from"./chunk-SSWG2F2R.js";import{ea as a,i as r}from"./chunk-LBEBO2O2.js";var s="A part of this page did not load. Load the page again.",e=new Map,l=!1,d=t=>t.catch(o=>{throw l=!0,a(),new Error(s,{cause:o})});function m(t,o,n){return e.has(t)||(e.set(t,"loading"),d(o()).then(()=>e.set(t,"loaded"),()=>e.set(t,"failed")).finally(a)),e.get(t)==="loaded"?n():e.get(t)==="loading"?i(1):""}var f=()=>l?r`<div class="panel">
        <p><b>A part of this page did not load</b> There is a new version, or the connection broke.</p>
        <button class="main" @click=${()=>location.reload()}>Reload</button>
      </div>`:"";export{s as a,d as b,m as c,f as d};

import{c as p}from"./chunk-EYSWTGEH.js";import{a as i,b as l}from"./chunk-SSWG2F2R.js";import{F as a,Ka as n,i as e,w as m}from"./chunk-LBEBO2O2.js";var s=()=>a&&n.session?.csrf_token||"",o=new l(async()=>s()?m("/v1/moderation"):{role:"member"}),d;function g(){return d!==s()&&(d=s(),o.value=void 0,o.start()),o.value?.role??"member"}var t=()=>g()!=="member",c=r=>p("moderator",()=>import("./moderator-page-EJAY3BGR.js"),r),v=()=>t()?e`<span class="far"><a href="/moderate">Moderate</a></span>`:"",k=()=>t()?e`<p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/moderate">Moderate</a>
      </p>`:"",O=(r,u,f)=>t()?c(()=>e`<question-tools .about=${r} .market=${u} @changed=${f}></question-tools>`):"",T={moderate:()=>t()?c(()=>e`<moderator-page></moderator-page>`):n.session?o.show(()=>e`<h1>Only for moderators</h1>
          <p>
            ${a?"Log in, or ask the founder to appoint you.":"Only an exchange with play money has them."}
          </p>`):i(1)};export{g as a,t as b,v as c,k as d,O as e,T as f};

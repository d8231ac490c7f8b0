import{o as k}from"./chunk-CTVSU7OO.js";import"./chunk-4RINGGLB.js";import"./chunk-DIKIV4VE.js";import{a as h,b as f,c as i}from"./chunk-7PSHVWQZ.js";import"./chunk-IBJBJN4F.js";import{G as d,L as y,N as _,T as v,c as e,j as $,ja as T,t as w}from"./chunk-P5E4SSGA.js";import{a as r,b as p,c as b,i as n}from"./chunk-3X76MOMO.js";var C=700,g=a=>`${a<10?_(a,1):v(a)} ms`,l,s=class extends w{constructor(){super(...arguments);this.address="";this.trouble="";b(this,l,async()=>{try{this.cluster=await d("POST",`${this.address}/kill-leader`,n.demoToken)}catch(o){this.trouble=y(o)}})}async firstUpdated(){for(;this.isConnected;)document.hidden||(this.cluster=await d("GET",`${this.address}/cluster`,n.demoToken).catch(()=>{}),this.trouble=this.cluster?"":`the demo does not answer at ${this.address}`),await $(this.trouble?5*C:C)}render(){let{nodes:o=[],latency_ms:u,failover:t,obstacle:m=""}=this.cluster??{},O=t?.pause_ms?e`<b>${g(t.pause_ms)}</b> pause`:"not timed";return e`<section aria-label="The servers of this demo">
      <ul class="nodes">
        ${o.map(({number:x,state:c})=>e`<li data-state=${c}><span class="far">Node</span> ${x} <small>${c}</small></li>`)}
      </ul>
      <p class="figures">
        <span>Order <span class="far">latency</span> <b>${u?g(u):"\u2013"}</b></span>
        <span role="status"
          >Last failover
          ${t?e`${O}<span class="far">, node ${t.old_leader} → ${t.new_leader} at ${T(t.time)}</span>`:e`<b>–</b>`}</span
        >
      </p>
      ${this.cluster&&!m&&!this.trouble?e`<button @click=${p(this,l)}>Kill the leader</button>`:e`<p class="obstacle">${k(this.trouble||m)}</p>`}
    </section>`}};l=new WeakMap,r([f({attribute:!1})],s.prototype,"address",2),r([i()],s.prototype,"cluster",2),r([i()],s.prototype,"trouble",2),s=r([h("demo-strip")],s);export{s as DemoStrip};

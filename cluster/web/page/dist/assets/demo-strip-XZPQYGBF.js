import{B as y,D as _,Hb as k,K as v,Z as T,a as e,d as h,e as f,f as i,i as $,n as w,v as d}from"./chunk-V7LE6ZEI.js";import{a as r,b as p,c as b,i as n}from"./chunk-QR4VDYGK.js";var C=700,g=a=>`${a<10?_(a,1):v(a)} ms`,l,s=class extends w{constructor(){super(...arguments);this.address="";this.trouble="";b(this,l,async()=>{try{this.cluster=await d("POST",`${this.address}/kill-leader`,n.demoToken)}catch(o){this.trouble=y(o)}})}async firstUpdated(){for(;this.isConnected;)document.hidden||(this.cluster=await d("GET",`${this.address}/cluster`,n.demoToken).catch(()=>{}),this.trouble=this.cluster?"":`the demo does not answer at ${this.address}`),await $(this.trouble?5*C:C)}render(){let{nodes:o=[],latency_ms:m,failover:t,obstacle:u=""}=this.cluster??{},O=t?.pause_ms?e`<b>${g(t.pause_ms)}</b> pause`:"not timed";return e`<section aria-label="The servers of this demo">
      <ul class="nodes">
        ${o.map(({number:x,state:c})=>e`<li data-state=${c}><span class="far">Node</span> ${x} <small>${c}</small></li>`)}
      </ul>
      <p class="figures">
        <span>Order <span class="far">latency</span> <b>${m?g(m):"\u2013"}</b></span>
        <span role="status"
          >Last failover
          ${t?e`${O}<span class="far">, node ${t.old_leader} → ${t.new_leader} at ${T(t.time)}</span>`:e`<b>–</b>`}</span
        >
      </p>
      ${this.cluster&&!u&&!this.trouble?e`<button @click=${p(this,l)}>Kill the leader</button>`:e`<p class="obstacle">${k(this.trouble||u)}</p>`}
    </section>`}};l=new WeakMap,r([f({attribute:!1})],s.prototype,"address",2),r([i()],s.prototype,"cluster",2),r([i()],s.prototype,"trouble",2),s=r([h("demo-strip")],s);export{s as DemoStrip};

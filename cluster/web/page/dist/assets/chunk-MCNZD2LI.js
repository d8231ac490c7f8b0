import{c as U}from"./chunk-DIKIV4VE.js";import{a as g,c as y}from"./chunk-7PSHVWQZ.js";import{b as q}from"./chunk-IBJBJN4F.js";import{E as k,I as C,L as R,c as u,f as Y,t as $,x}from"./chunk-P5E4SSGA.js";import{a as c,b as o,c as i,d as b,e as S,g as P,h as e}from"./chunk-3X76MOMO.js";var L="terms_not_accepted",T={country_blocked:e("You can\u2019t buy or deposit from your location."),country_unknown:e("We can\u2019t tell where you are, so you can\u2019t buy or deposit. A VPN or Tor can cause this."),network_blocked:e("You can\u2019t buy or deposit from this network."),on_break:e("You are taking a break, so you can\u2019t buy or deposit."),wallet_blocked:e("You can\u2019t buy or deposit with this wallet.")},_=r=>r in T,l="",G=()=>_(l)||l===L?l:"",d,p=class extends ${constructor(){super(...arguments);this.code="";i(this,d)}firstUpdated(){addEventListener("access-changed",()=>{b(this,d,void 0),this.requestUpdate()})}updated(){let s=U.session?.address;s!==o(this,d)&&(b(this,d,s),l="",k("/v1/access").then(({code:a})=>s===o(this,d)&&(l=this.code=a),()=>{}))}render(){return _(this.code)?u`<p class="restriction" role="status">
      ${u`<b>${T[this.code]}</b>`}
      ${e("You can still cancel orders, sell your shares and withdraw your cash.")}
    </p>`:Y}};d=new WeakMap,c([y()],p.prototype,"code",2),p=c([g("access-notice")],p);var m,h,f,w,v,V,n=class extends ${constructor(){super(...arguments);i(this,v);this.waits=!1;this.trouble="";this.closed=()=>{};i(this,m,!1);i(this,h,new q(()=>k("/v1/terms")));i(this,f,()=>this.querySelector("dialog").close());i(this,w,()=>{this.remove(),this.closed(o(this,m))})}firstUpdated(){this.querySelector("dialog").showModal(),o(this,h).start()}render(){return u`<dialog class="panel terms" aria-labelledby="terms" @close=${o(this,w)}>
      <div class="bar">
        <h2 id="terms">${e("Terms of use")}</h2>
        <button class="close" aria-label=${e("Close")} @click=${o(this,f)}>✕</button>
      </div>
      ${o(this,h).show(({version:s,text:a})=>u`<p class="soft">${e(P`Version ${s}. You need to accept them before you buy or deposit.`)}</p>
            <div
              class="text"
              role="region"
              aria-label=${e("Text of the terms")}
              tabindex="0"
              translate="yes"
              .textContent=${a}
            ></div>
            <button class="main" ?disabled=${this.waits} @click=${()=>S(this,v,V).call(this,s)}>
              ${e("I accept the terms")}
            </button>`)}
      <p class="soft" role="alert">${this.trouble}</p>
    </dialog>`}};m=new WeakMap,h=new WeakMap,f=new WeakMap,w=new WeakMap,v=new WeakSet,V=async function(s){this.waits=!0;try{await C("/v1/terms",{version:s}),b(this,m,!0),l="",o(this,f).call(this)}catch(a){let E=a instanceof x&&a.code==="terms_changed";this.trouble=E?e("The terms have just changed. Please read them again."):R(a),E&&await o(this,h).start()}this.waits=!1},c([y()],n.prototype,"waits",2),c([y()],n.prototype,"trouble",2),n=c([g("terms-dialog")],n);var B=()=>new Promise(r=>{let t=new n;t.closed=r,document.body.append(t)});async function H(r){try{return await r()}catch(t){if(!(t instanceof x))throw t;if(_(t.code))throw new Error(T[t.code]);if(t.code!==L)throw t;if(!await B())throw new Error(e("You have not accepted the terms. No money was moved."));return r()}}export{L as a,_ as b,G as c,B as d,H as e};

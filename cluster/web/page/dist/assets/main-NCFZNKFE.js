import{$ as Ou,A as B,Aa as qu,B as Gs,Ba as Bu,C as Ru,Ca as Mo,D as Js,Da as Fu,E as Ge,Ea as zu,F as Mu,Fa as $t,G as Te,Ga as Ao,H as fa,Ha as No,I as dt,Ia as ya,J as ma,Ja as ju,K as Cs,Ka as Ku,L as wr,La as Ui,M as ss,Ma as zt,N as ft,O as ga,P as _o,Q as ns,R as Oi,S as Ft,T as Au,U as xo,V as Nu,W as Ci,X as Ls,Y as Eo,Z as xn,_ as Pu,a as x,aa as Li,b as m,ba as Di,c as E,ca as Ii,d as I,da as Wi,e as $,ea as ba,f as vu,fa as En,g as wu,ga as Cu,h as $u,ha as Rn,i as d,ia as ys,j as Ai,ja as Ve,k as ku,ka as Lu,l as Os,la as rs,m as Su,ma as Du,n as Tu,na as Vi,o as To,oa as Mn,p as _u,pa as Qs,q as xu,qa as Iu,r as Ie,ra as te,s as Et,sa as Ro,t as Eu,ta as Wu,u as We,ua as k,v as Ni,va as Vu,w as Ks,wa as Uu,x as Ye,xa as Hu,y as _n,ya as Yu,z as Pi,za as $r}from"./chunk-5CDOOGB2.js";var se=t=>(r,e)=>{e!==void 0?e.addInitializer(()=>{customElements.define(t,r)}):customElements.define(t,r)};var tm={attribute:!0,type:String,converter:wu,reflect:!1,hasChanged:$u},sm=(t=tm,r,e)=>{let{kind:s,metadata:n}=e,o=globalThis.litPropertyMetadata.get(n);if(o===void 0&&globalThis.litPropertyMetadata.set(n,o=new Map),s==="setter"&&((t=Object.create(t)).wrapped=!0),o.set(e.name,t),s==="accessor"){let{name:l}=e;return{set(a){let u=r.get.call(this);r.set.call(this,a),this.requestUpdate(l,u,t,!0,a)},init(a){return a!==void 0&&this.C(l,void 0,t,a),a}}}if(s==="setter"){let{name:l}=e;return function(a){let u=this[l];r.call(this,a),this.requestUpdate(l,u,t,!0,a)}}throw Error("Unsupported decorator location: "+s)};function Ne(t){return(r,e)=>typeof e=="object"?sm(t,r,e):((s,n,o)=>{let l=n.hasOwnProperty(o);return n.constructor.createProperty(o,s),l?Object.getOwnPropertyDescriptor(n,o):void 0})(t,r,e)}function H(t){return Ne({...t,state:!0,attribute:!1})}var kr=t=>d`<div class="bars" role="status" aria-label="Loading">
    ${Array.from({length:t},()=>d`<span></span>`)}
  </div>`,qe=class{constructor(r){this.load=r}#e="";#s=!1;#t=0;get isKnown(){return this.value!==void 0&&!this.#s}async start(){let r=++this.#t;this.#e="";try{let e=await this.load();r===this.#t&&(this.value=e)}catch(e){r===this.#t&&(this.#e=Ye(e))}r===this.#t&&(this.#s=!!this.#e),Qs()}show(r,e=5){return this.#e?d`<div class="empty" role="alert">
        <p>This did not load. Your money and orders are safe.</p>
        <small>${this.#e}</small>
        <p><button type="button" @click=${()=>this.start()}>Try again</button></p>
      </div>`:this.value!==void 0?r(this.value):kr(e)}};var _r="terms_not_accepted",va={country_blocked:"You can\u2019t buy or deposit from your location.",country_unknown:"We can\u2019t tell where you are, so you can\u2019t buy or deposit. A VPN or Tor can cause this.",network_blocked:"You can\u2019t buy or deposit from this network.",wallet_blocked:"You can\u2019t buy or deposit with this wallet."},Bi=t=>t in va,Sr,Po=class extends te{constructor(){super(...arguments);this.code="";E(this,Sr)}updated(){let e=k.session?.address;e!==m(this,Sr)&&(I(this,Sr,e),Ie("/v1/access").then(({code:s})=>e===m(this,Sr)&&(this.code=s),()=>{}))}render(){return Bi(this.code)?d`<p class="restriction" role="status">
      <b>${va[this.code]}</b> You can still cancel orders, sell your shares and withdraw your cash.
    </p>`:Os}};Sr=new WeakMap,x([H()],Po.prototype,"code",2),Po=x([se("access-notice")],Po);var Oo,Tr,Co,Yi,qi,Gu,An=class extends te{constructor(){super(...arguments);E(this,qi);this.waits=!1;this.trouble="";this.closed=()=>{};E(this,Oo,!1);E(this,Tr,new qe(()=>Ie("/v1/terms")));E(this,Co,()=>this.querySelector("dialog").close());E(this,Yi,()=>{this.remove(),this.closed(m(this,Oo))})}firstUpdated(){this.querySelector("dialog").showModal(),m(this,Tr).start()}render(){return d`<dialog class="panel terms" aria-labelledby="terms" @close=${m(this,Yi)}>
      <div class="bar">
        <h2 id="terms">Terms of use</h2>
        <button class="close" aria-label="Close" @click=${m(this,Co)}>✕</button>
      </div>
      ${m(this,Tr).show(({version:e,text:s})=>d`<p class="soft">Version ${e}. You need to accept them before you buy or deposit.</p>
            <div class="text" role="region" aria-label="Text of the terms" tabindex="0" .textContent=${s}></div>
            <button class="main" ?disabled=${this.waits} @click=${()=>$(this,qi,Gu).call(this,e)}>
              I accept the terms
            </button>`)}
      <p class="soft" role="alert">${this.trouble}</p>
    </dialog>`}};Oo=new WeakMap,Tr=new WeakMap,Co=new WeakMap,Yi=new WeakMap,qi=new WeakSet,Gu=async function(e){this.waits=!0;try{await We("/v1/terms",{version:e}),I(this,Oo,!0),m(this,Co).call(this)}catch(s){let n=s instanceof To&&s.code==="terms_changed";this.trouble=n?"The terms have just changed. Please read them again.":Ye(s),n&&await m(this,Tr).start()}this.waits=!1},x([H()],An.prototype,"waits",2),x([H()],An.prototype,"trouble",2),An=x([se("terms-dialog")],An);var wa=()=>new Promise(t=>{let r=new An;r.closed=t,document.body.append(r)});async function Fi(t){try{return await t()}catch(r){if(!(r instanceof To))throw r;if(Bi(r.code))throw new Error(va[r.code]);if(r.code!==_r)throw r;if(!await wa())throw new Error("You have not accepted the terms. No money was moved.");return t()}}var Ju={ATTRIBUTE:1,CHILD:2,PROPERTY:3,BOOLEAN_ATTRIBUTE:4,EVENT:5,ELEMENT:6},zi=t=>(...r)=>({_$litDirective$:t,values:r}),xr=class{constructor(r){}get _$AU(){return this._$AM._$AU}_$AT(r,e,s){this._$Ct=r,this._$AM=e,this._$Ci=s}_$AS(r,e){return this.update(r,e)}update(r,e){return this.render(...e)}};var{I:nm}=Su,Qu=t=>t;var Zu=()=>document.createComment(""),Er=(t,r,e)=>{let s=t._$AA.parentNode,n=r===void 0?t._$AB:r._$AA;if(e===void 0){let o=s.insertBefore(Zu(),n),l=s.insertBefore(Zu(),n);e=new nm(o,l,t,t.options)}else{let o=e._$AB.nextSibling,l=e._$AM,a=l!==t;if(a){let u;e._$AQ?.(t),e._$AM=t,e._$AP!==void 0&&(u=t._$AU)!==l._$AU&&e._$AP(u)}if(o!==n||a){let u=e._$AA;for(;u!==o;){let f=Qu(u).nextSibling;Qu(s).insertBefore(u,n),u=f}}}return e},Zs=(t,r,e=t)=>(t._$AI(r,e),t),rm={},ji=(t,r=rm)=>t._$AH=r,Xu=t=>t._$AH,Ki=t=>{t._$AR(),t._$AA.remove()};var Gi=zi(class extends xr{constructor(){super(...arguments),this.key=Os}render(t,r){return this.key=t,r}update(t,[r,e]){return r!==this.key&&(ji(t),this.key=r),e}});var ed=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},Ji=zi(class extends xr{constructor(t){if(super(t),t.type!==Ju.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],o=[],l=0;for(let a of t)n[l]=s?s(a,l):l,o[l]=e(a,l),l++;return{values:o,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=Xu(t),{values:o,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,o;let a=this.ut??=[],u=[],f,v,g=0,y=n.length-1,R=0,N=o.length-1;for(;g<=y&&R<=N;)if(n[g]===null)g++;else if(n[y]===null)y--;else if(a[g]===l[R])u[R]=Zs(n[g],o[R]),g++,R++;else if(a[y]===l[N])u[N]=Zs(n[y],o[N]),y--,N--;else if(a[g]===l[N])u[N]=Zs(n[g],o[N]),Er(t,u[N+1],n[g]),g++,N--;else if(a[y]===l[R])u[R]=Zs(n[y],o[R]),Er(t,n[g],n[y]),y--,R++;else if(f===void 0&&(f=ed(l,R,N),v=ed(a,g,y)),f.has(a[g]))if(f.has(a[y])){let _=v.get(l[R]),C=_!==void 0?n[_]:null;if(C===null){let D=Er(t,n[g]);Zs(D,o[R]),u[R]=D}else u[R]=Zs(C,o[R]),Er(t,n[g],C),n[_]=null;R++}else Ki(n[y]),y--;else Ki(n[g]),g++;for(;R<=N;){let _=Er(t,u[N+1]);Zs(_,o[R]),u[R++]=_}for(;g<=y;){let _=n[g++];_!==null&&Ki(_)}return this.ut=l,ji(t,u),ku}});var Qi=()=>new Promise(t=>setTimeout(t,1e3));async function om(t,r){for(;;){let e=await t.request({method:"eth_getTransactionReceipt",params:[r]}).catch(()=>null);if(e)return Number(e.status)===1;await Qi()}}async function $a(t,r,e,s){let n=await We(r,e);await ka(t,n.chain_id,n.transactions,s)}async function ka(t,r,e,s){let[n,o]=[k.session.address,Uu(r)];for(let[l,{to:a,data:u}]of e.entries()){await $r(t,n,r);let f=await t.request({method:"eth_sendTransaction",params:[{from:n,to:a,data:u,chainId:o}]});if(l===e.length-1&&s?.(),!await om(t,f))throw new Error("The network refused the transaction. Your money is still in your wallet.")}}async function Zi(t,r,e){e(1);let s=k.session?.account?k.next("deposited"):void 0;if(await Fi(()=>$a(t,"/v1/deposits/prepare",{amount:r},()=>e(2))),e(3),s)await s;else for(;!(await k.loadSession()).account;)await Qi()}var im="0x70a08231";async function td(t,r){let{chain_id:e,usdc:s}=k.status.vault;if(!await Yu(t,e))return;if(!s)throw new Error("The address of USDC is not known.");let n=im+r.slice(2).toLowerCase().padStart(64,"0"),o=await t.request({method:"eth_call",params:[{to:s,data:n},"latest"]});return Number(BigInt(o))/1e6}var nd="quorumbook",rd=()=>{globalThis.indexedDB?.deleteDatabase(nd)},sd=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(nd,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let o=r(n.result.transaction("keys",t).objectStore("keys"));o.onsuccess=()=>e(o.result),o.onerror=()=>s(o.error)}});async function lm(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await sd("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await sd("readwrite",a=>a.put(l,r))}let s=ya(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Ie("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===s&&(l.expires_at??1/0)>Date.now())){await $r(t,r,k.status.vault.chain_id);let l=await We("/v1/withdrawal-keys/prepare",{public_key:s}),a=JSON.stringify(l.typed_data),u=await t.request({method:"eth_signTypedData_v4",params:[r,a]});await We("/v1/withdrawal-keys",{registration:l.registration,signature:u})}return{key:e.privateKey,publicKey:s}}async function od(t,r,e){let{key:s,publicKey:n}=await lm(t,r),{id:o,challenge:l}=await We("/v1/withdrawals/prepare",{amount:e,public_key:n}),a=ju(l),u=ya(new Uint8Array(await crypto.subtle.sign("Ed25519",s,a)));await We("/v1/withdrawals",{id:o,signature:u})}var Lo={budget:500,days:90},Sa=864e5,am=3e4,cm=36e5,Xi,um=0,vs=()=>Xi?.account===k.session?.account?Xi?.value:void 0,ws=()=>vs()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Date.now());async function mt(){let t=k.session.account,r=++um,e=await Ie("/v1/approvals");return r>(Xi?.request??0)&&(Xi={account:t,value:e,request:r}),e.available&&rd(),Mn(),e}async function Do(t,r,e){let s=k.session.address,n=await We("/v1/approvals/prepare",r),{approval:o,chain_id:l,transaction:a}=n;l&&await $r(t,s,l);let u;l&&a&&await Ui(t,s)?await ka(t,l,[a],e):u=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let f=Date.now()+(u?am:cm);for(;;)try{let v=await We("/v1/approvals",{approval:o,signature:u});return await mt(),v}catch(v){if(!(v instanceof To)||v.status==="rejected"||Date.now()>f)throw v;await Qi()}}var Ta=(t,r)=>({budget:t.toFixed(2),expires_at:Date.now()+Math.round(r*Sa)});async function el(t){await Ks(`/v1/approvals/${t}`),await mt()}var dm=36e5,_a="agent-name",os=t=>t.state!=="ended",Nn=()=>vs()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(os(r))-Number(os(t))||r.expires_at-t.expires_at),Pn=t=>t.keys[0]?.label||os(t)&&localStorage.getItem(_a)||`Agent ${t.slot}`;async function tl(t,r){let{slot:e}=t,s=await We("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});localStorage.removeItem(_a);for(let{id:n}of t.keys)await Ks(`/v1/api-keys/${n}`);return await mt().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function id(t,{name:r,amount:e,hours:s,budget:n},o,l){let a=o&&await tl(o,r);o||localStorage.setItem(_a,r);let u=()=>({slot:o?.slot??"new",deposit:ss(e),budget:ss(n),expires_at:Date.now()+Math.round(s*dm)}),f=await Fi(()=>Do(t,u(),l));return a&&f.account===o.account?a:tl(f,r)}var pm=5,ld=24*366,hm=64,Xs,xa,Ea,sl,is=class extends te{constructor(){super(...arguments);E(this,Xs);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";E(this,sl,async e=>{e.preventDefault();let s=$(this,Xs,Ea).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=Nn()?.find(a=>a.slot===this.ended?.slot),o=()=>{this.waits="The network confirms, as for a deposit"},l=await id($t(),s,n,o);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await mt().catch(()=>{});let l=Nn()?.some(a=>os(a)&&Pn(a)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=zt(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?Pn(this.ended):"")}render(){let e=$(this,Xs,Ea).call(this),s=(n,o,l)=>d`<div>
        <label for="agent-${n}"><b>${o}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${hm}
          autocomplete="off"
          .value=${n==="budget"?m(this,Xs,xa):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:a})=>this[n]=a.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return d`<form class="panel money" aria-labelledby="agent-form" @submit=${m(this,sl)}>
      <h2 id="agent-form">${this.ended?`Start ${Pn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount","Amount in USDC","Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget","Budget in USDC a day","The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${B(e.amount)}`)}
        </button>
        ${this.ended?d`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};Xs=new WeakSet,xa=function(){let e=ft(this.amount);return this.budget??(e?_n(pm*e):"")},Ea=function(){let[e,s,n,o]=[this.name.trim(),ft(this.amount),ft(this.hours),ft(m(this,Xs,xa))];return $t()?e?/^\d+$/.test(e)?"Use a letter in the name":Nn()?.some(l=>os(l)&&Pn(l)===e)?"An agent has this name":s?s>Number(k.balances?.cash??1/0)?"Not enough cash":!n||n>ld?`Enter up to ${ld} hours`:o?{name:e,amount:s,hours:n,budget:o}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},sl=new WeakMap,x([Ne({attribute:!1})],is.prototype,"ended",2),x([H()],is.prototype,"name",2),x([H()],is.prototype,"amount",2),x([H()],is.prototype,"hours",2),x([H()],is.prototype,"budget",2),x([H()],is.prototype,"waits",2),x([H()],is.prototype,"trouble",2),is=x([se("agent-form")],is);function Rr(t,r,e,s,n){let o=Object.keys(e);return d`<div class="choice" role="tablist" aria-label=${r} @keydown=${a=>{let u={ArrowRight:1,ArrowLeft:o.length-1}[a.key];if(!u)return;let f=(o.indexOf(s)+u)%o.length;n(o[f]),a.currentTarget.children[f].focus()}}>
    ${o.map(a=>d`<button
          type="button"
          role="tab"
          id="${t}-${a}"
          aria-selected=${a===s}
          aria-controls="${t}-panel"
          tabindex=${a===s?0:-1}
          @click=${()=>n(a)}
        >
          ${e[a]}
        </button>`)}
  </div>`}function ot(t,r,e,s,n){return d`<fieldset class="choice">
    <legend class="hidden">${r}</legend>
    ${Object.entries(e).map(([o,l])=>d`<label
          ><input
            type="radio"
            name=${t}
            value=${o}
            .checked=${o===s}
            @change=${()=>n(o)}
          />${l}</label
        >`)}
  </fieldset>`}var ad=["-P","-m","quorumbook.client.agent"],fm={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},mm={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},cd=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Mr,ud,dd,$s=class extends te{constructor(){super(...arguments);E(this,Mr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=$(this,Mr,ud).call(this),s=(o,l,a)=>d`<label class="option"
        ><input type="checkbox" .checked=${this[o]} @change=${()=>this[o]=!this[o]} /><span
          ><b>${l}</b><br /><small>${a}</small></span
        ></label
      >`,n=k.status?.test_wallet?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return d`<section class="panel agent-setup" aria-labelledby="agent-setup">
      <div>
        <h2 id="agent-setup" tabindex="-1">Connect ${this.made.name}</h2>
        <p>Its key is shown only this once. Whoever has it can trade with the agent’s cash.</p>
      </div>
      <div>
        <label for="agent-python"><b>Python on the agent’s computer</b></label>
        <input
          type="text"
          id="agent-python"
          aria-describedby="agent-python-hint"
          autocomplete="off"
          spellcheck="false"
          .value=${this.python}
          @input=${({target:o})=>this.python=o.value}
        />
        <small id="agent-python-hint">
          Version 3.11 or later, after <code>pip install './quorumbook-client[agent]'</code> in Quorumbook’s source
          folder. For a virtual environment, give the full path of its Python.
        </small>
      </div>
      ${s("realMoney","Allow orders with real money",n)}
      ${s("confirms","Ask me before each order","If the client cannot ask, such as OpenClaw, every order fails.")}
      <div class="scroll">${Rr("client","Client",fm,this.client,o=>this.client=o)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${mm[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>$(this,Mr,dd).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Mr=new WeakSet,ud=function(){let e=this.python.trim()||"python3",s=[...ad,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},o={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:o},null,2):this.client==="shell"?Object.entries(n).map(([l,a])=>`export ${l}=${cd(a)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:o}}),"END",`openclaw skills install "$(${cd(e)} ${ad.join(" ")} --skill)" --force`].join(`
`)},dd=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},x([Ne({attribute:!1})],$s.prototype,"made",2),x([H()],$s.prototype,"client",2),x([H()],$s.prototype,"python",2),x([H()],$s.prototype,"realMoney",2),x([H()],$s.prototype,"confirms",2),x([H()],$s.prototype,"copied",2),$s=x([se("agent-setup")],$s);var Ra=.01,pd=.02,Ma=1e-9,hd=(t,r)=>Math.abs(t/r-Math.round(t/r))<1e-6;function Aa({fee:t},r,e=Math.max(t.taker_bps,t.maker_bps)){return e/1e4*r*(t.shape==="price_times_complement"?1-r:1)}function fd({market:t,outcome:r,side:e,kind:s}){let n=e==="buy",o=(n?ba:En)(t,r),l=(n?En:ba)(t,r),a=Number(t.tick);if(s==="limit")return l?dt(l):o?dt(o):"";if(!o)return"";let u=Number(o)+(n?pd:-pd);return dt(Math.min(1-a,Math.max(a,u)))}function Na({market:t,price:r},e){let s=Number(t.tick),n=(ga(r)??.5)+e*Math.max(s,.01);return dt(Math.min(1-s,Math.max(s,n)))}function nl({market:t,outcome:r,side:e,kind:s,unit:n,...o}){let l=ft(o.amount),a=ga(o.price);if(l===void 0&&o.amount.trim())return`Write the amount like ${Pi(1234.5,2)}`;if(!l)return"Enter an amount";if(a===void 0)return o.price.trim()?`Write the price like ${dt(.62)}`:"Set a price";let u=Number(t.tick);if(a<u||a>1-u+Ma)return`Prices go from ${dt(u)} to ${dt(1-u)}`;if(!hd(a,u))return`Prices go in steps of ${dt(u)}`;let f={market:t.id,side:e,outcome:r,price:ss(a),time_in_force:s==="market"?"ioc":"gtc"};if(n==="money"&&s==="market"&&e==="buy")return{...f,spend:ss(l)};let v=n==="shares"?l:Math.floor(l/(a+Aa(t,a))/Ra+Ma)*Ra;return hd(v,Ra)?v+Ma<Number(t.least_shares)?`Trade ${Te(t.least_shares)} shares or more`:{...f,shares:ss(v)}:"Shares have two decimals"}function md(t,r,e){let s=Number(r.price),[n,o]=[Number(e.filled),Number(e.rests)],l=o*Aa(t,s,t.fee.maker_bps),a=Number(e.cost)+o*s,u=Number(e.fee)+l;return{count:n+o,average:a/(n+o)||0,fee:u,total:r.side==="buy"?a+u:a-u}}function gd(t,r,e={count:0,average:0,fee:0,total:0},s){let{count:n,total:o}=e,l=u=>{let{text:f,tone:v}=Ge(u);return d`<span class=${v}>${f}</span>`};return[[t==="buy"?"You get":"You sell",`${Te(n)} shares`],["Average price",Cs(e.average)],["Fee",Js(e.fee)],[t==="buy"?"You pay":"You receive",B(o)],...t==="buy"?[[`If ${r}, you get`,d`${B(n)} ${l(n-o)}`],["If not",d`${B(0)} ${l(-o)}`]]:s?[["You paid for them",B(Number(s)*n)],["Profit",l(o-Number(s)*n)]]:[]].map(([u,f])=>d`<div>
        <dt>${u}</dt>
        <dd>${f}</dd>
      </div>`)}function bd(t,r,e){let[s,n]=[t.side==="buy"?"Buy":"Sell",t.outcome.toUpperCase()],o=Number(t.shares??0)-Number(r.filled);if(Number(r.filled)){let l=t.time_in_force==="gtc"&&o>0?` ${Te(o)} more wait in the book.`:"",a=r.average_price&&r.total?`At ${Cs(r.average_price)} on average: ${B(r.total)} with the fee.`:"The price follows in your history.";return{title:`\u2713 ${t.side==="buy"?"Bought":"Sold"} ${Te(r.filled)} ${n}`,text:a+l}}return t.time_in_force==="gtc"?{title:"\u2713 Your order is in the book",text:`${s} ${Te(o)} ${n} at ${e}. It fills when somebody takes it.`}:{title:"\u2715 Not filled: the price moved",text:`Nobody offers ${e} or better any more. Nothing was traded and no money moved.`,next:"Change the order"}}var ks=t=>t&&`${t[0].toUpperCase()}${t.slice(1)}${/[.!?]$/.test(t)?"":"."}`;var vd={name:"Quorumbook"},yd=document.querySelector("meta[name=site]")?.content,pt=yd?JSON.parse(yd):vd,wd=pt.name!==vd.name,Pa=document.documentElement;for(let[t,r]of Object.entries(pt.colors??{}))Pa.style.setProperty(t,r);var Oa=()=>Pa.dataset.theme?Pa.dataset.theme==="dark":matchMedia("(prefers-color-scheme: dark)").matches,$d=()=>pt.logo?d`<img src=${Oa()&&pt.dark_logo||pt.logo} alt="" />`:d`<svg viewBox="0 0 24 24" aria-hidden="true">
        <path d="M2 3h9v5H2zM5 10h6v4H5zM8 16h3v5H8zM13 3h3v5h-3zM13 10h6v4h-6zM13 16h9v5h-9z" />
      </svg>`;function kd(){let t=(pt.links??[]).map(([r,e])=>d`<a href=${e} target="_blank" rel="noreferrer">${r}</a>`);return t.length?d`<footer class="bottom"><b>${pt.name}</b>${t}</footer>`:""}var Ca=()=>location.pathname.split("/").filter(Boolean).map(decodeURIComponent),it=t=>new URLSearchParams(location.search).get(t)??"";function Sd(t,r,e={}){let s=new URLSearchParams(Object.entries(e).map(([n,o])=>[n,String(o)])).toString();return`/${t}/${encodeURIComponent(r)}${s&&`?${s}`}`}var rl=(t,r)=>Sd("events",t,r),ol=(t,r)=>Sd("series",t,r);function On(t,r=!1){history[r?"replaceState":"pushState"](null,"",t),dispatchEvent(new Event("routed")),Mn()}var Rt=(t="")=>{document.title=t?`${t} \xB7 ${pt.name}`:pt.name},gm=/^\/(docs|v1)\b/;function Td(t){let r=t.target.closest("a"),e=t.button||t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||t.defaultPrevented;!r||e||r.target||r.origin!==location.origin||gm.test(r.pathname)||r.hash&&r.pathname===location.pathname||(t.preventDefault(),On(r.pathname+r.search),scrollTo(0,0),document.querySelector("main")?.focus())}var bm=3e3,ym={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Cn,Ar,Nr,lt,La,_d,xd,Ed,Rd,Md,Da,Ds=class extends te{constructor(){super(...arguments);E(this,lt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";E(this,Cn,new Map);E(this,Ar);E(this,Nr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,Nr))}willUpdate(){Rt("Agents"),k.session?.account!==m(this,Ar)&&(I(this,Ar,k.session?.account),this.made=this.ended=void 0,m(this,Cn).clear(),$(this,lt,La).call(this))}render(){return d`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${$(this,lt,_d).call(this)}`}};Cn=new WeakMap,Ar=new WeakMap,Nr=new WeakMap,lt=new WeakSet,La=async function(){if(m(this,Ar)){try{await mt();for(let e of Nn()??[])!os(e)&&m(this,Cn).has(e.slot)||m(this,Cn).set(e.slot,(await Ie(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${ks(Ye(e))}`}this.requestUpdate(),clearTimeout(m(this,Nr)),this.isConnected&&I(this,Nr,setTimeout(()=>$(this,lt,La).call(this),bm))}},_d=function(){let[{session:e},s,{made:n}]=[k,Nn(),this],o=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?d`<p class="empty">
        <button class="main" @click=${o}>Connect a wallet to create an agent</button>
      </p>`:e&&!e.account?d`<p class="empty"><a href="/portfolio">Deposit cash</a> first. An agent gets a part of it.</p>`:s?vs().available?d`<div class="split agents">
      <div>
        ${n&&Gi(n,d`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":d`<p class="panel empty">You have no agents yet.</p>`}
        ${Ji(s,l=>l.slot,l=>$(this,lt,xd).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:d`<p class="empty">This exchange does not offer agents yet.</p>`:kr(4)},xd=function(e){let{slot:s,subaccount:n}=e,[o,l,a]=[Pn(e),Ge(n.result),os(e)],u=(f,v,g="")=>d`<div>
        <dt>${f}</dt>
        <dd class=${g}>${v}</dd>
      </div>`;return d`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${o}</h2>
          <small>${a?`Runs until ${Ft(e.expires_at)}`:"Ended"} · got ${B(n.deposited)}</small>
        </div>
        <div class="actions">${$(this,lt,Ed).call(this,e,o)}</div>
      </div>
      <dl class="totals">
        ${u("Result",l.text,l.tone)}
        ${a?u("Cash",B(n.cash)):u("Returned to you",B(n.returned))}
        ${u("In shares",B(n.positions_value))}
        ${a?u("Budget left",B(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?d`<p>Nobody else bids for ${Te(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${$(this,lt,Rd).call(this,e)} ${$(this,lt,Md).call(this,m(this,Cn).get(s))}
      ${this.trouble.slot===s?d`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},Ed=function(e,s){let{slot:n}=e,o=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await tl(e,s))},a=async()=>{await el(n),this.made?.slot===n&&(this.made=void 0)};return os(e)?d`<button ?disabled=${this.busy===n} @click=${()=>$(this,lt,Da).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>$(this,lt,Da).call(this,n,a)}>Stop</button>`:d`<button @click=${o}>Start again</button>`},Rd=function(e){return e.state==="other_broker"?d`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:os(e)?e.keys.length?"":d`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?d`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},Md=function(e){return e?e.length?d`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:o,message:l})=>d`<li>
              <small>${ns(s)}</small><br />Tried to ${n}. <b>${ym[o]??ks(l)}</b>
            </li>`)}
      </ul>
    </details>`:d`<small>No refused attempts.</small>`:""},Da=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${ks(Ye(n))} Try again.`}),this.busy=0},x([H()],Ds.prototype,"made",2),x([H()],Ds.prototype,"ended",2),x([H()],Ds.prototype,"busy",2),x([H()],Ds.prototype,"trouble",2),x([H()],Ds.prototype,"outdated",2),Ds=x([se("agents-page")],Ds);var Ad=3650,Io,Wo,il,ll,Is=class extends te{constructor(){super(...arguments);this.budget=_n(ws()?.budget??Lo.budget);this.days=String(Lo.days);this.waits="";this.trouble="";this.closed=()=>{};E(this,Io,!1);E(this,Wo,()=>this.querySelector("dialog").close());E(this,il,()=>{this.remove(),this.closed(m(this,Io))});E(this,ll,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=Ta(ft(this.budget),ft(this.days));await Do($t(),s,()=>this.waits="The network confirms, as for a deposit"),I(this,Io,!0),m(this,Wo).call(this)}catch(s){this.trouble=zt(s)}this.waits=""})}firstUpdated(){this.querySelector("dialog").showModal()}render(){let[e,s]=[ft(this.budget),ft(this.days)],n=$t()?e?!s||s>Ad?`Enter up to ${Ad} days`:"":"Enter an amount":"Open the wallet first",o=(l,a)=>d`<label for="approval-${l}"><b>${a}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:u})=>this[l]=u.value}
        />`;return d`<dialog class="panel" aria-labelledby="approval" @close=${m(this,il)}>
      <form class="money" @submit=${m(this,ll)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${m(this,Wo)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${o("budget","Limit in USDC a day")} ${o("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};Io=new WeakMap,Wo=new WeakMap,il=new WeakMap,ll=new WeakMap,x([H()],Is.prototype,"budget",2),x([H()],Is.prototype,"days",2),x([H()],Is.prototype,"waits",2),x([H()],Is.prototype,"trouble",2),Is=x([se("approval-dialog")],Is);var Vo=()=>new Promise(t=>{let r=new Is;r.closed=t,document.body.append(r)});async function Pr(){let t=$t();return!t||vs()?.required&&!No(t)?Vo():(await Do(t,Ta(Lo.budget,Lo.days)),!0)}var vm="1000";async function Ia(t){await Ku(t),No(t)&&(k.session?.account||await Zi(t,vm,()=>{}),(await mt()).required&&!ws()&&await Pr())}function wm(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return d`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>d`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function $m(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?d`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:d`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var Uo,Ss,Nd,al,Or,cl,Pd,Ln=class extends te{constructor(){super(...arguments);E(this,Ss);this.waits="";this.isUnsupported=!1;this.trouble="";E(this,Uo);E(this,Or,()=>this.querySelector("dialog")?.close());E(this,cl,e=>{e.target===e.currentTarget&&m(this,Or).call(this)})}updated(){let e=k.session?.account;e&&e!==m(this,Uo)&&mt().catch(()=>{}),I(this,Uo,e)}open(){this.trouble="",Mo()&&import("./passkey-EWQD6LEU.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=zu();return d`<dialog class="panel connect" aria-labelledby="connect" @click=${m(this,cl)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${m(this,Or)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${Mo()?$(this,Ss,Nd).call(this):k.status?.passkeys?$m():""}
      ${e.map(s=>$(this,Ss,al).call(this,s.name,No(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!Mo()))}
      ${k.status?.test_wallet?d`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||Mo())?wm():""}
    </dialog>`}};Uo=new WeakMap,Ss=new WeakSet,Nd=function(){let[e,s]=["Waiting for the passkey\u2026",Fu()],n=$(this,Ss,al).call(this,"Sign up with a passkey",e,Bu,!s),o=$(this,Ss,al).call(this,"Log in with your passkey",e,()=>qu,s);return d`${s?[o,n]:[n,o]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},al=function(e,s,n,o){return d`<button
      class=${o?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>$(this,Ss,Pd).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},Or=new WeakMap,cl=new WeakMap,Pd=async function(e,s){this.waits=e,this.trouble="";try{await Ia(await s()),m(this,Or).call(this)}catch(n){this.trouble=zt(n),this.isUnsupported||=Hu(n)==="passkey_unsupported"}this.waits=""},x([H()],Ln.prototype,"waits",2),x([H()],Ln.prototype,"isUnsupported",2),x([H()],Ln.prototype,"trouble",2),Ln=x([se("connect-dialog")],Ln);var Ho=1e3,km=6e4,Wa=new Map;async function Va(t,r=1){let e=Wa.get(t)??{askedAt:0,waits:!1};Wa.set(t,Object.assign(e,{askedAt:k.stream.now(),waits:!0}));try{return e.series=await Et(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,Qs()}}function Yo(t){let{series:r,askedAt:e=0,waits:s=!1}=Wa.get(t)??{},n=k.stream.now(),o=r?Math.min(km,Math.max(Ho,(n-Sm(r,n))/10)):3*Ho;return!s&&n-e>=o&&Va(t).catch(()=>{}),Iu(Ho-n%Ho),r}function Sm({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(o=>Ve(k.fresh(o)))?e-10*Ho:e>=s&&t.markets.some(o=>o.price_to_beat===null)?s:r.find(({results:o})=>o.includes(null))?.ends_at??0}function ul({series:t},r){let[e,{starts_at:s,ends_at:n}]=[k.stream.now(),t],[o,l]=e<s?["Starts in",s-e]:["Ends in",n-e],a=l>0&&!Ve(r);return d`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Ci(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    <div>
      <dt>${a?o:"Ended"}</dt>
      <dd><span role="timer">${a?Nu(l):xo(n)}</span></dd>
    </div>
  </dl>`}function Od({results:t}){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let r=t.filter(e=>Number(e)===1).length;return t.length>1?[String(r),`${r} of ${t.length} YES`,r?"yes":"no"]:r?["\u25B2","YES","yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC","NO","no"]}var Cd=(t,r)=>{let e=t.slice(0,r).reverse().map(Od),s=`Last results: ${e.map(([,n])=>n).join(", ")||"none yet"}`;return d`<span class="signs" role="img" aria-label=${s}
    >${e.map(([n,,o])=>d`<i class=${o}>${n}</i>`)}</span
  >`},Ld=t=>t.length?d`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(r=>{let[e,s,n]=Od(r);return d`<li>
              <a class=${n} href=${rl(r.slug)}
                ><small>${xo(r.ends_at)}</small>
                <b
                  >${n&&r.results.length===1?d`<span aria-hidden="true">${e}</span> `:""}${s}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Tm=200,dl=6e4,_m=.1,[Dd,Ua]=[100,40],qo=new Map,Ha=[],pl=dl;function xm(t){let r=qo.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(dl,e/20);k.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(pl=Math.min(pl,s)),qo.set(t.id,Object.assign(r,{askedAt:performance.now()})),Ha.push(t.id)===1&&setTimeout(Id));let n=Ve(t)?t.result:ys(t),o=n===null?r.prices:[...r.prices,Number(n)];return o.length===1?[...o,...o]:o}async function Id(){for(let[s,{askedAt:n}]of qo)performance.now()-n>10*dl&&qo.delete(s);let t=Eu(Ha.splice(0,Tm)),r=Math.ceil(pl/2e3);pl=dl,Ha.length&&setTimeout(Id);let{data:e}=await Et(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))qo.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});Qs()}function hl(t){let r=t.map(xm),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,o]=[(e+s)/2,Math.max(_m,s-e)],l=f=>f.map((v,g)=>[Dd*g/(f.length-1),Ua*(.5-.9*(v-n)/o)]).map(([v,g],y)=>`${y?"L":"M"}${v.toFixed(1)} ${g.toFixed(1)}`).join(""),[a=[],...u]=r;return d`<svg class="spark" viewBox="0 0 ${Dd} ${Ua}" preserveAspectRatio="none" aria-hidden="true">
    ${a.length&&!u.length?Ai`<path class="area" d="${l(a)}V${Ua}H0z"/>`:""}
    ${u.map(f=>Ai`<path class="other" d="${l(f)}"/>`)} ${Ai`<path d="${l(a)}"/>`}
  </svg>`}var Em=2,Rm=6;function Wd(t,r){let e=r?t.series?.name:void 0,s=e?Yo(e):void 0,n=s?.current??t,o=f=>e?ol(e,f):rl(n.slug,f),l=Wi(n.markets).slice(0,Em).map(f=>k.fresh(!e&&k.markets.get(f.id)||f));e||k.learnResults(l);let a=(n.market_count??n.markets.length)-l.length,u=n.markets.length===1?l[0].volume:n.volume;return d`<li class="card">
    <header>
      ${Ii(n)}
      <h2><a href=${o()}>${Eo(n)}</a></h2>
    </header>
    ${e&&l[0]?ul(n,l[0]):""}
    ${n.markets.length===1?Mm(l[0],o):Am(l,o)}
    <footer>
      <span>${Mu(u)} traded${a?` \xB7 ${a} more`:""}</span>
      ${e?Cd(s?.past??[],Rm):d`<span>${Li(n,l,Oi)}</span>`}
    </footer>
  </li>`}var Vd=t=>{let r=ys(t);return r?wr(r):"\u2013"};function Mm(t,r){if(Ve(t))return d`${hl([t])}${Ud(t,"Result: ")}`;let e=n=>d`<a class="button ${n}" href=${r({side:n})}
      >${n.toUpperCase()} <b class="live">${Rn(t,n)}</b></a
    >`,s=ys(t)?!t.series&&Vi(t)||"chance":"No price yet";return d`<div class="trend">
      <p><b class="live">${Vd(t)}</b><small>${s}</small></p>
      ${hl([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Am(t,r){let e=(s,n)=>d`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return d`${hl(t)}
    <ul class="leading">
      ${t.map(s=>d`<li>
            <span>${s.name}</span>
            ${Ve(s)?Ud(s):d`<b class="live">${Vd(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function Ud(t,r=""){let e=rs(t),s={YES:"yes",NO:"no"}[e];return d`<p class="result ${s??""}">${s?r:""}${e}</p>`}var Nm={"":"Open",closed:"Awaiting answer",over:"Resolved"},Pm={"":"Most traded",closing:"Closing soon",new:"New"},Om=24,Cm=10,Lm=200,Dm=5e3,Im=6,en=()=>it("state")||"open",Wm=()=>en()==="open"||en()==="over"&&!it("search"),Cr=({id:t,series:r})=>r&&en()==="open"?r.name:t;async function ml(t,r=Wm()){let e=it("sort")||(en()==="open"?"volume":"new"),s=new URLSearchParams({state:en(),sort:e,periods:r?"current":"all"});for(let a of["search","category"])it(a)&&s.set(a,it(a));let n={data:[],next_cursor:t,isGrouped:r};for(let a=0;a<Cm;a++){n.next_cursor&&s.set("cursor",n.next_cursor);let u=await Et(`/v1/cards?${s}&limit=${Om}`,5);if(Object.assign(n,u),u.data.length||!u.next_cursor)break}if(en()!=="over"||!r||n.next_cursor)return n;let o=await ml(null,!1),l=o.data.filter(({id:a,series:u})=>u&&!n.data.some(f=>f.id===a));return{...o,data:[...n.data,...l]}}var Lr,Fo,gl,Dr,Ir,Dn,zo,Ts,at,Hd,Yd,Bo,Ya,qd,Bd,fl=class extends te{constructor(){super(...arguments);E(this,at);E(this,Lr);E(this,Fo);E(this,gl,0);E(this,Dr,!1);E(this,Ir,"");E(this,Dn,new qe(async()=>({state:en(),...await ml(null)})));E(this,zo,new qe(async()=>(await Et("/v1/categories",30)).data));E(this,Ts,()=>{I(this,Dr,!1),m(this,Dn).start(),m(this,zo).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",m(this,Ts)),addEventListener("popstate",m(this,Ts)),I(this,Fo,setInterval(()=>$(this,at,Hd).call(this),Dm)),m(this,Ts).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",m(this,Ts)),removeEventListener("popstate",m(this,Ts)),clearInterval(m(this,Fo)),clearTimeout(m(this,Lr))}render(){Rt();let e=[...(m(this,zo).value??[]).map(({name:o})=>o),it("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(o=>[o,o]))},n=({target:o})=>{clearTimeout(m(this,Lr)),I(this,Lr,setTimeout(()=>$(this,at,Bo).call(this,{search:o.value.trim()}),Lm))};return d`<form class="find" role="search" @submit=${o=>o.preventDefault()}>
        <div class="intro">
          ${wd?d`<b class="site-name">${pt.name}</b>`:""}
          <h1>${pt.headline||"What will happen?"}</h1>
          <p>
            ${pt.description||`Buy shares in the answer you believe. Each pays ${B(1)} if you are right.`}
          </p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${it("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?ot("category","Category",s,it("category"),o=>$(this,at,Bo).call(this,{category:o})):""}
        </div>
        <div class="selects">
          ${$(this,at,Ya).call(this,"state","Which events",Nm)}
          ${en()==="open"?$(this,at,Ya).call(this,"sort","Order of the events",Pm):""}
        </div>
      </form>
      ${m(this,Dn).show(o=>$(this,at,qd).call(this,o,o.state==="open"),8)}`}};Lr=new WeakMap,Fo=new WeakMap,gl=new WeakMap,Dr=new WeakMap,Ir=new WeakMap,Dn=new WeakMap,zo=new WeakMap,Ts=new WeakMap,at=new WeakSet,Hd=async function(){let e=m(this,Dn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++vu(this,gl)._%Im)return;let{data:s}=await ml(null).catch(()=>e);if(e!==m(this,Dn).value)return;if(s.length&&!e.data.length)return m(this,Ts).call(this);let n=new Map(s.map(o=>[Cr(o),o]));for(let o of e.data)o.volume=n.get(Cr(o))?.volume??o.volume,n.delete(Cr(o));I(this,Dr,n.size>0),this.requestUpdate()},Yd=async function(e){I(this,Ir,"");try{let{data:s,...n}=await ml(e.next_cursor,e.isGrouped),o=new Set(e.data.map(Cr));e.data.push(...s.filter(l=>!o.has(Cr(l)))),Object.assign(e,n)}catch(s){I(this,Ir,Ye(s))}this.requestUpdate()},Bo=function(e){let s=new URLSearchParams(location.search);for(let[n,o]of Object.entries(e))o?s.set(n,o):s.delete(n);On(`/${s.size?`?${s}`:""}`,!0)},Ya=function(e,s,n){return d`<select
      aria-label=${s}
      @change=${({target:o})=>$(this,at,Bo).call(this,{[e]:o.value})}
    >
      ${Object.entries(n).map(([o,l])=>d`<option value=${o} .selected=${o===it(e)}>${l}</option>`)}
    </select>`},qd=function(e,s){return!e.data.length&&!e.next_cursor?$(this,at,Bd).call(this,s):d`${m(this,Dr)?d`<p class="news"><button class="main" @click=${m(this,Ts)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${Ji(e.data,Cr,n=>Wd(n,s))}
      </ul>
      ${e.next_cursor?d`<p class="empty">
              <button @click=${()=>$(this,at,Yd).call(this,e)}>Show more events</button>
              <small role="alert">${m(this,Ir)}</small>
            </p>`:""}`},Bd=function(e){let[s,n]=it("search")||it("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return d`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?d`<p><button @click=${()=>$(this,at,Bo).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},fl=x([se("event-list")],fl);var Vm={category:"Category",source:"Source",source_url:"Address of the source"},Um={description:"Description",rules:"Rules"},bl,tn=class extends te{constructor(){super(...arguments);this.kind="event";this.note="";E(this,bl,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await Ni(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(o){this.note=Ye(o)}})}render(){let{kind:e,about:s,market:n}=this,o=e==="event"?s:n;return d`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${ot("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${o.name}</small>
      ${Gi(`${e} ${o.id}`,d`<form @submit=${m(this,bl)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${o.name} /></label>
          ${Object.entries(Um).map(([l,a])=>d`<label>${a}<textarea name=${l} rows="4" .value=${o[l]}></textarea></label>`)}
          ${Object.entries(Vm).map(([l,a])=>d`<label>${a}<input type="text" name=${l} .value=${o[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};bl=new WeakMap,x([Ne({attribute:!1})],tn.prototype,"about",2),x([Ne({attribute:!1})],tn.prototype,"market",2),x([H()],tn.prototype,"kind",2),x([H()],tn.prototype,"note",2),tn=x([se("catalogue-editor")],tn);var Hm="uplot",Ym="u-hz",qm="u-vt",Bm="u-title",Fm="u-wrap",zm="u-under",jm="u-over",Km="u-axis",Vn="u-off",Gm="u-select",Jm="u-cursor-x",Qm="u-cursor-y",Zm="u-cursor-pt",Xm="u-legend",eg="u-live",tg="u-inline",sg="u-series",ng="u-marker",Fd="u-label",rg="u-value",Ko="width",Go="height";var zd="bottom",Wr="left",qa="right",ic="#000",jd=ic+"0",Ba="mousemove",Kd="mousedown",Fa="mouseup",Gd="mouseenter",Jd="mouseleave",Qd="dblclick",og="resize",ig="scroll",Zd="change",kl="dppxchange",lc="--",Fr=typeof window<"u",Ja=Fr?document:null,Ur=Fr?window:null,lg=Fr?navigator:null,be,yl;function Qa(){let t=devicePixelRatio;be!=t&&(be=t,yl&&Xa(Zd,yl,Qa),yl=matchMedia(`(min-resolution: ${be-.001}dppx) and (max-resolution: ${be+.001}dppx)`),Un(Zd,yl,Qa),Ur.dispatchEvent(new CustomEvent(kl)))}function Lt(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function Za(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Pe(t,r,e){t.style[r]=e+"px"}function ls(t,r,e,s){let n=Ja.createElement(t);return r!=null&&Lt(n,r),e?.insertBefore(n,s),n}function jt(t,r){return ls("div",t,r)}var Xd=new WeakMap;function _s(t,r,e,s,n){let o="translate("+r+"px,"+e+"px)",l=Xd.get(t);o!=l&&(t.style.transform=o,Xd.set(t,o),r<0||e<0||r>s||e>n?Lt(t,Vn):Za(t,Vn))}var ep=new WeakMap;function tp(t,r,e){let s=r+e,n=ep.get(t);s!=n&&(ep.set(t,s),t.style.background=r,t.style.borderColor=e)}var sp=new WeakMap;function np(t,r,e,s){let n=r+""+e,o=sp.get(t);n!=o&&(sp.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var ac={passive:!0},ag={...ac,capture:!0};function Un(t,r,e,s){r.addEventListener(t,e,s?ag:ac)}function Xa(t,r,e,s){r.removeEventListener(t,e,ac)}Fr&&Qa();function as(t,r,e,s){let n;e=e||0,s=s||r.length-1;let o=s<=2147483647;for(;s-e>1;)n=o?e+s>>1:Dt((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function Np(t){return(e,s,n)=>{let o=-1,l=-1;for(let a=s;a<=n;a++)if(t(e[a])){o=a;break}for(let a=n;a>=s;a--)if(t(e[a])){l=a;break}return[o,l]}}var Pp=t=>t!=null,Op=t=>t!=null&&t>0,_l=Np(Pp),cg=Np(Op);function ug(t,r,e,s=0,n=!1){let o=n?cg:_l,l=n?Op:Pp;[r,e]=o(t,r,e);let a=t[r],u=t[r];if(r>-1)if(s==1)a=t[r],u=t[e];else if(s==-1)a=t[e],u=t[r];else for(let f=r;f<=e;f++){let v=t[f];l(v)&&(v<a?a=v:v>u&&(u=v))}return[a??_e,u??-_e]}function xl(t,r,e,s){let n=ip(t),o=ip(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?Ws:Cp,a=n==1?Dt:Kt,u=o==1?Kt:Dt,f=a(l(Qe(t))),v=u(l(Qe(r))),g=Hr(e,f),y=Hr(e,v);return e==10&&(f<0&&(g=xe(g,-f)),v<0&&(y=xe(y,-v))),s||e==2?(t=g*n,r=y*o):(t=Wp(t,g),r=El(r,y)),[t,r]}function cc(t,r,e,s){let n=xl(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var uc=.1,rp={mode:3,pad:uc},Qo={pad:0,soft:null,mode:0},dg={min:Qo,max:Qo};function Sl(t,r,e,s){return Rl(e)?op(t,r,e):(Qo.pad=e,Qo.soft=s?0:null,Qo.mode=s?3:0,op(t,r,dg))}function me(t,r){return t??r}function pg(t,r,e){for(r=me(r,0),e=me(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function op(t,r,e){let s=e.min,n=e.max,o=me(s.pad,0),l=me(n.pad,0),a=me(s.hard,-_e),u=me(n.hard,_e),f=me(s.soft,_e),v=me(n.soft,-_e),g=me(s.mode,0),y=me(n.mode,0),R=r-t,N=Ws(R),_=kt(Qe(t),Qe(r)),C=Ws(_),D=Qe(C-N);(R<1e-24||D>10)&&(R=0,(t==0||r==0)&&(R=1e-24,g==2&&f!=_e&&(o=0),y==2&&v!=-_e&&(l=0)));let M=R||_||1e3,Y=Ws(M),T=Hr(10,Dt(Y)),Z=M*(R==0?t==0?.1:1:o),V=xe(Wp(t-Z,T/10),24),ie=t>=f&&(g==1||g==3&&V<=f||g==2&&V>=f)?f:_e,re=kt(a,V<ie&&t>=ie?ie:cs(ie,V)),ue=M*(R==0?r==0?.1:1:l),ne=xe(El(r+ue,T/10),24),O=r<=v&&(y==1||y==3&&ne>=v||y==2&&ne<=v)?v:-_e,le=cs(u,ne>O&&r<=O?O:kt(O,ne));return re==le&&re==0&&(le=100),[re,le]}var hg=new Intl.NumberFormat(Fr?lg.language:"en-US"),dc=t=>hg.format(t),It=Math,$l=It.PI,Qe=It.abs,Dt=It.floor,Je=It.round,Kt=It.ceil,cs=It.min,kt=It.max,Hr=It.pow,ip=It.sign,Ws=It.log10,Cp=It.log2,fg=(t,r=1)=>It.sinh(t)*r,za=(t,r=1)=>It.asinh(t/r),_e=1/0;function lp(t){return(Ws((t^t>>31)-(t>>31))|0)+1}function ec(t,r,e){return cs(kt(t,r),e)}function Lp(t){return typeof t=="function"}function de(t){return Lp(t)?t:()=>t}var mg=()=>{},Dp=t=>t,Ip=(t,r)=>r,gg=t=>null,ap=t=>!0,cp=(t,r)=>t==r,bg=/\.\d*?(?=9{6,}|0{6,})/gm,Hn=t=>{if(Up(t)||nn.has(t))return t;let r=`${t}`,e=r.match(bg);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,o]=r.split("e");return+`${Hn(n)}e${o}`}return xe(t,s)};function In(t,r){return Hn(xe(Hn(t/r))*r)}function El(t,r){return Hn(Kt(Hn(t/r))*r)}function Wp(t,r){return Hn(Dt(Hn(t/r))*r)}function xe(t,r=0){if(Up(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return Je(s)/e}var nn=new Map;function Vp(t){return((""+t).split(".")[1]||"").length}function Xo(t,r,e,s){let n=[],o=s.map(Vp);for(let l=r;l<e;l++){let a=Qe(l),u=xe(Hr(t,l),a);for(let f=0;f<s.length;f++){let v=t==10?+`${s[f]}e${l}`:s[f]*u,g=(l>=0?0:a)+(l>=o[f]?0:o[f]),y=t==10?v:xe(v,g);n.push(y),nn.set(y,g)}}return n}var Zo={},pc=[],Yr=[null,null],sn=Array.isArray,Up=Number.isInteger,yg=t=>t===void 0;function up(t){return typeof t=="string"}function Rl(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function vg(t){return t!=null&&typeof t=="object"}var wg=Object.getPrototypeOf(Uint8Array),Hp="__proto__";function qr(t,r=Rl){let e;if(sn(t)){let s=t.find(n=>n!=null);if(sn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=qr(t[n],r)}else e=t.slice()}else if(t instanceof wg)e=t.slice();else if(r(t)){e={};for(let s in t)s!=Hp&&(e[s]=qr(t[s],r))}else e=t;return e}function Fe(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=Hp&&(Rl(t[n])?Fe(t[n],qr(s[n])):t[n]=qr(s[n]))}return t}var $g=0,kg=1,Sg=2;function Tg(t,r,e){for(let s=0,n,o=-1;s<r.length;s++){let l=r[s];if(l>o){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[o=n++]=null}}}function _g(t,r){if(Rg(t)){let l=t[0].slice();for(let a=1;a<t.length;a++)l.push(...t[a].slice(1));return Mg(l[0])||(l=Eg(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let u=t[l][0],f=u.length;for(let v=0;v<f;v++)e.add(u[v])}let s=[Array.from(e).sort((l,a)=>l-a)],n=s[0].length,o=new Map;for(let l=0;l<n;l++)o.set(s[0][l],l);for(let l=0;l<t.length;l++){let a=t[l],u=a[0];for(let f=1;f<a.length;f++){let v=a[f],g=Array(n).fill(void 0),y=r?r[l][f]:kg,R=[];for(let N=0;N<v.length;N++){let _=v[N],C=o.get(u[N]);_===null?y!=$g&&(g[C]=_,y==Sg&&R.push(C)):g[C]=_}Tg(g,R,n),s.push(g)}}return s}var xg=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function Eg(t){let r=t[0],e=r.length,s=Array(e);for(let o=0;o<s.length;o++)s[o]=o;s.sort((o,l)=>r[o]-r[l]);let n=[];for(let o=0;o<t.length;o++){let l=t[o],a=Array(e);for(let u=0;u<e;u++)a[u]=l[s[u]];n.push(a)}return n}function Rg(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let o=0;o<e;o++)if(n[o]!=r[o])return!1}}return!0}function Mg(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let o=kt(1,Dt((n-s+1)/r));for(let l=t[s],a=s+o;a<=n;a+=o){let u=t[a];if(u!=null){if(u<=l)return!1;l=u}}return!0}var Yp=["January","February","March","April","May","June","July","August","September","October","November","December"],qp=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Bp(t){return t.slice(0,3)}var Ag=qp.map(Bp),Ng=Yp.map(Bp),Pg={MMMM:Yp,MMM:Ng,WWWW:qp,WWW:Ag};function jo(t){return(t<10?"0":"")+t}function Og(t){return(t<10?"00":t<100?"0":"")+t}var Cg={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>jo(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>jo(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>jo(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>jo(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>jo(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>Og(t.getMilliseconds())};function hc(t,r){r=r||Pg;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?Cg[n[1]]:n[0]);return o=>{let l="";for(let a=0;a<e.length;a++)l+=typeof e[a]=="string"?e[a]:e[a](o,r);return l}}var Lg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Dg(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Lg?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var Fp=t=>t%1==0,Tl=[1,2,2.5,5],Ig=Xo(10,-32,0,Tl),zp=Xo(10,0,32,Tl),Wg=zp.filter(Fp),Wn=Ig.concat(zp),fc=`
`,jp="{YYYY}",dp=fc+jp,Kp="{M}/{D}",Jo=fc+Kp,vl=Jo+"/{YY}",Gp="{aa}",Vg="{h}:{mm}",Vr=Vg+Gp,pp=fc+Vr,hp=":{ss}",ve=null;function Jp(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,o=n*30,l=n*365,u=(t==1?Xo(10,0,3,Tl).filter(Fp):Xo(10,-3,0,Tl)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,o,o*2,o*3,o*4,o*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),f=[[l,jp,ve,ve,ve,ve,ve,ve,1],[n*28,"{MMM}",dp,ve,ve,ve,ve,ve,1],[n,Kp,dp,ve,ve,ve,ve,ve,1],[s,"{h}"+Gp,vl,ve,Jo,ve,ve,ve,1],[e,Vr,vl,ve,Jo,ve,ve,ve,1],[r,hp,vl+" "+Vr,ve,Jo+" "+Vr,ve,pp,ve,1],[t,hp+".{fff}",vl+" "+Vr,ve,Jo+" "+Vr,ve,pp,ve,1]];function v(g){return(y,R,N,_,C,D)=>{let M=[],Y=C>=l,T=C>=o&&C<l,Z=g(N),V=xe(Z*t,3),ie=ja(Z.getFullYear(),Y?0:Z.getMonth(),T||Y?1:Z.getDate()),re=xe(ie*t,3);if(T||Y){let ue=T?C/o:0,ne=Y?C/l:0,O=V==re?V:xe(ja(ie.getFullYear()+ne,ie.getMonth()+ue,1)*t,3),le=new Date(Je(O/t)),F=le.getFullYear(),X=le.getMonth();for(let J=0;O<=_;J++){let pe=ja(F+ne*J,X+ue*J,1),G=pe-g(xe(pe*t,3));O=xe((+pe+G)*t,3),O<=_&&M.push(O)}}else{let ue=C>=n?n:C,ne=Dt(N)-Dt(V),O=re+ne+El(V-re,ue);M.push(O);let le=g(O),F=le.getHours()+le.getMinutes()/e+le.getSeconds()/s,X=C/s,J=y.axes[R]._space,pe=D/J;for(;O=xe(O+C,t==1?0:3),!(O>_);)if(X>1){let G=Dt(xe(F+X,6))%24,he=g(O).getHours()-G;he>1&&(he=-1),O-=he*s,F=(F+X)%24;let ke=M[M.length-1];xe((O-ke)/C,3)*pe>=.7&&M.push(O)}else M.push(O)}return M}}return[u,f,v]}var[Ug,Hg,Yg]=Jp(1),[qg,Bg,Fg]=Jp(.001);Xo(2,-53,53,[1]);function fp(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function mp(t,r){return(e,s,n,o,l)=>{let a=r.find(N=>l>=N[0])||r[r.length-1],u,f,v,g,y,R;return s.map(N=>{let _=t(N),C=_.getFullYear(),D=_.getMonth(),M=_.getDate(),Y=_.getHours(),T=_.getMinutes(),Z=_.getSeconds(),V=C!=u&&a[2]||D!=f&&a[3]||M!=v&&a[4]||Y!=g&&a[5]||T!=y&&a[6]||Z!=R&&a[7]||a[1];return u=C,f=D,v=M,g=Y,y=T,R=Z,V(_)})}}function zg(t,r){let e=hc(r);return(s,n,o,l,a)=>n.map(u=>e(t(u)))}function ja(t,r,e){return new Date(t,r,e)}function gp(t,r){return r(t)}var jg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function bp(t,r){return(e,s,n,o)=>o==null?lc:r(t(s))}function Kg(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function Gg(t,r){return t.series[r].fill(t,r)}var Jg={show:!0,live:!0,isolate:!1,mount:mg,markers:{show:!0,width:2,stroke:Kg,fill:Gg,dash:"solid"},idx:null,idxs:null,values:[]};function Qg(t,r){let e=t.cursor.points,s=jt(),n=e.size(t,r);Pe(s,Ko,n),Pe(s,Go,n);let o=n/-2;Pe(s,"marginLeft",o),Pe(s,"marginTop",o);let l=e.width(t,r,n);return l&&Pe(s,"borderWidth",l),s}function Zg(t,r){let e=t.series[r].points;return e._fill||e._stroke}function Xg(t,r){let e=t.series[r].points;return e._stroke||e._fill}function eb(t,r){return t.series[r].points.size}var Ka=[0,0];function tb(t,r,e){return Ka[0]=r,Ka[1]=e,Ka}function wl(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function Ga(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var sb={show:!0,x:!0,y:!0,lock:!1,move:tb,points:{one:!1,show:Qg,size:eb,width:0,stroke:Xg,fill:Zg},bind:{mousedown:wl,mouseup:wl,click:wl,dblclick:wl,mousemove:Ga,mouseleave:Ga,mouseenter:Ga},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Qp={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},mc=Fe({},Qp,{filter:Ip}),Zp=Fe({},mc,{size:10}),Xp=Fe({},Qp,{show:!1}),gc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',eh="bold "+gc,th=1.5,yp={show:!0,scale:"x",stroke:ic,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:eh,side:2,grid:mc,ticks:Zp,border:Xp,font:gc,lineGap:th,rotate:0},nb="Value",rb="Time",vp={show:!0,scale:"x",auto:!1,sorted:1,min:_e,max:-_e,idxs:[]};function ob(t,r,e,s,n){return r.map(o=>o==null?"":dc(o))}function ib(t,r,e,s,n,o,l){let a=[],u=nn.get(n)||0;e=l?e:xe(El(e,n),u);for(let f=e;f<=s;f=xe(f+n,u))a.push(Object.is(f,-0)?0:f);return a}function tc(t,r,e,s,n,o,l){let a=[],u=t.scales[t.axes[r].scale].log,f=u==10?Ws:Cp,v=Dt(f(e));n=Hr(u,v),u==10&&(n=Wn[as(n,Wn)]);let g=e,y=n*u;u==10&&(y=Wn[as(y,Wn)]);do a.push(g),g=g+n,u==10&&!nn.has(g)&&(g=xe(g,nn.get(n))),g>=y&&(n=g,y=n*u,u==10&&(y=Wn[as(y,Wn)]));while(g<=s);return a}function lb(t,r,e,s,n,o,l){let u=t.scales[t.axes[r].scale].asinh,f=s>u?tc(t,r,kt(u,e),s,n):[u],v=s>=0&&e<=0?[0]:[];return(e<-u?tc(t,r,kt(u,-s),-e,n):[u]).reverse().map(y=>-y).concat(v,f)}var sh=/./,ab=/[12357]/,cb=/[125]/,wp=/1/,sc=(t,r,e,s)=>t.map((n,o)=>r==4&&n==0||o%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function ub(t,r,e,s,n){let o=t.axes[e],l=o.scale,a=t.scales[l],u=t.valToPos,f=o._space,v=u(10,l),g=u(9,l)-v>=f?sh:u(7,l)-v>=f?ab:u(5,l)-v>=f?cb:wp;if(g==wp){let y=Qe(u(1,l)-v);if(y<f)return sc(r.slice().reverse(),a.distr,g,Kt(f/y)).reverse()}return sc(r,a.distr,g,1)}function db(t,r,e,s,n){let o=t.axes[e],l=o.scale,a=o._space,u=t.valToPos,f=Qe(u(1,l)-u(2,l));return f<a?sc(r.slice().reverse(),3,sh,Kt(a/f)).reverse():r}function pb(t,r,e,s){return s==null?lc:r==null?"":dc(r)}var $p={show:!0,scale:"y",stroke:ic,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:eh,side:3,grid:mc,ticks:Zp,border:Xp,font:gc,lineGap:th,rotate:0};function hb(t,r){let e=3+(t||1)*2;return xe(e*r,3)}function fb(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],o=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),a=Qe(l-o),u=t.series[r],f=a/(u.points.space*be);return s[1]-s[0]<=f}var kp={scale:null,auto:!0,sorted:0,min:_e,max:-_e},nh=(t,r,e,s,n)=>n,Sp={show:!0,auto:!0,sorted:0,gaps:nh,alpha:1,facets:[Fe({},kp,{scale:"x"}),Fe({},kp,{scale:"y"})]},Tp={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:nh,alpha:1,points:{show:fb,filter:null},values:null,min:_e,max:-_e,idxs:[],path:null,clip:null};function mb(t,r,e,s,n){return e/10}var rh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},gb=Fe({},rh,{time:!1,ori:1}),_p={};function oh(t,r){let e=_p[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,o,l,a,u,f){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(s,n,o,l,a,u,f)}},t!=null&&(_p[t]=e)),e}var Br=1,nc=2;function Yn(t,r,e){let s=t.mode,n=t.series[r],o=s==2?t._data[r]:t._data,l=t.scales,a=t.bbox,u=o[0],f=s==2?o[1]:o[r],v=s==2?l[n.facets[0].scale]:l[t.series[0].scale],g=s==2?l[n.facets[1].scale]:l[n.scale],y=a.left,R=a.top,N=a.width,_=a.height,C=t.valToPosH,D=t.valToPosV;return v.ori==0?e(n,u,f,v,g,C,D,y,R,N,_,Al,zr,Pl,lh,ch):e(n,u,f,v,g,D,C,R,y,_,N,Nl,jr,vc,ah,uh)}function bc(t,r){let e=0,s=0,n=me(t.bands,pc);for(let o=0;o<n.length;o++){let l=n[o];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function bb(t,r,e,s,n){let o=t.mode,l=t.series[r],a=o==2?l.facets[1].scale:l.scale,u=t.scales[a];return n==-1?u.min:n==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Vs(t,r,e,s,n,o){return Yn(t,r,(l,a,u,f,v,g,y,R,N,_,C)=>{let D=l.pxRound,M=f.dir*(f.ori==0?1:-1),Y=f.ori==0?zr:jr,T,Z;M==1?(T=e,Z=s):(T=s,Z=e);let V=D(g(a[T],f,_,R)),ie=D(y(u[T],v,C,N)),re=D(g(a[Z],f,_,R)),ue=D(y(o==1?v.max:v.min,v,C,N)),ne=new Path2D(n);return Y(ne,re,ue),Y(ne,V,ue),Y(ne,V,ie),ne})}function Ml(t,r,e,s,n,o){let l=null;if(t.length>0){l=new Path2D;let a=r==0?Pl:vc,u=e;for(let g=0;g<t.length;g++){let y=t[g];if(y[1]>y[0]){let R=y[0]-u;R>0&&a(l,u,s,R,s+o),u=y[1]}}let f=e+n-u,v=10;f>0&&a(l,u,s-v/2,f,s+o+v)}return l}function yb(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function yc(t,r,e,s,n,o,l){let a=[],u=t.length;for(let f=n==1?e:s;f>=e&&f<=s;f+=n)if(r[f]===null){let g=f,y=f;if(n==1)for(;++f<=s&&r[f]===null;)y=f;else for(;--f>=e&&r[f]===null;)y=f;let R=o(t[g]),N=y==g?R:o(t[y]),_=g-n;R=l<=0&&_>=0&&_<u?o(t[_]):R;let D=y+n;N=l>=0&&D>=0&&D<u?o(t[D]):N,N>=R&&a.push([R,N])}return a}function xp(t){return t==0?Dp:t==1?Je:r=>In(r,t)}function ih(t){let r=t==0?Al:Nl,e=t==0?(n,o,l,a,u,f)=>{n.arcTo(o,l,a,u,f)}:(n,o,l,a,u,f)=>{n.arcTo(l,o,u,a,f)},s=t==0?(n,o,l,a,u)=>{n.rect(o,l,a,u)}:(n,o,l,a,u)=>{n.rect(l,o,u,a)};return(n,o,l,a,u,f=0,v=0)=>{f==0&&v==0?s(n,o,l,a,u):(f=cs(f,a/2,u/2),v=cs(v,a/2,u/2),r(n,o+f,l),e(n,o+a,l,o+a,l+u,f),e(n,o+a,l+u,o,l+u,v),e(n,o,l+u,o,l,v),e(n,o,l,o+a,l,f),n.closePath())}}var Al=(t,r,e)=>{t.moveTo(r,e)},Nl=(t,r,e)=>{t.moveTo(e,r)},zr=(t,r,e)=>{t.lineTo(r,e)},jr=(t,r,e)=>{t.lineTo(e,r)},Pl=ih(0),vc=ih(1),lh=(t,r,e,s,n,o)=>{t.arc(r,e,s,n,o)},ah=(t,r,e,s,n,o)=>{t.arc(e,r,s,n,o)},ch=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(r,e,s,n,o,l)},uh=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(e,r,n,s,l,o)};function dh(t){return(r,e,s,n,o)=>Yn(r,e,(l,a,u,f,v,g,y,R,N,_,C)=>{let{pxRound:D,points:M}=l,Y,T;f.ori==0?(Y=Al,T=lh):(Y=Nl,T=ah);let Z=xe(M.width*be,3),V=(M.size-M.width)/2*be,ie=xe(V*2,3),re=new Path2D,ue=new Path2D,{left:ne,top:O,width:le,height:F}=r.bbox;Pl(ue,ne-ie,O-ie,le+ie*2,F+ie*2);let X=J=>{if(u[J]!=null){let pe=D(g(a[J],f,_,R)),G=D(y(u[J],v,C,N));Y(re,pe+V,G),T(re,pe,G,V,0,$l*2)}};if(o)o.forEach(X);else for(let J=s;J<=n;J++)X(J);return{stroke:Z>0?re:null,fill:re,clip:ue,flags:Br|nc}})}function ph(t){return(r,e,s,n,o,l)=>{s!=n&&(o!=s&&l!=s&&t(r,e,s),o!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var vb=ph(zr),wb=ph(jr);function hh(t){let r=me(t?.alignGaps,0);return(e,s,n,o)=>Yn(e,s,(l,a,u,f,v,g,y,R,N,_,C)=>{[n,o]=_l(u,n,o);let D=l.pxRound,M=F=>D(g(F,f,_,R)),Y=F=>D(y(F,v,C,N)),T,Z;f.ori==0?(T=zr,Z=vb):(T=jr,Z=wb);let V=f.dir*(f.ori==0?1:-1),ie={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Br},re=ie.stroke,ue=!1;if(o-n>=_*4){let F=z=>e.posToVal(z,f.key,!0),X=null,J=null,pe,G,Tt,Oe=M(a[V==1?n:o]),he=M(a[n]),ke=M(a[o]),ae=F(V==1?he+1:ke-1);for(let z=V==1?n:o;z>=n&&z<=o;z+=V){let je=a[z],Ce=(V==1?je<ae:je>ae)?Oe:M(je),ye=u[z];Ce==Oe?ye!=null?(G=ye,X==null?(T(re,Ce,Y(G)),pe=X=J=G):G<X?X=G:G>J&&(J=G)):ye===null&&(ue=!0):(X!=null&&Z(re,Oe,Y(X),Y(J),Y(pe),Y(G)),ye!=null?(G=ye,T(re,Ce,Y(G)),X=J=pe=G):(X=J=null,ye===null&&(ue=!0)),Oe=Ce,ae=F(Oe+V))}X!=null&&X!=J&&Tt!=Oe&&Z(re,Oe,Y(X),Y(J),Y(pe),Y(G))}else for(let F=V==1?n:o;F>=n&&F<=o;F+=V){let X=u[F];X===null?ue=!0:X!=null&&T(re,M(a[F]),Y(X))}let[O,le]=bc(e,s);if(l.fill!=null||O!=0){let F=ie.fill=new Path2D(re),X=l.fillTo(e,s,l.min,l.max,O),J=Y(X),pe=M(a[n]),G=M(a[o]);V==-1&&([G,pe]=[pe,G]),T(F,G,J),T(F,pe,J)}if(!l.spanGaps){let F=[];ue&&F.push(...yc(a,u,n,o,V,M,r)),ie.gaps=F=l.gaps(e,s,n,o,F),ie.clip=Ml(F,f.ori,R,N,_,C)}return le!=0&&(ie.band=le==2?[Vs(e,s,n,o,re,-1),Vs(e,s,n,o,re,1)]:Vs(e,s,n,o,re,le)),ie})}function $b(t){let r=me(t.align,1),e=me(t.ascDesc,!1),s=me(t.alignGaps,0),n=me(t.extend,!1);return(o,l,a,u)=>Yn(o,l,(f,v,g,y,R,N,_,C,D,M,Y)=>{[a,u]=_l(g,a,u);let T=f.pxRound,{left:Z,width:V}=o.bbox,ie=he=>T(N(he,y,M,C)),re=he=>T(_(he,R,Y,D)),ue=y.ori==0?zr:jr,ne={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Br},O=ne.stroke,le=y.dir*(y.ori==0?1:-1),F=re(g[le==1?a:u]),X=ie(v[le==1?a:u]),J=X,pe=X;n&&r==-1&&(pe=Z,ue(O,pe,F)),ue(O,X,F);for(let he=le==1?a:u;he>=a&&he<=u;he+=le){let ke=g[he];if(ke==null)continue;let ae=ie(v[he]),z=re(ke);r==1?ue(O,ae,F):ue(O,J,z),ue(O,ae,z),F=z,J=ae}let G=J;n&&r==1&&(G=Z+V,ue(O,G,F));let[Tt,Oe]=bc(o,l);if(f.fill!=null||Tt!=0){let he=ne.fill=new Path2D(O),ke=f.fillTo(o,l,f.min,f.max,Tt),ae=re(ke);ue(he,G,ae),ue(he,pe,ae)}if(!f.spanGaps){let he=[];he.push(...yc(v,g,a,u,le,ie,s));let ke=f.width*be/2,ae=e||r==1?ke:-ke,z=e||r==-1?-ke:ke;he.forEach(je=>{je[0]+=ae,je[1]+=z}),ne.gaps=he=f.gaps(o,l,a,u,he),ne.clip=Ml(he,y.ori,C,D,M,Y)}return Oe!=0&&(ne.band=Oe==2?[Vs(o,l,a,u,O,-1),Vs(o,l,a,u,O,1)]:Vs(o,l,a,u,O,Oe)),ne})}function Ep(t,r,e,s,n,o,l=_e){if(t.length>1){let a=null;for(let u=0,f=1/0;u<t.length;u++)if(r[u]!==void 0){if(a!=null){let v=Qe(t[u]-t[a]);v<f&&(f=v,l=Qe(e(t[u],s,n,o)-e(t[a],s,n,o)))}a=u}}return l}function kb(t){t=t||Zo;let r=me(t.size,[.6,_e,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let o=de(n),l=1-r[0],a=me(r[1],_e),u=me(r[2],1),f=me(t.disp,Zo),v=me(t.each,R=>{}),{fill:g,stroke:y}=f;return(R,N,_,C)=>Yn(R,N,(D,M,Y,T,Z,V,ie,re,ue,ne,O)=>{let le=D.pxRound,F=e,X=s*be,J=a*be,pe=u*be,G,Tt;T.ori==0?[G,Tt]=o(R,N):[Tt,G]=o(R,N);let Oe=T.dir*(T.ori==0?1:-1),he=T.ori==0?Pl:vc,ke=T.ori==0?v:(U,Ee,Ke,rr,bn,ps,yn)=>{v(U,Ee,Ke,bn,rr,yn,ps)},ae=me(R.bands,pc).find(U=>U.series[0]==N),z=ae!=null?ae.dir:0,je=D.fillTo(R,N,D.min,D.max,z),gt=le(ie(je,Z,O,ue)),Ce,ye,Qt,At=ne,De=le(D.width*be),ds=!1,As=null,Vt=null,Ys=null,tr=null;g!=null&&(De==0||y!=null)&&(ds=!0,As=g.values(R,N,_,C),Vt=new Map,new Set(As).forEach(U=>{U!=null&&Vt.set(U,new Path2D)}),De>0&&(Ys=y.values(R,N,_,C),tr=new Map,new Set(Ys).forEach(U=>{U!=null&&tr.set(U,new Path2D)})));let{x0:sr,size:go}=f;if(sr!=null&&go!=null){F=1,M=sr.values(R,N,_,C),sr.unit==2&&(M=M.map(Ke=>R.posToVal(re+Ke*ne,T.key,!0)));let U=go.values(R,N,_,C);go.unit==2?ye=U[0]*ne:ye=V(U[0],T,ne,re)-V(0,T,ne,re),At=Ep(M,Y,V,T,ne,re,At),Qt=At-ye+X}else At=Ep(M,Y,V,T,ne,re,At),Qt=At*l+X,ye=At-Qt;Qt<1&&(Qt=0),De>=ye/2&&(De=0),Qt<5&&(le=Dp);let wi=Qt>0,mn=At-Qt-(wi?De:0);ye=le(ec(mn,pe,J)),Ce=(F==0?ye/2:F==Oe?0:ye)-F*Oe*((F==0?X/2:0)+(wi?De/2:0));let bt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},nr=ds?null:new Path2D,Ns=null;if(ae!=null)Ns=R.data[ae.series[1]];else{let{y0:U,y1:Ee}=f;U!=null&&Ee!=null&&(Y=Ee.values(R,N,_,C),Ns=U.values(R,N,_,C))}let gn=G*ye,oe=Tt*ye;for(let U=Oe==1?_:C;U>=_&&U<=C;U+=Oe){let Ee=Y[U];if(Ee==null)continue;if(Ns!=null){let _t=Ns[U]??0;if(Ee-_t==0)continue;gt=ie(_t,Z,O,ue)}let Ke=T.distr!=2||f!=null?M[U]:U,rr=V(Ke,T,ne,re),bn=ie(me(Ee,je),Z,O,ue),ps=le(rr-Ce),yn=le(kt(bn,gt)),Nt=le(cs(bn,gt)),Ut=yn-Nt;if(Ee!=null){let _t=Ee<0?oe:gn,Zt=Ee<0?gn:oe;ds?(De>0&&Ys[U]!=null&&he(tr.get(Ys[U]),ps,Nt+Dt(De/2),ye,kt(0,Ut-De),_t,Zt),As[U]!=null&&he(Vt.get(As[U]),ps,Nt+Dt(De/2),ye,kt(0,Ut-De),_t,Zt)):he(nr,ps,Nt+Dt(De/2),ye,kt(0,Ut-De),_t,Zt),ke(R,N,U,ps-De/2,Nt,ye+De,Ut)}}return De>0?bt.stroke=ds?tr:nr:ds||(bt._fill=D.width==0?D._fill:D._stroke??D._fill,bt.width=0),bt.fill=ds?Vt:nr,bt})}function Sb(t,r){let e=me(r?.alignGaps,0);return(s,n,o,l)=>Yn(s,n,(a,u,f,v,g,y,R,N,_,C,D)=>{[o,l]=_l(f,o,l);let M=a.pxRound,Y=G=>M(y(G,v,C,N)),T=G=>M(R(G,g,D,_)),Z,V,ie;v.ori==0?(Z=Al,ie=zr,V=ch):(Z=Nl,ie=jr,V=uh);let re=v.dir*(v.ori==0?1:-1),ue=Y(u[re==1?o:l]),ne=ue,O=[],le=[];for(let G=re==1?o:l;G>=o&&G<=l;G+=re)if(f[G]!=null){let Oe=u[G],he=Y(Oe);O.push(ne=he),le.push(T(f[G]))}let F={stroke:t(O,le,Z,ie,V,M),fill:null,clip:null,band:null,gaps:null,flags:Br},X=F.stroke,[J,pe]=bc(s,n);if(a.fill!=null||J!=0){let G=F.fill=new Path2D(X),Tt=a.fillTo(s,n,a.min,a.max,J),Oe=T(Tt);ie(G,ne,Oe),ie(G,ue,Oe)}if(!a.spanGaps){let G=[];G.push(...yc(u,f,o,l,re,Y,e)),F.gaps=G=a.gaps(s,n,o,l,G),F.clip=Ml(G,v.ori,N,_,C,D)}return pe!=0&&(F.band=pe==2?[Vs(s,n,o,l,X,-1),Vs(s,n,o,l,X,1)]:Vs(s,n,o,l,X,pe)),F})}function Tb(t){return Sb(_b,t)}function _b(t,r,e,s,n,o){let l=t.length;if(l<2)return null;let a=new Path2D;if(e(a,t[0],r[0]),l==2)s(a,t[1],r[1]);else{let u=Array(l),f=Array(l-1),v=Array(l-1),g=Array(l-1);for(let y=0;y<l-1;y++)v[y]=r[y+1]-r[y],g[y]=t[y+1]-t[y],f[y]=v[y]/g[y];u[0]=f[0];for(let y=1;y<l-1;y++)f[y]===0||f[y-1]===0||f[y-1]>0!=f[y]>0?u[y]=0:(u[y]=3*(g[y-1]+g[y])/((2*g[y]+g[y-1])/f[y-1]+(g[y]+2*g[y-1])/f[y]),isFinite(u[y])||(u[y]=0));u[l-1]=f[l-2];for(let y=0;y<l-1;y++)n(a,t[y]+g[y]/3,r[y]+u[y]*g[y]/3,t[y+1]-g[y]/3,r[y+1]-u[y+1]*g[y]/3,t[y+1],r[y+1])}return a}var rc=new Set;function Rp(){for(let t of rc)t.syncRect(!0)}Fr&&(Un(og,Ur,Rp),Un(ig,Ur,Rp,!0),Un(kl,Ur,()=>{Ze.pxRatio=be}));var xb=hh(),Eb=dh();function Mp(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((o,l)=>oc(o,l,r,e))}function Rb(t,r){return t.map((e,s)=>s==0?{}:Fe({},r,e))}function oc(t,r,e,s){return Fe({},r==0?e:s,t)}function fh(t,r,e){return r==null?Yr:[r,e]}var Mb=fh;function Ab(t,r,e){return r==null?Yr:Sl(r,e,uc,!0)}function mh(t,r,e,s){return r==null?Yr:xl(r,e,t.scales[s].log,!1)}var Nb=mh;function gh(t,r,e,s){return r==null?Yr:cc(r,e,t.scales[s].log,!1)}var Pb=gh;function Ob(t,r,e,s,n){let o=kt(lp(t),lp(r)),l=r-t,a=as(n/s*l,e);do{let u=e[a],f=s*u/l;if(f>=n&&o+(u<5?nn.get(u):0)<=17)return[u,f]}while(++a<e.length);return[0,0]}function Ap(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=Je((e=+n)*be))+"px"),[t,r,e]}function Cb(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=xe(r[2]*be,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function Ze(t,r,e){let s={mode:me(t.mode,1)},n=s.mode;function o(i,c,p,h){let b=c.valToPct(i);return h+p*(c.dir==-1?1-b:b)}function l(i,c,p,h){let b=c.valToPct(i);return h+p*(c.dir==-1?b:1-b)}function a(i,c,p,h){return c.ori==0?o(i,c,p,h):l(i,c,p,h)}s.valToPosH=o,s.valToPosV=l;let u=!1;s.status=0;let f=s.root=jt(Hm);if(t.id!=null&&(f.id=t.id),Lt(f,t.class),t.title){let i=jt(Bm,f);i.textContent=t.title}let v=ls("canvas"),g=s.ctx=v.getContext("2d"),y=jt(Fm,f);Un("click",y,i=>{i.target===N&&(Re!=mr||Le!=gr)&&ut.click(s,i)},!0);let R=s.under=jt(zm,y);y.appendChild(v);let N=s.over=jt(jm,y);t=qr(t);let _=+me(t.pxAlign,1),C=xp(_);(t.plugins||[]).forEach(i=>{i.opts&&(t=i.opts(s,t)||t)});let D=t.ms||.001,M=s.series=n==1?Mp(t.series||[],vp,Tp,!1):Rb(t.series||[null],Sp),Y=s.axes=Mp(t.axes||[],yp,$p,!0),T=s.scales={},Z=s.bands=t.bands||[];Z.forEach(i=>{i.fill=de(i.fill||null),i.dir=me(i.dir,-1)});let V=n==2?M[1].facets[0].scale:M[0].scale,ie={axes:Uf,series:Lf},re=(t.drawOrder||["axes","series"]).map(i=>ie[i]);function ue(i){let c=i.distr==3?p=>Ws(p>0?p:i.clamp(s,p,i.min,i.max,i.key)):i.distr==4?p=>za(p,i.asinh):i.distr==100?p=>i.fwd(p):p=>p;return p=>{let h=c(p),{_min:b,_max:w}=i,S=w-b;return(h-b)/S}}function ne(i){let c=T[i];if(c==null){let p=(t.scales||Zo)[i]||Zo;if(p.from!=null){ne(p.from);let h=Fe({},T[p.from],p,{key:i});h.valToPct=ue(h),T[i]=h}else{c=T[i]=Fe({},i==V?rh:gb,p),c.key=i;let h=c.time,b=c.range,w=sn(b);if((i!=V||n==2&&!h)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?rp:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?rp:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&Rl(b))){let S=b;b=(A,P,L)=>P==null?Yr:Sl(P,L,S)}c.range=de(b||(h?Mb:i==V?c.distr==3?Nb:c.distr==4?Pb:fh:c.distr==3?mh:c.distr==4?gh:Ab)),c.auto=de(w?!1:c.auto),c.clamp=de(c.clamp||mb),c._min=c._max=null,c.valToPct=ue(c)}}}ne("x"),ne("y"),n==1&&M.forEach(i=>{ne(i.scale)}),Y.forEach(i=>{ne(i.scale)});for(let i in t.scales)ne(i);let O=T[V],le=O.distr,F,X;O.ori==0?(Lt(f,Ym),F=o,X=l):(Lt(f,qm),F=l,X=o);let J={};for(let i in T){let c=T[i];(c.min!=null||c.max!=null)&&(J[i]={min:c.min,max:c.max},c.min=c.max=null)}let pe=t.tzDate||(i=>new Date(Je(i/D))),G=t.fmtDate||hc,Tt=D==1?Yg(pe):Fg(pe),Oe=mp(pe,fp(D==1?Hg:Bg,G)),he=bp(pe,gp(jg,G)),ke=[],ae=s.legend=Fe({},Jg,t.legend),z=s.cursor=Fe({},sb,{drag:{y:n==2}},t.cursor),je=ae.show,gt=z.show,Ce=ae.markers;ae.idxs=ke,Ce.width=de(Ce.width),Ce.dash=de(Ce.dash),Ce.stroke=de(Ce.stroke),Ce.fill=de(Ce.fill);let ye,Qt,At,De=[],ds=[],As,Vt=!1,Ys={};if(ae.live){let i=M[1]?M[1].values:null;Vt=i!=null,As=Vt?i(s,1,0):{_:0};for(let c in As)Ys[c]=lc}if(je)if(ye=ls("table",Xm,f),At=ls("tbody",null,ye),ae.mount(s,ye),Vt){Qt=ls("thead",null,ye,At);let i=ls("tr",null,Qt);ls("th",null,i);for(var tr in As)ls("th",Fd,i).textContent=tr}else Lt(ye,tg),ae.live&&Lt(ye,eg);let sr={show:!0},go={show:!1};function wi(i,c){if(c==0&&(Vt||!ae.live||n==2))return Yr;let p=[],h=ls("tr",sg,At,At.childNodes[c]);Lt(h,i.class),i.show||Lt(h,Vn);let b=ls("th",null,h);if(Ce.show){let A=jt(ng,b);if(c>0){let P=Ce.width(s,c);P&&(A.style.border=P+"px "+Ce.dash(s,c)+" "+Ce.stroke(s,c)),A.style.background=Ce.fill(s,c)}}let w=jt(Fd,b);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.label,c>0&&(Ce.show||(w.style.color=i.width>0?Ce.stroke(s,c):Ce.fill(s,c)),bt("click",b,A=>{if(z._lock)return;wn(A);let P=M.indexOf(i);if((A.ctrlKey||A.metaKey)!=ae.isolate){let L=M.some((W,q)=>q>0&&q!=P&&W.show);M.forEach((W,q)=>{q>0&&fs(q,L?q==P?sr:go:sr,!0,Be.setSeries)})}else fs(P,{show:!i.show},!0,Be.setSeries)},!1),ir&&bt(Gd,b,A=>{z._lock||(wn(A),fs(M.indexOf(i),yr,!0,Be.setSeries))},!1));for(var S in As){let A=ls("td",rg,h);A.textContent="--",p.push(A)}return[h,p]}let mn=new Map;function bt(i,c,p,h=!0){let b=mn.get(c)||{},w=z.bind[i](s,c,p,h);w&&(Un(i,c,b[i]=w),mn.set(c,b))}function nr(i,c,p){let h=mn.get(c)||{};for(let b in h)(i==null||b==i)&&(Xa(b,c,h[b]),delete h[b]);i==null&&mn.delete(c)}let Ns=0,gn=0,oe=0,U=0,Ee=0,Ke=0,rr=Ee,bn=Ke,ps=oe,yn=U,Nt=0,Ut=0,_t=0,Zt=0;s.bbox={};let Fl=!1,$i=!1,or=!1,vn=!1,ki=!1,Ht=!1;function zl(i,c,p){(p||i!=s.width||c!=s.height)&&qc(i,c),dr(!1),or=!0,$i=!0,pr()}function qc(i,c){s.width=Ns=oe=i,s.height=gn=U=c,Ee=Ke=0,Rf(),Mf();let p=s.bbox;Nt=p.left=In(Ee*be,.5),Ut=p.top=In(Ke*be,.5),_t=p.width=In(oe*be,.5),Zt=p.height=In(U*be,.5)}let _f=3;function xf(){let i=!1,c=0;for(;!i;){c++;let p=Wf(c),h=Vf(c);i=c==_f||p&&h,i||(qc(s.width,s.height),$i=!0)}}function Ef({width:i,height:c}){zl(i,c)}s.setSize=Ef;function Rf(){let i=!1,c=!1,p=!1,h=!1;Y.forEach((b,w)=>{if(b.show&&b._show){let{side:S,_size:A}=b,P=S%2,L=b.label!=null?b.labelSize:0,W=A+L;W>0&&(P?(oe-=W,S==3?(Ee+=W,h=!0):p=!0):(U-=W,S==0?(Ke+=W,i=!0):c=!0))}}),$n[0]=i,$n[1]=p,$n[2]=c,$n[3]=h,oe-=qs[1]+qs[3],Ee+=qs[3],U-=qs[2]+qs[0],Ke+=qs[0]}function Mf(){let i=Ee+oe,c=Ke+U,p=Ee,h=Ke;function b(w,S){switch(w){case 1:return i+=S,i-S;case 2:return c+=S,c-S;case 3:return p-=S,p+S;case 0:return h-=S,h+S}}Y.forEach((w,S)=>{if(w.show&&w._show){let A=w.side;w._pos=b(A,w._size),w.label!=null&&(w._lpos=b(A,w.labelSize))}})}if(z.dataIdx==null){let i=z.hover,c=i.skip=new Set(i.skip??[]);c.add(void 0);let p=i.prox=de(i.prox),h=i.bias??=0;z.dataIdx=(b,w,S,A)=>{if(w==0)return S;let P=S,L=p(b,w,S,A)??_e,W=L>=0&&L<_e,q=O.ori==0?oe:U,ee=z.left,ge=r[0],fe=r[w];if(c.has(fe[S])){P=null;let ce=null,Q=null,j;if(h==0||h==-1)for(j=S;ce==null&&j-- >0;)c.has(fe[j])||(ce=j);if(h==0||h==1)for(j=S;Q==null&&j++<fe.length;)c.has(fe[j])||(Q=j);if(ce!=null||Q!=null)if(W){let Ae=ce==null?-1/0:F(ge[ce],O,q,0),Ue=Q==null?1/0:F(ge[Q],O,q,0),rt=ee-Ae,Se=Ue-ee;rt<=Se?rt<=L&&(P=ce):Se<=L&&(P=Q)}else P=Q==null?ce:ce==null?Q:S-ce<=Q-S?ce:Q}else W&&Qe(ee-F(ge[S],O,q,0))>L&&(P=null);return P}}let wn=i=>{z.event=i};z.idxs=ke,z._lock=!1;let ht=z.points;ht.show=de(ht.show),ht.size=de(ht.size),ht.stroke=de(ht.stroke),ht.width=de(ht.width),ht.fill=de(ht.fill);let hs=s.focus=Fe({},t.focus||{alpha:.3},z.focus),ir=hs.prox>=0,lr=ir&&ht.one,Yt=[],ar=[],cr=[];function Bc(i,c){let p=ht.show(s,c);if(p instanceof HTMLElement)return Lt(p,Zm),Lt(p,i.class),_s(p,-10,-10,oe,U),N.insertBefore(p,Yt[c]),p}function Fc(i,c){if(n==1||c>0){let p=n==1&&T[i.scale].time,h=i.value;i.value=p?up(h)?bp(pe,gp(h,G)):h||he:h||pb,i.label=i.label||(p?rb:nb)}if(lr||c>0){i.width=i.width==null?1:i.width,i.paths=i.paths||xb||gg,i.fillTo=de(i.fillTo||bb),i.pxAlign=+me(i.pxAlign,_),i.pxRound=xp(i.pxAlign),i.stroke=de(i.stroke||null),i.fill=de(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let p=hb(kt(1,i.width),1),h=i.points=Fe({},{size:p,width:kt(1,p*.2),stroke:i.stroke,space:p*2,paths:Eb,_stroke:null,_fill:null},i.points);h.show=de(h.show),h.filter=de(h.filter),h.fill=de(h.fill),h.stroke=de(h.stroke),h.paths=de(h.paths),h.pxAlign=i.pxAlign}if(je){let p=wi(i,c);De.splice(c,0,p[0]),ds.splice(c,0,p[1]),ae.values.push(null)}if(gt){ke.splice(c,0,null);let p=null;lr?c==0&&(p=Bc(i,c)):c>0&&(p=Bc(i,c)),Yt.splice(c,0,p),ar.splice(c,0,0),cr.splice(c,0,0)}nt("addSeries",c)}function Af(i,c){c=c??M.length,i=n==1?oc(i,c,vp,Tp):oc(i,c,{},Sp),M.splice(c,0,i),Fc(M[c],c)}s.addSeries=Af;function Nf(i){if(M.splice(i,1),je){ae.values.splice(i,1),ds.splice(i,1);let c=De.splice(i,1)[0];nr(null,c.firstChild),c.remove()}gt&&(ke.splice(i,1),Yt.splice(i,1)[0].remove(),ar.splice(i,1),cr.splice(i,1)),nt("delSeries",i)}s.delSeries=Nf;let $n=[!1,!1,!1,!1];function Pf(i,c){if(i._show=i.show,i.show){let p=i.side%2,h=T[i.scale];h==null&&(i.scale=p?M[1].scale:V,h=T[i.scale]);let b=h.time;i.size=de(i.size),i.space=de(i.space),i.rotate=de(i.rotate),sn(i.incrs)&&i.incrs.forEach(S=>{!nn.has(S)&&nn.set(S,Vp(S))}),i.incrs=de(i.incrs||(h.distr==2?Wg:b?D==1?Ug:qg:Wn)),i.splits=de(i.splits||(b&&h.distr==1?Tt:h.distr==3?tc:h.distr==4?lb:ib)),i.stroke=de(i.stroke),i.grid.stroke=de(i.grid.stroke),i.ticks.stroke=de(i.ticks.stroke),i.border.stroke=de(i.border.stroke);let w=i.values;i.values=sn(w)&&!sn(w[0])?de(w):b?sn(w)?mp(pe,fp(w,G)):up(w)?zg(pe,w):w||Oe:w||ob,i.filter=de(i.filter||(h.distr>=3&&h.log==10?ub:h.distr==3&&h.log==2?db:Ip)),i.font=Ap(i.font),i.labelFont=Ap(i.labelFont),i._size=i.size(s,null,c,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&($n[c]=!0,i._el=jt(Km,y))}}function bo(i,c,p,h){let[b,w,S,A]=p,P=c%2,L=0;return P==0&&(A||w)&&(L=c==0&&!b||c==2&&!S?Je(yp.size/3):0),P==1&&(b||S)&&(L=c==1&&!w||c==3&&!A?Je($p.size/2):0),L}let zc=s.padding=(t.padding||[bo,bo,bo,bo]).map(i=>de(me(i,bo))),qs=s._padding=zc.map((i,c)=>i(s,c,$n,0)),ct,Xe=null,et=null,Si=n==1?M[0].idxs:null,Xt=null,yo=!1;function jc(i,c){if(r=i??[],s.data=s._data=r,n==2){ct=0;for(let p=1;p<M.length;p++)ct+=r[p][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),Xt=r[0],ct=Xt.length;let p=r;if(le==2){p=r.slice();let h=p[0]=Array(ct);for(let b=0;b<ct;b++)h[b]=b}s._data=r=p}if(dr(!0),nt("setData"),le==2&&(or=!0),c!==!1){let p=O;p.auto(s,yo)?jl():Fs(V,p.min,p.max),vn=vn||z.left>=0,Ht=!0,pr()}}s.setData=jc;function jl(){yo=!0;let i,c;n==1&&(ct>0?(Xe=Si[0]=0,et=Si[1]=ct-1,i=r[0][Xe],c=r[0][et],le==2?(i=Xe,c=et):i==c&&(le==3?[i,c]=xl(i,i,O.log,!1):le==4?[i,c]=cc(i,i,O.log,!1):O.time?c=i+Je(86400/D):[i,c]=Sl(i,c,uc,!0))):(Xe=Si[0]=i=null,et=Si[1]=c=null)),Fs(V,i,c)}let Ti,ur,Kl,Gl,Jl,Ql,Zl,Xl,ea,xt;function Kc(i,c,p,h,b,w){i??=jd,p??=pc,h??="butt",b??=jd,w??="round",i!=Ti&&(g.strokeStyle=Ti=i),b!=ur&&(g.fillStyle=ur=b),c!=Kl&&(g.lineWidth=Kl=c),w!=Jl&&(g.lineJoin=Jl=w),h!=Ql&&(g.lineCap=Ql=h),p!=Gl&&g.setLineDash(Gl=p)}function Gc(i,c,p,h){c!=ur&&(g.fillStyle=ur=c),i!=Zl&&(g.font=Zl=i),p!=Xl&&(g.textAlign=Xl=p),h!=ea&&(g.textBaseline=ea=h)}function ta(i,c,p,h,b=0){if(h.length>0&&i.auto(s,yo)&&(c==null||c.min==null)){let w=me(Xe,0),S=me(et,h.length-1),A=p.min==null?ug(h,w,S,b,i.distr==3):[p.min,p.max];i.min=cs(i.min,p.min=A[0]),i.max=kt(i.max,p.max=A[1])}}let Jc={min:null,max:null};function Of(){for(let h in T){let b=T[h];J[h]==null&&(b.min==null||J[V]!=null&&b.auto(s,yo))&&(J[h]=Jc)}for(let h in T){let b=T[h];J[h]==null&&b.from!=null&&J[b.from]!=null&&(J[h]=Jc)}J[V]!=null&&dr(!0);let i={};for(let h in J){let b=J[h];if(b!=null){let w=i[h]=qr(T[h],vg);if(b.min!=null)Fe(w,b);else if(h!=V||n==2)if(ct==0&&w.from==null){let S=w.range(s,null,null,h);w.min=S[0],w.max=S[1]}else w.min=_e,w.max=-_e}}if(ct>0){M.forEach((h,b)=>{if(n==1){let w=h.scale,S=J[w];if(S==null)return;let A=i[w];if(b==0){let P=A.range(s,A.min,A.max,w);A.min=P[0],A.max=P[1],Xe=as(A.min,r[0]),et=as(A.max,r[0]),et-Xe>1&&(r[0][Xe]<A.min&&Xe++,r[0][et]>A.max&&et--),h.min=Xt[Xe],h.max=Xt[et]}else h.show&&h.auto&&ta(A,S,h,r[b],h.sorted);h.idxs[0]=Xe,h.idxs[1]=et}else if(b>0&&h.show&&h.auto){let[w,S]=h.facets,A=w.scale,P=S.scale,[L,W]=r[b],q=i[A],ee=i[P];q!=null&&ta(q,J[A],w,L,w.sorted),ee!=null&&ta(ee,J[P],S,W,S.sorted),h.min=S.min,h.max=S.max}});for(let h in i){let b=i[h],w=J[h];if(b.from==null&&(w==null||w.min==null)){let S=b.range(s,b.min==_e?null:b.min,b.max==-_e?null:b.max,h);b.min=S[0],b.max=S[1]}}}for(let h in i){let b=i[h];if(b.from!=null){let w=i[b.from];if(w.min==null)b.min=b.max=null;else{let S=b.range(s,w.min,w.max,h);b.min=S[0],b.max=S[1]}}}let c={},p=!1;for(let h in i){let b=i[h],w=T[h];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let S=w.distr;w._min=S==3?Ws(w.min):S==4?za(w.min,w.asinh):S==100?w.fwd(w.min):w.min,w._max=S==3?Ws(w.max):S==4?za(w.max,w.asinh):S==100?w.fwd(w.max):w.max,c[h]=p=!0}}if(p){M.forEach((h,b)=>{n==2?b>0&&c.y&&(h._paths=null):c[h.scale]&&(h._paths=null)});for(let h in c)or=!0,nt("setScale",h);gt&&z.left>=0&&(vn=Ht=!0)}for(let h in J)J[h]=null}function Cf(i){let c=ec(Xe-1,0,ct-1),p=ec(et+1,0,ct-1);for(;i[c]==null&&c>0;)c--;for(;i[p]==null&&p<ct-1;)p++;return[c,p]}function Lf(){if(ct>0){let i=M.some(c=>c._focus)&&xt!=hs.alpha;i&&(g.globalAlpha=xt=hs.alpha),M.forEach((c,p)=>{if(p>0&&c.show&&(Qc(p,!1),Qc(p,!0),c._paths==null)){let h=xt;xt!=c.alpha&&(g.globalAlpha=xt=c.alpha);let b=n==2?[0,r[p][0].length-1]:Cf(r[p]);c._paths=c.paths(s,p,b[0],b[1]),xt!=h&&(g.globalAlpha=xt=h)}}),M.forEach((c,p)=>{if(p>0&&c.show){let h=xt;xt!=c.alpha&&(g.globalAlpha=xt=c.alpha),c._paths!=null&&Zc(p,!1);{let b=c._paths!=null?c._paths.gaps:null,w=c.points.show(s,p,Xe,et,b),S=c.points.filter(s,p,w,b);(w||S)&&(c.points._paths=c.points.paths(s,p,Xe,et,S),Zc(p,!0))}xt!=h&&(g.globalAlpha=xt=h),nt("drawSeries",p)}}),i&&(g.globalAlpha=xt=1)}}function Qc(i,c){let p=c?M[i].points:M[i];p._stroke=p.stroke(s,i),p._fill=p.fill(s,i)}function Zc(i,c){let p=c?M[i].points:M[i],{stroke:h,fill:b,clip:w,flags:S,_stroke:A=p._stroke,_fill:P=p._fill,_width:L=p.width}=p._paths;L=xe(L*be,3);let W=null,q=L%2/2;c&&P==null&&(P=L>0?"#fff":A);let ee=p.pxAlign==1&&q>0;if(ee&&g.translate(q,q),!c){let ge=Nt-L/2,fe=Ut-L/2,ce=_t+L,Q=Zt+L;W=new Path2D,W.rect(ge,fe,ce,Q)}c?sa(A,L,p.dash,p.cap,P,h,b,S,w):Df(i,A,L,p.dash,p.cap,P,h,b,S,W,w),ee&&g.translate(-q,-q)}function Df(i,c,p,h,b,w,S,A,P,L,W){let q=!1;P!=0&&Z.forEach((ee,ge)=>{if(ee.series[0]==i){let fe=M[ee.series[1]],ce=r[ee.series[1]],Q=(fe._paths||Zo).band;sn(Q)&&(Q=ee.dir==1?Q[0]:Q[1]);let j,Ae=null;fe.show&&Q&&pg(ce,Xe,et)?(Ae=ee.fill(s,ge)||w,j=fe._paths.clip):Q=null,sa(c,p,h,b,Ae,S,A,P,L,W,j,Q),q=!0}}),q||sa(c,p,h,b,w,S,A,P,L,W)}let Xc=Br|nc;function sa(i,c,p,h,b,w,S,A,P,L,W,q){Kc(i,c,p,h,b),(P||L||q)&&(g.save(),P&&g.clip(P),L&&g.clip(L)),q?(A&Xc)==Xc?(g.clip(q),W&&g.clip(W),xi(b,S),_i(i,w,c)):A&nc?(xi(b,S),g.clip(q),_i(i,w,c)):A&Br&&(g.save(),g.clip(q),W&&g.clip(W),xi(b,S),g.restore(),_i(i,w,c)):(xi(b,S),_i(i,w,c)),(P||L||q)&&g.restore()}function _i(i,c,p){p>0&&(c instanceof Map?c.forEach((h,b)=>{g.strokeStyle=Ti=b,g.stroke(h)}):c!=null&&i&&g.stroke(c))}function xi(i,c){c instanceof Map?c.forEach((p,h)=>{g.fillStyle=ur=h,g.fill(p)}):c!=null&&i&&g.fill(c)}function If(i,c,p,h){let b=Y[i],w;if(h<=0)w=[0,0];else{let S=b._space=b.space(s,i,c,p,h),A=b._incrs=b.incrs(s,i,c,p,h,S);w=Ob(c,p,A,h,S)}return b._found=w}function na(i,c,p,h,b,w,S,A,P,L){let W=S%2/2;_==1&&g.translate(W,W),Kc(A,S,P,L,A),g.beginPath();let q,ee,ge,fe,ce=b+(h==0||h==3?-w:w);p==0?(ee=b,fe=ce):(q=b,ge=ce);for(let Q=0;Q<i.length;Q++)c[Q]!=null&&(p==0?q=ge=i[Q]:ee=fe=i[Q],g.moveTo(q,ee),g.lineTo(ge,fe));g.stroke(),_==1&&g.translate(-W,-W)}function Wf(i){let c=!0;return Y.forEach((p,h)=>{if(!p.show)return;let b=T[p.scale];if(b.min==null){p._show&&(c=!1,p._show=!1,dr(!1));return}else p._show||(c=!1,p._show=!0,dr(!1));let w=p.side,S=w%2,{min:A,max:P}=b,[L,W]=If(h,A,P,S==0?oe:U);if(W==0)return;let q=b.distr==2,ee=p._splits=p.splits(s,h,A,P,L,W,q),ge=b.distr==2?ee.map(j=>Xt[j]):ee,fe=b.distr==2?Xt[ee[1]]-Xt[ee[0]]:L,ce=p._values=p.values(s,p.filter(s,ge,h,W,fe),h,W,fe);p._rotate=w==2?p.rotate(s,ce,h,W):0;let Q=p._size;p._size=Kt(p.size(s,ce,h,i)),Q!=null&&p._size!=Q&&(c=!1)}),c}function Vf(i){let c=!0;return zc.forEach((p,h)=>{let b=p(s,h,$n,i);b!=qs[h]&&(c=!1),qs[h]=b}),c}function Uf(){for(let i=0;i<Y.length;i++){let c=Y[i];if(!c.show||!c._show)continue;let p=c.side,h=p%2,b,w,S=c.stroke(s,i),A=p==0||p==3?-1:1,[P,L]=c._found;if(c.label!=null){let vt=c.labelGap*A,Ct=Je((c._lpos+vt)*be);Gc(c.labelFont[0],S,"center",p==2?"top":zd),g.save(),h==1?(b=w=0,g.translate(Ct,Je(Ut+Zt/2)),g.rotate((p==3?-$l:$l)/2)):(b=Je(Nt+_t/2),w=Ct);let Tn=Lp(c.label)?c.label(s,i,P,L):c.label;g.fillText(Tn,b,w),g.restore()}if(L==0)continue;let W=T[c.scale],q=h==0?_t:Zt,ee=h==0?Nt:Ut,ge=c._splits,fe=W.distr==2?ge.map(vt=>Xt[vt]):ge,ce=W.distr==2?Xt[ge[1]]-Xt[ge[0]]:P,Q=c.ticks,j=c.border,Ae=Q.show?Q.size:0,Ue=Je(Ae*be),rt=Je((c.alignTo==2?c._size-Ae-c.gap:c.gap)*be),Se=c._rotate*-$l/180,He=C(c._pos*be),Pt=(Ue+rt)*A,yt=He+Pt;w=h==0?yt:0,b=h==1?yt:0;let qt=c.font[0],es=c.align==1?Wr:c.align==2?qa:Se>0?Wr:Se<0?qa:h==0?"center":p==3?qa:Wr,gs=Se||h==1?"middle":p==2?"top":zd;Gc(qt,S,es,gs);let Ot=c.font[1]*c.lineGap,Bt=ge.map(vt=>C(a(vt,W,q,ee))),ts=c._values;for(let vt=0;vt<ts.length;vt++){let Ct=ts[vt];if(Ct!=null){h==0?b=Bt[vt]:w=Bt[vt],Ct=""+Ct;let Tn=Ct.indexOf(`
`)==-1?[Ct]:Ct.split(/\n/gm);for(let wt=0;wt<Tn.length;wt++){let yu=Tn[wt];Se?(g.save(),g.translate(b,w+wt*Ot),g.rotate(Se),g.fillText(yu,0,0),g.restore()):g.fillText(yu,b,w+wt*Ot)}}}Q.show&&na(Bt,Q.filter(s,fe,i,L,ce),h,p,He,Ue,xe(Q.width*be,3),Q.stroke(s,i),Q.dash,Q.cap);let bs=c.grid;bs.show&&na(Bt,bs.filter(s,fe,i,L,ce),h,h==0?2:1,h==0?Ut:Nt,h==0?Zt:_t,xe(bs.width*be,3),bs.stroke(s,i),bs.dash,bs.cap),j.show&&na([He],[1],h==0?1:0,h==0?1:2,h==1?Ut:Nt,h==1?Zt:_t,xe(j.width*be,3),j.stroke(s,i),j.dash,j.cap)}nt("drawAxes")}function dr(i){M.forEach((c,p)=>{p>0&&(c._paths=null,i&&(n==1?(c.min=null,c.max=null):c.facets.forEach(h=>{h.min=null,h.max=null})))})}let Ei=!1,ra=!1,vo=[];function Hf(){ra=!1;for(let i=0;i<vo.length;i++)nt(...vo[i]);vo.length=0}function pr(){Ei||(xg(eu),Ei=!0)}function Yf(i,c=!1){Ei=!0,ra=c,i(s),eu(),c&&vo.length>0&&queueMicrotask(Hf)}s.batch=Yf;function eu(){if(Fl&&(Of(),Fl=!1),or&&(xf(),or=!1),$i){if(Pe(R,Wr,Ee),Pe(R,"top",Ke),Pe(R,Ko,oe),Pe(R,Go,U),Pe(N,Wr,Ee),Pe(N,"top",Ke),Pe(N,Ko,oe),Pe(N,Go,U),Pe(y,Ko,Ns),Pe(y,Go,gn),v.width=Je(Ns*be),v.height=Je(gn*be),Y.forEach(({_el:i,_show:c,_size:p,_pos:h,side:b})=>{if(i!=null)if(c){let w=b===3||b===0?p:0,S=b%2==1;Pe(i,S?"left":"top",h-w),Pe(i,S?"width":"height",p),Pe(i,S?"top":"left",S?Ke:Ee),Pe(i,S?"height":"width",S?U:oe),Za(i,Vn)}else Lt(i,Vn)}),Ti=ur=Kl=Jl=Ql=Zl=Xl=ea=Gl=null,xt=1,ko(!0),Ee!=rr||Ke!=bn||oe!=ps||U!=yn){dr(!1);let i=oe/ps,c=U/yn;if(gt&&!vn&&z.left>=0){z.left*=i,z.top*=c,hr&&_s(hr,Je(z.left),0,oe,U),fr&&_s(fr,0,Je(z.top),oe,U);for(let p=0;p<Yt.length;p++){let h=Yt[p];h!=null&&(ar[p]*=i,cr[p]*=c,_s(h,Kt(ar[p]),Kt(cr[p]),oe,U))}}if(Me.show&&!ki&&Me.left>=0&&Me.width>0){Me.left*=i,Me.width*=i,Me.top*=c,Me.height*=c;for(let p in ua)Pe(br,p,Me[p])}rr=Ee,bn=Ke,ps=oe,yn=U}nt("setSize"),$i=!1}Ns>0&&gn>0&&(g.clearRect(0,0,v.width,v.height),nt("drawClear"),re.forEach(i=>i()),nt("draw")),Me.show&&ki&&(Ri(Me),ki=!1),gt&&vn&&(Sn(null,!0,!1),vn=!1),ae.show&&ae.live&&Ht&&(aa(),Ht=!1),u||(u=!0,s.status=1,nt("ready")),yo=!1,Ei=!1}s.redraw=(i,c)=>{or=c||!1,i!==!1?Fs(V,O.min,O.max):pr()};function oa(i,c){let p=T[i];if(p.from==null){if(ct==0){let h=p.range(s,c.min,c.max,i);c.min=h[0],c.max=h[1]}if(c.min>c.max){let h=c.min;c.min=c.max,c.max=h}if(ct>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)return;i==V&&p.distr==2&&ct>0&&(c.min=as(c.min,r[0]),c.max=as(c.max,r[0]),c.min==c.max&&c.max++),J[i]=c,Fl=!0,pr()}}s.setScale=oa;let ia,la,hr,fr,tu,su,mr,gr,nu,ru,Re,Le,Bs=!1,ut=z.drag,tt=ut.x,st=ut.y;gt&&(z.x&&(ia=jt(Jm,N)),z.y&&(la=jt(Qm,N)),O.ori==0?(hr=ia,fr=la):(hr=la,fr=ia),Re=z.left,Le=z.top);let Me=s.select=Fe({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),br=Me.show?jt(Gm,Me.over?N:R):null;function Ri(i,c){if(Me.show){for(let p in i)Me[p]=i[p],p in ua&&Pe(br,p,i[p]);c!==!1&&nt("setSelect")}}s.setSelect=Ri;function qf(i){if(M[i].show)je&&Za(De[i],Vn);else if(je&&Lt(De[i],Vn),gt){let p=lr?Yt[0]:Yt[i];p!=null&&_s(p,-10,-10,oe,U)}}function Fs(i,c,p){oa(i,{min:c,max:p})}function fs(i,c,p,h){c.focus!=null&&Kf(i),c.show!=null&&M.forEach((b,w)=>{w>0&&(i==w||i==null)&&(b.show=c.show,qf(w),n==2?(Fs(b.facets[0].scale,null,null),Fs(b.facets[1].scale,null,null)):Fs(b.scale,null,null),pr())}),p!==!1&&nt("setSeries",i,c),h&&So("setSeries",s,i,c)}s.setSeries=fs;function Bf(i,c){Fe(Z[i],c)}function Ff(i,c){i.fill=de(i.fill||null),i.dir=me(i.dir,-1),c=c??Z.length,Z.splice(c,0,i)}function zf(i){i==null?Z.length=0:Z.splice(i,1)}s.addBand=Ff,s.setBand=Bf,s.delBand=zf;function jf(i,c){M[i].alpha=c,gt&&Yt[i]!=null&&(Yt[i].style.opacity=c),je&&De[i]&&(De[i].style.opacity=c)}let Ps,zs,kn,yr={focus:!0};function Kf(i){if(i!=kn){let c=i==null,p=hs.alpha!=1;M.forEach((h,b)=>{if(n==1||b>0){let w=c||b==0||b==i;h._focus=c?null:w,p&&jf(b,w?1:hs.alpha)}}),kn=i,p&&pr()}}je&&ir&&bt(Jd,ye,i=>{z._lock||(wn(i),kn!=null&&fs(null,yr,!0,Be.setSeries))});function ms(i,c,p){let h=T[c];p&&(i=i/be-(h.ori==1?Ke:Ee));let b=oe;h.ori==1&&(b=U,i=b-i),h.dir==-1&&(i=b-i);let w=h._min,S=h._max,A=i/b,P=w+(S-w)*A,L=h.distr;return L==3?Hr(10,P):L==4?fg(P,h.asinh):L==100?h.bwd(P):P}function Gf(i,c){let p=ms(i,V,c);return as(p,r[0],Xe,et)}s.valToIdx=i=>as(i,r[0]),s.posToIdx=Gf,s.posToVal=ms,s.valToPos=(i,c,p)=>T[c].ori==0?o(i,T[c],p?_t:oe,p?Nt:0):l(i,T[c],p?Zt:U,p?Ut:0),s.setCursor=(i,c,p)=>{Re=i.left,Le=i.top,Sn(null,c,p)};function ou(i,c){Pe(br,Wr,Me.left=i),Pe(br,Ko,Me.width=c)}function iu(i,c){Pe(br,"top",Me.top=i),Pe(br,Go,Me.height=c)}let wo=O.ori==0?ou:iu,$o=O.ori==1?ou:iu;function Jf(){if(je&&ae.live)for(let i=n==2?1:0;i<M.length;i++){if(i==0&&Vt)continue;let c=ae.values[i],p=0;for(let h in c)ds[i][p++].firstChild.nodeValue=c[h]}}function aa(i,c){if(i!=null&&(i.idxs?i.idxs.forEach((p,h)=>{ke[h]=p}):yg(i.idx)||ke.fill(i.idx),ae.idx=ke[0]),je&&ae.live){for(let p=0;p<M.length;p++)(p>0||n==1&&!Vt)&&Qf(p,ke[p]);Jf()}Ht=!1,c!==!1&&nt("setLegend")}s.setLegend=aa;function Qf(i,c){let p=M[i],h=i==0&&le==2?Xt:r[i],b;Vt?b=p.values(s,i,c)??Ys:(b=p.value(s,c==null?null:h[c],i,c),b=b==null?Ys:{_:b}),ae.values[i]=b}function Sn(i,c,p){nu=Re,ru=Le,[Re,Le]=z.move(s,Re,Le),z.left=Re,z.top=Le,gt&&(hr&&_s(hr,Je(Re),0,oe,U),fr&&_s(fr,0,Je(Le),oe,U));let h,b=Xe>et;Ps=_e,zs=null;let w=O.ori==0?oe:U,S=O.ori==1?oe:U;if(Re<0||ct==0||b){h=z.idx=null;for(let A=0;A<M.length;A++){let P=Yt[A];P!=null&&_s(P,-10,-10,oe,U)}ir&&fs(null,yr,!0,i==null&&Be.setSeries),ae.live&&(ke.fill(h),Ht=!0)}else{let A,P,L;n==1&&(A=O.ori==0?Re:Le,P=ms(A,V),h=z.idx=as(P,r[0],Xe,et),L=F(r[0][h],O,w,0));let W=-10,q=-10,ee=0,ge=0,fe=!0,ce="",Q="";for(let j=n==2?1:0;j<M.length;j++){let Ae=M[j],Ue=ke[j],rt=Ue==null?null:n==1?r[j][Ue]:r[j][1][Ue],Se=z.dataIdx(s,j,h,P),He=Se==null?null:n==1?r[j][Se]:r[j][1][Se];if(Ht=Ht||He!=rt||Se!=Ue,ke[j]=Se,j>0&&Ae.show){let Pt=Se==null?-10:Se==h?L:F(n==1?r[0][Se]:r[j][0][Se],O,w,0),yt=He==null?-10:X(He,n==1?T[Ae.scale]:T[Ae.facets[1].scale],S,0);if(ir&&He!=null){let qt=O.ori==1?Re:Le,es=Qe(hs.dist(s,j,Se,yt,qt));if(es<Ps){let gs=hs.bias;if(gs!=0){let Ot=ms(qt,Ae.scale),Bt=He>=0?1:-1,ts=Ot>=0?1:-1;ts==Bt&&(ts==1?gs==1?He>=Ot:He<=Ot:gs==1?He<=Ot:He>=Ot)&&(Ps=es,zs=j)}else Ps=es,zs=j}}if(Ht||lr){let qt,es;O.ori==0?(qt=Pt,es=yt):(qt=yt,es=Pt);let gs,Ot,Bt,ts,bs,vt,Ct=!0,Tn=ht.bbox;if(Tn!=null){Ct=!1;let wt=Tn(s,j);Bt=wt.left,ts=wt.top,gs=wt.width,Ot=wt.height}else Bt=qt,ts=es,gs=Ot=ht.size(s,j);if(vt=ht.fill(s,j),bs=ht.stroke(s,j),lr)j==zs&&Ps<=hs.prox&&(W=Bt,q=ts,ee=gs,ge=Ot,fe=Ct,ce=vt,Q=bs);else{let wt=Yt[j];wt!=null&&(ar[j]=Bt,cr[j]=ts,np(wt,gs,Ot,Ct),tp(wt,vt,bs),_s(wt,Kt(Bt),Kt(ts),oe,U))}}}}if(lr){let j=hs.prox,Ae=kn==null?Ps<=j:Ps>j||zs!=kn;if(Ht||Ae){let Ue=Yt[0];Ue!=null&&(ar[0]=W,cr[0]=q,np(Ue,ee,ge,fe),tp(Ue,ce,Q),_s(Ue,Kt(W),Kt(q),oe,U))}}}if(Me.show&&Bs)if(i!=null){let[A,P]=Be.scales,[L,W]=Be.match,[q,ee]=i.cursor.sync.scales,ge=i.cursor.drag;if(tt=ge._x,st=ge._y,tt||st){let{left:fe,top:ce,width:Q,height:j}=i.select,Ae=i.scales[q].ori,Ue=i.posToVal,rt,Se,He,Pt,yt,qt=A!=null&&L(A,q),es=P!=null&&W(P,ee);qt&&tt?(Ae==0?(rt=fe,Se=Q):(rt=ce,Se=j),He=T[A],Pt=F(Ue(rt,q),He,w,0),yt=F(Ue(rt+Se,q),He,w,0),wo(cs(Pt,yt),Qe(yt-Pt))):wo(0,w),es&&st?(Ae==1?(rt=fe,Se=Q):(rt=ce,Se=j),He=T[P],Pt=X(Ue(rt,ee),He,S,0),yt=X(Ue(rt+Se,ee),He,S,0),$o(cs(Pt,yt),Qe(yt-Pt))):$o(0,S)}else da()}else{let A=Qe(nu-tu),P=Qe(ru-su);if(O.ori==1){let ee=A;A=P,P=ee}tt=ut.x&&A>=ut.dist,st=ut.y&&P>=ut.dist;let L=ut.uni;L!=null?tt&&st&&(tt=A>=L,st=P>=L,!tt&&!st&&(P>A?st=!0:tt=!0)):ut.x&&ut.y&&(tt||st)&&(tt=st=!0);let W,q;tt&&(O.ori==0?(W=mr,q=Re):(W=gr,q=Le),wo(cs(W,q),Qe(q-W)),st||$o(0,S)),st&&(O.ori==1?(W=mr,q=Re):(W=gr,q=Le),$o(cs(W,q),Qe(q-W)),tt||wo(0,w)),!tt&&!st&&(wo(0,0),$o(0,0))}if(ut._x=tt,ut._y=st,i==null){if(p){if(bu!=null){let[A,P]=Be.scales;Be.values[0]=A!=null?ms(O.ori==0?Re:Le,A):null,Be.values[1]=P!=null?ms(O.ori==1?Re:Le,P):null}So(Ba,s,Re,Le,oe,U,h)}if(ir){let A=p&&Be.setSeries,P=hs.prox;kn==null?Ps<=P&&fs(zs,yr,!0,A):Ps>P?fs(null,yr,!0,A):zs!=kn&&fs(zs,yr,!0,A)}}Ht&&(ae.idx=h,aa()),c!==!1&&nt("setCursor")}let js=null;Object.defineProperty(s,"rect",{get(){return js==null&&ko(!1),js}});function ko(i=!1){i?js=null:(js=N.getBoundingClientRect(),nt("syncRect",js))}function lu(i,c,p,h,b,w,S){z._lock||Bs&&i!=null&&i.movementX==0&&i.movementY==0||(ca(i,c,p,h,b,w,S,!1,i!=null),i!=null?Sn(null,!0,!0):Sn(c,!0,!1))}function ca(i,c,p,h,b,w,S,A,P){if(js==null&&ko(!1),wn(i),i!=null)p=i.clientX-js.left,h=i.clientY-js.top;else{if(p<0||h<0){Re=-10,Le=-10;return}let[L,W]=Be.scales,q=c.cursor.sync,[ee,ge]=q.values,[fe,ce]=q.scales,[Q,j]=Be.match,Ae=c.axes[0].side%2==1,Ue=O.ori==0?oe:U,rt=O.ori==1?oe:U,Se=Ae?w:b,He=Ae?b:w,Pt=Ae?h:p,yt=Ae?p:h;if(fe!=null?p=Q(L,fe)?a(ee,T[L],Ue,0):-10:p=Ue*(Pt/Se),ce!=null?h=j(W,ce)?a(ge,T[W],rt,0):-10:h=rt*(yt/He),O.ori==1){let qt=p;p=h,h=qt}}P&&(c==null||c.cursor.event.type==Ba)&&((p<=1||p>=oe-1)&&(p=In(p,oe)),(h<=1||h>=U-1)&&(h=In(h,U))),A?(tu=p,su=h,[mr,gr]=z.move(s,p,h)):(Re=p,Le=h)}let ua={width:0,height:0,left:0,top:0};function da(){Ri(ua,!1)}let au,cu,uu,du;function pu(i,c,p,h,b,w,S){Bs=!0,tt=st=ut._x=ut._y=!1,ca(i,c,p,h,b,w,S,!0,!1),i!=null&&(bt(Fa,Ja,hu,!1),So(Kd,s,mr,gr,oe,U,null));let{left:A,top:P,width:L,height:W}=Me;au=A,cu=P,uu=L,du=W}function hu(i,c,p,h,b,w,S){Bs=ut._x=ut._y=!1,ca(i,c,p,h,b,w,S,!1,!0);let{left:A,top:P,width:L,height:W}=Me,q=L>0||W>0,ee=au!=A||cu!=P||uu!=L||du!=W;if(q&&ee&&Ri(Me),ut.setScale&&q&&ee){let ge=A,fe=L,ce=P,Q=W;if(O.ori==1&&(ge=P,fe=W,ce=A,Q=L),tt&&Fs(V,ms(ge,V),ms(ge+fe,V)),st)for(let j in T){let Ae=T[j];j!=V&&Ae.from==null&&Ae.min!=_e&&Fs(j,ms(ce+Q,j),ms(ce,j))}da()}else z.lock&&(z._lock=!z._lock,Sn(c,!0,i!=null));i!=null&&(nr(Fa,Ja),So(Fa,s,Re,Le,oe,U,null))}function Zf(i,c,p,h,b,w,S){if(z._lock)return;wn(i);let A=Bs;if(Bs){let P=!0,L=!0,W=10,q,ee;O.ori==0?(q=tt,ee=st):(q=st,ee=tt),q&&ee&&(P=Re<=W||Re>=oe-W,L=Le<=W||Le>=U-W),q&&P&&(Re=Re<mr?0:oe),ee&&L&&(Le=Le<gr?0:U),Sn(null,!0,!0),Bs=!1}Re=-10,Le=-10,ke.fill(null),Sn(null,!0,!0),A&&(Bs=A)}function fu(i,c,p,h,b,w,S){z._lock||(wn(i),jl(),da(),i!=null&&So(Qd,s,Re,Le,oe,U,null))}function mu(){Y.forEach(Cb),zl(s.width,s.height,!0)}Un(kl,Ur,mu);let vr={};vr.mousedown=pu,vr.mousemove=lu,vr.mouseup=hu,vr.dblclick=fu,vr.setSeries=(i,c,p,h)=>{let b=Be.match[2];p=b(s,c,p),p!=-1&&fs(p,h,!0,!1)},gt&&(bt(Kd,N,pu),bt(Ba,N,lu),bt(Gd,N,i=>{wn(i),ko(!1)}),bt(Jd,N,Zf),bt(Qd,N,fu),rc.add(s),s.syncRect=ko);let Mi=s.hooks=t.hooks||{};function nt(i,c,p){ra?vo.push([i,c,p]):i in Mi&&Mi[i].forEach(h=>{h.call(null,s,c,p)})}(t.plugins||[]).forEach(i=>{for(let c in i.hooks)Mi[c]=(Mi[c]||[]).concat(i.hooks[c])});let gu=(i,c,p)=>p,Be=Fe({key:null,setSeries:!1,filters:{pub:ap,sub:ap},scales:[V,M[1]?M[1].scale:null],match:[cp,cp,gu],values:[null,null]},z.sync);Be.match.length==2&&Be.match.push(gu),z.sync=Be;let bu=Be.key,pa=oh(bu);function So(i,c,p,h,b,w,S){Be.filters.pub(i,c,p,h,b,w,S)&&pa.pub(i,c,p,h,b,w,S)}pa.sub(s);function Xf(i,c,p,h,b,w,S){Be.filters.sub(i,c,p,h,b,w,S)&&vr[i](null,c,p,h,b,w,S)}s.pub=Xf;function em(){pa.unsub(s),rc.delete(s),mn.clear(),Xa(kl,Ur,mu),f.remove(),ye?.remove(),nt("destroy")}s.destroy=em;function ha(){nt("init",t,r),jc(r||t.data,!1),J[V]?oa(V,J[V]):jl(),ki=Me.show&&(Me.width>0||Me.height>0),vn=Ht=!0,zl(t.width,t.height)}return M.forEach(Fc),Y.forEach(Pf),e?e instanceof HTMLElement?(e.appendChild(f),ha()):e(s,ha):ha(),s}Ze.assign=Fe;Ze.fmtNum=dc;Ze.rangeNum=Sl;Ze.rangeLog=xl;Ze.rangeAsinh=cc;Ze.orient=Yn;Ze.pxRatio=be;Ze.join=_g;Ze.fmtDate=hc,Ze.tzDate=Dg;Ze.sync=oh;{Ze.addGap=yb,Ze.clipGaps=Ml;let t=Ze.paths={points:dh};t.linear=hh,t.stepped=$b,t.bars=kb,t.spline=Tb}var Lb={write:wr,limits:Wb,line:"yes",area:"yes-tint",labelRoom:48},kh={write:t=>Ge(t).text,limits:(t,r)=>Ze.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},bh={tall:260,low:200},yh={wide:140,narrow:100},vh=16,kc=60,Sh=60*kc,wc=24*Sh,Db=[1,2,5,10,30,...[1,5,10,30].map(t=>t*kc),...[1,2,4,6,12].map(t=>t*Sh),...[1,2,3,7,14,30,90,180,365].map(t=>t*wc)],wh="13px system-ui, sans-serif",Ib="600 13px system-ui, sans-serif",us,Gr,ei,ti,St,$c,Th,_h,xh,Eh,Rh,Kr=class extends te{constructor(){super(...arguments);E(this,St);this.lines=[];this.scale=Lb;E(this,us);E(this,Gr,"");E(this,ei,"");E(this,ti,new ResizeObserver(()=>m(this,us)?.setSize($(this,St,$c).call(this))))}disconnectedCallback(){super.disconnectedCallback(),m(this,ti).disconnect(),m(this,us)?.destroy(),I(this,us,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:o})=>{let[l,a]=[o[0],o.at(-1)];return l&&a?`${n}: from ${e(l[1])} on ${ns(l[0])} to ${e(a[1])} now.`:""});return d`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=$(this,St,Th).call(this),o=JSON.stringify([n,this.lines.map(({name:u,chosen:f})=>[u,f])]),l=JSON.stringify(this.lines.map(({points:u})=>[u.length,u[0],u.at(-1)]));if(o===m(this,Gr)&&l===m(this,ei)&&m(this,us))return;let a=Ze.join(this.lines.map(({points:u})=>[u.map(([f])=>f/1e3),u.map(([,f])=>f)]));o===m(this,Gr)&&m(this,us)?m(this,us).setData(a):(m(this,us)?.destroy(),I(this,us,new Ze($(this,St,_h).call(this,n),a,s)),m(this,ti).observe(s)),I(this,Gr,o),I(this,ei,l)}};us=new WeakMap,Gr=new WeakMap,ei=new WeakMap,ti=new WeakMap,St=new WeakSet,$c=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?bh.low:bh.tall}},Th=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={yes:e(this.scale.line),tint:e(this.scale.area),line:e("line"),edge:e("edge"),soft:e("soft")};return this.style.color="",s},_h=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:wh,ticks:{show:!1}};return{...$(this,St,$c).call(this),padding:[8,s?0:$h(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(o,l,a)=>this.scale.limits(l,a)}},axes:[{...n,grid:{show:!1},space:90,incrs:Db,size:28,values:(o,l,a,u,f)=>l.map(v=>Vb(o,v)?"":Hb(v*1e3,f))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(o,l,a,u)=>[a,(a+u)/2,u],values:(o,l)=>l.map(a=>s&&!$(this,St,xh).call(this,o,a)?this.scale.write(a):"")}],series:[{},...this.lines.map(({chosen:o,name:l})=>({label:l,stroke:o?e.yes:e.edge,width:o?2.5:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[o=>$(this,St,Eh).call(this,o,e,s)],setCursor:[o=>$(this,St,Rh).call(this,o)]}}},xh=function({scales:e,height:s},n){let{min:o=0,max:l=1}=e.y,a=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-a)/(l-o)<vh},Eh=function(e,s,n){let{ctx:o,bbox:l}=e,a=devicePixelRatio,u=this.lines.flatMap(({name:v,points:g,chosen:y})=>{let R=g.at(-1);return R?[{text:`${n?"":`${v} `}${this.scale.write(R[1])}`,y:e.valToPos(R[1],"y",!0),chosen:y}]:[]}).sort((v,g)=>v.y-g.y);o.save(),o.textBaseline="middle",o.textAlign="left";let f=-1/0;for(let{text:v,y:g,chosen:y}of u){let R=Math.max(g,f);f=R+vh*a,o.font=(y?Ib:wh).replace("13px",`${13*a}px`);let N=l.left+l.width+8*a;o.fillStyle=y?s.yes:s.soft,o.fillText(Yb(o,v,($h()-8)*a),N,R)}o.restore()},Rh=function(e){let{idx:s,left:n}=e.cursor,o=this.lines.findIndex(f=>f.chosen)+1,l=s==null?null:e.data[o]?.[s],a=e.over.querySelector(".hint");if(a||(a=document.createElement("span"),a.className="hint",e.over.append(a)),a.hidden=l==null,l==null||s==null)return;a.textContent=`${this.scale.write(l)} \xB7 ${ns(e.data[0][s]*1e3)}`;let u=e.over.clientWidth-a.offsetWidth;a.style.left=`${Math.max(0,Math.min(u,(n??0)-a.offsetWidth/2))}px`},x([Ne({attribute:!1})],Kr.prototype,"lines",2),x([Ne({attribute:!1})],Kr.prototype,"scale",2),Kr=x([se("price-chart")],Kr);function Wb(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let o=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=o+2*n&&o+2*n<=100)return[o/100,(o+2*n)/100]}return[0,1]}var $h=()=>innerWidth<760?yh.narrow:yh.wide,Vb=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),Ub={second:_o({timeStyle:"medium"}),hour:_o({timeStyle:"short"}),day:_o({day:"numeric",month:"short"}),month:_o({month:"short",year:"numeric"})},Hb=(t,r)=>Ub[r<kc?"second":r<wc?"hour":r<28*wc?"day":"month"].format(t);function Yb(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var xc=6e4,Ol=1440*xc,Cl={Hour:60*xc,Day:Ol,Week:7*Ol,Month:30*Ol,All:3650*Ol},Mh={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},qb=750,Bb=5,Sc=1e3,Ah={step:xc,loadedAt:0,data:{}},Jr,si,Tc,rn=class extends te{constructor(){super(...arguments);E(this,si);this.markets=[];this.candles=Ah;E(this,Jr,"")}willUpdate(e){let s=m(this,si,Tc).map(({id:l})=>l).sort((l,a)=>l-a),n=`${s} ${this.range}`;if(n===m(this,Jr))return;I(this,Jr,n);let o=_c(this.chosen);Nh(s,o-Cl[this.range??"All"],o,Ve(this.chosen)&&o===this.chosen.closes_at).catch(()=>Ah).then(l=>n===m(this,Jr)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=ys(e),o=Ve(e)?d`<p class="now"><b>${rs(e)}</b></p>`:n?d`<p class="now">
            <b class="live">${wr(n)}</b> chance of YES ${e.series?"":Vi(e)}
          </p>`:d`<p class="now">No price yet</p>`,l=m(this,si,Tc).map(v=>({name:v.name,chosen:v===e,points:Fb(v,this.candles,Cl[this.range??"All"])})),a={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},u=_c(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),f=Object.keys(Cl).find(v=>u<=Cl[v])??"All";return d`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?d`<h2>Chances</h2>`:o}
        ${ot("range","Time shown",a,this.range??f,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?d`<price-chart .lines=${l}></price-chart>`:d`<p class="empty">No trades yet</p>`}
    </section>`}};Jr=new WeakMap,si=new WeakSet,Tc=function(){let e=[...this.markets].sort((s,n)=>Number(ys(n))-Number(ys(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,Bb)},x([Ne({attribute:!1})],rn.prototype,"markets",2),x([Ne({attribute:!1})],rn.prototype,"chosen",2),x([H()],rn.prototype,"range",2),x([H()],rn.prototype,"candles",2),rn=x([se("event-chart")],rn);function _c(t){let{stream:r}=k,e=r.now()-(Date.now()-r.heard);return Math.min(Ve(t)&&t.closes_at||1/0,Math.ceil(e/Sc)*Sc)}async function Nh(t,r,e,s,n){let o=([,R])=>e-r<=qb*R*1e3,[l,a]=Object.entries(Mh).find(o)??["1d",Mh["1d"]],u=a*1e3;if(n&&u>=n.step)return n;let f=`markets=${t}&interval=${l}&from=${r-r%u}${s?`&to=${e}`:""}`,{data:v}=await Et(`/v1/candles?${f}`,Math.min(30,a)),g=Math.min(...Object.values(v).map(R=>R[0]?.[0]??1/0)),y={step:u,loadedAt:e,data:v};return g===1/0?y:Nh(t,Math.max(r,g),e,s,y)}function Fb(t,{data:r,step:e,loadedAt:s},n){let[o,l]=[r[t.id]??[],_c(t)],a=k.trades.get(t.id)?.toReversed()??[],u=o[0]?[[o[0][0],Number(o[0][1])],...o.map(([_,,,,C])=>[Math.min(_+e,s),Number(C)])]:a.map(({time:_,price:C})=>[_,Number(C)]),f=k.tickers.trail(t.id),v=[...u.filter(([_])=>_<(f[0]?.[0]??1/0)),...f],g=[],y=(_,C)=>{let D=g.at(-1);D&&_-D[0]>1.5*Sc&&(_-D[0]>1.5*e||_>s)&&g.push([_-1,D[1]]),g.push([Math.max(_,(D?.[0]??0)+1),C])},R=Math.max(0,v.findLastIndex(([_])=>_<=l-n));for(let[_,C]of v.slice(R))_<=l&&y(Math.max(_,l-n),C);let N=Ve(t)?t.last_price:ys(t);return g.length&&y(l,N===null?g.at(-1)[1]:Number(N)),g}var zb={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",source:"Source",rule:"Rule",result:"A YES share pays"};function jb(t){try{let r=JSON.parse(t,xu);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function Kb(t,r){return t==="result"?B(r):t==="value"||t==="price_to_beat"?Ci(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function Ph({evidence:t}){if(!t)return"";let r=new Map(jb(t.text)),e=Object.entries(zb).filter(([s])=>r.has(s));return d`<section>
    <h2>Evidence</h2>
    ${e.length?d`<dl class="facts">
            ${e.map(([s,n])=>d`<dt>${n}</dt>
                  <dd>${Kb(s,r.get(s))}</dd>`)}
          </dl>`:d`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}var on=6,Gb=34,Qr=class extends te{constructor(){super(...arguments);this.outcome="yes"}render(){let e=k.books.get(this.market.id);if(!e)return kr(on);let{bids:s,asks:n}=e.levels(this.outcome),o=[...Array(on).keys()].filter(_=>s[_]||n[_]);if(!o.length)return d`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,on),...n.slice(0,on)],a=ma(l.map(([_])=>_)),u=fa(l.map(([,_])=>_)),f=([_,C],D)=>{let M=(Y,T)=>Y.slice(0,T).reduce((Z,[,V])=>Z+V,0);return`${Gb*M(_,D+1)/Math.max(M(_,on),M(C,on))}%`},[v,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],y=_=>`--tint0: var(--${v}-tint); --depth0: ${f([s,n],_)}; --tint1: var(--${g}-tint); --depth1: ${f([n,s],_)}`,R=_=>_&&dt(_[0],a),N=_=>_&&u(_[1]);return d`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${o.map(_=>d`<tr .style=${y(_)}>
              <td>${N(s[_])}</td>
              <td class=${v}>${R(s[_])}</td>
              <td class=${g}>${R(n[_])}</td>
              <td>${N(n[_])}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ne({attribute:!1})],Qr.prototype,"market",2),x([Ne({attribute:!1})],Qr.prototype,"outcome",2),Qr=x([se("order-book")],Qr);var ni=class extends te{render(){let r=k.trades.get(this.market.id);if(!r)return kr(on);if(!r.length)return d`<p class="empty">No trades yet</p>`;let e=r.slice(0,on),s=ma(e.map(({price:o})=>o)),n=fa(e.map(({shares:o})=>o));return d`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>YES</th>
          <th>NO</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:o,price:l,shares:a})=>d`<tr>
              <td>${ns(o)}</td>
              <td>${dt(l,s)}</td>
              <td>${dt(1-Number(l),s)}</td>
              <td>${n(a)}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ne({attribute:!1})],ni.prototype,"market",2),ni=x([se("recent-trades")],ni);var Jb=1e3,Qb=3e4,Zb=2e3,Dl=["approval_missing","approval_ended"],Lh=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Ll="sent-order",ri=t=>[...Dl,...Lh,_r].includes(t?.code??""),Oh=t=>JSON.stringify([t,k.session?.account??null]),Ch=()=>ws()?.expires_at,Us,Fn,oi,zn,Gt,ln,ii,K,qn,Bn,Ec,Rc,Zr,Dh,Mc,Ih,Wh,Vh,Uh,Hh,Yh,qh,Xr,Ac,Wt=class extends te{constructor(){super(...arguments);E(this,K);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.sending="";E(this,Us,!1);E(this,Fn);E(this,oi,!1);E(this,zn,"");E(this,Gt,{order:"",state:"",time:0,waits:!1});E(this,ln);E(this,ii,()=>{I(this,oi,!0),this.requestUpdate()})}open(e="buy"){m(this,ii).call(this),$(this,K,Rc).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let s of["focusin","pointerdown"])this.addEventListener(s,m(this,ii));let e=JSON.parse(sessionStorage.getItem(Ll)??"null");e&&e.order.market===this.market.id&&$(this,K,Xr).call(this,e.order,e.key)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,ln)),$(this,K,Ac).call(this,!1)}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(this.sending||(this.answer=void 0),I(this,Us,!1),this.side==="sell"&&(this.amount=m(this,K,Ec))),m(this,Us)||(this.price=fd(m(this,K,qn)))}updated(){$(this,K,Dh).call(this)}render(){let{market:e,outcome:s,side:n}=this,o=s.toUpperCase(),l=nl(m(this,K,qn)),a=typeof l=="string"?void 0:$(this,K,Mc).call(this,l),u=typeof l=="string"||!a?void 0:md(e,l,a),f=$(this,K,Uh).call(this,l,a),v=g=>{g.preventDefault(),Ao()?$(this,K,qh).call(this):k.session?.address?k.session.account?ri(a)?$(this,K,Yh).call(this,a):typeof l!="string"&&$(this,K,Xr).call(this,l):On("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0}))};return d`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${v}
      @toggle=${({newState:g})=>$(this,K,Ac).call(this,g==="open")}
    >
      <div class="bar">
        <div class="name">
          <small>${xn(e)}</small>
          <h2>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      <div class="bar">
        ${ot("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,g=>$(this,K,Rc).call(this,g))}
        ${ot("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,g=>{this.kind=g,$(this,K,Zr).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(g=>d`<label class=${g}
              ><input
                type="radio"
                name="outcome"
                .checked=${g===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:g}))}
              /><span>${g.toUpperCase()}</span><b class="live">${Rn(e,g,n)}</b></label
            >`)}
      </fieldset>
      ${$(this,K,Ih).call(this,o)} ${$(this,K,Wh).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${gd(n,o,u,k.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${$(this,K,Hh).call(this,l,a)}</p>
          <button class="send" ?disabled=${!!f||!!this.sending}>
            ${this.sending||f||$(this,K,Vh).call(this,a,`${n==="buy"?"Buy":"Sell"} ${o} for ${B(u?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">
          ${this.answer&&d`<h3>${this.answer.title}</h3>
              <p>${this.answer.text}</p>
              <button type="button" class="main" @click=${this.answer.act}>${this.answer.next}</button>`}
        </div>
      </div>
    </form>`}};Us=new WeakMap,Fn=new WeakMap,oi=new WeakMap,zn=new WeakMap,Gt=new WeakMap,ln=new WeakMap,ii=new WeakMap,K=new WeakSet,qn=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},Bn=function(){let e=k.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},Ec=function(){return m(this,K,Bn)?_n(m(this,K,Bn)):""},Rc=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":m(this,K,Ec)),this.side=e,$(this,K,Zr).call(this)},Zr=function(){this.answer=void 0,I(this,Us,!1),this.requestUpdate()},Dh=function(){let e=nl(m(this,K,qn));if(typeof e=="string"||m(this,Gt).waits||this.answer)return;let s={order:Oh(e),approval:Ch(),price:e.price},n=JSON.stringify(s),o=`${k.books.get(this.market.id)?.version} ${k.balances?.cash} ${this.market.state}`;if(n===m(this,Gt).order&&o===m(this,Gt).state)return;let a=!m(this,oi)&&!k.session?.address&&$(this,K,Mc).call(this,e)?Qb:n===m(this,Gt).order?Jb:0,u=a&&m(this,Gt).time+a-Date.now();if(u>0){clearTimeout(m(this,ln)),I(this,ln,setTimeout(()=>this.requestUpdate(),u));return}I(this,Gt,{order:n,state:o,time:Date.now(),waits:!0}),We("/v1/orders/preview",e).then(f=>{I(this,Fn,{...s,value:f}),I(this,zn,"")}).catch(f=>{I(this,zn,Ye(f)),f.status!=="rejected"&&(m(this,Gt).state="")}).finally(()=>{m(this,Gt).waits=!1,this.requestUpdate()})},Mc=function(e){let s=m(this,Fn);if(!s||ri(s.value)&&s.approval!==Ch())return;let n=this.kind==="market"&&!m(this,Us)?s.price:e.price;return s.order===Oh({...e,price:n})?s.value:void 0},Ih=function(e){let s=this.side==="buy",n=k.balances?.cash,o=a=>{this.amount=a,I(this,Us,!0)},l=()=>{this.unit=s?"money":"shares",o(_n(s?Math.floor(Number(n??0)*100)/100:m(this,K,Bn)))};return d`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${B(n)}`:`You hold ${Te(m(this,K,Bn))} ${e}`}</small>
      </div>
      <div class="amount">
        <input
          type="text"
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          .value=${this.amount}
          @input=${({target:a})=>o(a.value)}
        />
        ${s?ot("unit","Amount in",{money:"$",shares:"Shares"},this.unit,a=>this.unit=a):d`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(a=>d`<button type="button" @click=${()=>o(a)}>${a}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},Wh=function(){let e=s=>{this.price=s,I(this,Us,!0)};return d`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(Na(m(this,K,qn),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(Na(m(this,K,qn),1))}>+</button>
    </div>`},Vh=function(e,s){return e?.code===_r?"Read the terms to trade":ri(e)?Dl.includes(e.code)?"Set a limit to trade":"Raise your limit":Ao()?`Buy ${this.outcome.toUpperCase()} with play money`:k.session?.address?k.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"},Uh=function(e,s){let{state:n}=this.market;return k.stream.state!=="live"?"Waiting for live prices":Ve(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:k.session?.account?this.side==="sell"&&Number(e.shares)>m(this,K,Bn)?`You hold ${Te(m(this,K,Bn))} ${this.outcome.toUpperCase()}`:s?s.code==="insufficient_funds"?"Not enough cash":ri(s)?"":Bi(s.code)?"You can only sell":s.code!=="ok"?"Not possible now":Number(s.filled)||Number(s.rests)?"":"Nothing at this price":m(this,zn)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},Hh=function(e,s){if(k.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!s)return m(this,zn);if(s.code==="insufficient_funds"&&k.session?.address)return d`<a href="/portfolio">Deposit</a> first, or buy less.`;if(s.code===_r)return"Accept the exchange\u2019s terms before you buy.";if(Dl.includes(s.code))return"Your wallet signs once. After that, orders need no signature.";if(Lh.includes(s.code))return"This order and your open ones are above your trading limit.";if(s.code!=="ok")return Tu[s.code]??ks(s.message);if(Ao())return`You get a test wallet with ${B(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,o]=[Number(s.filled),Number(s.rests)];if(o)return`${n?`${Te(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;let l=e.spend?Number(s.total)<Number(e.spend)-.01:n<Number(e.shares);return n&&l?`Only this much fills at ${this.price} or better. The rest is dropped.`:n?"Fills now, from the best price on.":""},Yh=async function({code:e}){try{await mt(),e===_r?await wa():Dl.includes(e)?ws()||await Pr():await Vo()}catch(s){this.answer={title:"\u2715 Not approved",text:ks(Ye(s)),next:"Try again",act:()=>$(this,K,Zr).call(this)}}ri(m(this,Fn)?.value)&&I(this,Fn,void 0),m(this,Gt).order="",this.requestUpdate()},qh=async function(){let e=this.market.id;this.sending="Getting play money\u2026";try{await Ia(Ao());let s=nl(m(this,K,qn));typeof s!="string"&&s.market===e&&this.isConnected&&await $(this,K,Xr).call(this,s)}catch(s){this.answer={title:"\u2715 Not placed",text:zt(s),next:"Try again",act:()=>$(this,K,Zr).call(this)}}this.sending=""},Xr=async function(e,s){let n=s??_u();this.sending="Sending\u2026",sessionStorage.setItem(Ll,JSON.stringify({order:e,key:n}));let o={next:"New order",act:()=>$(this,K,Zr).call(this)};try{let l=await We("/v1/orders",e,n);this.answer={...o,...bd(e,l,this.price)},sessionStorage.removeItem(Ll)}catch(l){let a=l;if(a.status==="unknown"||s&&a.status==="refused")clearTimeout(m(this,ln)),I(this,ln,setTimeout(()=>$(this,K,Xr).call(this,e,n),Zb)),this.answer={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through, so don\u2019t send it again. We keep asking until we know.",next:"Ask now",act:()=>{$(this,K,Xr).call(this,e,n)}};else{sessionStorage.removeItem(Ll);let u=`${ks(Ye(l))} Nothing was traded and no money moved.`;this.answer={...o,title:"\u2715 Not placed",text:u,next:a.status==="refused"?"Try again":"Change the order"}}}this.sending=""},Ac=function(e){document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},x([Ne({attribute:!1})],Wt.prototype,"market",2),x([Ne({attribute:!1})],Wt.prototype,"outcome",2),x([H()],Wt.prototype,"side",2),x([H()],Wt.prototype,"kind",2),x([H()],Wt.prototype,"unit",2),x([H()],Wt.prototype,"amount",2),x([H()],Wt.prototype,"price",2),x([H()],Wt.prototype,"sending",2),x([H()],Wt.prototype,"answer",2),Wt=x([se("order-ticket")],Wt);var Bh={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function Fh(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>Bh[n]));return r.rules_changed&&s.add("rules"),s.size?d`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:o,changed_at:l})=>d`<small>The ${Bh[n]} at first, last changed ${Ft(l)}:</small>
          <p class="text">${o||"None."}</p>`)}
    ${e.length?"":d`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function zh(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:o})=>o==="rules").map(({before:o})=>o),n=[...new Set([t.rules,r.rules])].filter(o=>o&&!s.includes(o));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var an,Hs,cn,li,Jt,we,jh,Nc,Kh,Gh,jn,Jh,Il,Qh,Zh,Xh,eo=class extends te{constructor(){super(...arguments);E(this,we);this.slug="";this.follows=!1;E(this,an,0);E(this,Hs,"yes");E(this,cn);E(this,li);E(this,Jt,new qe(()=>$(this,we,Gh).call(this)))}connectedCallback(){super.connectedCallback(),I(this,li,setInterval(()=>$(this,we,Kh).call(this),Wu))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(m(this,li)),(e=m(this,cn))==null||e.call(this),I(this,cn,void 0)}willUpdate(e){if(!e.has("slug"))return $(this,we,jh).call(this);m(this,Jt).value=void 0,I(this,Hs,it("side")==="no"?"no":"yes"),m(this,Jt).start()}render(){return m(this,Jt).show(e=>$(this,we,Jh).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!it("side"))return;let s=it("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};an=new WeakMap,Hs=new WeakMap,cn=new WeakMap,li=new WeakMap,Jt=new WeakMap,we=new WeakSet,jh=function(){let e=m(this,Jt).value,s=e&&this.follows&&Yo(this.slug)?.current;if(!s||(m(this,Jt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:o})=>o===m(this,an))]??s.markets[0];n&&$(this,we,jn).call(this,n.id)},Nc=async function(){let e=k.session?.scopes.includes("operator");if(this.follows)return(await Va(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await Et(s,e?0:2),o=Number(it("market"));return o&&!n.markets.some(({id:l})=>l===o)?Et(s,0):n},Kh=async function(){let e=m(this,Jt).value;if(this.follows||!e?.markets.some(n=>Lu(n,k.fresh(n))))return;let s=await $(this,we,Nc).call(this).catch(()=>e);m(this,Jt).value===e&&(m(this,Jt).value=s),this.requestUpdate()},Gh=async function(){let e=await $(this,we,Nc).call(this),s=e.markets.find(({id:n})=>n===Number(it("market")))??Wi(e.markets)[0];return s&&$(this,we,jn).call(this,s.id),e},jn=function(e,s=m(this,Hs)){var n;I(this,Hs,s),(e!==m(this,an)||!m(this,cn))&&((n=m(this,cn))==null||n.call(this),I(this,cn,k.follow(e)),I(this,an,e)),this.requestUpdate()},Jh=function(e){Rt(Eo(e));let s=e.markets.map(y=>k.fresh(y)),n=s.find(({id:y})=>y===m(this,an));if(!n)return d`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let o=s.length>1,l=[Pu(e),Li(e,s,Ft),Ou(s)],a=k.session?.scopes.includes("operator"),u=(o?e:n).description||e.description,f=e.series?Yo(e.series.name):void 0,v=Ve(n)&&!(this.follows&&n.result===null),g=n.source||n.source_url?n:e;return d`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${Ii(e)}
              <div>
                <small
                  >${e.category?d`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${l.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Eo(e)}</h1>
              </div>
            </header>
            <p>
              ${u||(e.kind==="independent"?`YES pays ${B(1)} if it happens. Otherwise NO pays ${B(1)}.`:`Exactly one answer wins. Its YES pays ${B(1)}, and so does NO of every other answer.`)}
              <a href="#rules">Full rules</a>
            </p>
            ${o&&n.description&&n.description!==u?d`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            ${Fh(e,n)}
          </section>
          ${e.series?d`<section class="panel bar">
                  ${ul(e,n)}
                  ${f&&f.current.id!==e.id?d`<a class="button main" href=${ol(f.name)}>Go to the present period</a>`:d`<p class="soft">YES wins if the price ends above the price to beat, NO if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${o?d`<ul class="outcomes">
                  ${s.map(y=>$(this,we,Qh).call(this,y))}
                </ul>`:""}
          ${$(this,we,Zh).call(this,n)} ${this.follows&&f?[Xb(f),Ld(f.past)]:""}
          ${Ph(n)}
          <div class="pair">
            <section ?hidden=${v}>
              <div class="bar">
                <h2>Order book${o?` of ${n.name}`:""}</h2>
                ${ot("book","Show prices of",{yes:"YES",no:"NO"},m(this,Hs),y=>$(this,we,jn).call(this,n.id,y))}
              </div>
              <order-book .market=${n} .outcome=${m(this,Hs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${ey({...n,rules:zh(e,n),source:g.source,source_url:g.source_url},n)}
        </div>
        ${a?d`<catalogue-editor
                .about=${e}
                .market=${n}
                @saved=${()=>m(this,Jt).start()}
              ></catalogue-editor>`:v?$(this,we,Xh).call(this,n):d` <order-ticket
                  .market=${n}
                  .outcome=${m(this,Hs)}
                  @outcome=${({detail:y})=>$(this,we,jn).call(this,n.id,y)}
                ></order-ticket>`}
      </div>
      ${v||a?"":d`<div class="buy">
              ${["yes","no"].map(y=>d` <button class="button ${y}" @click=${()=>$(this,we,Il).call(this,n.id,y,"buy")}>
                    Buy ${y.toUpperCase()} <b class="live">${Rn(n,y)}</b>
                  </button>`)}
            </div>`}`},Il=function(e,s,n){$(this,we,jn).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},Qh=function(e){let s=e.id===m(this,an);return d`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>$(this,we,jn).call(this,e.id)}>${e.name}</button>
      </h2>
      ${Du(e)}
      ${Ve(e)?"":["yes","no"].map(n=>d`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>$(this,we,Il).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Rn(e,n)}</b>
                </button>`)}
    </li>`},Zh=function(e){let s=k.position(e.id);return["yes","no"].filter(n=>Number(s?.[n])).map(n=>{let[o,l]=[n.toUpperCase(),Number(s[n])],a=Number(s.yes)&&Number(s.no)?null:s.average_price,u=En(e,n),f=u&&a?Ge(l*(Number(u)-Number(a))):void 0;return d`<section class="panel bar ${n}">
          <p>
            <b>You hold ${Te(l)} ${o}</b><br /><small
              >${a?`bought at ${Cs(a)} \xB7 `:""}pays ${B(l)} if ${o}</small
            >
          </p>
          ${Ve(e)?"":d` <p>
                    ${u?d`<b class="live">${B(l*Number(u))}</b> ${f&&d`<span class=${f.tone}>${f.text}</span>`}<br /><small>if you sell now</small>`:d`<small>Nobody buys at the moment</small>`}
                  </p>
                  <button @click=${()=>$(this,we,Il).call(this,e.id,n,"sell")}>Sell</button>`}
        </section>`})},Xh=function(e){let{proposal:s}=e,n=k.position(e.id),o=e.state==="resolved"?"Shares of the right answer were paid out into the cash of their owners.":e.state==="voided"?"There is no right answer. Both sides were paid out.":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`Proposed${s.final_at?`, final at ${Ft(s.final_at)}`:""} unless it is disputed.`:"Trading is over. The answer has not been proposed yet.",l=e.state==="closed"&&s?rs({...e,result:s.price}):rs(e);return d`<section class="panel answer outcome" aria-label="Answer">
      <small>${Di(e)}</small>
      <h2>${l}</h2>
      <p>${o}</p>
      ${n&&(Number(n.yes)||Number(n.no))?d`<p>
              You hold
              ${[["YES",n.yes],["NO",n.no]].filter(([,a])=>Number(a)).map(([a,u])=>`${Te(u)} ${a}`).join(" and ")}.
            </p>`:""}
      ${e.source?d`<small>Source: ${ef(e)}</small>`:""}
      <a class="button" href="/portfolio">Your portfolio</a>
    </section>`},x([Ne({attribute:!1})],eo.prototype,"slug",2),x([Ne({type:Boolean})],eo.prototype,"follows",2),eo=x([se("event-page")],eo);function Xb({past:t}){return k.learn(k.positions.map(({market:r})=>r)).catch(()=>{}),k.positions.flatMap(r=>{let e=t.find(({event:o})=>o===k.markets.get(r.market)?.event),s=["yes","no"].filter(o=>Number(r[o]));if(!e||!s.length)return[];let n=s.map(o=>`${Te(r[o])} ${o.toUpperCase()}`).join(" and ");return d`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${xo(e.ends_at)} wait for the answer.
    </p>`})}var ef=({source:t,source_url:r})=>/^https?:/i.test(r)?d`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function ey(t,r){let e=Ve(r)?"The market is closed.":"when the operator closes the market.";return d`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?d`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?d`<dt>Source</dt>
              <dd>${ef(t)}</dd>`:""}
      ${r.starts_at&&!r.series?d`<dt>Start</dt>
              <dd>${Ft(r.starts_at)}.</dd>`:""}
      <dt>${Ve(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${Ft(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${B(1)} into your cash.</dd>
    </dl>
  </section>`}var ty={profit:"Profit",volume:"Traded"},sy=100,ny=1e4,Pc="/v1/leaderboard/me",ai,Kn,ci,un,dn,xs,tf,sf,Wl,to=class extends te{constructor(){super(...arguments);E(this,xs);this.sort="profit";this.trouble="";E(this,ai,!1);E(this,Kn);E(this,ci);E(this,un,new qe(()=>Et(`/v1/leaderboard?sort=${this.sort}&limit=${sy}`,m(this,ai)?0:5)));E(this,dn,new qe(()=>Ie(Pc)))}connectedCallback(){super.connectedCallback(),m(this,un).start(),I(this,ci,setInterval(()=>document.hidden||m(this,un).start(),ny))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,ci))}willUpdate(){let e=k.session?.account;e!==m(this,Kn)&&(I(this,Kn,e),m(this,dn).value=void 0,e&&m(this,dn).start())}render(){return Rt("Leaderboard"),d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${ot("sort","Rank by",ty,this.sort,e=>{this.sort=e,m(this,un).start()})}
          </div>
          <p class="soft">Profit counts when shares are sold or paid out, after fees.</p>
          ${m(this,un).show(({data:e})=>$(this,xs,tf).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${m(this,Kn)?m(this,dn).show(({name:e})=>$(this,xs,sf).call(this,e),2):d`<p>Only traders who choose to appear are listed. <a href="/portfolio">Make a first deposit</a> to join them.</p>`}
      </section>
    </div>`}};ai=new WeakMap,Kn=new WeakMap,ci=new WeakMap,un=new WeakMap,dn=new WeakMap,xs=new WeakSet,tf=function(e){if(!e.length)return d`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=k.session?.scopes.includes("operator");return d`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>Traded</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:o,profit:l,volume:a})=>{let{text:u,tone:f}=Ge(l),v=()=>$(this,xs,Wl).call(this,We("/v1/operator/leaderboard/remove",{name:o}));return d`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${o}</bdi></b> ${o===m(this,dn).value?.name?d`<span class="soft">(you)</span>`:""}
              ${s?d`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${f}>${u}</td>
            <td>${B(a)}</td>
          </tr>`})}
      </tbody>
    </table>`},sf=function(e){let s=n=>{n.preventDefault(),$(this,xs,Wl).call(this,Ni(Pc,{name:this.querySelector("#name").value}))};return d`<p>
        ${e?d`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${s}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?d`<button @click=${()=>$(this,xs,Wl).call(this,Ks(Pc))}>Leave the leaderboard</button>`:""}`},Wl=async function(e){this.trouble="",await e.catch(s=>this.trouble=ks(Ye(s))),I(this,ai,!0),await Promise.all([m(this,un).start(),m(this,Kn)&&m(this,dn).start()])},x([H()],to.prototype,"sort",2),x([H()],to.prototype,"trouble",2),to=x([se("leaderboard-page")],to);var ry=6e4,oy={1:"Today",7:"7 days",30:"30 days",365:"Year"},di,Gn,ui=class extends te{constructor(){super(...arguments);this.days="7";E(this,di);E(this,Gn,new qe(()=>Ie(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),m(this,Gn).start(),I(this,di,setInterval(()=>m(this,Gn).start(),ry))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,di))}render(){let e=s=>{this.days=s,m(this,Gn).start()};return d`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${ot("revenue-days","Period",oy,this.days,e)}
      </div>
      ${m(this,Gn).show(iy)}
    </section>`}};di=new WeakMap,Gn=new WeakMap,x([H()],ui.prototype,"days",2),ui=x([se("operator-revenue")],ui);function iy({total:t,days:r,markets:e}){if(!r.length)return d`<p class="empty">Nothing was traded in this period.</p>`;let s=t.maker!==null,n=(a,u)=>d`<div>
      <dt>${a}</dt>
      <dd>${u}</dd>
    </div>`,o=e.map(({name:a,event_name:u,figures:f})=>[d`${a}${u===a?"":d`<small>${u}</small>`}`,f]),l=r.map(({day:a,figures:u})=>[a,u]);return d`<dl class="totals">
      ${n("Fees after rebates",Js(t.net))} ${n("Rebates",Js(t.rebates))}
      ${s?n("Market maker, realized",rf(t.maker)):""}
      ${n("Shares traded",Te(t.shares))} ${n("Active users",Gs(t.users))}
    </dl>
    ${nf("By day","Day (UTC)",l,s)} ${nf("Top markets","Market",o,s)}`}var rf=t=>d`<span class=${Ge(t).tone}>${Ge(t).text}</span>`;function nf(t,r,e,s){return d`<h3>${t}</h3>
    <div class="revenue-table" role="region" aria-label=${t} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            <th>${r}</th>
            <th>Net</th>
            ${s?d`<th>Maker</th>`:""}
            <th>Shares</th>
            <th>Users</th>
            <th>Fees</th>
            <th>Rebates</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(([n,o])=>d`<tr>
                <td>${n}</td>
                <td><b>${B(o.net)}</b></td>
                ${o.maker===null?"":d`<td>${rf(o.maker)}</td>`}
                <td>${Te(o.shares)}</td>
                <td>${Gs(o.users)}</td>
                <td>${B(o.fees)}</td>
                <td>${B(o.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var ly=5e3,ay=1e3,cy={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},uy={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},no,ro,Jn,oo,ze,Oc,of,Cc,lf,Vl,af,cf,so=class extends te{constructor(){super(...arguments);E(this,ze);this.trouble="";this.copied="";E(this,no);E(this,ro,new qe(()=>Ie("/v1/operator")));E(this,Jn,new qe(dy));E(this,oo,()=>{$(this,ze,of).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",m(this,oo)),m(this,oo).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,no)),removeEventListener("hashchange",m(this,oo))}render(){return Rt("Operator"),k.session?m(this,ze,Oc)?m(this,ro).show(e=>$(this,ze,lf).call(this,e)):d`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`:d`<h1>Operator</h1>`}};no=new WeakMap,ro=new WeakMap,Jn=new WeakMap,oo=new WeakMap,ze=new WeakSet,Oc=function(){return!!k.session?.scopes.includes("operator")},of=async function(){await k.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(null,"",location.pathname),await We("/v1/operator/login",{token:e}).then(s=>k.enter(s)).catch(s=>this.trouble=Ye(s))),await $(this,ze,Cc).call(this)},Cc=async function(){clearTimeout(m(this,no)),m(this,ze,Oc)&&await Promise.all([m(this,ro).start(),m(this,Jn).start()]),this.isConnected&&I(this,no,setTimeout(()=>$(this,ze,Cc).call(this),ly))},lf=function({is_up:e,nodes:s,batches:n,pauses:o,alerts:l,findings:a,challenge_seconds:u,...f}){let v=py(m(this,Jn).value??[]),g=v.filter(({proposal:T})=>!T||T.disputed).length,y=s.filter(({node:T})=>T===null).length,R=[...a,...l??[]],N=g+y+o.length+R.length,_=!m(this,ro).isKnown&&"This page is out of date."||!m(this,Jn).isKnown&&"The markets to decide are unknown."||!l&&"Alerts are not connected.",C=e?_||"Nothing needs you.":"",D=o.some(({what:T})=>T==="exchange"),M=T=>T===null?"\u2013":`${Pi(T,1)} ms`,Y=(T,Z)=>d`<div>
        <dt>${T}</dt>
        <dd class="live">${Z}</dd>
      </div>`;return d`<h1>
        Trading is ${e?D?"paused":"up":"down"}.
        ${N?`${N} ${N===1?"thing needs":"things need"} you.`:C}
      </h1>
      ${l?"":d`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${Y("Commands a second",Gs(f.commands_per_second))} ${Y("Typical answer",M(f.p50_ms))}
        ${Y("Slowest 1%",M(f.p99_ms))} ${Y("Open orders",Gs(f.open_orders))}
      </dl>
      ${R.length||o.length?d`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${R.map(hy)} ${o.map(T=>$(this,ze,af).call(this,T))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${v.length?d`<ul>
                ${v.map(T=>$(this,ze,cf).call(this,T,!!(T.challenge_seconds??u)))}
              </ul>`:d`<p class="empty">${m(this,Jn).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
      </section>
      <div class="halves">
        <section>
          <h2>Nodes</h2>
          <table class="wide named">
            <thead>
              <tr>
                <th>Node</th>
                <th>Role</th>
                <th>Entries behind</th>
                <th class="far">Disk write</th>
                <th class="far">Disk free</th>
              </tr>
            </thead>
            <tbody class="live">
              ${s.map(T=>d`<tr>
                    <td><b>${T.node??T.address}</b></td>
                    <td>${T.role??d`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(T.behind??0)>ay?"down":""}>
                      ${T.behind===null?"\u2013":Gs(T.behind)}
                    </td>
                    <td class="far">${M(T.sync_ms)}</td>
                    <td class="far">${T.disk_free===null?"\u2013":Ru(T.disk_free)}</td>
                  </tr>`)}
            </tbody>
          </table>
        </section>
        <section>
          <h2>Settlement batches</h2>
          ${n.length?d`<table class="wide named">
                  <thead>
                    <tr>
                      <th>Batch</th>
                      <th>State</th>
                      <th>Signatures</th>
                      <th>Sealed</th>
                    </tr>
                  </thead>
                  <tbody>
                    ${n.map(({number:T,signatures:Z,state:V,time:ie})=>d`<tr>
                          <td><b>${Gs(T)}</b></td>
                          <td>${uy[V]}</td>
                          <td>${Z}</td>
                          <td>${ns(ie)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:d`<p class="empty">${u===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${k.status?.history?d`<operator-revenue></operator-revenue>`:""}`},Vl=function(e,s){let n=async({currentTarget:l})=>{getSelection()?.selectAllChildren(l.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},o=window.isSecureContext?"Copied":"Selected";return d`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?o:s}</button>
    </p>`},af=function(e){let{what:s,name:n,level:o,command:l}=e,a={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},u=xn(e);return d`<li class="alarm">
      <b class="down">▲ ${o==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${u&&`${u}: `}${a[s]} ${cy[o]} ${$(this,ze,Vl).call(this,l,"Copy, to end this")}
      </div>
    </li>`},cf=function({id:e,name:s,proposal:n,stake:o,...l},a){let u=n?"resolution decide":a?"resolution propose":"market resolve",f=n&&rs({...l,id:e,name:s,proposal:n,result:n.price}),v=n?n.disputed?d`<b class="down">▲ Disputed</b>`:d`<span>○ Proposed</span>`:d`<b>● No answer</b>`,g=xn({...l,name:s}),y=[l.closes_at&&`closed ${Ft(l.closes_at)}`,f&&`proposed ${f}`,n?.final_at&&!n.disputed&&`final at ${Ft(n.final_at)}, unless disputed`,Lc({...l,proposal:n})&&"this also decides the other answers of the event"],R=(_,C)=>$(this,ze,Vl).call(this,`quorumbook ${u} ${e} ${C}`,`Copy, if ${_} is right`),N=n&&!n.disputed;return d`<li class="alarm">
      ${v}
      <div>
        ${g&&`${g}: `}<a href="/events/${l.event}?market=${e}">${s}</a><br />
        <b>${B(o)} at stake</b><br />
        <small>${y.filter(Boolean).join(" \xB7 ")}</small>
        ${N?$(this,ze,Vl).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[R("YES",1),R("NO",0)]}
      </div>
    </li>`},x([H()],so.prototype,"trouble",2),x([H()],so.prototype,"copied",2),so=x([se("operator-page")],so);async function dy(){let t=[];for(let r="";r!==null;){let e=await Ie(`/v1/markets?state=closed&limit=500${r&&`&cursor=${r}`}`);t.push(...e.data),r=e.next_cursor}return t}var Lc=({event_kind:t,proposal:r})=>t!=="independent"&&Number(r?.price)===1;function py(t){let r=new Map(t.filter(Lc).map(({event:e})=>[e,0]));for(let{event:e,open_interest:s}of t)r.has(e)&&r.set(e,Math.max(r.get(e),Number(s)));return t.filter(({event:e,proposal:s})=>s||!r.has(e)).map(e=>({...e,stake:Lc(e)?r.get(e.event):Number(e.open_interest)})).sort((e,s)=>s.stake-e.stake)}var hy=({name:t,severity:r,summary:e})=>d`<li class="alarm">
    ${r==="critical"?d`<b class="down">▲ Critical</b>`:d`<b>● Warning</b>`}
    <div>${e}<br /><small>${t}</small></div>
  </li>`;var fy=2e4,my=3,hi,Dc,pi=class extends te{constructor(){super(...arguments);E(this,hi);this.payouts=[]}connectedCallback(){super.connectedCallback(),k.listeners.add(e=>{if(e.kind!=="payout")return;let s=e;this.payouts=[...this.payouts,s].slice(-my),k.learn([s.market]).catch(()=>{}),setTimeout(()=>$(this,hi,Dc).call(this,s),fy)})}render(){return d`<div class="notices" role="status">
      ${this.payouts.map(e=>{let s=k.markets.get(e.market);return d`<div class="panel">
          <p>
            <b
              >${Number(e.amount)?`${B(e.amount)} was paid into your cash`:"Your shares did not win"}</b
            >
            ${s?d`<a href="/events/${s.event}?market=${s.id}">${Di(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>$(this,hi,Dc).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};hi=new WeakSet,Dc=function(e){this.payouts=this.payouts.filter(s=>s!==e)},x([H()],pi.prototype,"payouts",2),pi=x([se("payout-notices")],pi);var uf=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],gy=3,by=2e3,yy=15e3;async function vy(t,r,e){if(!(await mt()).available)await od(t,r,e);else if(ws()?.may_withdraw||await Pr())await We("/v1/withdrawals",{amount:e});else return!1;return!0}function wy(t){let{claimed_from:r,withdrawal_seconds:e}=k.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,o=`wallet ${Ls(k.session.address)}`;return r===null?`It can be paid to ${o} about ${n} later.`:t&&t<Number(r)?`Below ${B(r)}, you come back after about ${n} and have it paid to ${o}.`:`It arrives in ${o} by itself, about ${n} later.`}var Rs,Qn,io,lo,Ms,fi,mi,Zn,pn,ao,$e,Ul,Ic,df,Wc,Vc,pf,hf,Hl,ff,mf,gf,bf,Es=class extends te{constructor(){super(...arguments);E(this,$e);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";E(this,Rs);E(this,Qn,!1);E(this,io,!1);E(this,lo);E(this,Ms);E(this,fi);E(this,mi,0);E(this,Zn,[]);E(this,pn,[]);E(this,ao);E(this,Hl,async e=>{e.preventDefault();let[s,n]=[$t(),ft(this.amount)],{session:o,status:l}=k;if(!(!s||!n||!o?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{this.tab==="withdraw"?await vy(s,o.address,ss(n))&&(this.amount="",I(this,lo,void 0),await $(this,$e,Vc).call(this),this.done=`${B(n-Number(m(this,Ms)?.fee??0))} will be paid out.`):(await Zi(s,ss(n),a=>this.step=a),await $(this,$e,Ic).call(this),this.done=`${B(n)} is in your cash.`)}catch(a){this.trouble=zt(a)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),$(this,$e,Ul).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,ao))}render(){let{session:e,status:s}=k;return!s||!e?.address?d`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`:s.vault?d`<section class="panel money" aria-label="Deposit and withdraw">
      ${Rr("money","Direction",{deposit:"Deposit",withdraw:"Withdraw"},this.tab,n=>{this.tab=n,n==="withdraw"&&$(this,$e,Wc).call(this),this.trouble=this.done=""})}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">
        <form @submit=${m(this,Hl)}>
          <label for="usdc"><b>Amount in USDC</b></label>
          <input
            type="text"
            id="usdc"
            inputmode="decimal"
            autocomplete="off"
            .value=${this.amount}
            ?disabled=${this.works}
            @input=${({target:n})=>this.amount=n.value}
          />
          ${this.tab==="deposit"?$(this,$e,pf).call(this):$(this,$e,hf).call(this)}
          <p class="note" role="status">${this.trouble||this.done}</p>
        </form>
      </div>
      ${m(this,Qn)?d`<small>Your wallet is on another network. This exchange uses ${Vu(s.vault.chain_id)}.</small>`:""}
      ${m(this,fi)&&vs()?.available===!1?d`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}.</p>`:""}
      ${m(this,io)?d`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${$(this,$e,mf).call(this)} ${$(this,$e,gf).call(this)} ${$(this,$e,ff).call(this)}
    </section>`:d`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`}};Rs=new WeakMap,Qn=new WeakMap,io=new WeakMap,lo=new WeakMap,Ms=new WeakMap,fi=new WeakMap,mi=new WeakMap,Zn=new WeakMap,pn=new WeakMap,ao=new WeakMap,$e=new WeakSet,Ul=async function(){await Promise.all([$(this,$e,Ic).call(this),$(this,$e,Vc).call(this),$(this,$e,df).call(this),m(this,Ms)??$(this,$e,Wc).call(this)]),clearTimeout(m(this,ao)),this.isConnected&&I(this,ao,setTimeout(()=>$(this,$e,Ul).call(this),by))},Ic=async function(){let[e,s]=[$t(),k.session?.address];if(!(!e||!s||!k.status?.vault)){try{I(this,Rs,await td(e,s)),I(this,Qn,m(this,Rs)===void 0)}catch{I(this,Rs,void 0),I(this,Qn,!1)}m(this,Qn)||(m(this,fi)??I(this,fi,await Ui(e,s).catch(()=>{}))),this.requestUpdate()}},df=async function(){!k.session?.account||Date.now()<m(this,mi)||(I(this,mi,Date.now()+yy),await mt().catch(()=>{}))},Wc=async function(){!k.session?.account||!k.status?.vault||(I(this,Ms,await Ie("/v1/withdrawal-terms").catch(()=>m(this,Ms))),this.requestUpdate())},Vc=async function(){if(!k.session?.account||!k.status?.vault)return;let e=`${k.session.account} ${k.balances?.cash}`;if(!m(this,Zn).length&&!m(this,io)&&e===m(this,lo))return;let s=await Ie("/v1/withdrawals").catch(()=>{});I(this,Zn,s?.data??m(this,Zn)),this.tab==="withdraw"&&s?.paid[0]&&s.paid[0].id!==m(this,pn)[0]?.id&&(this.done=""),I(this,pn,s?.paid??m(this,pn)),I(this,io,!s),I(this,lo,e),this.requestUpdate()},pf=function(){let e=k.session.address,s=ft(this.amount),n=s&&m(this,Rs)!==void 0&&s>m(this,Rs),o=$t()?n?"Your wallet holds less":s?`Deposit ${B(s)}`:"Enter an amount":"Open the wallet first";return d` <small
        >Wallet ${Ls(e)}${m(this,Rs)===void 0?"":` holds ${Te(m(this,Rs))}`}</small
      >
      ${this.step?d`<ol class="steps">
              ${uf.map((l,a)=>d`<li class=${a<this.step?"done":""} aria-current=${a===this.step?"step":Os}>${l}</li>`)}
            </ol>`:""}
      <button class="main" ?disabled=${this.works||!s||!!n||!$t()}>
        ${this.works?uf[this.step]:o}
      </button>`},hf=function(){let e=Number(k.balances?.cash??0),[s,n]=[Number(m(this,Ms)?.minimum??0),Number(m(this,Ms)?.fee??0)],o=ft(this.amount)??0,l=o>=e&&!Number(k.balances?.locked),u=[[!o,"Enter an amount"],[o>e,"More than your cash"],[o<s&&!l,"Less than the minimum"],[o<=n,"Not more than the fee"],[!$t(),"Open the wallet first"]].find(([f])=>f)?.[1];return d` <small>
        You can withdraw up to ${B(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${Js(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${ss(e)}. Your agents must have none.`:""}
        ${wy(Math.max(0,o-n))}
      </small>
      ${n?d`<p>The fee is ${Js(n)}.${u?"":d` You receive <b>${B(o-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!m(this,Ms)||!!u}>
        ${this.works?"Confirm in your wallet":u??`Withdraw ${B(o)}`}
      </button>`},Hl=new WeakMap,ff=function(){let[e,s]=[ws(),vs()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/Sa,o=()=>{el(0).catch(l=>this.trouble=zt(l))};return d`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${B(e.budget)} ${n===1?"a day":`in ${Te(n*24)} hours`}, until ${Oi(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${B(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${Vo}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&d`<button @click=${o}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},mf=function(){let e=m(this,Zn);return e.length?d`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],o=["In the next payout",s.payable_at?`Safety wait until ${Au(s.payable_at)}`:"Safety wait","Paid to your wallet"];return d`<p><b>${B(s.amount)}</b></p>
          <ol class="steps">
            ${o.map((l,a)=>d`<li class=${a<n?"done":""} aria-current=${a===n?"step":Os}>${l}</li>`)}
          </ol>
          ${s.automatic?d`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?d`<button class="main" ?disabled=${this.works||!$t()} @click=${()=>$(this,$e,bf).call(this,s)}>Have ${B(s.amount)} paid</button>`:""}`})}
    </div>`:""},gf=function(){return m(this,pn).length?d`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${m(this,pn).slice(0,gy).map(({amount:e,transaction:s})=>d`<p>
              <b>${B(e)}</b> <small title=${s}>Transaction ${Ls(s)}</small>
            </p>`)}
    </div>`:""},bf=async function({id:e}){this.trouble=this.done="",this.works=!0,await $a($t(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=zt(s)),this.works=!1,await $(this,$e,Ul).call(this)},x([H()],Es.prototype,"tab",2),x([H()],Es.prototype,"amount",2),x([H()],Es.prototype,"step",2),x([H()],Es.prototype,"works",2),x([H()],Es.prototype,"trouble",2),x([H()],Es.prototype,"done",2),Es=x([se("money-panel")],Es);var Uc=864e5,$y={Day:Uc,Week:7*Uc,Month:30*Uc,All:1/0},ky={Day:"Day",Week:"Week",Month:"Month",All:"All"},Xn,er,co,Yl,yf,gi=class extends te{constructor(){super(...arguments);E(this,Yl);this.range="All";E(this,Xn,[]);E(this,er,new qe(async()=>{let e=k.stream.now();return{now:e,...await Ie(`/v1/profit?from=${Math.max(0,e-$y[this.range])}`)}}));E(this,co,({kind:e})=>{if(e!=="fill"&&e!=="payout"||m(this,Xn).length>1)return;let s=()=>{m(this,Xn).shift(),m(this,er).start()};m(this,Xn).push(setTimeout(s,Ro),setTimeout(s,5*Ro))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,co)),m(this,er).start(),m(this,co).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,co)),m(this,Xn).splice(0).forEach(clearTimeout)}render(){return d`<section class="panel profit" aria-label="Realized profit">
      ${m(this,er).show(e=>$(this,Yl,yf).call(this,e),2)}
    </section>`}};Xn=new WeakMap,er=new WeakMap,co=new WeakMap,Yl=new WeakSet,yf=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),o=[],l=(f,v)=>o.push([Math.max(f,(o.at(-1)?.[0]??0)+1),v]);for(let[f,v]of e)o.length&&l(f-1,o.at(-1)[1]),l(f,Number(v)-n);let{text:a,tone:u}=Ge(o.at(-1)?.[1]??0);return o.length&&l(s,o.at(-1)[1]),d`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${u}>${a}</dd>
          </div>
        </dl>
        ${ot("profit-range","Time shown",ky,this.range,f=>{this.range=f,m(this,er).start()})}
      </div>
      ${e.length>1?d`<price-chart .scale=${kh} .lines=${[{name:"Profit",chosen:!0,points:o}]}></price-chart>`:d`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},x([H()],gi.prototype,"range",2),gi=x([se("profit-chart")],gi);var po,hn,ho,fo,mo,vi,Mt,Hc,vf,wf,Yc,$f,uo=class extends te{constructor(){super(...arguments);E(this,Mt);this.tab="positions";this.trouble="";E(this,po,new Set);E(this,hn,[]);E(this,ho,null);E(this,fo,new qe(()=>$(this,Mt,Hc).call(this,null)));E(this,mo);E(this,vi,()=>{this.tab!=="history"||m(this,mo)||I(this,mo,setTimeout(()=>{I(this,mo,void 0),m(this,fo).start()},Ro))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,vi))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,vi))}render(){Rt("Portfolio");let{session:e,balances:s,positions:n,orders:o}=k;if(e&&!e.address)return d`<h1>Portfolio</h1>
        <p class="empty">
          Connect a wallet to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            Connect wallet
          </button>
        </p>`;let l=[...n,...o,...m(this,hn)].flatMap(({market:D})=>D??[]);k.learn(l).catch(()=>{});let a=n.flatMap(Sy),u=a.reduce((D,{held:M,now:Y,paid:T})=>D+M*(Y??T??0),0),f=a.reduce((D,{held:M,now:Y,paid:T})=>D+(Y!==null&&T!==null?M*(Y-T):0),0),v=a.some(({paid:D})=>D!==null),{text:g,tone:y}=Ge(f),[R,N,_]=[s?.cash,s?.locked,s?.withdrawing].map(Number),C=(D,M,Y="")=>d`<div>
        <dt>${D}</dt>
        <dd class=${Y}>${s||!e?.account?M:"\u2013"}</dd>
      </div>`;return d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?d`<small>Wallet ${Ls(e.address)} · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>k.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${C("All together",B((R||0)+(N||0)+(_||0)+u),"live")}
            ${C("Cash to trade with",B(R||0))} ${C("Set aside in orders",B(N||0))}
            ${v?C("Profit on your shares",g,`${y} live`):""}
          </dl>
          ${e?.account&&k.status?.history?d`<profit-chart></profit-chart>`:""}
          ${Rr("portfolio","Portfolio",{positions:`Positions ${a.length||""}`,orders:`Open orders ${o.length||""}`,history:"History"},this.tab,D=>$(this,Mt,vf).call(this,D))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>Ty(a),orders:()=>$(this,Mt,wf).call(this,o),history:()=>k.status?.history?m(this,fo).show(()=>$(this,Mt,$f).call(this)):d`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
        </section>
      </div>
      <money-panel></money-panel>
    </div>`}};po=new WeakMap,hn=new WeakMap,ho=new WeakMap,fo=new WeakMap,mo=new WeakMap,vi=new WeakMap,Mt=new WeakSet,Hc=async function(e){let{data:s,next_cursor:n}=await Ie(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return I(this,hn,e?[...m(this,hn),...s]:s),I(this,ho,n),this.requestUpdate(),!0},vf=function(e){this.tab=e,e==="history"&&m(this,fo).start()},wf=function(e){return e.length?d`${this.trouble?d`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${e.length>1?d`<button @click=${()=>$(this,Mt,Yc).call(this,"",e)}>Cancel all</button>`:d`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${e.map(s=>d`<tr>
                <td>
                  ${s.side==="buy"?"Buy":"Sell"} ${yi(s.outcome,s.shares)} at
                  ${dt(s.price)} ${bi(s.market)}
                </td>
                <td class="far">${Te(s.filled)} of ${Te(s.shares)}</td>
                <td>
                  ${s.side==="buy"?B(Number(s.remaining)*Number(s.price)):`${Te(s.remaining)} ${s.outcome.toUpperCase()}`}
                </td>
                <td>
                  <button
                    ?disabled=${m(this,po).has(s.order_id)}
                    @click=${()=>$(this,Mt,Yc).call(this,`/${s.order_id}`,[s])}
                  >
                    Cancel
                  </button>
                </td>
              </tr>`)}
        </tbody>
      </table>`:d`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`},Yc=async function(e,s){this.trouble="";for(let{order_id:n}of s)m(this,po).add(n);this.requestUpdate(),await Ks(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${Ye(n)}`);for(let{order_id:n}of s)m(this,po).delete(n);this.requestUpdate()},$f=function(){return m(this,hn).length?d`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${m(this,hn).map(e=>d`<tr>
                <td>${xy(e)}<small>${ns(e.time)}</small></td>
                <td>${Ge(e.amount).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${m(this,ho)?d`<p class="empty"><button @click=${()=>$(this,Mt,Hc).call(this,m(this,ho))}>Show more</button></p>`:""}`:d`<p class="empty">Nothing yet. Every trade, payout, deposit and withdrawal is shown here.</p>`},x([H()],uo.prototype,"tab",2),x([H()],uo.prototype,"trouble",2),uo=x([se("portfolio-page")],uo);function Sy(t){let r=k.markets.get(t.market),e=r&&k.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let o=(e&&Cu(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:o?Number(o):null}})}function Ty(t){return t.length?d`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:o})=>{let l=n!==null&&o!==null?Ge(s*(o-n)):void 0,a=k.markets.get(r),u=a&&k.fresh(a),f=u&&Ve(u),v=u&&!f&&En(u,e),g=[f&&rs(u),n!==null&&`bought at ${Cs(n)}`,o!==null&&v&&`now ${Cs(o)}`,o!==null&&!v&&u?.last_price&&!u.result&&`last traded at ${Cs(o)}`,u&&!f&&!v&&"nobody buys at the moment"];return d`<tr>
          <td>${yi(e,s)} ${bi(r)}<small>${g.filter(Boolean).join(", ")}</small></td>
          <td class="far">${B(s)}</td>
          <td>
            <b class="live">${o===null?"\u2013":B(s*o)}</b
            >${l&&d`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${f?"":d`<a class="button" href=${`/events/${a?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:d`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var yi=(t,r)=>d`<b class=${t}>${Te(r)} ${t.toUpperCase()}</b>`;function bi(t){let r=t?k.markets.get(t):void 0;return r?d`<a href="/events/${r.event}?market=${r.id}">${r.name}</a>
    <small>${xn(r)}</small>`:""}var _y={deposit:"Deposit",fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function xy({kind:t,side:r,outcome:e,shares:s,price:n,market:o,amount:l}){return t==="withdrawal"?Number(l)>0?"Withdrawal came back":k.session?.address?`Withdrawal to ${Ls(k.session.address)}`:"Withdrawal":t==="redeem"?d`${Ey(n,s,l)} ${bi(o)}`:t==="fill"&&e&&s&&n?d`${r==="buy"?"Bought":"Sold"} ${yi(e,s)} at ${dt(n)} ${bi(o)}`:d`${_y[t]??(Number(l)<0?"Paid":"Received")} ${bi(o)}`}function Ey(t,r,e){let s={1:"yes",0:"no"}[t];return!s||!r?t?`Paid out at ${dt(t)} for YES`:"Paid out":Number(e)?d`Paid out ${yi(s,e)}`:d`Lost ${yi(s==="yes"?"no":"yes",r)}`}var Bl=document.documentElement;localStorage.theme&&(Bl.dataset.theme=localStorage.theme);function Ry(){Bl.dataset.theme=localStorage.theme=Oa()?"light":"dark",Mn()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",Qs);var fn,kf,Sf,Tf,ql=class extends te{constructor(){super(...arguments);E(this,fn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",Td),this.addEventListener("connect",()=>this.querySelector("connect-dialog")?.open()),addEventListener("popstate",Mn),k.start().catch(()=>setTimeout(()=>location.reload(),3e3))}render(){let[e="events"]=Ca(),s=k.session?.scopes.includes("operator"),n=(o,l,a)=>d`<a href=${l} aria-current=${a?"page":Os}>${o}</a>`;return d` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${pt.name}, all events">${$d()}<span>${pt.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${k.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":d`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
        </nav>
        ${$(this,fn,kf).call(this)} ${$(this,fn,Sf).call(this)}
        <button class="theme" aria-label="Change theme" @click=${Ry}></button>
      </header>
      <main id="main" tabindex="-1"><access-notice></access-notice>${$(this,fn,Tf).call(this,e)}</main>
      ${kd()}
      <connect-dialog></connect-dialog>
      <payout-notices></payout-notices>`}};fn=new WeakSet,kf=function(){let{state:e,heard:s}=k.stream;e==="live"?delete Bl.dataset.connection:Bl.dataset.connection=e;let o={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Date.now()-s)/1e3)} s old`}[e];return d`<span class="connection" role="status">${o}</span>`},Sf=function(){let{session:e,balances:s}=k;return e?e.scopes.includes("operator")?d`<button class="plain link" @click=${()=>k.leave()}>Log out</button>`:e.address?d`<a class="cash" href="/portfolio"
      >${s?d`Cash <b>${B(s.cash)}</b>`:Ls(e.address)}</a
    >`:d`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`:""},Tf=function(e){let[,s]=Ca();return e==="events"&&s?d`<event-page .slug=${s}></event-page>`:e==="series"&&s?d`<event-page follows .slug=${s}></event-page>`:e==="leaderboard"?d`<leaderboard-page></leaderboard-page>`:e==="portfolio"?d`<portfolio-page></portfolio-page>`:e==="agents"?d`<agents-page></agents-page>`:e==="operator"?d`<operator-page></operator-page>`:e==="events"?d`<event-list></event-list>`:(Rt("Not found"),d`<h1>There is no such page</h1>
      <p><button @click=${()=>On("/")}>All events</button></p>`)},ql=x([se("quorumbook-page")],ql);export{ql as Page};

import{$ as Ci,A as Su,Aa as Hu,B as Js,Ba as Yu,C as Ge,Ca as $t,D as _u,Da as Ro,E as Ee,Ea as Mo,F as da,Fa as ma,G as ht,Ga as Bu,H as pa,Ha as Fu,I as Cs,Ia as Ii,J as vr,Ja as jt,K as Dt,L as ft,M as ha,N as ns,O as Ai,P as zt,Q as xu,R as So,S as Eu,T as Ni,U as Ds,V as _o,W as _n,X as Ru,Y as Mu,Z as Pi,_ as Oi,a as x,aa as Di,b as m,ba as fa,c as E,ca as xn,d as I,da as Au,e as $,ea as En,f as mu,fa as ys,g as gu,ga as Ve,h as bu,ha as Nu,i as d,ia as rs,j as Ri,ja as Pu,k as yu,ka as Li,l as Os,la as Rn,m as vu,ma as Qs,n as wu,na as Ou,o as To,oa as te,p as $u,pa as xo,q as ku,qa as Cu,r as Ie,ra as k,s as Et,sa as Du,t as Tu,ta as Lu,u as We,ua as Iu,v as Mi,va as Wu,w as Ks,wa as wr,x as Ye,xa as Vu,y as G,ya as Uu,z as Gs,za as Eo}from"./chunk-THRMWCDW.js";var se=t=>(r,e)=>{e!==void 0?e.addInitializer(()=>{customElements.define(t,r)}):customElements.define(t,r)};var Qf={attribute:!0,type:String,converter:gu,reflect:!1,hasChanged:bu},Zf=(t=Qf,r,e)=>{let{kind:s,metadata:n}=e,o=globalThis.litPropertyMetadata.get(n);if(o===void 0&&globalThis.litPropertyMetadata.set(n,o=new Map),s==="setter"&&((t=Object.create(t)).wrapped=!0),o.set(e.name,t),s==="accessor"){let{name:l}=e;return{set(a){let u=r.get.call(this);r.set.call(this,a),this.requestUpdate(l,u,t,!0,a)},init(a){return a!==void 0&&this.C(l,void 0,t,a),a}}}if(s==="setter"){let{name:l}=e;return function(a){let u=this[l];r.call(this,a),this.requestUpdate(l,u,t,!0,a)}}throw Error("Unsupported decorator location: "+s)};function Ne(t){return(r,e)=>typeof e=="object"?Zf(t,r,e):((s,n,o)=>{let l=n.hasOwnProperty(o);return n.constructor.createProperty(o,s),l?Object.getOwnPropertyDescriptor(n,o):void 0})(t,r,e)}function H(t){return Ne({...t,state:!0,attribute:!1})}var $r=t=>d`<div class="bars" role="status" aria-label="Loading">
    ${Array.from({length:t},()=>d`<span></span>`)}
  </div>`,Be=class{constructor(r){this.load=r}#e="";#s=!1;#t=0;get isKnown(){return this.value!==void 0&&!this.#s}async start(){let r=++this.#t;this.#e="";try{let e=await this.load();r===this.#t&&(this.value=e)}catch(e){r===this.#t&&(this.#e=Ye(e))}r===this.#t&&(this.#s=!!this.#e),Qs()}show(r,e=5){return this.#e?d`<div class="empty" role="alert">
        <p>This did not load. Your money and orders are safe.</p>
        <small>${this.#e}</small>
        <p><button type="button" @click=${()=>this.start()}>Try again</button></p>
      </div>`:this.value!==void 0?r(this.value):$r(e)}};var Sr="terms_not_accepted",ga={country_blocked:"You can\u2019t buy or deposit from your location.",country_unknown:"We can\u2019t tell where you are, so you can\u2019t buy or deposit. A VPN or Tor can cause this.",network_blocked:"You can\u2019t buy or deposit from this network.",wallet_blocked:"You can\u2019t buy or deposit with this wallet."},Hi=t=>t in ga,kr,Ao=class extends te{constructor(){super(...arguments);this.code="";E(this,kr)}updated(){let e=k.session?.address;e!==m(this,kr)&&(I(this,kr,e),Ie("/v1/access").then(({code:s})=>e===m(this,kr)&&(this.code=s),()=>{}))}render(){return Hi(this.code)?d`<p class="restriction" role="status">
      <b>${ga[this.code]}</b> You can still cancel orders, sell your shares and withdraw your cash.
    </p>`:Os}};kr=new WeakMap,x([H()],Ao.prototype,"code",2),Ao=x([se("access-notice")],Ao);var No,Tr,Po,Vi,Ui,qu,Mn=class extends te{constructor(){super(...arguments);E(this,Ui);this.waits=!1;this.trouble="";this.closed=()=>{};E(this,No,!1);E(this,Tr,new Be(()=>Ie("/v1/terms")));E(this,Po,()=>this.querySelector("dialog").close());E(this,Vi,()=>{this.remove(),this.closed(m(this,No))})}firstUpdated(){this.querySelector("dialog").showModal(),m(this,Tr).start()}render(){return d`<dialog class="panel terms" aria-labelledby="terms" @close=${m(this,Vi)}>
      <div class="bar">
        <h2 id="terms">Terms of use</h2>
        <button class="close" aria-label="Close" @click=${m(this,Po)}>✕</button>
      </div>
      ${m(this,Tr).show(({version:e,text:s})=>d`<p class="soft">Version ${e}. You need to accept them before you buy or deposit.</p>
            <div class="text" role="region" aria-label="Text of the terms" tabindex="0" .textContent=${s}></div>
            <button class="main" ?disabled=${this.waits} @click=${()=>$(this,Ui,qu).call(this,e)}>
              I accept the terms
            </button>`)}
      <p class="soft" role="alert">${this.trouble}</p>
    </dialog>`}};No=new WeakMap,Tr=new WeakMap,Po=new WeakMap,Vi=new WeakMap,Ui=new WeakSet,qu=async function(e){this.waits=!0;try{await We("/v1/terms",{version:e}),I(this,No,!0),m(this,Po).call(this)}catch(s){let n=s instanceof To&&s.code==="terms_changed";this.trouble=n?"The terms have just changed. Please read them again.":Ye(s),n&&await m(this,Tr).start()}this.waits=!1},x([H()],Mn.prototype,"waits",2),x([H()],Mn.prototype,"trouble",2),Mn=x([se("terms-dialog")],Mn);var ba=()=>new Promise(t=>{let r=new Mn;r.closed=t,document.body.append(r)});async function Yi(t){try{return await t()}catch(r){if(!(r instanceof To))throw r;if(Hi(r.code))throw new Error(ga[r.code]);if(r.code!==Sr)throw r;if(!await ba())throw new Error("You have not accepted the terms. No money was moved.");return t()}}var zu={ATTRIBUTE:1,CHILD:2,PROPERTY:3,BOOLEAN_ATTRIBUTE:4,EVENT:5,ELEMENT:6},Bi=t=>(...r)=>({_$litDirective$:t,values:r}),_r=class{constructor(r){}get _$AU(){return this._$AM._$AU}_$AT(r,e,s){this._$Ct=r,this._$AM=e,this._$Ci=s}_$AS(r,e){return this.update(r,e)}update(r,e){return this.render(...e)}};var{I:Xf}=vu,ju=t=>t;var Ku=()=>document.createComment(""),xr=(t,r,e)=>{let s=t._$AA.parentNode,n=r===void 0?t._$AB:r._$AA;if(e===void 0){let o=s.insertBefore(Ku(),n),l=s.insertBefore(Ku(),n);e=new Xf(o,l,t,t.options)}else{let o=e._$AB.nextSibling,l=e._$AM,a=l!==t;if(a){let u;e._$AQ?.(t),e._$AM=t,e._$AP!==void 0&&(u=t._$AU)!==l._$AU&&e._$AP(u)}if(o!==n||a){let u=e._$AA;for(;u!==o;){let f=ju(u).nextSibling;ju(s).insertBefore(u,n),u=f}}}return e},Zs=(t,r,e=t)=>(t._$AI(r,e),t),em={},Fi=(t,r=em)=>t._$AH=r,Gu=t=>t._$AH,qi=t=>{t._$AR(),t._$AA.remove()};var zi=Bi(class extends _r{constructor(){super(...arguments),this.key=Os}render(t,r){return this.key=t,r}update(t,[r,e]){return r!==this.key&&(Fi(t),this.key=r),e}});var Ju=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},ji=Bi(class extends _r{constructor(t){if(super(t),t.type!==zu.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],o=[],l=0;for(let a of t)n[l]=s?s(a,l):l,o[l]=e(a,l),l++;return{values:o,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=Gu(t),{values:o,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,o;let a=this.ut??=[],u=[],f,v,g=0,y=n.length-1,R=0,N=o.length-1;for(;g<=y&&R<=N;)if(n[g]===null)g++;else if(n[y]===null)y--;else if(a[g]===l[R])u[R]=Zs(n[g],o[R]),g++,R++;else if(a[y]===l[N])u[N]=Zs(n[y],o[N]),y--,N--;else if(a[g]===l[N])u[N]=Zs(n[g],o[N]),xr(t,u[N+1],n[g]),g++,N--;else if(a[y]===l[R])u[R]=Zs(n[y],o[R]),xr(t,n[g],n[y]),y--,R++;else if(f===void 0&&(f=Ju(l,R,N),v=Ju(a,g,y)),f.has(a[g]))if(f.has(a[y])){let _=v.get(l[R]),C=_!==void 0?n[_]:null;if(C===null){let L=xr(t,n[g]);Zs(L,o[R]),u[R]=L}else u[R]=Zs(C,o[R]),xr(t,n[g],C),n[_]=null;R++}else qi(n[y]),y--;else qi(n[g]),g++;for(;R<=N;){let _=xr(t,u[N+1]);Zs(_,o[R]),u[R++]=_}for(;g<=y;){let _=n[g++];_!==null&&qi(_)}return this.ut=l,Fi(t,u),yu}});var Ki=()=>new Promise(t=>setTimeout(t,1e3));async function tm(t,r){for(;;){let e=await t.request({method:"eth_getTransactionReceipt",params:[r]}).catch(()=>null);if(e)return Number(e.status)===1;await Ki()}}async function ya(t,r,e,s){let n=await We(r,e);await va(t,n.chain_id,n.transactions,s)}async function va(t,r,e,s){let[n,o]=[k.session.address,Lu(r)];for(let[l,{to:a,data:u}]of e.entries()){await wr(t,n,r);let f=await t.request({method:"eth_sendTransaction",params:[{from:n,to:a,data:u,chainId:o}]});if(l===e.length-1&&s?.(),!await tm(t,f))throw new Error("The network refused the transaction. Your money is still in your wallet.")}}async function Gi(t,r,e){e(1);let s=k.session?.account?k.next("deposited"):void 0;if(await Yi(()=>ya(t,"/v1/deposits/prepare",{amount:r},()=>e(2))),e(3),s)await s;else for(;!(await k.loadSession()).account;)await Ki()}var sm="0x70a08231";async function Qu(t,r){let{chain_id:e,usdc:s}=k.status.vault;if(!await Wu(t,e))return;if(!s)throw new Error("The address of USDC is not known.");let n=sm+r.slice(2).toLowerCase().padStart(64,"0"),o=await t.request({method:"eth_call",params:[{to:s,data:n},"latest"]});return Number(BigInt(o))/1e6}var Xu="quorumbook",ed=()=>{globalThis.indexedDB?.deleteDatabase(Xu)},Zu=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(Xu,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let o=r(n.result.transaction("keys",t).objectStore("keys"));o.onsuccess=()=>e(o.result),o.onerror=()=>s(o.error)}});async function nm(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await Zu("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await Zu("readwrite",a=>a.put(l,r))}let s=ma(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Ie("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===s&&(l.expires_at??1/0)>Date.now())){await wr(t,r,k.status.vault.chain_id);let l=await We("/v1/withdrawal-keys/prepare",{public_key:s}),a=JSON.stringify(l.typed_data),u=await t.request({method:"eth_signTypedData_v4",params:[r,a]});await We("/v1/withdrawal-keys",{registration:l.registration,signature:u})}return{key:e.privateKey,publicKey:s}}async function td(t,r,e){let{key:s,publicKey:n}=await nm(t,r),{id:o,challenge:l}=await We("/v1/withdrawals/prepare",{amount:e,public_key:n}),a=Bu(l),u=ma(new Uint8Array(await crypto.subtle.sign("Ed25519",s,a)));await We("/v1/withdrawals",{id:o,signature:u})}var Oo={budget:500,days:90},wa=864e5,rm=3e4,om=36e5,Ji,im=0,vs=()=>Ji?.account===k.session?.account?Ji?.value:void 0,ws=()=>vs()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Date.now());async function mt(){let t=k.session.account,r=++im,e=await Ie("/v1/approvals");return r>(Ji?.request??0)&&(Ji={account:t,value:e,request:r}),e.available&&ed(),Rn(),e}async function Co(t,r,e){let s=k.session.address,n=await We("/v1/approvals/prepare",r),{approval:o,chain_id:l,transaction:a}=n;l&&await wr(t,s,l);let u;l&&a&&await Ii(t,s)?await va(t,l,[a],e):u=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let f=Date.now()+(u?rm:om);for(;;)try{let v=await We("/v1/approvals",{approval:o,signature:u});return await mt(),v}catch(v){if(!(v instanceof To)||v.status==="rejected"||Date.now()>f)throw v;await Ki()}}var $a=(t,r)=>({budget:t.toFixed(2),expires_at:Date.now()+Math.round(r*wa)});async function Qi(t){await Ks(`/v1/approvals/${t}`),await mt()}var lm=36e5,ka="agent-name",os=t=>t.state!=="ended",An=()=>vs()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(os(r))-Number(os(t))||r.expires_at-t.expires_at),Nn=t=>t.keys[0]?.label||os(t)&&localStorage.getItem(ka)||`Agent ${t.slot}`;async function Zi(t,r){let{slot:e}=t,s=await We("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});localStorage.removeItem(ka);for(let{id:n}of t.keys)await Ks(`/v1/api-keys/${n}`);return await mt().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function sd(t,{name:r,amount:e,hours:s,budget:n},o,l){let a=o&&await Zi(o,r);o||localStorage.setItem(ka,r);let u=()=>({slot:o?.slot??"new",deposit:Dt(e),budget:Dt(n),expires_at:Date.now()+Math.round(s*lm)}),f=await Yi(()=>Co(t,u(),l));return a&&f.account===o.account?a:Zi(f,r)}var am=5,nd=24*366,cm=64,Xs,Ta,Sa,Xi,is=class extends te{constructor(){super(...arguments);E(this,Xs);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";E(this,Xi,async e=>{e.preventDefault();let s=$(this,Xs,Sa).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=An()?.find(a=>a.slot===this.ended?.slot),o=()=>{this.waits="The network confirms, as for a deposit"},l=await sd($t(),s,n,o);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await mt().catch(()=>{});let l=An()?.some(a=>os(a)&&Nn(a)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=jt(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?Nn(this.ended):"")}render(){let e=$(this,Xs,Sa).call(this),s=(n,o,l)=>d`<div>
        <label for="agent-${n}"><b>${o}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${cm}
          autocomplete="off"
          .value=${n==="budget"?m(this,Xs,Ta):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:a})=>this[n]=a.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return d`<form class="panel money" aria-labelledby="agent-form" @submit=${m(this,Xi)}>
      <h2 id="agent-form">${this.ended?`Start ${Nn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount","Amount in USDC","Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget","Budget in USDC a day","The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${G(e.amount)}`)}
        </button>
        ${this.ended?d`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};Xs=new WeakSet,Ta=function(){let e=ft(this.amount);return this.budget??(e?Dt(am*e):"")},Sa=function(){let[e,s,n,o]=[this.name.trim(),ft(this.amount),ft(this.hours),ft(m(this,Xs,Ta))];return $t()?e?/^\d+$/.test(e)?"Use a letter in the name":An()?.some(l=>os(l)&&Nn(l)===e)?"An agent has this name":s?s>Number(k.balances?.cash??1/0)?"Not enough cash":!n||n>nd?`Enter up to ${nd} hours`:o?{name:e,amount:s,hours:n,budget:o}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},Xi=new WeakMap,x([Ne({attribute:!1})],is.prototype,"ended",2),x([H()],is.prototype,"name",2),x([H()],is.prototype,"amount",2),x([H()],is.prototype,"hours",2),x([H()],is.prototype,"budget",2),x([H()],is.prototype,"waits",2),x([H()],is.prototype,"trouble",2),is=x([se("agent-form")],is);function Er(t,r,e,s,n){let o=Object.keys(e);return d`<div class="choice" role="tablist" aria-label=${r} @keydown=${a=>{let u={ArrowRight:1,ArrowLeft:o.length-1}[a.key];if(!u)return;let f=(o.indexOf(s)+u)%o.length;n(o[f]),a.currentTarget.children[f].focus()}}>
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
  </fieldset>`}var rd=["-P","-m","quorumbook.client.agent"],um={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},dm={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},od=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Rr,id,ld,$s=class extends te{constructor(){super(...arguments);E(this,Rr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=$(this,Rr,id).call(this),s=(o,l,a)=>d`<label class="option"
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
      <div class="scroll">${Er("client","Client",um,this.client,o=>this.client=o)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${dm[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>$(this,Rr,ld).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Rr=new WeakSet,id=function(){let e=this.python.trim()||"python3",s=[...rd,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},o={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:o},null,2):this.client==="shell"?Object.entries(n).map(([l,a])=>`export ${l}=${od(a)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:o}}),"END",`openclaw skills install "$(${od(e)} ${rd.join(" ")} --skill)" --force`].join(`
`)},ld=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},x([Ne({attribute:!1})],$s.prototype,"made",2),x([H()],$s.prototype,"client",2),x([H()],$s.prototype,"python",2),x([H()],$s.prototype,"realMoney",2),x([H()],$s.prototype,"confirms",2),x([H()],$s.prototype,"copied",2),$s=x([se("agent-setup")],$s);var _a=.01,ad=.02,xa=1e-9,cd=(t,r)=>Math.abs(t/r-Math.round(t/r))<1e-6;function Ea({fee:t},r,e=Math.max(t.taker_bps,t.maker_bps)){return e/1e4*r*(t.shape==="price_times_complement"?1-r:1)}function ud({market:t,outcome:r,side:e,kind:s}){let n=e==="buy",o=(n?fa:xn)(t,r),l=(n?xn:fa)(t,r),a=Number(t.tick);if(s==="limit")return l?ht(l):o?ht(o):"";if(!o)return"";let u=Number(o)+(n?ad:-ad);return ht(Math.min(1-a,Math.max(a,u)))}function Ra({market:t,price:r},e){let s=Number(t.tick),n=(ha(r)??.5)+e*Math.max(s,.01);return ht(Math.min(1-s,Math.max(s,n)))}function el({market:t,outcome:r,side:e,kind:s,unit:n,...o}){let l=ft(o.amount),a=ha(o.price);if(l===void 0&&o.amount.trim())return"Write the amount like 1234.50";if(!l)return"Enter an amount";if(a===void 0)return o.price.trim()?"Write the price like 62\xA2":"Set a price";let u=Number(t.tick);if(a<u||a>1-u+xa)return`Prices go from ${ht(u)} to ${ht(1-u)}`;if(!cd(a,u))return`Prices go in steps of ${ht(u)}`;let f={market:t.id,side:e,outcome:r,price:Dt(a),time_in_force:s==="market"?"ioc":"gtc"};if(n==="money"&&s==="market"&&e==="buy")return{...f,spend:Dt(l)};let v=n==="shares"?l:Math.floor(l/(a+Ea(t,a))/_a+xa)*_a;return cd(v,_a)?v+xa<Number(t.least_shares)?`Trade ${Ee(t.least_shares)} shares or more`:{...f,shares:Dt(v)}:"Shares have two decimals"}function dd(t,r,e){let s=Number(r.price),[n,o]=[Number(e.filled),Number(e.rests)],l=o*Ea(t,s,t.fee.maker_bps),a=Number(e.cost)+o*s,u=Number(e.fee)+l;return{count:n+o,average:a/(n+o)||0,fee:u,total:r.side==="buy"?a+u:a-u}}function pd(t,r,e={count:0,average:0,fee:0,total:0},s){let{count:n,total:o}=e,l=u=>{let{text:f,tone:v}=Ge(u);return d`<span class=${v}>${f}</span>`};return[[t==="buy"?"You get":"You sell",`${Ee(n)} shares`],["Average price",Cs(e.average)],["Fee",Js(e.fee)],[t==="buy"?"You pay":"You receive",G(o)],...t==="buy"?[[`If ${r}, you get`,d`${G(n)} ${l(n-o)}`],["If not",d`$0.00 ${l(-o)}`]]:s?[["You paid for them",G(Number(s)*n)],["Profit",l(o-Number(s)*n)]]:[]].map(([u,f])=>d`<div>
        <dt>${u}</dt>
        <dd>${f}</dd>
      </div>`)}function hd(t,r,e){let[s,n]=[t.side==="buy"?"Buy":"Sell",t.outcome.toUpperCase()],o=Number(t.shares??0)-Number(r.filled);if(Number(r.filled)){let l=t.time_in_force==="gtc"&&o>0?` ${Ee(o)} more wait in the book.`:"",a=r.average_price&&r.total?`At ${Cs(r.average_price)} on average: ${G(r.total)} with the fee.`:"The price follows in your history.";return{title:`\u2713 ${t.side==="buy"?"Bought":"Sold"} ${Ee(r.filled)} ${n}`,text:a+l}}return t.time_in_force==="gtc"?{title:"\u2713 Your order is in the book",text:`${s} ${Ee(o)} ${n} at ${e}. It fills when somebody takes it.`}:{title:"\u2715 Not filled: the price moved",text:`Nobody offers ${e} or better any more. Nothing was traded and no money moved.`,next:"Change the order"}}var ks=t=>t&&`${t[0].toUpperCase()}${t.slice(1)}${/[.!?]$/.test(t)?"":"."}`;var md={name:"Quorumbook"},fd=document.querySelector("meta[name=site]")?.content,dt=fd?JSON.parse(fd):md,gd=dt.name!==md.name,Ma=document.documentElement;for(let[t,r]of Object.entries(dt.colors??{}))Ma.style.setProperty(t,r);var Aa=()=>Ma.dataset.theme?Ma.dataset.theme==="dark":matchMedia("(prefers-color-scheme: dark)").matches,bd=()=>dt.logo?d`<img src=${Aa()&&dt.dark_logo||dt.logo} alt="" />`:d`<svg viewBox="0 0 24 24" aria-hidden="true">
        <path d="M2 3h9v5H2zM5 10h6v4H5zM8 16h3v5H8zM13 3h3v5h-3zM13 10h6v4h-6zM13 16h9v5h-9z" />
      </svg>`;function yd(){let t=(dt.links??[]).map(([r,e])=>d`<a href=${e} target="_blank" rel="noreferrer">${r}</a>`);return t.length?d`<footer class="bottom"><b>${dt.name}</b>${t}</footer>`:""}var Na=()=>location.pathname.split("/").filter(Boolean).map(decodeURIComponent),it=t=>new URLSearchParams(location.search).get(t)??"";function vd(t,r,e={}){let s=new URLSearchParams(Object.entries(e).map(([n,o])=>[n,String(o)])).toString();return`/${t}/${encodeURIComponent(r)}${s&&`?${s}`}`}var tl=(t,r)=>vd("events",t,r),sl=(t,r)=>vd("series",t,r);function Pn(t,r=!1){history[r?"replaceState":"pushState"](null,"",t),dispatchEvent(new Event("routed")),Rn()}var Rt=(t="")=>{document.title=t?`${t} \xB7 ${dt.name}`:dt.name},pm=/^\/(docs|v1)\b/;function wd(t){let r=t.target.closest("a"),e=t.button||t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||t.defaultPrevented;!r||e||r.target||r.origin!==location.origin||pm.test(r.pathname)||r.hash&&r.pathname===location.pathname||(t.preventDefault(),Pn(r.pathname+r.search),scrollTo(0,0),document.querySelector("main")?.focus())}var hm=3e3,fm={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},On,Mr,Ar,lt,Pa,$d,kd,Td,Sd,_d,Oa,Ls=class extends te{constructor(){super(...arguments);E(this,lt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";E(this,On,new Map);E(this,Mr);E(this,Ar)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,Ar))}willUpdate(){Rt("Agents"),k.session?.account!==m(this,Mr)&&(I(this,Mr,k.session?.account),this.made=this.ended=void 0,m(this,On).clear(),$(this,lt,Pa).call(this))}render(){return d`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${$(this,lt,$d).call(this)}`}};On=new WeakMap,Mr=new WeakMap,Ar=new WeakMap,lt=new WeakSet,Pa=async function(){if(m(this,Mr)){try{await mt();for(let e of An()??[])!os(e)&&m(this,On).has(e.slot)||m(this,On).set(e.slot,(await Ie(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${ks(Ye(e))}`}this.requestUpdate(),clearTimeout(m(this,Ar)),this.isConnected&&I(this,Ar,setTimeout(()=>$(this,lt,Pa).call(this),hm))}},$d=function(){let[{session:e},s,{made:n}]=[k,An(),this],o=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?d`<p class="empty">
        <button class="main" @click=${o}>Connect a wallet to create an agent</button>
      </p>`:e&&!e.account?d`<p class="empty"><a href="/portfolio">Deposit cash</a> first. An agent gets a part of it.</p>`:s?vs().available?d`<div class="split agents">
      <div>
        ${n&&zi(n,d`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":d`<p class="panel empty">You have no agents yet.</p>`}
        ${ji(s,l=>l.slot,l=>$(this,lt,kd).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:d`<p class="empty">This exchange does not offer agents yet.</p>`:$r(4)},kd=function(e){let{slot:s,subaccount:n}=e,[o,l,a]=[Nn(e),Ge(n.result),os(e)],u=(f,v,g="")=>d`<div>
        <dt>${f}</dt>
        <dd class=${g}>${v}</dd>
      </div>`;return d`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${o}</h2>
          <small>${a?`Runs until ${zt(e.expires_at)}`:"Ended"} · got ${G(n.deposited)}</small>
        </div>
        <div class="actions">${$(this,lt,Td).call(this,e,o)}</div>
      </div>
      <dl class="totals">
        ${u("Result",l.text,l.tone)}
        ${a?u("Cash",G(n.cash)):u("Returned to you",G(n.returned))}
        ${u("In shares",G(n.positions_value))}
        ${a?u("Budget left",G(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?d`<p>Nobody else bids for ${n.shares_without_bid} of its shares now, so they count as $0.</p>`:""}
      ${$(this,lt,Sd).call(this,e)} ${$(this,lt,_d).call(this,m(this,On).get(s))}
      ${this.trouble.slot===s?d`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},Td=function(e,s){let{slot:n}=e,o=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await Zi(e,s))},a=async()=>{await Qi(n),this.made?.slot===n&&(this.made=void 0)};return os(e)?d`<button ?disabled=${this.busy===n} @click=${()=>$(this,lt,Oa).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>$(this,lt,Oa).call(this,n,a)}>Stop</button>`:d`<button @click=${o}>Start again</button>`},Sd=function(e){return e.state==="other_broker"?d`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:os(e)?e.keys.length?"":d`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?d`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},_d=function(e){return e?e.length?d`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:o,message:l})=>d`<li>
              <small>${ns(s)}</small><br />Tried to ${n}. <b>${fm[o]??ks(l)}</b>
            </li>`)}
      </ul>
    </details>`:d`<small>No refused attempts.</small>`:""},Oa=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${ks(Ye(n))} Try again.`}),this.busy=0},x([H()],Ls.prototype,"made",2),x([H()],Ls.prototype,"ended",2),x([H()],Ls.prototype,"busy",2),x([H()],Ls.prototype,"trouble",2),x([H()],Ls.prototype,"outdated",2),Ls=x([se("agents-page")],Ls);var xd=3650,Do,Lo,nl,rl,Is=class extends te{constructor(){super(...arguments);this.budget=ws()?.budget??String(Oo.budget);this.days=String(Oo.days);this.waits="";this.trouble="";this.closed=()=>{};E(this,Do,!1);E(this,Lo,()=>this.querySelector("dialog").close());E(this,nl,()=>{this.remove(),this.closed(m(this,Do))});E(this,rl,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=$a(ft(this.budget),ft(this.days));await Co($t(),s,()=>this.waits="The network confirms, as for a deposit"),I(this,Do,!0),m(this,Lo).call(this)}catch(s){this.trouble=jt(s)}this.waits=""})}firstUpdated(){this.querySelector("dialog").showModal()}render(){let[e,s]=[ft(this.budget),ft(this.days)],n=$t()?e?!s||s>xd?`Enter up to ${xd} days`:"":"Enter an amount":"Open the wallet first",o=(l,a)=>d`<label for="approval-${l}"><b>${a}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:u})=>this[l]=u.value}
        />`;return d`<dialog class="panel" aria-labelledby="approval" @close=${m(this,nl)}>
      <form class="money" @submit=${m(this,rl)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${m(this,Lo)}>✕</button>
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
    </dialog>`}};Do=new WeakMap,Lo=new WeakMap,nl=new WeakMap,rl=new WeakMap,x([H()],Is.prototype,"budget",2),x([H()],Is.prototype,"days",2),x([H()],Is.prototype,"waits",2),x([H()],Is.prototype,"trouble",2),Is=x([se("approval-dialog")],Is);var Io=()=>new Promise(t=>{let r=new Is;r.closed=t,document.body.append(r)});async function Nr(){let t=$t();return!t||vs()?.required&&!Mo(t)?Io():(await Co(t,$a(Oo.budget,Oo.days)),!0)}var mm="1000";async function Ca(t){await Fu(t),Mo(t)&&(k.session?.account||await Gi(t,mm,()=>{}),(await mt()).required&&!ws()&&await Nr())}function gm(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return d`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>d`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function bm(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?d`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:d`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var Wo,Ts,Ed,ol,Pr,il,Rd,Cn=class extends te{constructor(){super(...arguments);E(this,Ts);this.waits="";this.isUnsupported=!1;this.trouble="";E(this,Wo);E(this,Pr,()=>this.querySelector("dialog")?.close());E(this,il,e=>{e.target===e.currentTarget&&m(this,Pr).call(this)})}updated(){let e=k.session?.account;e&&e!==m(this,Wo)&&mt().catch(()=>{}),I(this,Wo,e)}open(){this.trouble="",Eo()&&import("./passkey-5R3BLJ5I.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=Yu();return d`<dialog class="panel connect" aria-labelledby="connect" @click=${m(this,il)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${m(this,Pr)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${Eo()?$(this,Ts,Ed).call(this):k.status?.passkeys?bm():""}
      ${e.map(s=>$(this,Ts,ol).call(this,s.name,Mo(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!Eo()))}
      ${k.status?.test_wallet?d`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||Eo())?gm():""}
    </dialog>`}};Wo=new WeakMap,Ts=new WeakSet,Ed=function(){let[e,s]=["Waiting for the passkey\u2026",Hu()],n=$(this,Ts,ol).call(this,"Sign up with a passkey",e,Uu,!s),o=$(this,Ts,ol).call(this,"Log in with your passkey",e,()=>Vu,s);return d`${s?[o,n]:[n,o]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},ol=function(e,s,n,o){return d`<button
      class=${o?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>$(this,Ts,Rd).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},Pr=new WeakMap,il=new WeakMap,Rd=async function(e,s){this.waits=e,this.trouble="";try{await Ca(await s()),m(this,Pr).call(this)}catch(n){this.trouble=jt(n),this.isUnsupported||=Iu(n)==="passkey_unsupported"}this.waits=""},x([H()],Cn.prototype,"waits",2),x([H()],Cn.prototype,"isUnsupported",2),x([H()],Cn.prototype,"trouble",2),Cn=x([se("connect-dialog")],Cn);var Vo=1e3,ym=6e4,Da=new Map;async function La(t,r=1){let e=Da.get(t)??{askedAt:0,waits:!1};Da.set(t,Object.assign(e,{askedAt:k.stream.now(),waits:!0}));try{return e.series=await Et(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,Qs()}}function Uo(t){let{series:r,askedAt:e=0,waits:s=!1}=Da.get(t)??{},n=k.stream.now(),o=r?Math.min(ym,Math.max(Vo,(n-vm(r,n))/10)):3*Vo;return!s&&n-e>=o&&La(t).catch(()=>{}),Ou(Vo-n%Vo),r}function vm({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(o=>Ve(k.fresh(o)))?e-10*Vo:e>=s&&t.markets.some(o=>o.price_to_beat===null)?s:r.find(({results:o})=>o.includes(null))?.ends_at??0}function ll({series:t},r){let[e,{starts_at:s,ends_at:n}]=[k.stream.now(),t],[o,l]=e<s?["Starts in",s-e]:["Ends in",n-e],a=l>0&&!Ve(r);return d`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Ni(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    <div>
      <dt>${a?o:"Ended"}</dt>
      <dd><span role="timer">${a?Eu(l):So(n)}</span></dd>
    </div>
  </dl>`}function Md({results:t}){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let r=t.filter(e=>Number(e)===1).length;return t.length>1?[String(r),`${r} of ${t.length} YES`,r?"yes":"no"]:r?["\u25B2","YES","yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC","NO","no"]}var Ad=(t,r)=>{let e=t.slice(0,r).reverse().map(Md),s=`Last results: ${e.map(([,n])=>n).join(", ")||"none yet"}`;return d`<span class="signs" role="img" aria-label=${s}
    >${e.map(([n,,o])=>d`<i class=${o}>${n}</i>`)}</span
  >`},Nd=t=>t.length?d`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(r=>{let[e,s,n]=Md(r);return d`<li>
              <a class=${n} href=${tl(r.slug)}
                ><small>${So(r.ends_at)}</small>
                <b
                  >${n&&r.results.length===1?d`<span aria-hidden="true">${e}</span> `:""}${s}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var wm=200,al=6e4,$m=.1,[Pd,Ia]=[100,40],Ho=new Map,Wa=[],cl=al;function km(t){let r=Ho.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(al,e/20);k.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(cl=Math.min(cl,s)),Ho.set(t.id,Object.assign(r,{askedAt:performance.now()})),Wa.push(t.id)===1&&setTimeout(Od));let n=Ve(t)?t.result:ys(t),o=n===null?r.prices:[...r.prices,Number(n)];return o.length===1?[...o,...o]:o}async function Od(){for(let[s,{askedAt:n}]of Ho)performance.now()-n>10*al&&Ho.delete(s);let t=Tu(Wa.splice(0,wm)),r=Math.ceil(cl/2e3);cl=al,Wa.length&&setTimeout(Od);let{data:e}=await Et(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))Ho.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});Qs()}function ul(t){let r=t.map(km),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,o]=[(e+s)/2,Math.max($m,s-e)],l=f=>f.map((v,g)=>[Pd*g/(f.length-1),Ia*(.5-.9*(v-n)/o)]).map(([v,g],y)=>`${y?"L":"M"}${v.toFixed(1)} ${g.toFixed(1)}`).join(""),[a=[],...u]=r;return d`<svg class="spark" viewBox="0 0 ${Pd} ${Ia}" preserveAspectRatio="none" aria-hidden="true">
    ${a.length&&!u.length?Ri`<path class="area" d="${l(a)}V${Ia}H0z"/>`:""}
    ${u.map(f=>Ri`<path class="other" d="${l(f)}"/>`)} ${Ri`<path d="${l(a)}"/>`}
  </svg>`}var Tm=2,Sm=6;function Cd(t,r){let e=r?t.series?.name:void 0,s=e?Uo(e):void 0,n=s?.current??t,o=f=>e?sl(e,f):tl(n.slug,f),l=Di(n.markets).slice(0,Tm).map(f=>k.fresh(!e&&k.markets.get(f.id)||f));e||k.learnResults(l);let a=(n.market_count??n.markets.length)-l.length,u=n.markets.length===1?l[0].volume:n.volume;return d`<li class="card">
    <header>
      ${Ci(n)}
      <h2><a href=${o()}>${_o(n)}</a></h2>
    </header>
    ${e&&l[0]?ll(n,l[0]):""}
    ${n.markets.length===1?_m(l[0],o):xm(l,o)}
    <footer>
      <span>${_u(u)} traded${a?` \xB7 ${a} more`:""}</span>
      ${e?Ad(s?.past??[],Sm):d`<span>${Pi(n,l,Ai)}</span>`}
    </footer>
  </li>`}var Dd=t=>{let r=ys(t);return r?vr(r):"\u2013"};function _m(t,r){if(Ve(t))return d`${ul([t])}${Ld(t,"Result: ")}`;let e=n=>d`<a class="button ${n}" href=${r({side:n})}
      >${n.toUpperCase()} <b class="live">${En(t,n)}</b></a
    >`,s=ys(t)?!t.series&&Li(t)||"chance":"No price yet";return d`<div class="trend">
      <p><b class="live">${Dd(t)}</b><small>${s}</small></p>
      ${ul([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function xm(t,r){let e=(s,n)=>d`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return d`${ul(t)}
    <ul class="leading">
      ${t.map(s=>d`<li>
            <span>${s.name}</span>
            ${Ve(s)?Ld(s):d`<b class="live">${Dd(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function Ld(t,r=""){let e=rs(t),s={YES:"yes",NO:"no"}[e];return d`<p class="result ${s??""}">${s?r:""}${e}</p>`}var Em={"":"Open",closed:"Awaiting answer",over:"Resolved"},Rm={"":"Most traded",closing:"Closing soon",new:"New"},Mm=24,Am=10,Nm=200,Pm=5e3,Om=6,en=()=>it("state")||"open",Cm=()=>en()==="open"||en()==="over"&&!it("search"),Or=({id:t,series:r})=>r&&en()==="open"?r.name:t;async function pl(t,r=Cm()){let e=it("sort")||(en()==="open"?"volume":"new"),s=new URLSearchParams({state:en(),sort:e,periods:r?"current":"all"});for(let a of["search","category"])it(a)&&s.set(a,it(a));let n={data:[],next_cursor:t,isGrouped:r};for(let a=0;a<Am;a++){n.next_cursor&&s.set("cursor",n.next_cursor);let u=await Et(`/v1/cards?${s}&limit=${Mm}`,5);if(Object.assign(n,u),u.data.length||!u.next_cursor)break}if(en()!=="over"||!r||n.next_cursor)return n;let o=await pl(null,!1),l=o.data.filter(({id:a,series:u})=>u&&!n.data.some(f=>f.id===a));return{...o,data:[...n.data,...l]}}var Cr,Bo,hl,Dr,Lr,Dn,Fo,Ss,at,Id,Wd,Yo,Va,Vd,Ud,dl=class extends te{constructor(){super(...arguments);E(this,at);E(this,Cr);E(this,Bo);E(this,hl,0);E(this,Dr,!1);E(this,Lr,"");E(this,Dn,new Be(async()=>({state:en(),...await pl(null)})));E(this,Fo,new Be(async()=>(await Et("/v1/categories",30)).data));E(this,Ss,()=>{I(this,Dr,!1),m(this,Dn).start(),m(this,Fo).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",m(this,Ss)),addEventListener("popstate",m(this,Ss)),I(this,Bo,setInterval(()=>$(this,at,Id).call(this),Pm)),m(this,Ss).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",m(this,Ss)),removeEventListener("popstate",m(this,Ss)),clearInterval(m(this,Bo)),clearTimeout(m(this,Cr))}render(){Rt();let e=[...(m(this,Fo).value??[]).map(({name:o})=>o),it("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(o=>[o,o]))},n=({target:o})=>{clearTimeout(m(this,Cr)),I(this,Cr,setTimeout(()=>$(this,at,Yo).call(this,{search:o.value.trim()}),Nm))};return d`<form class="find" role="search" @submit=${o=>o.preventDefault()}>
        <div class="intro">
          ${gd?d`<b class="site-name">${dt.name}</b>`:""}
          <h1>${dt.headline||"What will happen?"}</h1>
          <p>
            ${dt.description||`Buy shares in the answer you believe. Each pays ${G(1)} if you are right.`}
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
          ${e.length?ot("category","Category",s,it("category"),o=>$(this,at,Yo).call(this,{category:o})):""}
        </div>
        <div class="selects">
          ${$(this,at,Va).call(this,"state","Which events",Em)}
          ${en()==="open"?$(this,at,Va).call(this,"sort","Order of the events",Rm):""}
        </div>
      </form>
      ${m(this,Dn).show(o=>$(this,at,Vd).call(this,o,o.state==="open"),8)}`}};Cr=new WeakMap,Bo=new WeakMap,hl=new WeakMap,Dr=new WeakMap,Lr=new WeakMap,Dn=new WeakMap,Fo=new WeakMap,Ss=new WeakMap,at=new WeakSet,Id=async function(){let e=m(this,Dn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++mu(this,hl)._%Om)return;let{data:s}=await pl(null).catch(()=>e);if(e!==m(this,Dn).value)return;if(s.length&&!e.data.length)return m(this,Ss).call(this);let n=new Map(s.map(o=>[Or(o),o]));for(let o of e.data)o.volume=n.get(Or(o))?.volume??o.volume,n.delete(Or(o));I(this,Dr,n.size>0),this.requestUpdate()},Wd=async function(e){I(this,Lr,"");try{let{data:s,...n}=await pl(e.next_cursor,e.isGrouped),o=new Set(e.data.map(Or));e.data.push(...s.filter(l=>!o.has(Or(l)))),Object.assign(e,n)}catch(s){I(this,Lr,Ye(s))}this.requestUpdate()},Yo=function(e){let s=new URLSearchParams(location.search);for(let[n,o]of Object.entries(e))o?s.set(n,o):s.delete(n);Pn(`/${s.size?`?${s}`:""}`,!0)},Va=function(e,s,n){return d`<select
      aria-label=${s}
      @change=${({target:o})=>$(this,at,Yo).call(this,{[e]:o.value})}
    >
      ${Object.entries(n).map(([o,l])=>d`<option value=${o} .selected=${o===it(e)}>${l}</option>`)}
    </select>`},Vd=function(e,s){return!e.data.length&&!e.next_cursor?$(this,at,Ud).call(this,s):d`${m(this,Dr)?d`<p class="news"><button class="main" @click=${m(this,Ss)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${ji(e.data,Or,n=>Cd(n,s))}
      </ul>
      ${e.next_cursor?d`<p class="empty">
              <button @click=${()=>$(this,at,Wd).call(this,e)}>Show more events</button>
              <small role="alert">${m(this,Lr)}</small>
            </p>`:""}`},Ud=function(e){let[s,n]=it("search")||it("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return d`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?d`<p><button @click=${()=>$(this,at,Yo).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},dl=x([se("event-list")],dl);var Dm={category:"Category",source:"Source",source_url:"Address of the source"},Lm={description:"Description",rules:"Rules"},fl,tn=class extends te{constructor(){super(...arguments);this.kind="event";this.note="";E(this,fl,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await Mi(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(o){this.note=Ye(o)}})}render(){let{kind:e,about:s,market:n}=this,o=e==="event"?s:n;return d`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${ot("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${o.name}</small>
      ${zi(`${e} ${o.id}`,d`<form @submit=${m(this,fl)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${o.name} /></label>
          ${Object.entries(Lm).map(([l,a])=>d`<label>${a}<textarea name=${l} rows="4" .value=${o[l]}></textarea></label>`)}
          ${Object.entries(Dm).map(([l,a])=>d`<label>${a}<input type="text" name=${l} .value=${o[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};fl=new WeakMap,x([Ne({attribute:!1})],tn.prototype,"about",2),x([Ne({attribute:!1})],tn.prototype,"market",2),x([H()],tn.prototype,"kind",2),x([H()],tn.prototype,"note",2),tn=x([se("catalogue-editor")],tn);var Im="uplot",Wm="u-hz",Vm="u-vt",Um="u-title",Hm="u-wrap",Ym="u-under",Bm="u-over",Fm="u-axis",Wn="u-off",qm="u-select",zm="u-cursor-x",jm="u-cursor-y",Km="u-cursor-pt",Gm="u-legend",Jm="u-live",Qm="u-inline",Zm="u-series",Xm="u-marker",Hd="u-label",eg="u-value",zo="width",jo="height";var Yd="bottom",Ir="left",Ua="right",nc="#000",Bd=nc+"0",Ha="mousemove",Fd="mousedown",Ya="mouseup",qd="mouseenter",zd="mouseleave",jd="dblclick",tg="resize",sg="scroll",Kd="change",vl="dppxchange",rc="--",Fr=typeof window<"u",ja=Fr?document:null,Vr=Fr?window:null,ng=Fr?navigator:null,be,ml;function Ka(){let t=devicePixelRatio;be!=t&&(be=t,ml&&Ja(Kd,ml,Ka),ml=matchMedia(`(min-resolution: ${be-.001}dppx) and (max-resolution: ${be+.001}dppx)`),Vn(Kd,ml,Ka),Vr.dispatchEvent(new CustomEvent(vl)))}function Lt(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function Ga(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Pe(t,r,e){t.style[r]=e+"px"}function ls(t,r,e,s){let n=ja.createElement(t);return r!=null&&Lt(n,r),e?.insertBefore(n,s),n}function Kt(t,r){return ls("div",t,r)}var Gd=new WeakMap;function _s(t,r,e,s,n){let o="translate("+r+"px,"+e+"px)",l=Gd.get(t);o!=l&&(t.style.transform=o,Gd.set(t,o),r<0||e<0||r>s||e>n?Lt(t,Wn):Ga(t,Wn))}var Jd=new WeakMap;function Qd(t,r,e){let s=r+e,n=Jd.get(t);s!=n&&(Jd.set(t,s),t.style.background=r,t.style.borderColor=e)}var Zd=new WeakMap;function Xd(t,r,e,s){let n=r+""+e,o=Zd.get(t);n!=o&&(Zd.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var oc={passive:!0},rg={...oc,capture:!0};function Vn(t,r,e,s){r.addEventListener(t,e,s?rg:oc)}function Ja(t,r,e,s){r.removeEventListener(t,e,oc)}Fr&&Ka();function as(t,r,e,s){let n;e=e||0,s=s||r.length-1;let o=s<=2147483647;for(;s-e>1;)n=o?e+s>>1:It((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function Ep(t){return(e,s,n)=>{let o=-1,l=-1;for(let a=s;a<=n;a++)if(t(e[a])){o=a;break}for(let a=n;a>=s;a--)if(t(e[a])){l=a;break}return[o,l]}}var Rp=t=>t!=null,Mp=t=>t!=null&&t>0,kl=Ep(Rp),og=Ep(Mp);function ig(t,r,e,s=0,n=!1){let o=n?og:kl,l=n?Mp:Rp;[r,e]=o(t,r,e);let a=t[r],u=t[r];if(r>-1)if(s==1)a=t[r],u=t[e];else if(s==-1)a=t[e],u=t[r];else for(let f=r;f<=e;f++){let v=t[f];l(v)&&(v<a?a=v:v>u&&(u=v))}return[a??Se,u??-Se]}function Tl(t,r,e,s){let n=sp(t),o=sp(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?Ws:Ap,a=n==1?It:Gt,u=o==1?Gt:It,f=a(l(Qe(t))),v=u(l(Qe(r))),g=Ur(e,f),y=Ur(e,v);return e==10&&(f<0&&(g=_e(g,-f)),v<0&&(y=_e(y,-v))),s||e==2?(t=g*n,r=y*o):(t=Cp(t,g),r=Sl(r,y)),[t,r]}function ic(t,r,e,s){let n=Tl(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var lc=.1,ep={mode:3,pad:lc},Go={pad:0,soft:null,mode:0},lg={min:Go,max:Go};function wl(t,r,e,s){return _l(e)?tp(t,r,e):(Go.pad=e,Go.soft=s?0:null,Go.mode=s?3:0,tp(t,r,lg))}function me(t,r){return t??r}function ag(t,r,e){for(r=me(r,0),e=me(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function tp(t,r,e){let s=e.min,n=e.max,o=me(s.pad,0),l=me(n.pad,0),a=me(s.hard,-Se),u=me(n.hard,Se),f=me(s.soft,Se),v=me(n.soft,-Se),g=me(s.mode,0),y=me(n.mode,0),R=r-t,N=Ws(R),_=kt(Qe(t),Qe(r)),C=Ws(_),L=Qe(C-N);(R<1e-24||L>10)&&(R=0,(t==0||r==0)&&(R=1e-24,g==2&&f!=Se&&(o=0),y==2&&v!=-Se&&(l=0)));let M=R||_||1e3,Y=Ws(M),S=Ur(10,It(Y)),Z=M*(R==0?t==0?.1:1:o),V=_e(Cp(t-Z,S/10),24),ie=t>=f&&(g==1||g==3&&V<=f||g==2&&V>=f)?f:Se,re=kt(a,V<ie&&t>=ie?ie:cs(ie,V)),ue=M*(R==0?r==0?.1:1:l),ne=_e(Sl(r+ue,S/10),24),O=r<=v&&(y==1||y==3&&ne>=v||y==2&&ne<=v)?v:-Se,le=cs(u,ne>O&&r<=O?O:kt(O,ne));return re==le&&re==0&&(le=100),[re,le]}var cg=new Intl.NumberFormat(Fr?ng.language:"en-US"),ac=t=>cg.format(t),Wt=Math,yl=Wt.PI,Qe=Wt.abs,It=Wt.floor,Je=Wt.round,Gt=Wt.ceil,cs=Wt.min,kt=Wt.max,Ur=Wt.pow,sp=Wt.sign,Ws=Wt.log10,Ap=Wt.log2,ug=(t,r=1)=>Wt.sinh(t)*r,Ba=(t,r=1)=>Wt.asinh(t/r),Se=1/0;function np(t){return(Ws((t^t>>31)-(t>>31))|0)+1}function Qa(t,r,e){return cs(kt(t,r),e)}function Np(t){return typeof t=="function"}function de(t){return Np(t)?t:()=>t}var dg=()=>{},Pp=t=>t,Op=(t,r)=>r,pg=t=>null,rp=t=>!0,op=(t,r)=>t==r,hg=/\.\d*?(?=9{6,}|0{6,})/gm,Un=t=>{if(Lp(t)||nn.has(t))return t;let r=`${t}`,e=r.match(hg);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,o]=r.split("e");return+`${Un(n)}e${o}`}return _e(t,s)};function Ln(t,r){return Un(_e(Un(t/r))*r)}function Sl(t,r){return Un(Gt(Un(t/r))*r)}function Cp(t,r){return Un(It(Un(t/r))*r)}function _e(t,r=0){if(Lp(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return Je(s)/e}var nn=new Map;function Dp(t){return((""+t).split(".")[1]||"").length}function Qo(t,r,e,s){let n=[],o=s.map(Dp);for(let l=r;l<e;l++){let a=Qe(l),u=_e(Ur(t,l),a);for(let f=0;f<s.length;f++){let v=t==10?+`${s[f]}e${l}`:s[f]*u,g=(l>=0?0:a)+(l>=o[f]?0:o[f]),y=t==10?v:_e(v,g);n.push(y),nn.set(y,g)}}return n}var Jo={},cc=[],Hr=[null,null],sn=Array.isArray,Lp=Number.isInteger,fg=t=>t===void 0;function ip(t){return typeof t=="string"}function _l(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function mg(t){return t!=null&&typeof t=="object"}var gg=Object.getPrototypeOf(Uint8Array),Ip="__proto__";function Yr(t,r=_l){let e;if(sn(t)){let s=t.find(n=>n!=null);if(sn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=Yr(t[n],r)}else e=t.slice()}else if(t instanceof gg)e=t.slice();else if(r(t)){e={};for(let s in t)s!=Ip&&(e[s]=Yr(t[s],r))}else e=t;return e}function qe(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=Ip&&(_l(t[n])?qe(t[n],Yr(s[n])):t[n]=Yr(s[n]))}return t}var bg=0,yg=1,vg=2;function wg(t,r,e){for(let s=0,n,o=-1;s<r.length;s++){let l=r[s];if(l>o){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[o=n++]=null}}}function $g(t,r){if(Sg(t)){let l=t[0].slice();for(let a=1;a<t.length;a++)l.push(...t[a].slice(1));return _g(l[0])||(l=Tg(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let u=t[l][0],f=u.length;for(let v=0;v<f;v++)e.add(u[v])}let s=[Array.from(e).sort((l,a)=>l-a)],n=s[0].length,o=new Map;for(let l=0;l<n;l++)o.set(s[0][l],l);for(let l=0;l<t.length;l++){let a=t[l],u=a[0];for(let f=1;f<a.length;f++){let v=a[f],g=Array(n).fill(void 0),y=r?r[l][f]:yg,R=[];for(let N=0;N<v.length;N++){let _=v[N],C=o.get(u[N]);_===null?y!=bg&&(g[C]=_,y==vg&&R.push(C)):g[C]=_}wg(g,R,n),s.push(g)}}return s}var kg=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function Tg(t){let r=t[0],e=r.length,s=Array(e);for(let o=0;o<s.length;o++)s[o]=o;s.sort((o,l)=>r[o]-r[l]);let n=[];for(let o=0;o<t.length;o++){let l=t[o],a=Array(e);for(let u=0;u<e;u++)a[u]=l[s[u]];n.push(a)}return n}function Sg(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let o=0;o<e;o++)if(n[o]!=r[o])return!1}}return!0}function _g(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let o=kt(1,It((n-s+1)/r));for(let l=t[s],a=s+o;a<=n;a+=o){let u=t[a];if(u!=null){if(u<=l)return!1;l=u}}return!0}var Wp=["January","February","March","April","May","June","July","August","September","October","November","December"],Vp=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Up(t){return t.slice(0,3)}var xg=Vp.map(Up),Eg=Wp.map(Up),Rg={MMMM:Wp,MMM:Eg,WWWW:Vp,WWW:xg};function qo(t){return(t<10?"0":"")+t}function Mg(t){return(t<10?"00":t<100?"0":"")+t}var Ag={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>qo(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>qo(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>qo(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>qo(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>qo(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>Mg(t.getMilliseconds())};function uc(t,r){r=r||Rg;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?Ag[n[1]]:n[0]);return o=>{let l="";for(let a=0;a<e.length;a++)l+=typeof e[a]=="string"?e[a]:e[a](o,r);return l}}var Ng=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Pg(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Ng?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var Hp=t=>t%1==0,$l=[1,2,2.5,5],Og=Qo(10,-32,0,$l),Yp=Qo(10,0,32,$l),Cg=Yp.filter(Hp),In=Og.concat(Yp),dc=`
`,Bp="{YYYY}",lp=dc+Bp,Fp="{M}/{D}",Ko=dc+Fp,gl=Ko+"/{YY}",qp="{aa}",Dg="{h}:{mm}",Wr=Dg+qp,ap=dc+Wr,cp=":{ss}",ve=null;function zp(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,o=n*30,l=n*365,u=(t==1?Qo(10,0,3,$l).filter(Hp):Qo(10,-3,0,$l)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,o,o*2,o*3,o*4,o*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),f=[[l,Bp,ve,ve,ve,ve,ve,ve,1],[n*28,"{MMM}",lp,ve,ve,ve,ve,ve,1],[n,Fp,lp,ve,ve,ve,ve,ve,1],[s,"{h}"+qp,gl,ve,Ko,ve,ve,ve,1],[e,Wr,gl,ve,Ko,ve,ve,ve,1],[r,cp,gl+" "+Wr,ve,Ko+" "+Wr,ve,ap,ve,1],[t,cp+".{fff}",gl+" "+Wr,ve,Ko+" "+Wr,ve,ap,ve,1]];function v(g){return(y,R,N,_,C,L)=>{let M=[],Y=C>=l,S=C>=o&&C<l,Z=g(N),V=_e(Z*t,3),ie=Fa(Z.getFullYear(),Y?0:Z.getMonth(),S||Y?1:Z.getDate()),re=_e(ie*t,3);if(S||Y){let ue=S?C/o:0,ne=Y?C/l:0,O=V==re?V:_e(Fa(ie.getFullYear()+ne,ie.getMonth()+ue,1)*t,3),le=new Date(Je(O/t)),F=le.getFullYear(),X=le.getMonth();for(let K=0;O<=_;K++){let pe=Fa(F+ne*K,X+ue*K,1),j=pe-g(_e(pe*t,3));O=_e((+pe+j)*t,3),O<=_&&M.push(O)}}else{let ue=C>=n?n:C,ne=It(N)-It(V),O=re+ne+Sl(V-re,ue);M.push(O);let le=g(O),F=le.getHours()+le.getMinutes()/e+le.getSeconds()/s,X=C/s,K=y.axes[R]._space,pe=L/K;for(;O=_e(O+C,t==1?0:3),!(O>_);)if(X>1){let j=It(_e(F+X,6))%24,he=g(O).getHours()-j;he>1&&(he=-1),O-=he*s,F=(F+X)%24;let ke=M[M.length-1];_e((O-ke)/C,3)*pe>=.7&&M.push(O)}else M.push(O)}return M}}return[u,f,v]}var[Lg,Ig,Wg]=zp(1),[Vg,Ug,Hg]=zp(.001);Qo(2,-53,53,[1]);function up(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function dp(t,r){return(e,s,n,o,l)=>{let a=r.find(N=>l>=N[0])||r[r.length-1],u,f,v,g,y,R;return s.map(N=>{let _=t(N),C=_.getFullYear(),L=_.getMonth(),M=_.getDate(),Y=_.getHours(),S=_.getMinutes(),Z=_.getSeconds(),V=C!=u&&a[2]||L!=f&&a[3]||M!=v&&a[4]||Y!=g&&a[5]||S!=y&&a[6]||Z!=R&&a[7]||a[1];return u=C,f=L,v=M,g=Y,y=S,R=Z,V(_)})}}function Yg(t,r){let e=uc(r);return(s,n,o,l,a)=>n.map(u=>e(t(u)))}function Fa(t,r,e){return new Date(t,r,e)}function pp(t,r){return r(t)}var Bg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function hp(t,r){return(e,s,n,o)=>o==null?rc:r(t(s))}function Fg(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function qg(t,r){return t.series[r].fill(t,r)}var zg={show:!0,live:!0,isolate:!1,mount:dg,markers:{show:!0,width:2,stroke:Fg,fill:qg,dash:"solid"},idx:null,idxs:null,values:[]};function jg(t,r){let e=t.cursor.points,s=Kt(),n=e.size(t,r);Pe(s,zo,n),Pe(s,jo,n);let o=n/-2;Pe(s,"marginLeft",o),Pe(s,"marginTop",o);let l=e.width(t,r,n);return l&&Pe(s,"borderWidth",l),s}function Kg(t,r){let e=t.series[r].points;return e._fill||e._stroke}function Gg(t,r){let e=t.series[r].points;return e._stroke||e._fill}function Jg(t,r){return t.series[r].points.size}var qa=[0,0];function Qg(t,r,e){return qa[0]=r,qa[1]=e,qa}function bl(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function za(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var Zg={show:!0,x:!0,y:!0,lock:!1,move:Qg,points:{one:!1,show:jg,size:Jg,width:0,stroke:Gg,fill:Kg},bind:{mousedown:bl,mouseup:bl,click:bl,dblclick:bl,mousemove:za,mouseleave:za,mouseenter:za},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},jp={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},pc=qe({},jp,{filter:Op}),Kp=qe({},pc,{size:10}),Gp=qe({},jp,{show:!1}),hc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Jp="bold "+hc,Qp=1.5,fp={show:!0,scale:"x",stroke:nc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Jp,side:2,grid:pc,ticks:Kp,border:Gp,font:hc,lineGap:Qp,rotate:0},Xg="Value",eb="Time",mp={show:!0,scale:"x",auto:!1,sorted:1,min:Se,max:-Se,idxs:[]};function tb(t,r,e,s,n){return r.map(o=>o==null?"":ac(o))}function sb(t,r,e,s,n,o,l){let a=[],u=nn.get(n)||0;e=l?e:_e(Sl(e,n),u);for(let f=e;f<=s;f=_e(f+n,u))a.push(Object.is(f,-0)?0:f);return a}function Za(t,r,e,s,n,o,l){let a=[],u=t.scales[t.axes[r].scale].log,f=u==10?Ws:Ap,v=It(f(e));n=Ur(u,v),u==10&&(n=In[as(n,In)]);let g=e,y=n*u;u==10&&(y=In[as(y,In)]);do a.push(g),g=g+n,u==10&&!nn.has(g)&&(g=_e(g,nn.get(n))),g>=y&&(n=g,y=n*u,u==10&&(y=In[as(y,In)]));while(g<=s);return a}function nb(t,r,e,s,n,o,l){let u=t.scales[t.axes[r].scale].asinh,f=s>u?Za(t,r,kt(u,e),s,n):[u],v=s>=0&&e<=0?[0]:[];return(e<-u?Za(t,r,kt(u,-s),-e,n):[u]).reverse().map(y=>-y).concat(v,f)}var Zp=/./,rb=/[12357]/,ob=/[125]/,gp=/1/,Xa=(t,r,e,s)=>t.map((n,o)=>r==4&&n==0||o%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function ib(t,r,e,s,n){let o=t.axes[e],l=o.scale,a=t.scales[l],u=t.valToPos,f=o._space,v=u(10,l),g=u(9,l)-v>=f?Zp:u(7,l)-v>=f?rb:u(5,l)-v>=f?ob:gp;if(g==gp){let y=Qe(u(1,l)-v);if(y<f)return Xa(r.slice().reverse(),a.distr,g,Gt(f/y)).reverse()}return Xa(r,a.distr,g,1)}function lb(t,r,e,s,n){let o=t.axes[e],l=o.scale,a=o._space,u=t.valToPos,f=Qe(u(1,l)-u(2,l));return f<a?Xa(r.slice().reverse(),3,Zp,Gt(a/f)).reverse():r}function ab(t,r,e,s){return s==null?rc:r==null?"":ac(r)}var bp={show:!0,scale:"y",stroke:nc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Jp,side:3,grid:pc,ticks:Kp,border:Gp,font:hc,lineGap:Qp,rotate:0};function cb(t,r){let e=3+(t||1)*2;return _e(e*r,3)}function ub(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],o=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),a=Qe(l-o),u=t.series[r],f=a/(u.points.space*be);return s[1]-s[0]<=f}var yp={scale:null,auto:!0,sorted:0,min:Se,max:-Se},Xp=(t,r,e,s,n)=>n,vp={show:!0,auto:!0,sorted:0,gaps:Xp,alpha:1,facets:[qe({},yp,{scale:"x"}),qe({},yp,{scale:"y"})]},wp={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Xp,alpha:1,points:{show:ub,filter:null},values:null,min:Se,max:-Se,idxs:[],path:null,clip:null};function db(t,r,e,s,n){return e/10}var eh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},pb=qe({},eh,{time:!1,ori:1}),$p={};function th(t,r){let e=$p[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,o,l,a,u,f){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(s,n,o,l,a,u,f)}},t!=null&&($p[t]=e)),e}var Br=1,ec=2;function Hn(t,r,e){let s=t.mode,n=t.series[r],o=s==2?t._data[r]:t._data,l=t.scales,a=t.bbox,u=o[0],f=s==2?o[1]:o[r],v=s==2?l[n.facets[0].scale]:l[t.series[0].scale],g=s==2?l[n.facets[1].scale]:l[n.scale],y=a.left,R=a.top,N=a.width,_=a.height,C=t.valToPosH,L=t.valToPosV;return v.ori==0?e(n,u,f,v,g,C,L,y,R,N,_,El,qr,Ml,nh,oh):e(n,u,f,v,g,L,C,R,y,_,N,Rl,zr,gc,rh,ih)}function fc(t,r){let e=0,s=0,n=me(t.bands,cc);for(let o=0;o<n.length;o++){let l=n[o];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function hb(t,r,e,s,n){let o=t.mode,l=t.series[r],a=o==2?l.facets[1].scale:l.scale,u=t.scales[a];return n==-1?u.min:n==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Vs(t,r,e,s,n,o){return Hn(t,r,(l,a,u,f,v,g,y,R,N,_,C)=>{let L=l.pxRound,M=f.dir*(f.ori==0?1:-1),Y=f.ori==0?qr:zr,S,Z;M==1?(S=e,Z=s):(S=s,Z=e);let V=L(g(a[S],f,_,R)),ie=L(y(u[S],v,C,N)),re=L(g(a[Z],f,_,R)),ue=L(y(o==1?v.max:v.min,v,C,N)),ne=new Path2D(n);return Y(ne,re,ue),Y(ne,V,ue),Y(ne,V,ie),ne})}function xl(t,r,e,s,n,o){let l=null;if(t.length>0){l=new Path2D;let a=r==0?Ml:gc,u=e;for(let g=0;g<t.length;g++){let y=t[g];if(y[1]>y[0]){let R=y[0]-u;R>0&&a(l,u,s,R,s+o),u=y[1]}}let f=e+n-u,v=10;f>0&&a(l,u,s-v/2,f,s+o+v)}return l}function fb(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function mc(t,r,e,s,n,o,l){let a=[],u=t.length;for(let f=n==1?e:s;f>=e&&f<=s;f+=n)if(r[f]===null){let g=f,y=f;if(n==1)for(;++f<=s&&r[f]===null;)y=f;else for(;--f>=e&&r[f]===null;)y=f;let R=o(t[g]),N=y==g?R:o(t[y]),_=g-n;R=l<=0&&_>=0&&_<u?o(t[_]):R;let L=y+n;N=l>=0&&L>=0&&L<u?o(t[L]):N,N>=R&&a.push([R,N])}return a}function kp(t){return t==0?Pp:t==1?Je:r=>Ln(r,t)}function sh(t){let r=t==0?El:Rl,e=t==0?(n,o,l,a,u,f)=>{n.arcTo(o,l,a,u,f)}:(n,o,l,a,u,f)=>{n.arcTo(l,o,u,a,f)},s=t==0?(n,o,l,a,u)=>{n.rect(o,l,a,u)}:(n,o,l,a,u)=>{n.rect(l,o,u,a)};return(n,o,l,a,u,f=0,v=0)=>{f==0&&v==0?s(n,o,l,a,u):(f=cs(f,a/2,u/2),v=cs(v,a/2,u/2),r(n,o+f,l),e(n,o+a,l,o+a,l+u,f),e(n,o+a,l+u,o,l+u,v),e(n,o,l+u,o,l,v),e(n,o,l,o+a,l,f),n.closePath())}}var El=(t,r,e)=>{t.moveTo(r,e)},Rl=(t,r,e)=>{t.moveTo(e,r)},qr=(t,r,e)=>{t.lineTo(r,e)},zr=(t,r,e)=>{t.lineTo(e,r)},Ml=sh(0),gc=sh(1),nh=(t,r,e,s,n,o)=>{t.arc(r,e,s,n,o)},rh=(t,r,e,s,n,o)=>{t.arc(e,r,s,n,o)},oh=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(r,e,s,n,o,l)},ih=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(e,r,n,s,l,o)};function lh(t){return(r,e,s,n,o)=>Hn(r,e,(l,a,u,f,v,g,y,R,N,_,C)=>{let{pxRound:L,points:M}=l,Y,S;f.ori==0?(Y=El,S=nh):(Y=Rl,S=rh);let Z=_e(M.width*be,3),V=(M.size-M.width)/2*be,ie=_e(V*2,3),re=new Path2D,ue=new Path2D,{left:ne,top:O,width:le,height:F}=r.bbox;Ml(ue,ne-ie,O-ie,le+ie*2,F+ie*2);let X=K=>{if(u[K]!=null){let pe=L(g(a[K],f,_,R)),j=L(y(u[K],v,C,N));Y(re,pe+V,j),S(re,pe,j,V,0,yl*2)}};if(o)o.forEach(X);else for(let K=s;K<=n;K++)X(K);return{stroke:Z>0?re:null,fill:re,clip:ue,flags:Br|ec}})}function ah(t){return(r,e,s,n,o,l)=>{s!=n&&(o!=s&&l!=s&&t(r,e,s),o!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var mb=ah(qr),gb=ah(zr);function ch(t){let r=me(t?.alignGaps,0);return(e,s,n,o)=>Hn(e,s,(l,a,u,f,v,g,y,R,N,_,C)=>{[n,o]=kl(u,n,o);let L=l.pxRound,M=F=>L(g(F,f,_,R)),Y=F=>L(y(F,v,C,N)),S,Z;f.ori==0?(S=qr,Z=mb):(S=zr,Z=gb);let V=f.dir*(f.ori==0?1:-1),ie={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Br},re=ie.stroke,ue=!1;if(o-n>=_*4){let F=q=>e.posToVal(q,f.key,!0),X=null,K=null,pe,j,St,Oe=M(a[V==1?n:o]),he=M(a[n]),ke=M(a[o]),ae=F(V==1?he+1:ke-1);for(let q=V==1?n:o;q>=n&&q<=o;q+=V){let je=a[q],Ce=(V==1?je<ae:je>ae)?Oe:M(je),ye=u[q];Ce==Oe?ye!=null?(j=ye,X==null?(S(re,Ce,Y(j)),pe=X=K=j):j<X?X=j:j>K&&(K=j)):ye===null&&(ue=!0):(X!=null&&Z(re,Oe,Y(X),Y(K),Y(pe),Y(j)),ye!=null?(j=ye,S(re,Ce,Y(j)),X=K=pe=j):(X=K=null,ye===null&&(ue=!0)),Oe=Ce,ae=F(Oe+V))}X!=null&&X!=K&&St!=Oe&&Z(re,Oe,Y(X),Y(K),Y(pe),Y(j))}else for(let F=V==1?n:o;F>=n&&F<=o;F+=V){let X=u[F];X===null?ue=!0:X!=null&&S(re,M(a[F]),Y(X))}let[O,le]=fc(e,s);if(l.fill!=null||O!=0){let F=ie.fill=new Path2D(re),X=l.fillTo(e,s,l.min,l.max,O),K=Y(X),pe=M(a[n]),j=M(a[o]);V==-1&&([j,pe]=[pe,j]),S(F,j,K),S(F,pe,K)}if(!l.spanGaps){let F=[];ue&&F.push(...mc(a,u,n,o,V,M,r)),ie.gaps=F=l.gaps(e,s,n,o,F),ie.clip=xl(F,f.ori,R,N,_,C)}return le!=0&&(ie.band=le==2?[Vs(e,s,n,o,re,-1),Vs(e,s,n,o,re,1)]:Vs(e,s,n,o,re,le)),ie})}function bb(t){let r=me(t.align,1),e=me(t.ascDesc,!1),s=me(t.alignGaps,0),n=me(t.extend,!1);return(o,l,a,u)=>Hn(o,l,(f,v,g,y,R,N,_,C,L,M,Y)=>{[a,u]=kl(g,a,u);let S=f.pxRound,{left:Z,width:V}=o.bbox,ie=he=>S(N(he,y,M,C)),re=he=>S(_(he,R,Y,L)),ue=y.ori==0?qr:zr,ne={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Br},O=ne.stroke,le=y.dir*(y.ori==0?1:-1),F=re(g[le==1?a:u]),X=ie(v[le==1?a:u]),K=X,pe=X;n&&r==-1&&(pe=Z,ue(O,pe,F)),ue(O,X,F);for(let he=le==1?a:u;he>=a&&he<=u;he+=le){let ke=g[he];if(ke==null)continue;let ae=ie(v[he]),q=re(ke);r==1?ue(O,ae,F):ue(O,K,q),ue(O,ae,q),F=q,K=ae}let j=K;n&&r==1&&(j=Z+V,ue(O,j,F));let[St,Oe]=fc(o,l);if(f.fill!=null||St!=0){let he=ne.fill=new Path2D(O),ke=f.fillTo(o,l,f.min,f.max,St),ae=re(ke);ue(he,j,ae),ue(he,pe,ae)}if(!f.spanGaps){let he=[];he.push(...mc(v,g,a,u,le,ie,s));let ke=f.width*be/2,ae=e||r==1?ke:-ke,q=e||r==-1?-ke:ke;he.forEach(je=>{je[0]+=ae,je[1]+=q}),ne.gaps=he=f.gaps(o,l,a,u,he),ne.clip=xl(he,y.ori,C,L,M,Y)}return Oe!=0&&(ne.band=Oe==2?[Vs(o,l,a,u,O,-1),Vs(o,l,a,u,O,1)]:Vs(o,l,a,u,O,Oe)),ne})}function Tp(t,r,e,s,n,o,l=Se){if(t.length>1){let a=null;for(let u=0,f=1/0;u<t.length;u++)if(r[u]!==void 0){if(a!=null){let v=Qe(t[u]-t[a]);v<f&&(f=v,l=Qe(e(t[u],s,n,o)-e(t[a],s,n,o)))}a=u}}return l}function yb(t){t=t||Jo;let r=me(t.size,[.6,Se,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let o=de(n),l=1-r[0],a=me(r[1],Se),u=me(r[2],1),f=me(t.disp,Jo),v=me(t.each,R=>{}),{fill:g,stroke:y}=f;return(R,N,_,C)=>Hn(R,N,(L,M,Y,S,Z,V,ie,re,ue,ne,O)=>{let le=L.pxRound,F=e,X=s*be,K=a*be,pe=u*be,j,St;S.ori==0?[j,St]=o(R,N):[St,j]=o(R,N);let Oe=S.dir*(S.ori==0?1:-1),he=S.ori==0?Ml:gc,ke=S.ori==0?v:(U,xe,Ke,nr,bn,ps,yn)=>{v(U,xe,Ke,bn,nr,yn,ps)},ae=me(R.bands,cc).find(U=>U.series[0]==N),q=ae!=null?ae.dir:0,je=L.fillTo(R,N,L.min,L.max,q),gt=le(ie(je,Z,O,ue)),Ce,ye,Zt,At=ne,Le=le(L.width*be),ds=!1,As=null,Ut=null,Ys=null,er=null;g!=null&&(Le==0||y!=null)&&(ds=!0,As=g.values(R,N,_,C),Ut=new Map,new Set(As).forEach(U=>{U!=null&&Ut.set(U,new Path2D)}),Le>0&&(Ys=y.values(R,N,_,C),er=new Map,new Set(Ys).forEach(U=>{U!=null&&er.set(U,new Path2D)})));let{x0:tr,size:mo}=f;if(tr!=null&&mo!=null){F=1,M=tr.values(R,N,_,C),tr.unit==2&&(M=M.map(Ke=>R.posToVal(re+Ke*ne,S.key,!0)));let U=mo.values(R,N,_,C);mo.unit==2?ye=U[0]*ne:ye=V(U[0],S,ne,re)-V(0,S,ne,re),At=Tp(M,Y,V,S,ne,re,At),Zt=At-ye+X}else At=Tp(M,Y,V,S,ne,re,At),Zt=At*l+X,ye=At-Zt;Zt<1&&(Zt=0),Le>=ye/2&&(Le=0),Zt<5&&(le=Pp);let yi=Zt>0,mn=At-Zt-(yi?Le:0);ye=le(Qa(mn,pe,K)),Ce=(F==0?ye/2:F==Oe?0:ye)-F*Oe*((F==0?X/2:0)+(yi?Le/2:0));let bt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},sr=ds?null:new Path2D,Ns=null;if(ae!=null)Ns=R.data[ae.series[1]];else{let{y0:U,y1:xe}=f;U!=null&&xe!=null&&(Y=xe.values(R,N,_,C),Ns=U.values(R,N,_,C))}let gn=j*ye,oe=St*ye;for(let U=Oe==1?_:C;U>=_&&U<=C;U+=Oe){let xe=Y[U];if(xe==null)continue;if(Ns!=null){let _t=Ns[U]??0;if(xe-_t==0)continue;gt=ie(_t,Z,O,ue)}let Ke=S.distr!=2||f!=null?M[U]:U,nr=V(Ke,S,ne,re),bn=ie(me(xe,je),Z,O,ue),ps=le(nr-Ce),yn=le(kt(bn,gt)),Nt=le(cs(bn,gt)),Ht=yn-Nt;if(xe!=null){let _t=xe<0?oe:gn,Xt=xe<0?gn:oe;ds?(Le>0&&Ys[U]!=null&&he(er.get(Ys[U]),ps,Nt+It(Le/2),ye,kt(0,Ht-Le),_t,Xt),As[U]!=null&&he(Ut.get(As[U]),ps,Nt+It(Le/2),ye,kt(0,Ht-Le),_t,Xt)):he(sr,ps,Nt+It(Le/2),ye,kt(0,Ht-Le),_t,Xt),ke(R,N,U,ps-Le/2,Nt,ye+Le,Ht)}}return Le>0?bt.stroke=ds?er:sr:ds||(bt._fill=L.width==0?L._fill:L._stroke??L._fill,bt.width=0),bt.fill=ds?Ut:sr,bt})}function vb(t,r){let e=me(r?.alignGaps,0);return(s,n,o,l)=>Hn(s,n,(a,u,f,v,g,y,R,N,_,C,L)=>{[o,l]=kl(f,o,l);let M=a.pxRound,Y=j=>M(y(j,v,C,N)),S=j=>M(R(j,g,L,_)),Z,V,ie;v.ori==0?(Z=El,ie=qr,V=oh):(Z=Rl,ie=zr,V=ih);let re=v.dir*(v.ori==0?1:-1),ue=Y(u[re==1?o:l]),ne=ue,O=[],le=[];for(let j=re==1?o:l;j>=o&&j<=l;j+=re)if(f[j]!=null){let Oe=u[j],he=Y(Oe);O.push(ne=he),le.push(S(f[j]))}let F={stroke:t(O,le,Z,ie,V,M),fill:null,clip:null,band:null,gaps:null,flags:Br},X=F.stroke,[K,pe]=fc(s,n);if(a.fill!=null||K!=0){let j=F.fill=new Path2D(X),St=a.fillTo(s,n,a.min,a.max,K),Oe=S(St);ie(j,ne,Oe),ie(j,ue,Oe)}if(!a.spanGaps){let j=[];j.push(...mc(u,f,o,l,re,Y,e)),F.gaps=j=a.gaps(s,n,o,l,j),F.clip=xl(j,v.ori,N,_,C,L)}return pe!=0&&(F.band=pe==2?[Vs(s,n,o,l,X,-1),Vs(s,n,o,l,X,1)]:Vs(s,n,o,l,X,pe)),F})}function wb(t){return vb($b,t)}function $b(t,r,e,s,n,o){let l=t.length;if(l<2)return null;let a=new Path2D;if(e(a,t[0],r[0]),l==2)s(a,t[1],r[1]);else{let u=Array(l),f=Array(l-1),v=Array(l-1),g=Array(l-1);for(let y=0;y<l-1;y++)v[y]=r[y+1]-r[y],g[y]=t[y+1]-t[y],f[y]=v[y]/g[y];u[0]=f[0];for(let y=1;y<l-1;y++)f[y]===0||f[y-1]===0||f[y-1]>0!=f[y]>0?u[y]=0:(u[y]=3*(g[y-1]+g[y])/((2*g[y]+g[y-1])/f[y-1]+(g[y]+2*g[y-1])/f[y]),isFinite(u[y])||(u[y]=0));u[l-1]=f[l-2];for(let y=0;y<l-1;y++)n(a,t[y]+g[y]/3,r[y]+u[y]*g[y]/3,t[y+1]-g[y]/3,r[y+1]-u[y+1]*g[y]/3,t[y+1],r[y+1])}return a}var tc=new Set;function Sp(){for(let t of tc)t.syncRect(!0)}Fr&&(Vn(tg,Vr,Sp),Vn(sg,Vr,Sp,!0),Vn(vl,Vr,()=>{Ze.pxRatio=be}));var kb=ch(),Tb=lh();function _p(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((o,l)=>sc(o,l,r,e))}function Sb(t,r){return t.map((e,s)=>s==0?{}:qe({},r,e))}function sc(t,r,e,s){return qe({},r==0?e:s,t)}function uh(t,r,e){return r==null?Hr:[r,e]}var _b=uh;function xb(t,r,e){return r==null?Hr:wl(r,e,lc,!0)}function dh(t,r,e,s){return r==null?Hr:Tl(r,e,t.scales[s].log,!1)}var Eb=dh;function ph(t,r,e,s){return r==null?Hr:ic(r,e,t.scales[s].log,!1)}var Rb=ph;function Mb(t,r,e,s,n){let o=kt(np(t),np(r)),l=r-t,a=as(n/s*l,e);do{let u=e[a],f=s*u/l;if(f>=n&&o+(u<5?nn.get(u):0)<=17)return[u,f]}while(++a<e.length);return[0,0]}function xp(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=Je((e=+n)*be))+"px"),[t,r,e]}function Ab(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=_e(r[2]*be,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function Ze(t,r,e){let s={mode:me(t.mode,1)},n=s.mode;function o(i,c,p,h){let b=c.valToPct(i);return h+p*(c.dir==-1?1-b:b)}function l(i,c,p,h){let b=c.valToPct(i);return h+p*(c.dir==-1?b:1-b)}function a(i,c,p,h){return c.ori==0?o(i,c,p,h):l(i,c,p,h)}s.valToPosH=o,s.valToPosV=l;let u=!1;s.status=0;let f=s.root=Kt(Im);if(t.id!=null&&(f.id=t.id),Lt(f,t.class),t.title){let i=Kt(Um,f);i.textContent=t.title}let v=ls("canvas"),g=s.ctx=v.getContext("2d"),y=Kt(Hm,f);Vn("click",y,i=>{i.target===N&&(Re!=fr||De!=mr)&&ut.click(s,i)},!0);let R=s.under=Kt(Ym,y);y.appendChild(v);let N=s.over=Kt(Bm,y);t=Yr(t);let _=+me(t.pxAlign,1),C=kp(_);(t.plugins||[]).forEach(i=>{i.opts&&(t=i.opts(s,t)||t)});let L=t.ms||.001,M=s.series=n==1?_p(t.series||[],mp,wp,!1):Sb(t.series||[null],vp),Y=s.axes=_p(t.axes||[],fp,bp,!0),S=s.scales={},Z=s.bands=t.bands||[];Z.forEach(i=>{i.fill=de(i.fill||null),i.dir=me(i.dir,-1)});let V=n==2?M[1].facets[0].scale:M[0].scale,ie={axes:Lf,series:Nf},re=(t.drawOrder||["axes","series"]).map(i=>ie[i]);function ue(i){let c=i.distr==3?p=>Ws(p>0?p:i.clamp(s,p,i.min,i.max,i.key)):i.distr==4?p=>Ba(p,i.asinh):i.distr==100?p=>i.fwd(p):p=>p;return p=>{let h=c(p),{_min:b,_max:w}=i,T=w-b;return(h-b)/T}}function ne(i){let c=S[i];if(c==null){let p=(t.scales||Jo)[i]||Jo;if(p.from!=null){ne(p.from);let h=qe({},S[p.from],p,{key:i});h.valToPct=ue(h),S[i]=h}else{c=S[i]=qe({},i==V?eh:pb,p),c.key=i;let h=c.time,b=c.range,w=sn(b);if((i!=V||n==2&&!h)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?ep:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?ep:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&_l(b))){let T=b;b=(A,P,D)=>P==null?Hr:wl(P,D,T)}c.range=de(b||(h?_b:i==V?c.distr==3?Eb:c.distr==4?Rb:uh:c.distr==3?dh:c.distr==4?ph:xb)),c.auto=de(w?!1:c.auto),c.clamp=de(c.clamp||db),c._min=c._max=null,c.valToPct=ue(c)}}}ne("x"),ne("y"),n==1&&M.forEach(i=>{ne(i.scale)}),Y.forEach(i=>{ne(i.scale)});for(let i in t.scales)ne(i);let O=S[V],le=O.distr,F,X;O.ori==0?(Lt(f,Wm),F=o,X=l):(Lt(f,Vm),F=l,X=o);let K={};for(let i in S){let c=S[i];(c.min!=null||c.max!=null)&&(K[i]={min:c.min,max:c.max},c.min=c.max=null)}let pe=t.tzDate||(i=>new Date(Je(i/L))),j=t.fmtDate||uc,St=L==1?Wg(pe):Hg(pe),Oe=dp(pe,up(L==1?Ig:Ug,j)),he=hp(pe,pp(Bg,j)),ke=[],ae=s.legend=qe({},zg,t.legend),q=s.cursor=qe({},Zg,{drag:{y:n==2}},t.cursor),je=ae.show,gt=q.show,Ce=ae.markers;ae.idxs=ke,Ce.width=de(Ce.width),Ce.dash=de(Ce.dash),Ce.stroke=de(Ce.stroke),Ce.fill=de(Ce.fill);let ye,Zt,At,Le=[],ds=[],As,Ut=!1,Ys={};if(ae.live){let i=M[1]?M[1].values:null;Ut=i!=null,As=Ut?i(s,1,0):{_:0};for(let c in As)Ys[c]=rc}if(je)if(ye=ls("table",Gm,f),At=ls("tbody",null,ye),ae.mount(s,ye),Ut){Zt=ls("thead",null,ye,At);let i=ls("tr",null,Zt);ls("th",null,i);for(var er in As)ls("th",Hd,i).textContent=er}else Lt(ye,Qm),ae.live&&Lt(ye,Jm);let tr={show:!0},mo={show:!1};function yi(i,c){if(c==0&&(Ut||!ae.live||n==2))return Hr;let p=[],h=ls("tr",Zm,At,At.childNodes[c]);Lt(h,i.class),i.show||Lt(h,Wn);let b=ls("th",null,h);if(Ce.show){let A=Kt(Xm,b);if(c>0){let P=Ce.width(s,c);P&&(A.style.border=P+"px "+Ce.dash(s,c)+" "+Ce.stroke(s,c)),A.style.background=Ce.fill(s,c)}}let w=Kt(Hd,b);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.label,c>0&&(Ce.show||(w.style.color=i.width>0?Ce.stroke(s,c):Ce.fill(s,c)),bt("click",b,A=>{if(q._lock)return;wn(A);let P=M.indexOf(i);if((A.ctrlKey||A.metaKey)!=ae.isolate){let D=M.some((W,B)=>B>0&&B!=P&&W.show);M.forEach((W,B)=>{B>0&&fs(B,D?B==P?tr:mo:tr,!0,Fe.setSeries)})}else fs(P,{show:!i.show},!0,Fe.setSeries)},!1),or&&bt(qd,b,A=>{q._lock||(wn(A),fs(M.indexOf(i),br,!0,Fe.setSeries))},!1));for(var T in As){let A=ls("td",eg,h);A.textContent="--",p.push(A)}return[h,p]}let mn=new Map;function bt(i,c,p,h=!0){let b=mn.get(c)||{},w=q.bind[i](s,c,p,h);w&&(Vn(i,c,b[i]=w),mn.set(c,b))}function sr(i,c,p){let h=mn.get(c)||{};for(let b in h)(i==null||b==i)&&(Ja(b,c,h[b]),delete h[b]);i==null&&mn.delete(c)}let Ns=0,gn=0,oe=0,U=0,xe=0,Ke=0,nr=xe,bn=Ke,ps=oe,yn=U,Nt=0,Ht=0,_t=0,Xt=0;s.bbox={};let Yl=!1,vi=!1,rr=!1,vn=!1,wi=!1,Yt=!1;function Bl(i,c,p){(p||i!=s.width||c!=s.height)&&Vc(i,c),ur(!1),rr=!0,vi=!0,dr()}function Vc(i,c){s.width=Ns=oe=i,s.height=gn=U=c,xe=Ke=0,Sf(),_f();let p=s.bbox;Nt=p.left=Ln(xe*be,.5),Ht=p.top=Ln(Ke*be,.5),_t=p.width=Ln(oe*be,.5),Xt=p.height=Ln(U*be,.5)}let $f=3;function kf(){let i=!1,c=0;for(;!i;){c++;let p=Cf(c),h=Df(c);i=c==$f||p&&h,i||(Vc(s.width,s.height),vi=!0)}}function Tf({width:i,height:c}){Bl(i,c)}s.setSize=Tf;function Sf(){let i=!1,c=!1,p=!1,h=!1;Y.forEach((b,w)=>{if(b.show&&b._show){let{side:T,_size:A}=b,P=T%2,D=b.label!=null?b.labelSize:0,W=A+D;W>0&&(P?(oe-=W,T==3?(xe+=W,h=!0):p=!0):(U-=W,T==0?(Ke+=W,i=!0):c=!0))}}),$n[0]=i,$n[1]=p,$n[2]=c,$n[3]=h,oe-=Bs[1]+Bs[3],xe+=Bs[3],U-=Bs[2]+Bs[0],Ke+=Bs[0]}function _f(){let i=xe+oe,c=Ke+U,p=xe,h=Ke;function b(w,T){switch(w){case 1:return i+=T,i-T;case 2:return c+=T,c-T;case 3:return p-=T,p+T;case 0:return h-=T,h+T}}Y.forEach((w,T)=>{if(w.show&&w._show){let A=w.side;w._pos=b(A,w._size),w.label!=null&&(w._lpos=b(A,w.labelSize))}})}if(q.dataIdx==null){let i=q.hover,c=i.skip=new Set(i.skip??[]);c.add(void 0);let p=i.prox=de(i.prox),h=i.bias??=0;q.dataIdx=(b,w,T,A)=>{if(w==0)return T;let P=T,D=p(b,w,T,A)??Se,W=D>=0&&D<Se,B=O.ori==0?oe:U,ee=q.left,ge=r[0],fe=r[w];if(c.has(fe[T])){P=null;let ce=null,Q=null,z;if(h==0||h==-1)for(z=T;ce==null&&z-- >0;)c.has(fe[z])||(ce=z);if(h==0||h==1)for(z=T;Q==null&&z++<fe.length;)c.has(fe[z])||(Q=z);if(ce!=null||Q!=null)if(W){let Ae=ce==null?-1/0:F(ge[ce],O,B,0),Ue=Q==null?1/0:F(ge[Q],O,B,0),rt=ee-Ae,Te=Ue-ee;rt<=Te?rt<=D&&(P=ce):Te<=D&&(P=Q)}else P=Q==null?ce:ce==null?Q:T-ce<=Q-T?ce:Q}else W&&Qe(ee-F(ge[T],O,B,0))>D&&(P=null);return P}}let wn=i=>{q.event=i};q.idxs=ke,q._lock=!1;let pt=q.points;pt.show=de(pt.show),pt.size=de(pt.size),pt.stroke=de(pt.stroke),pt.width=de(pt.width),pt.fill=de(pt.fill);let hs=s.focus=qe({},t.focus||{alpha:.3},q.focus),or=hs.prox>=0,ir=or&&pt.one,Bt=[],lr=[],ar=[];function Uc(i,c){let p=pt.show(s,c);if(p instanceof HTMLElement)return Lt(p,Km),Lt(p,i.class),_s(p,-10,-10,oe,U),N.insertBefore(p,Bt[c]),p}function Hc(i,c){if(n==1||c>0){let p=n==1&&S[i.scale].time,h=i.value;i.value=p?ip(h)?hp(pe,pp(h,j)):h||he:h||ab,i.label=i.label||(p?eb:Xg)}if(ir||c>0){i.width=i.width==null?1:i.width,i.paths=i.paths||kb||pg,i.fillTo=de(i.fillTo||hb),i.pxAlign=+me(i.pxAlign,_),i.pxRound=kp(i.pxAlign),i.stroke=de(i.stroke||null),i.fill=de(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let p=cb(kt(1,i.width),1),h=i.points=qe({},{size:p,width:kt(1,p*.2),stroke:i.stroke,space:p*2,paths:Tb,_stroke:null,_fill:null},i.points);h.show=de(h.show),h.filter=de(h.filter),h.fill=de(h.fill),h.stroke=de(h.stroke),h.paths=de(h.paths),h.pxAlign=i.pxAlign}if(je){let p=yi(i,c);Le.splice(c,0,p[0]),ds.splice(c,0,p[1]),ae.values.push(null)}if(gt){ke.splice(c,0,null);let p=null;ir?c==0&&(p=Uc(i,c)):c>0&&(p=Uc(i,c)),Bt.splice(c,0,p),lr.splice(c,0,0),ar.splice(c,0,0)}nt("addSeries",c)}function xf(i,c){c=c??M.length,i=n==1?sc(i,c,mp,wp):sc(i,c,{},vp),M.splice(c,0,i),Hc(M[c],c)}s.addSeries=xf;function Ef(i){if(M.splice(i,1),je){ae.values.splice(i,1),ds.splice(i,1);let c=Le.splice(i,1)[0];sr(null,c.firstChild),c.remove()}gt&&(ke.splice(i,1),Bt.splice(i,1)[0].remove(),lr.splice(i,1),ar.splice(i,1)),nt("delSeries",i)}s.delSeries=Ef;let $n=[!1,!1,!1,!1];function Rf(i,c){if(i._show=i.show,i.show){let p=i.side%2,h=S[i.scale];h==null&&(i.scale=p?M[1].scale:V,h=S[i.scale]);let b=h.time;i.size=de(i.size),i.space=de(i.space),i.rotate=de(i.rotate),sn(i.incrs)&&i.incrs.forEach(T=>{!nn.has(T)&&nn.set(T,Dp(T))}),i.incrs=de(i.incrs||(h.distr==2?Cg:b?L==1?Lg:Vg:In)),i.splits=de(i.splits||(b&&h.distr==1?St:h.distr==3?Za:h.distr==4?nb:sb)),i.stroke=de(i.stroke),i.grid.stroke=de(i.grid.stroke),i.ticks.stroke=de(i.ticks.stroke),i.border.stroke=de(i.border.stroke);let w=i.values;i.values=sn(w)&&!sn(w[0])?de(w):b?sn(w)?dp(pe,up(w,j)):ip(w)?Yg(pe,w):w||Oe:w||tb,i.filter=de(i.filter||(h.distr>=3&&h.log==10?ib:h.distr==3&&h.log==2?lb:Op)),i.font=xp(i.font),i.labelFont=xp(i.labelFont),i._size=i.size(s,null,c,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&($n[c]=!0,i._el=Kt(Fm,y))}}function go(i,c,p,h){let[b,w,T,A]=p,P=c%2,D=0;return P==0&&(A||w)&&(D=c==0&&!b||c==2&&!T?Je(fp.size/3):0),P==1&&(b||T)&&(D=c==1&&!w||c==3&&!A?Je(bp.size/2):0),D}let Yc=s.padding=(t.padding||[go,go,go,go]).map(i=>de(me(i,go))),Bs=s._padding=Yc.map((i,c)=>i(s,c,$n,0)),ct,Xe=null,et=null,$i=n==1?M[0].idxs:null,es=null,bo=!1;function Bc(i,c){if(r=i??[],s.data=s._data=r,n==2){ct=0;for(let p=1;p<M.length;p++)ct+=r[p][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),es=r[0],ct=es.length;let p=r;if(le==2){p=r.slice();let h=p[0]=Array(ct);for(let b=0;b<ct;b++)h[b]=b}s._data=r=p}if(ur(!0),nt("setData"),le==2&&(rr=!0),c!==!1){let p=O;p.auto(s,bo)?Fl():qs(V,p.min,p.max),vn=vn||q.left>=0,Yt=!0,dr()}}s.setData=Bc;function Fl(){bo=!0;let i,c;n==1&&(ct>0?(Xe=$i[0]=0,et=$i[1]=ct-1,i=r[0][Xe],c=r[0][et],le==2?(i=Xe,c=et):i==c&&(le==3?[i,c]=Tl(i,i,O.log,!1):le==4?[i,c]=ic(i,i,O.log,!1):O.time?c=i+Je(86400/L):[i,c]=wl(i,c,lc,!0))):(Xe=$i[0]=i=null,et=$i[1]=c=null)),qs(V,i,c)}let ki,cr,ql,zl,jl,Kl,Gl,Jl,Ql,xt;function Fc(i,c,p,h,b,w){i??=Bd,p??=cc,h??="butt",b??=Bd,w??="round",i!=ki&&(g.strokeStyle=ki=i),b!=cr&&(g.fillStyle=cr=b),c!=ql&&(g.lineWidth=ql=c),w!=jl&&(g.lineJoin=jl=w),h!=Kl&&(g.lineCap=Kl=h),p!=zl&&g.setLineDash(zl=p)}function qc(i,c,p,h){c!=cr&&(g.fillStyle=cr=c),i!=Gl&&(g.font=Gl=i),p!=Jl&&(g.textAlign=Jl=p),h!=Ql&&(g.textBaseline=Ql=h)}function Zl(i,c,p,h,b=0){if(h.length>0&&i.auto(s,bo)&&(c==null||c.min==null)){let w=me(Xe,0),T=me(et,h.length-1),A=p.min==null?ig(h,w,T,b,i.distr==3):[p.min,p.max];i.min=cs(i.min,p.min=A[0]),i.max=kt(i.max,p.max=A[1])}}let zc={min:null,max:null};function Mf(){for(let h in S){let b=S[h];K[h]==null&&(b.min==null||K[V]!=null&&b.auto(s,bo))&&(K[h]=zc)}for(let h in S){let b=S[h];K[h]==null&&b.from!=null&&K[b.from]!=null&&(K[h]=zc)}K[V]!=null&&ur(!0);let i={};for(let h in K){let b=K[h];if(b!=null){let w=i[h]=Yr(S[h],mg);if(b.min!=null)qe(w,b);else if(h!=V||n==2)if(ct==0&&w.from==null){let T=w.range(s,null,null,h);w.min=T[0],w.max=T[1]}else w.min=Se,w.max=-Se}}if(ct>0){M.forEach((h,b)=>{if(n==1){let w=h.scale,T=K[w];if(T==null)return;let A=i[w];if(b==0){let P=A.range(s,A.min,A.max,w);A.min=P[0],A.max=P[1],Xe=as(A.min,r[0]),et=as(A.max,r[0]),et-Xe>1&&(r[0][Xe]<A.min&&Xe++,r[0][et]>A.max&&et--),h.min=es[Xe],h.max=es[et]}else h.show&&h.auto&&Zl(A,T,h,r[b],h.sorted);h.idxs[0]=Xe,h.idxs[1]=et}else if(b>0&&h.show&&h.auto){let[w,T]=h.facets,A=w.scale,P=T.scale,[D,W]=r[b],B=i[A],ee=i[P];B!=null&&Zl(B,K[A],w,D,w.sorted),ee!=null&&Zl(ee,K[P],T,W,T.sorted),h.min=T.min,h.max=T.max}});for(let h in i){let b=i[h],w=K[h];if(b.from==null&&(w==null||w.min==null)){let T=b.range(s,b.min==Se?null:b.min,b.max==-Se?null:b.max,h);b.min=T[0],b.max=T[1]}}}for(let h in i){let b=i[h];if(b.from!=null){let w=i[b.from];if(w.min==null)b.min=b.max=null;else{let T=b.range(s,w.min,w.max,h);b.min=T[0],b.max=T[1]}}}let c={},p=!1;for(let h in i){let b=i[h],w=S[h];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let T=w.distr;w._min=T==3?Ws(w.min):T==4?Ba(w.min,w.asinh):T==100?w.fwd(w.min):w.min,w._max=T==3?Ws(w.max):T==4?Ba(w.max,w.asinh):T==100?w.fwd(w.max):w.max,c[h]=p=!0}}if(p){M.forEach((h,b)=>{n==2?b>0&&c.y&&(h._paths=null):c[h.scale]&&(h._paths=null)});for(let h in c)rr=!0,nt("setScale",h);gt&&q.left>=0&&(vn=Yt=!0)}for(let h in K)K[h]=null}function Af(i){let c=Qa(Xe-1,0,ct-1),p=Qa(et+1,0,ct-1);for(;i[c]==null&&c>0;)c--;for(;i[p]==null&&p<ct-1;)p++;return[c,p]}function Nf(){if(ct>0){let i=M.some(c=>c._focus)&&xt!=hs.alpha;i&&(g.globalAlpha=xt=hs.alpha),M.forEach((c,p)=>{if(p>0&&c.show&&(jc(p,!1),jc(p,!0),c._paths==null)){let h=xt;xt!=c.alpha&&(g.globalAlpha=xt=c.alpha);let b=n==2?[0,r[p][0].length-1]:Af(r[p]);c._paths=c.paths(s,p,b[0],b[1]),xt!=h&&(g.globalAlpha=xt=h)}}),M.forEach((c,p)=>{if(p>0&&c.show){let h=xt;xt!=c.alpha&&(g.globalAlpha=xt=c.alpha),c._paths!=null&&Kc(p,!1);{let b=c._paths!=null?c._paths.gaps:null,w=c.points.show(s,p,Xe,et,b),T=c.points.filter(s,p,w,b);(w||T)&&(c.points._paths=c.points.paths(s,p,Xe,et,T),Kc(p,!0))}xt!=h&&(g.globalAlpha=xt=h),nt("drawSeries",p)}}),i&&(g.globalAlpha=xt=1)}}function jc(i,c){let p=c?M[i].points:M[i];p._stroke=p.stroke(s,i),p._fill=p.fill(s,i)}function Kc(i,c){let p=c?M[i].points:M[i],{stroke:h,fill:b,clip:w,flags:T,_stroke:A=p._stroke,_fill:P=p._fill,_width:D=p.width}=p._paths;D=_e(D*be,3);let W=null,B=D%2/2;c&&P==null&&(P=D>0?"#fff":A);let ee=p.pxAlign==1&&B>0;if(ee&&g.translate(B,B),!c){let ge=Nt-D/2,fe=Ht-D/2,ce=_t+D,Q=Xt+D;W=new Path2D,W.rect(ge,fe,ce,Q)}c?Xl(A,D,p.dash,p.cap,P,h,b,T,w):Pf(i,A,D,p.dash,p.cap,P,h,b,T,W,w),ee&&g.translate(-B,-B)}function Pf(i,c,p,h,b,w,T,A,P,D,W){let B=!1;P!=0&&Z.forEach((ee,ge)=>{if(ee.series[0]==i){let fe=M[ee.series[1]],ce=r[ee.series[1]],Q=(fe._paths||Jo).band;sn(Q)&&(Q=ee.dir==1?Q[0]:Q[1]);let z,Ae=null;fe.show&&Q&&ag(ce,Xe,et)?(Ae=ee.fill(s,ge)||w,z=fe._paths.clip):Q=null,Xl(c,p,h,b,Ae,T,A,P,D,W,z,Q),B=!0}}),B||Xl(c,p,h,b,w,T,A,P,D,W)}let Gc=Br|ec;function Xl(i,c,p,h,b,w,T,A,P,D,W,B){Fc(i,c,p,h,b),(P||D||B)&&(g.save(),P&&g.clip(P),D&&g.clip(D)),B?(A&Gc)==Gc?(g.clip(B),W&&g.clip(W),Si(b,T),Ti(i,w,c)):A&ec?(Si(b,T),g.clip(B),Ti(i,w,c)):A&Br&&(g.save(),g.clip(B),W&&g.clip(W),Si(b,T),g.restore(),Ti(i,w,c)):(Si(b,T),Ti(i,w,c)),(P||D||B)&&g.restore()}function Ti(i,c,p){p>0&&(c instanceof Map?c.forEach((h,b)=>{g.strokeStyle=ki=b,g.stroke(h)}):c!=null&&i&&g.stroke(c))}function Si(i,c){c instanceof Map?c.forEach((p,h)=>{g.fillStyle=cr=h,g.fill(p)}):c!=null&&i&&g.fill(c)}function Of(i,c,p,h){let b=Y[i],w;if(h<=0)w=[0,0];else{let T=b._space=b.space(s,i,c,p,h),A=b._incrs=b.incrs(s,i,c,p,h,T);w=Mb(c,p,A,h,T)}return b._found=w}function ea(i,c,p,h,b,w,T,A,P,D){let W=T%2/2;_==1&&g.translate(W,W),Fc(A,T,P,D,A),g.beginPath();let B,ee,ge,fe,ce=b+(h==0||h==3?-w:w);p==0?(ee=b,fe=ce):(B=b,ge=ce);for(let Q=0;Q<i.length;Q++)c[Q]!=null&&(p==0?B=ge=i[Q]:ee=fe=i[Q],g.moveTo(B,ee),g.lineTo(ge,fe));g.stroke(),_==1&&g.translate(-W,-W)}function Cf(i){let c=!0;return Y.forEach((p,h)=>{if(!p.show)return;let b=S[p.scale];if(b.min==null){p._show&&(c=!1,p._show=!1,ur(!1));return}else p._show||(c=!1,p._show=!0,ur(!1));let w=p.side,T=w%2,{min:A,max:P}=b,[D,W]=Of(h,A,P,T==0?oe:U);if(W==0)return;let B=b.distr==2,ee=p._splits=p.splits(s,h,A,P,D,W,B),ge=b.distr==2?ee.map(z=>es[z]):ee,fe=b.distr==2?es[ee[1]]-es[ee[0]]:D,ce=p._values=p.values(s,p.filter(s,ge,h,W,fe),h,W,fe);p._rotate=w==2?p.rotate(s,ce,h,W):0;let Q=p._size;p._size=Gt(p.size(s,ce,h,i)),Q!=null&&p._size!=Q&&(c=!1)}),c}function Df(i){let c=!0;return Yc.forEach((p,h)=>{let b=p(s,h,$n,i);b!=Bs[h]&&(c=!1),Bs[h]=b}),c}function Lf(){for(let i=0;i<Y.length;i++){let c=Y[i];if(!c.show||!c._show)continue;let p=c.side,h=p%2,b,w,T=c.stroke(s,i),A=p==0||p==3?-1:1,[P,D]=c._found;if(c.label!=null){let vt=c.labelGap*A,Ct=Je((c._lpos+vt)*be);qc(c.labelFont[0],T,"center",p==2?"top":Yd),g.save(),h==1?(b=w=0,g.translate(Ct,Je(Ht+Xt/2)),g.rotate((p==3?-yl:yl)/2)):(b=Je(Nt+_t/2),w=Ct);let Sn=Np(c.label)?c.label(s,i,P,D):c.label;g.fillText(Sn,b,w),g.restore()}if(D==0)continue;let W=S[c.scale],B=h==0?_t:Xt,ee=h==0?Nt:Ht,ge=c._splits,fe=W.distr==2?ge.map(vt=>es[vt]):ge,ce=W.distr==2?es[ge[1]]-es[ge[0]]:P,Q=c.ticks,z=c.border,Ae=Q.show?Q.size:0,Ue=Je(Ae*be),rt=Je((c.alignTo==2?c._size-Ae-c.gap:c.gap)*be),Te=c._rotate*-yl/180,He=C(c._pos*be),Pt=(Ue+rt)*A,yt=He+Pt;w=h==0?yt:0,b=h==1?yt:0;let Ft=c.font[0],ts=c.align==1?Ir:c.align==2?Ua:Te>0?Ir:Te<0?Ua:h==0?"center":p==3?Ua:Ir,gs=Te||h==1?"middle":p==2?"top":Yd;qc(Ft,T,ts,gs);let Ot=c.font[1]*c.lineGap,qt=ge.map(vt=>C(a(vt,W,B,ee))),ss=c._values;for(let vt=0;vt<ss.length;vt++){let Ct=ss[vt];if(Ct!=null){h==0?b=qt[vt]:w=qt[vt],Ct=""+Ct;let Sn=Ct.indexOf(`
`)==-1?[Ct]:Ct.split(/\n/gm);for(let wt=0;wt<Sn.length;wt++){let fu=Sn[wt];Te?(g.save(),g.translate(b,w+wt*Ot),g.rotate(Te),g.fillText(fu,0,0),g.restore()):g.fillText(fu,b,w+wt*Ot)}}}Q.show&&ea(qt,Q.filter(s,fe,i,D,ce),h,p,He,Ue,_e(Q.width*be,3),Q.stroke(s,i),Q.dash,Q.cap);let bs=c.grid;bs.show&&ea(qt,bs.filter(s,fe,i,D,ce),h,h==0?2:1,h==0?Ht:Nt,h==0?Xt:_t,_e(bs.width*be,3),bs.stroke(s,i),bs.dash,bs.cap),z.show&&ea([He],[1],h==0?1:0,h==0?1:2,h==1?Ht:Nt,h==1?Xt:_t,_e(z.width*be,3),z.stroke(s,i),z.dash,z.cap)}nt("drawAxes")}function ur(i){M.forEach((c,p)=>{p>0&&(c._paths=null,i&&(n==1?(c.min=null,c.max=null):c.facets.forEach(h=>{h.min=null,h.max=null})))})}let _i=!1,ta=!1,yo=[];function If(){ta=!1;for(let i=0;i<yo.length;i++)nt(...yo[i]);yo.length=0}function dr(){_i||(kg(Jc),_i=!0)}function Wf(i,c=!1){_i=!0,ta=c,i(s),Jc(),c&&yo.length>0&&queueMicrotask(If)}s.batch=Wf;function Jc(){if(Yl&&(Mf(),Yl=!1),rr&&(kf(),rr=!1),vi){if(Pe(R,Ir,xe),Pe(R,"top",Ke),Pe(R,zo,oe),Pe(R,jo,U),Pe(N,Ir,xe),Pe(N,"top",Ke),Pe(N,zo,oe),Pe(N,jo,U),Pe(y,zo,Ns),Pe(y,jo,gn),v.width=Je(Ns*be),v.height=Je(gn*be),Y.forEach(({_el:i,_show:c,_size:p,_pos:h,side:b})=>{if(i!=null)if(c){let w=b===3||b===0?p:0,T=b%2==1;Pe(i,T?"left":"top",h-w),Pe(i,T?"width":"height",p),Pe(i,T?"top":"left",T?Ke:xe),Pe(i,T?"height":"width",T?U:oe),Ga(i,Wn)}else Lt(i,Wn)}),ki=cr=ql=jl=Kl=Gl=Jl=Ql=zl=null,xt=1,$o(!0),xe!=nr||Ke!=bn||oe!=ps||U!=yn){ur(!1);let i=oe/ps,c=U/yn;if(gt&&!vn&&q.left>=0){q.left*=i,q.top*=c,pr&&_s(pr,Je(q.left),0,oe,U),hr&&_s(hr,0,Je(q.top),oe,U);for(let p=0;p<Bt.length;p++){let h=Bt[p];h!=null&&(lr[p]*=i,ar[p]*=c,_s(h,Gt(lr[p]),Gt(ar[p]),oe,U))}}if(Me.show&&!wi&&Me.left>=0&&Me.width>0){Me.left*=i,Me.width*=i,Me.top*=c,Me.height*=c;for(let p in la)Pe(gr,p,Me[p])}nr=xe,bn=Ke,ps=oe,yn=U}nt("setSize"),vi=!1}Ns>0&&gn>0&&(g.clearRect(0,0,v.width,v.height),nt("drawClear"),re.forEach(i=>i()),nt("draw")),Me.show&&wi&&(xi(Me),wi=!1),gt&&vn&&(Tn(null,!0,!1),vn=!1),ae.show&&ae.live&&Yt&&(oa(),Yt=!1),u||(u=!0,s.status=1,nt("ready")),bo=!1,_i=!1}s.redraw=(i,c)=>{rr=c||!1,i!==!1?qs(V,O.min,O.max):dr()};function sa(i,c){let p=S[i];if(p.from==null){if(ct==0){let h=p.range(s,c.min,c.max,i);c.min=h[0],c.max=h[1]}if(c.min>c.max){let h=c.min;c.min=c.max,c.max=h}if(ct>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)return;i==V&&p.distr==2&&ct>0&&(c.min=as(c.min,r[0]),c.max=as(c.max,r[0]),c.min==c.max&&c.max++),K[i]=c,Yl=!0,dr()}}s.setScale=sa;let na,ra,pr,hr,Qc,Zc,fr,mr,Xc,eu,Re,De,Fs=!1,ut=q.drag,tt=ut.x,st=ut.y;gt&&(q.x&&(na=Kt(zm,N)),q.y&&(ra=Kt(jm,N)),O.ori==0?(pr=na,hr=ra):(pr=ra,hr=na),Re=q.left,De=q.top);let Me=s.select=qe({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),gr=Me.show?Kt(qm,Me.over?N:R):null;function xi(i,c){if(Me.show){for(let p in i)Me[p]=i[p],p in la&&Pe(gr,p,i[p]);c!==!1&&nt("setSelect")}}s.setSelect=xi;function Vf(i){if(M[i].show)je&&Ga(Le[i],Wn);else if(je&&Lt(Le[i],Wn),gt){let p=ir?Bt[0]:Bt[i];p!=null&&_s(p,-10,-10,oe,U)}}function qs(i,c,p){sa(i,{min:c,max:p})}function fs(i,c,p,h){c.focus!=null&&Ff(i),c.show!=null&&M.forEach((b,w)=>{w>0&&(i==w||i==null)&&(b.show=c.show,Vf(w),n==2?(qs(b.facets[0].scale,null,null),qs(b.facets[1].scale,null,null)):qs(b.scale,null,null),dr())}),p!==!1&&nt("setSeries",i,c),h&&ko("setSeries",s,i,c)}s.setSeries=fs;function Uf(i,c){qe(Z[i],c)}function Hf(i,c){i.fill=de(i.fill||null),i.dir=me(i.dir,-1),c=c??Z.length,Z.splice(c,0,i)}function Yf(i){i==null?Z.length=0:Z.splice(i,1)}s.addBand=Hf,s.setBand=Uf,s.delBand=Yf;function Bf(i,c){M[i].alpha=c,gt&&Bt[i]!=null&&(Bt[i].style.opacity=c),je&&Le[i]&&(Le[i].style.opacity=c)}let Ps,zs,kn,br={focus:!0};function Ff(i){if(i!=kn){let c=i==null,p=hs.alpha!=1;M.forEach((h,b)=>{if(n==1||b>0){let w=c||b==0||b==i;h._focus=c?null:w,p&&Bf(b,w?1:hs.alpha)}}),kn=i,p&&dr()}}je&&or&&bt(zd,ye,i=>{q._lock||(wn(i),kn!=null&&fs(null,br,!0,Fe.setSeries))});function ms(i,c,p){let h=S[c];p&&(i=i/be-(h.ori==1?Ke:xe));let b=oe;h.ori==1&&(b=U,i=b-i),h.dir==-1&&(i=b-i);let w=h._min,T=h._max,A=i/b,P=w+(T-w)*A,D=h.distr;return D==3?Ur(10,P):D==4?ug(P,h.asinh):D==100?h.bwd(P):P}function qf(i,c){let p=ms(i,V,c);return as(p,r[0],Xe,et)}s.valToIdx=i=>as(i,r[0]),s.posToIdx=qf,s.posToVal=ms,s.valToPos=(i,c,p)=>S[c].ori==0?o(i,S[c],p?_t:oe,p?Nt:0):l(i,S[c],p?Xt:U,p?Ht:0),s.setCursor=(i,c,p)=>{Re=i.left,De=i.top,Tn(null,c,p)};function tu(i,c){Pe(gr,Ir,Me.left=i),Pe(gr,zo,Me.width=c)}function su(i,c){Pe(gr,"top",Me.top=i),Pe(gr,jo,Me.height=c)}let vo=O.ori==0?tu:su,wo=O.ori==1?tu:su;function zf(){if(je&&ae.live)for(let i=n==2?1:0;i<M.length;i++){if(i==0&&Ut)continue;let c=ae.values[i],p=0;for(let h in c)ds[i][p++].firstChild.nodeValue=c[h]}}function oa(i,c){if(i!=null&&(i.idxs?i.idxs.forEach((p,h)=>{ke[h]=p}):fg(i.idx)||ke.fill(i.idx),ae.idx=ke[0]),je&&ae.live){for(let p=0;p<M.length;p++)(p>0||n==1&&!Ut)&&jf(p,ke[p]);zf()}Yt=!1,c!==!1&&nt("setLegend")}s.setLegend=oa;function jf(i,c){let p=M[i],h=i==0&&le==2?es:r[i],b;Ut?b=p.values(s,i,c)??Ys:(b=p.value(s,c==null?null:h[c],i,c),b=b==null?Ys:{_:b}),ae.values[i]=b}function Tn(i,c,p){Xc=Re,eu=De,[Re,De]=q.move(s,Re,De),q.left=Re,q.top=De,gt&&(pr&&_s(pr,Je(Re),0,oe,U),hr&&_s(hr,0,Je(De),oe,U));let h,b=Xe>et;Ps=Se,zs=null;let w=O.ori==0?oe:U,T=O.ori==1?oe:U;if(Re<0||ct==0||b){h=q.idx=null;for(let A=0;A<M.length;A++){let P=Bt[A];P!=null&&_s(P,-10,-10,oe,U)}or&&fs(null,br,!0,i==null&&Fe.setSeries),ae.live&&(ke.fill(h),Yt=!0)}else{let A,P,D;n==1&&(A=O.ori==0?Re:De,P=ms(A,V),h=q.idx=as(P,r[0],Xe,et),D=F(r[0][h],O,w,0));let W=-10,B=-10,ee=0,ge=0,fe=!0,ce="",Q="";for(let z=n==2?1:0;z<M.length;z++){let Ae=M[z],Ue=ke[z],rt=Ue==null?null:n==1?r[z][Ue]:r[z][1][Ue],Te=q.dataIdx(s,z,h,P),He=Te==null?null:n==1?r[z][Te]:r[z][1][Te];if(Yt=Yt||He!=rt||Te!=Ue,ke[z]=Te,z>0&&Ae.show){let Pt=Te==null?-10:Te==h?D:F(n==1?r[0][Te]:r[z][0][Te],O,w,0),yt=He==null?-10:X(He,n==1?S[Ae.scale]:S[Ae.facets[1].scale],T,0);if(or&&He!=null){let Ft=O.ori==1?Re:De,ts=Qe(hs.dist(s,z,Te,yt,Ft));if(ts<Ps){let gs=hs.bias;if(gs!=0){let Ot=ms(Ft,Ae.scale),qt=He>=0?1:-1,ss=Ot>=0?1:-1;ss==qt&&(ss==1?gs==1?He>=Ot:He<=Ot:gs==1?He<=Ot:He>=Ot)&&(Ps=ts,zs=z)}else Ps=ts,zs=z}}if(Yt||ir){let Ft,ts;O.ori==0?(Ft=Pt,ts=yt):(Ft=yt,ts=Pt);let gs,Ot,qt,ss,bs,vt,Ct=!0,Sn=pt.bbox;if(Sn!=null){Ct=!1;let wt=Sn(s,z);qt=wt.left,ss=wt.top,gs=wt.width,Ot=wt.height}else qt=Ft,ss=ts,gs=Ot=pt.size(s,z);if(vt=pt.fill(s,z),bs=pt.stroke(s,z),ir)z==zs&&Ps<=hs.prox&&(W=qt,B=ss,ee=gs,ge=Ot,fe=Ct,ce=vt,Q=bs);else{let wt=Bt[z];wt!=null&&(lr[z]=qt,ar[z]=ss,Xd(wt,gs,Ot,Ct),Qd(wt,vt,bs),_s(wt,Gt(qt),Gt(ss),oe,U))}}}}if(ir){let z=hs.prox,Ae=kn==null?Ps<=z:Ps>z||zs!=kn;if(Yt||Ae){let Ue=Bt[0];Ue!=null&&(lr[0]=W,ar[0]=B,Xd(Ue,ee,ge,fe),Qd(Ue,ce,Q),_s(Ue,Gt(W),Gt(B),oe,U))}}}if(Me.show&&Fs)if(i!=null){let[A,P]=Fe.scales,[D,W]=Fe.match,[B,ee]=i.cursor.sync.scales,ge=i.cursor.drag;if(tt=ge._x,st=ge._y,tt||st){let{left:fe,top:ce,width:Q,height:z}=i.select,Ae=i.scales[B].ori,Ue=i.posToVal,rt,Te,He,Pt,yt,Ft=A!=null&&D(A,B),ts=P!=null&&W(P,ee);Ft&&tt?(Ae==0?(rt=fe,Te=Q):(rt=ce,Te=z),He=S[A],Pt=F(Ue(rt,B),He,w,0),yt=F(Ue(rt+Te,B),He,w,0),vo(cs(Pt,yt),Qe(yt-Pt))):vo(0,w),ts&&st?(Ae==1?(rt=fe,Te=Q):(rt=ce,Te=z),He=S[P],Pt=X(Ue(rt,ee),He,T,0),yt=X(Ue(rt+Te,ee),He,T,0),wo(cs(Pt,yt),Qe(yt-Pt))):wo(0,T)}else aa()}else{let A=Qe(Xc-Qc),P=Qe(eu-Zc);if(O.ori==1){let ee=A;A=P,P=ee}tt=ut.x&&A>=ut.dist,st=ut.y&&P>=ut.dist;let D=ut.uni;D!=null?tt&&st&&(tt=A>=D,st=P>=D,!tt&&!st&&(P>A?st=!0:tt=!0)):ut.x&&ut.y&&(tt||st)&&(tt=st=!0);let W,B;tt&&(O.ori==0?(W=fr,B=Re):(W=mr,B=De),vo(cs(W,B),Qe(B-W)),st||wo(0,T)),st&&(O.ori==1?(W=fr,B=Re):(W=mr,B=De),wo(cs(W,B),Qe(B-W)),tt||vo(0,w)),!tt&&!st&&(vo(0,0),wo(0,0))}if(ut._x=tt,ut._y=st,i==null){if(p){if(hu!=null){let[A,P]=Fe.scales;Fe.values[0]=A!=null?ms(O.ori==0?Re:De,A):null,Fe.values[1]=P!=null?ms(O.ori==1?Re:De,P):null}ko(Ha,s,Re,De,oe,U,h)}if(or){let A=p&&Fe.setSeries,P=hs.prox;kn==null?Ps<=P&&fs(zs,br,!0,A):Ps>P?fs(null,br,!0,A):zs!=kn&&fs(zs,br,!0,A)}}Yt&&(ae.idx=h,oa()),c!==!1&&nt("setCursor")}let js=null;Object.defineProperty(s,"rect",{get(){return js==null&&$o(!1),js}});function $o(i=!1){i?js=null:(js=N.getBoundingClientRect(),nt("syncRect",js))}function nu(i,c,p,h,b,w,T){q._lock||Fs&&i!=null&&i.movementX==0&&i.movementY==0||(ia(i,c,p,h,b,w,T,!1,i!=null),i!=null?Tn(null,!0,!0):Tn(c,!0,!1))}function ia(i,c,p,h,b,w,T,A,P){if(js==null&&$o(!1),wn(i),i!=null)p=i.clientX-js.left,h=i.clientY-js.top;else{if(p<0||h<0){Re=-10,De=-10;return}let[D,W]=Fe.scales,B=c.cursor.sync,[ee,ge]=B.values,[fe,ce]=B.scales,[Q,z]=Fe.match,Ae=c.axes[0].side%2==1,Ue=O.ori==0?oe:U,rt=O.ori==1?oe:U,Te=Ae?w:b,He=Ae?b:w,Pt=Ae?h:p,yt=Ae?p:h;if(fe!=null?p=Q(D,fe)?a(ee,S[D],Ue,0):-10:p=Ue*(Pt/Te),ce!=null?h=z(W,ce)?a(ge,S[W],rt,0):-10:h=rt*(yt/He),O.ori==1){let Ft=p;p=h,h=Ft}}P&&(c==null||c.cursor.event.type==Ha)&&((p<=1||p>=oe-1)&&(p=Ln(p,oe)),(h<=1||h>=U-1)&&(h=Ln(h,U))),A?(Qc=p,Zc=h,[fr,mr]=q.move(s,p,h)):(Re=p,De=h)}let la={width:0,height:0,left:0,top:0};function aa(){xi(la,!1)}let ru,ou,iu,lu;function au(i,c,p,h,b,w,T){Fs=!0,tt=st=ut._x=ut._y=!1,ia(i,c,p,h,b,w,T,!0,!1),i!=null&&(bt(Ya,ja,cu,!1),ko(Fd,s,fr,mr,oe,U,null));let{left:A,top:P,width:D,height:W}=Me;ru=A,ou=P,iu=D,lu=W}function cu(i,c,p,h,b,w,T){Fs=ut._x=ut._y=!1,ia(i,c,p,h,b,w,T,!1,!0);let{left:A,top:P,width:D,height:W}=Me,B=D>0||W>0,ee=ru!=A||ou!=P||iu!=D||lu!=W;if(B&&ee&&xi(Me),ut.setScale&&B&&ee){let ge=A,fe=D,ce=P,Q=W;if(O.ori==1&&(ge=P,fe=W,ce=A,Q=D),tt&&qs(V,ms(ge,V),ms(ge+fe,V)),st)for(let z in S){let Ae=S[z];z!=V&&Ae.from==null&&Ae.min!=Se&&qs(z,ms(ce+Q,z),ms(ce,z))}aa()}else q.lock&&(q._lock=!q._lock,Tn(c,!0,i!=null));i!=null&&(sr(Ya,ja),ko(Ya,s,Re,De,oe,U,null))}function Kf(i,c,p,h,b,w,T){if(q._lock)return;wn(i);let A=Fs;if(Fs){let P=!0,D=!0,W=10,B,ee;O.ori==0?(B=tt,ee=st):(B=st,ee=tt),B&&ee&&(P=Re<=W||Re>=oe-W,D=De<=W||De>=U-W),B&&P&&(Re=Re<fr?0:oe),ee&&D&&(De=De<mr?0:U),Tn(null,!0,!0),Fs=!1}Re=-10,De=-10,ke.fill(null),Tn(null,!0,!0),A&&(Fs=A)}function uu(i,c,p,h,b,w,T){q._lock||(wn(i),Fl(),aa(),i!=null&&ko(jd,s,Re,De,oe,U,null))}function du(){Y.forEach(Ab),Bl(s.width,s.height,!0)}Vn(vl,Vr,du);let yr={};yr.mousedown=au,yr.mousemove=nu,yr.mouseup=cu,yr.dblclick=uu,yr.setSeries=(i,c,p,h)=>{let b=Fe.match[2];p=b(s,c,p),p!=-1&&fs(p,h,!0,!1)},gt&&(bt(Fd,N,au),bt(Ha,N,nu),bt(qd,N,i=>{wn(i),$o(!1)}),bt(zd,N,Kf),bt(jd,N,uu),tc.add(s),s.syncRect=$o);let Ei=s.hooks=t.hooks||{};function nt(i,c,p){ta?yo.push([i,c,p]):i in Ei&&Ei[i].forEach(h=>{h.call(null,s,c,p)})}(t.plugins||[]).forEach(i=>{for(let c in i.hooks)Ei[c]=(Ei[c]||[]).concat(i.hooks[c])});let pu=(i,c,p)=>p,Fe=qe({key:null,setSeries:!1,filters:{pub:rp,sub:rp},scales:[V,M[1]?M[1].scale:null],match:[op,op,pu],values:[null,null]},q.sync);Fe.match.length==2&&Fe.match.push(pu),q.sync=Fe;let hu=Fe.key,ca=th(hu);function ko(i,c,p,h,b,w,T){Fe.filters.pub(i,c,p,h,b,w,T)&&ca.pub(i,c,p,h,b,w,T)}ca.sub(s);function Gf(i,c,p,h,b,w,T){Fe.filters.sub(i,c,p,h,b,w,T)&&yr[i](null,c,p,h,b,w,T)}s.pub=Gf;function Jf(){ca.unsub(s),tc.delete(s),mn.clear(),Ja(vl,Vr,du),f.remove(),ye?.remove(),nt("destroy")}s.destroy=Jf;function ua(){nt("init",t,r),Bc(r||t.data,!1),K[V]?sa(V,K[V]):Fl(),wi=Me.show&&(Me.width>0||Me.height>0),vn=Yt=!0,Bl(t.width,t.height)}return M.forEach(Hc),Y.forEach(Rf),e?e instanceof HTMLElement?(e.appendChild(f),ua()):e(s,ua):ua(),s}Ze.assign=qe;Ze.fmtNum=ac;Ze.rangeNum=wl;Ze.rangeLog=Tl;Ze.rangeAsinh=ic;Ze.orient=Hn;Ze.pxRatio=be;Ze.join=$g;Ze.fmtDate=uc,Ze.tzDate=Pg;Ze.sync=th;{Ze.addGap=fb,Ze.clipGaps=xl;let t=Ze.paths={points:lh};t.linear=ch,t.stepped=bb,t.bars=yb,t.spline=wb}var Nb={write:vr,limits:Cb,line:"yes",area:"yes-tint",labelRoom:48},yh={write:t=>Ge(t).text,limits:(t,r)=>Ze.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},hh={tall:260,low:200},fh={wide:140,narrow:100},mh=16,vc=60,vh=60*vc,bc=24*vh,Pb=[1,2,5,10,30,...[1,5,10,30].map(t=>t*vc),...[1,2,4,6,12].map(t=>t*vh),...[1,2,3,7,14,30,90,180,365].map(t=>t*bc)],gh="13px system-ui, sans-serif",Ob="600 13px system-ui, sans-serif",us,Kr,Zo,Xo,Tt,yc,wh,$h,kh,Th,Sh,jr=class extends te{constructor(){super(...arguments);E(this,Tt);this.lines=[];this.scale=Nb;E(this,us);E(this,Kr,"");E(this,Zo,"");E(this,Xo,new ResizeObserver(()=>m(this,us)?.setSize($(this,Tt,yc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),m(this,Xo).disconnect(),m(this,us)?.destroy(),I(this,us,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:o})=>{let[l,a]=[o[0],o.at(-1)];return l&&a?`${n}: from ${e(l[1])} on ${ns(l[0])} to ${e(a[1])} now.`:""});return d`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=$(this,Tt,wh).call(this),o=JSON.stringify([n,this.lines.map(({name:u,chosen:f})=>[u,f])]),l=JSON.stringify(this.lines.map(({points:u})=>[u.length,u[0],u.at(-1)]));if(o===m(this,Kr)&&l===m(this,Zo)&&m(this,us))return;let a=Ze.join(this.lines.map(({points:u})=>[u.map(([f])=>f/1e3),u.map(([,f])=>f)]));o===m(this,Kr)&&m(this,us)?m(this,us).setData(a):(m(this,us)?.destroy(),I(this,us,new Ze($(this,Tt,$h).call(this,n),a,s)),m(this,Xo).observe(s)),I(this,Kr,o),I(this,Zo,l)}};us=new WeakMap,Kr=new WeakMap,Zo=new WeakMap,Xo=new WeakMap,Tt=new WeakSet,yc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?hh.low:hh.tall}},wh=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={yes:e(this.scale.line),tint:e(this.scale.area),line:e("line"),edge:e("edge"),soft:e("soft")};return this.style.color="",s},$h=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:gh,ticks:{show:!1}};return{...$(this,Tt,yc).call(this),padding:[8,s?0:bh(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(o,l,a)=>this.scale.limits(l,a)}},axes:[{...n,grid:{show:!1},space:90,incrs:Pb,size:28,values:(o,l,a,u,f)=>l.map(v=>Db(o,v)?"":Ib(v*1e3,f))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(o,l,a,u)=>[a,(a+u)/2,u],values:(o,l)=>l.map(a=>s&&!$(this,Tt,kh).call(this,o,a)?this.scale.write(a):"")}],series:[{},...this.lines.map(({chosen:o,name:l})=>({label:l,stroke:o?e.yes:e.edge,width:o?2.5:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[o=>$(this,Tt,Th).call(this,o,e,s)],setCursor:[o=>$(this,Tt,Sh).call(this,o)]}}},kh=function({scales:e,height:s},n){let{min:o=0,max:l=1}=e.y,a=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-a)/(l-o)<mh},Th=function(e,s,n){let{ctx:o,bbox:l}=e,a=devicePixelRatio,u=this.lines.flatMap(({name:v,points:g,chosen:y})=>{let R=g.at(-1);return R?[{text:`${n?"":`${v} `}${this.scale.write(R[1])}`,y:e.valToPos(R[1],"y",!0),chosen:y}]:[]}).sort((v,g)=>v.y-g.y);o.save(),o.textBaseline="middle",o.textAlign="left";let f=-1/0;for(let{text:v,y:g,chosen:y}of u){let R=Math.max(g,f);f=R+mh*a,o.font=(y?Ob:gh).replace("13px",`${13*a}px`);let N=l.left+l.width+8*a;o.fillStyle=y?s.yes:s.soft,o.fillText(Wb(o,v,(bh()-8)*a),N,R)}o.restore()},Sh=function(e){let{idx:s,left:n}=e.cursor,o=this.lines.findIndex(f=>f.chosen)+1,l=s==null?null:e.data[o]?.[s],a=e.over.querySelector(".hint");if(a||(a=document.createElement("span"),a.className="hint",e.over.append(a)),a.hidden=l==null,l==null||s==null)return;a.textContent=`${this.scale.write(l)} \xB7 ${ns(e.data[0][s]*1e3)}`;let u=e.over.clientWidth-a.offsetWidth;a.style.left=`${Math.max(0,Math.min(u,(n??0)-a.offsetWidth/2))}px`},x([Ne({attribute:!1})],jr.prototype,"lines",2),x([Ne({attribute:!1})],jr.prototype,"scale",2),jr=x([se("price-chart")],jr);function Cb(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let o=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=o+2*n&&o+2*n<=100)return[o/100,(o+2*n)/100]}return[0,1]}var bh=()=>innerWidth<760?fh.narrow:fh.wide,Db=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),Lb={second:new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),hour:new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"}),day:new Intl.DateTimeFormat("en-GB",{day:"numeric",month:"short"}),month:new Intl.DateTimeFormat("en-GB",{month:"short",year:"numeric"})},Ib=(t,r)=>Lb[r<vc?"second":r<bc?"hour":r<28*bc?"day":"month"].format(t);function Wb(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var Tc=6e4,Al=1440*Tc,Nl={Hour:60*Tc,Day:Al,Week:7*Al,Month:30*Al,All:3650*Al},_h={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},Vb=750,Ub=5,wc=1e3,xh={step:Tc,loadedAt:0,data:{}},Gr,ei,$c,rn=class extends te{constructor(){super(...arguments);E(this,ei);this.markets=[];this.candles=xh;E(this,Gr,"")}willUpdate(e){let s=m(this,ei,$c).map(({id:l})=>l).sort((l,a)=>l-a),n=`${s} ${this.range}`;if(n===m(this,Gr))return;I(this,Gr,n);let o=kc(this.chosen);Eh(s,o-Nl[this.range??"All"],o,Ve(this.chosen)&&o===this.chosen.closes_at).catch(()=>xh).then(l=>n===m(this,Gr)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=ys(e),o=Ve(e)?d`<p class="now"><b>${rs(e)}</b></p>`:n?d`<p class="now">
            <b class="live">${vr(n)}</b> chance of YES ${e.series?"":Li(e)}
          </p>`:d`<p class="now">No price yet</p>`,l=m(this,ei,$c).map(v=>({name:v.name,chosen:v===e,points:Hb(v,this.candles,Nl[this.range??"All"])})),a={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},u=kc(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),f=Object.keys(Nl).find(v=>u<=Nl[v])??"All";return d`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?d`<h2>Chances</h2>`:o}
        ${ot("range","Time shown",a,this.range??f,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?d`<price-chart .lines=${l}></price-chart>`:d`<p class="empty">No trades yet</p>`}
    </section>`}};Gr=new WeakMap,ei=new WeakSet,$c=function(){let e=[...this.markets].sort((s,n)=>Number(ys(n))-Number(ys(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,Ub)},x([Ne({attribute:!1})],rn.prototype,"markets",2),x([Ne({attribute:!1})],rn.prototype,"chosen",2),x([H()],rn.prototype,"range",2),x([H()],rn.prototype,"candles",2),rn=x([se("event-chart")],rn);function kc(t){let{stream:r}=k,e=r.now()-(Date.now()-r.heard);return Math.min(Ve(t)&&t.closes_at||1/0,Math.ceil(e/wc)*wc)}async function Eh(t,r,e,s,n){let o=([,R])=>e-r<=Vb*R*1e3,[l,a]=Object.entries(_h).find(o)??["1d",_h["1d"]],u=a*1e3;if(n&&u>=n.step)return n;let f=`markets=${t}&interval=${l}&from=${r-r%u}${s?`&to=${e}`:""}`,{data:v}=await Et(`/v1/candles?${f}`,Math.min(30,a)),g=Math.min(...Object.values(v).map(R=>R[0]?.[0]??1/0)),y={step:u,loadedAt:e,data:v};return g===1/0?y:Eh(t,Math.max(r,g),e,s,y)}function Hb(t,{data:r,step:e,loadedAt:s},n){let[o,l]=[r[t.id]??[],kc(t)],a=k.trades.get(t.id)?.toReversed()??[],u=o[0]?[[o[0][0],Number(o[0][1])],...o.map(([_,,,,C])=>[Math.min(_+e,s),Number(C)])]:a.map(({time:_,price:C})=>[_,Number(C)]),f=k.tickers.trail(t.id),v=[...u.filter(([_])=>_<(f[0]?.[0]??1/0)),...f],g=[],y=(_,C)=>{let L=g.at(-1);L&&_-L[0]>1.5*wc&&(_-L[0]>1.5*e||_>s)&&g.push([_-1,L[1]]),g.push([Math.max(_,(L?.[0]??0)+1),C])},R=Math.max(0,v.findLastIndex(([_])=>_<=l-n));for(let[_,C]of v.slice(R))_<=l&&y(Math.max(_,l-n),C);let N=Ve(t)?t.last_price:ys(t);return g.length&&y(l,N===null?g.at(-1)[1]:Number(N)),g}var Yb={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",source:"Source",rule:"Rule",result:"A YES share pays"};function Bb(t){try{let r=JSON.parse(t,ku);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function Fb(t,r){return t==="result"?`$${r}`:t==="value"||t==="price_to_beat"?Ni(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function Rh({evidence:t}){if(!t)return"";let r=new Map(Bb(t.text)),e=Object.entries(Yb).filter(([s])=>r.has(s));return d`<section>
    <h2>Evidence</h2>
    ${e.length?d`<dl class="facts">
            ${e.map(([s,n])=>d`<dt>${n}</dt>
                  <dd>${Fb(s,r.get(s))}</dd>`)}
          </dl>`:d`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}var on=6,qb=34,Jr=class extends te{constructor(){super(...arguments);this.outcome="yes"}render(){let e=k.books.get(this.market.id);if(!e)return $r(on);let{bids:s,asks:n}=e.levels(this.outcome),o=[...Array(on).keys()].filter(_=>s[_]||n[_]);if(!o.length)return d`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,on),...n.slice(0,on)],a=pa(l.map(([_])=>_)),u=da(l.map(([,_])=>_)),f=([_,C],L)=>{let M=(Y,S)=>Y.slice(0,S).reduce((Z,[,V])=>Z+V,0);return`${qb*M(_,L+1)/Math.max(M(_,on),M(C,on))}%`},[v,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],y=_=>`--tint0: var(--${v}-tint); --depth0: ${f([s,n],_)}; --tint1: var(--${g}-tint); --depth1: ${f([n,s],_)}`,R=_=>_&&ht(_[0],a),N=_=>_&&u(_[1]);return d`<table class="book">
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
    </table>`}};x([Ne({attribute:!1})],Jr.prototype,"market",2),x([Ne({attribute:!1})],Jr.prototype,"outcome",2),Jr=x([se("order-book")],Jr);var ti=class extends te{render(){let r=k.trades.get(this.market.id);if(!r)return $r(on);if(!r.length)return d`<p class="empty">No trades yet</p>`;let e=r.slice(0,on),s=pa(e.map(({price:o})=>o)),n=da(e.map(({shares:o})=>o));return d`<table>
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
              <td>${ht(l,s)}</td>
              <td>${ht(1-Number(l),s)}</td>
              <td>${n(a)}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ne({attribute:!1})],ti.prototype,"market",2),ti=x([se("recent-trades")],ti);var zb=1e3,jb=3e4,Kb=2e3,Ol=["approval_missing","approval_ended"],Nh=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Pl="sent-order",si=t=>[...Ol,...Nh,Sr].includes(t?.code??""),Mh=t=>JSON.stringify([t,k.session?.account??null]),Ah=()=>ws()?.expires_at,Us,Fn,ni,qn,Jt,ln,ri,J,Yn,Bn,Sc,Qr,Ph,_c,Oh,Ch,Dh,Lh,Ih,Wh,Vh,Zr,xc,Vt=class extends te{constructor(){super(...arguments);E(this,J);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.sending="";E(this,Us,!1);E(this,Fn);E(this,ni,!1);E(this,qn,"");E(this,Jt,{order:"",state:"",time:0,waits:!1});E(this,ln);E(this,ri,()=>{I(this,ni,!0),this.requestUpdate()})}open(e="buy"){m(this,ri).call(this),$(this,J,Sc).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let s of["focusin","pointerdown"])this.addEventListener(s,m(this,ri));let e=JSON.parse(sessionStorage.getItem(Pl)??"null");e&&e.order.market===this.market.id&&$(this,J,Zr).call(this,e.order,e.key)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,ln)),$(this,J,xc).call(this,!1)}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(this.sending||(this.answer=void 0),I(this,Us,!1),this.side==="sell"&&(this.amount=String(m(this,J,Bn)||""))),m(this,Us)||(this.price=ud(m(this,J,Yn)))}updated(){$(this,J,Ph).call(this)}render(){let{market:e,outcome:s,side:n}=this,o=s.toUpperCase(),l=el(m(this,J,Yn)),a=typeof l=="string"?void 0:$(this,J,_c).call(this,l),u=typeof l=="string"||!a?void 0:dd(e,l,a),f=$(this,J,Lh).call(this,l,a),v=g=>{g.preventDefault(),Ro()?$(this,J,Vh).call(this):k.session?.address?k.session.account?si(a)?$(this,J,Wh).call(this,a):typeof l!="string"&&$(this,J,Zr).call(this,l):Pn("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0}))};return d`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${v}
      @toggle=${({newState:g})=>$(this,J,xc).call(this,g==="open")}
    >
      <div class="bar">
        <div class="name">
          <small>${_n(e)}</small>
          <h2>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      <div class="bar">
        ${ot("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,g=>$(this,J,Sc).call(this,g))}
        ${ot("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,g=>{this.kind=g,$(this,J,Qr).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(g=>d`<label class=${g}
              ><input
                type="radio"
                name="outcome"
                .checked=${g===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:g}))}
              /><span>${g.toUpperCase()}</span><b class="live">${En(e,g,n)}</b></label
            >`)}
      </fieldset>
      ${$(this,J,Oh).call(this,o)} ${$(this,J,Ch).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${pd(n,o,u,k.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${$(this,J,Ih).call(this,l,a)}</p>
          <button class="send" ?disabled=${!!f||!!this.sending}>
            ${this.sending||f||$(this,J,Dh).call(this,a,`${n==="buy"?"Buy":"Sell"} ${o} for ${G(u?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">
          ${this.answer&&d`<h3>${this.answer.title}</h3>
              <p>${this.answer.text}</p>
              <button type="button" class="main" @click=${this.answer.act}>${this.answer.next}</button>`}
        </div>
      </div>
    </form>`}};Us=new WeakMap,Fn=new WeakMap,ni=new WeakMap,qn=new WeakMap,Jt=new WeakMap,ln=new WeakMap,ri=new WeakMap,J=new WeakSet,Yn=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},Bn=function(){let e=k.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},Sc=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":String(m(this,J,Bn)||"")),this.side=e,$(this,J,Qr).call(this)},Qr=function(){this.answer=void 0,I(this,Us,!1),this.requestUpdate()},Ph=function(){let e=el(m(this,J,Yn));if(typeof e=="string"||m(this,Jt).waits||this.answer)return;let s={order:Mh(e),approval:Ah(),price:e.price},n=JSON.stringify(s),o=`${k.books.get(this.market.id)?.version} ${k.balances?.cash} ${this.market.state}`;if(n===m(this,Jt).order&&o===m(this,Jt).state)return;let a=!m(this,ni)&&!k.session?.address&&$(this,J,_c).call(this,e)?jb:n===m(this,Jt).order?zb:0,u=a&&m(this,Jt).time+a-Date.now();if(u>0){clearTimeout(m(this,ln)),I(this,ln,setTimeout(()=>this.requestUpdate(),u));return}I(this,Jt,{order:n,state:o,time:Date.now(),waits:!0}),We("/v1/orders/preview",e).then(f=>{I(this,Fn,{...s,value:f}),I(this,qn,"")}).catch(f=>{I(this,qn,Ye(f)),f.status!=="rejected"&&(m(this,Jt).state="")}).finally(()=>{m(this,Jt).waits=!1,this.requestUpdate()})},_c=function(e){let s=m(this,Fn);if(!s||si(s.value)&&s.approval!==Ah())return;let n=this.kind==="market"&&!m(this,Us)?s.price:e.price;return s.order===Mh({...e,price:n})?s.value:void 0},Oh=function(e){let s=this.side==="buy",n=k.balances?.cash,o=a=>{this.amount=a,I(this,Us,!0)},l=()=>{this.unit=s?"money":"shares",o(String(s?Math.floor(Number(n??0)*100)/100:m(this,J,Bn)))};return d`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${G(n)}`:`You hold ${Ee(m(this,J,Bn))} ${e}`}</small>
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
    </div>`},Ch=function(){let e=s=>{this.price=s,I(this,Us,!0)};return d`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(Ra(m(this,J,Yn),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(Ra(m(this,J,Yn),1))}>+</button>
    </div>`},Dh=function(e,s){return e?.code===Sr?"Read the terms to trade":si(e)?Ol.includes(e.code)?"Set a limit to trade":"Raise your limit":Ro()?`Buy ${this.outcome.toUpperCase()} with play money`:k.session?.address?k.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"},Lh=function(e,s){let{state:n}=this.market;return k.stream.state!=="live"?"Waiting for live prices":Ve(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:k.session?.account?this.side==="sell"&&Number(e.shares)>m(this,J,Bn)?`You hold ${Ee(m(this,J,Bn))} ${this.outcome.toUpperCase()}`:s?s.code==="insufficient_funds"?"Not enough cash":si(s)?"":Hi(s.code)?"You can only sell":s.code!=="ok"?"Not possible now":Number(s.filled)||Number(s.rests)?"":"Nothing at this price":m(this,qn)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},Ih=function(e,s){if(k.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!s)return m(this,qn);if(s.code==="insufficient_funds"&&k.session?.address)return d`<a href="/portfolio">Deposit</a> first, or buy less.`;if(s.code===Sr)return"Accept the exchange\u2019s terms before you buy.";if(Ol.includes(s.code))return"Your wallet signs once. After that, orders need no signature.";if(Nh.includes(s.code))return"This order and your open ones are above your trading limit.";if(s.code!=="ok")return wu[s.code]??ks(s.message);if(Ro())return"You get a test wallet with $1,000.00 of play money, and this order is placed.";if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,o]=[Number(s.filled),Number(s.rests)];if(o)return`${n?`${Ee(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;let l=e.spend?Number(s.total)<Number(e.spend)-.01:n<Number(e.shares);return n&&l?`Only this much fills at ${this.price} or better. The rest is dropped.`:n?"Fills now, from the best price on.":""},Wh=async function({code:e}){try{await mt(),e===Sr?await ba():Ol.includes(e)?ws()||await Nr():await Io()}catch(s){this.answer={title:"\u2715 Not approved",text:ks(Ye(s)),next:"Try again",act:()=>$(this,J,Qr).call(this)}}si(m(this,Fn)?.value)&&I(this,Fn,void 0),m(this,Jt).order="",this.requestUpdate()},Vh=async function(){let e=this.market.id;this.sending="Getting play money\u2026";try{await Ca(Ro());let s=el(m(this,J,Yn));typeof s!="string"&&s.market===e&&this.isConnected&&await $(this,J,Zr).call(this,s)}catch(s){this.answer={title:"\u2715 Not placed",text:jt(s),next:"Try again",act:()=>$(this,J,Qr).call(this)}}this.sending=""},Zr=async function(e,s){let n=s??$u();this.sending="Sending\u2026",sessionStorage.setItem(Pl,JSON.stringify({order:e,key:n}));let o={next:"New order",act:()=>$(this,J,Qr).call(this)};try{let l=await We("/v1/orders",e,n);this.answer={...o,...hd(e,l,this.price)},sessionStorage.removeItem(Pl)}catch(l){let a=l;if(a.status==="unknown"||s&&a.status==="refused")clearTimeout(m(this,ln)),I(this,ln,setTimeout(()=>$(this,J,Zr).call(this,e,n),Kb)),this.answer={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through, so don\u2019t send it again. We keep asking until we know.",next:"Ask now",act:()=>{$(this,J,Zr).call(this,e,n)}};else{sessionStorage.removeItem(Pl);let u=`${ks(Ye(l))} Nothing was traded and no money moved.`;this.answer={...o,title:"\u2715 Not placed",text:u,next:a.status==="refused"?"Try again":"Change the order"}}}this.sending=""},xc=function(e){document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},x([Ne({attribute:!1})],Vt.prototype,"market",2),x([Ne({attribute:!1})],Vt.prototype,"outcome",2),x([H()],Vt.prototype,"side",2),x([H()],Vt.prototype,"kind",2),x([H()],Vt.prototype,"unit",2),x([H()],Vt.prototype,"amount",2),x([H()],Vt.prototype,"price",2),x([H()],Vt.prototype,"sending",2),x([H()],Vt.prototype,"answer",2),Vt=x([se("order-ticket")],Vt);var Uh={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function Hh(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>Uh[n]));return r.rules_changed&&s.add("rules"),s.size?d`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:o,changed_at:l})=>d`<small>The ${Uh[n]} at first, last changed ${zt(l)}:</small>
          <p class="text">${o||"None."}</p>`)}
    ${e.length?"":d`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function Yh(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:o})=>o==="rules").map(({before:o})=>o),n=[...new Set([t.rules,r.rules])].filter(o=>o&&!s.includes(o));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var an,Hs,cn,oi,Qt,we,Bh,Ec,Fh,qh,zn,zh,Cl,jh,Kh,Gh,Xr=class extends te{constructor(){super(...arguments);E(this,we);this.slug="";this.follows=!1;E(this,an,0);E(this,Hs,"yes");E(this,cn);E(this,oi);E(this,Qt,new Be(()=>$(this,we,qh).call(this)))}connectedCallback(){super.connectedCallback(),I(this,oi,setInterval(()=>$(this,we,Fh).call(this),Cu))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(m(this,oi)),(e=m(this,cn))==null||e.call(this),I(this,cn,void 0)}willUpdate(e){if(!e.has("slug"))return $(this,we,Bh).call(this);m(this,Qt).value=void 0,I(this,Hs,it("side")==="no"?"no":"yes"),m(this,Qt).start()}render(){return m(this,Qt).show(e=>$(this,we,zh).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!it("side"))return;let s=it("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};an=new WeakMap,Hs=new WeakMap,cn=new WeakMap,oi=new WeakMap,Qt=new WeakMap,we=new WeakSet,Bh=function(){let e=m(this,Qt).value,s=e&&this.follows&&Uo(this.slug)?.current;if(!s||(m(this,Qt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:o})=>o===m(this,an))]??s.markets[0];n&&$(this,we,zn).call(this,n.id)},Ec=async function(){let e=k.session?.scopes.includes("operator");if(this.follows)return(await La(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await Et(s,e?0:2),o=Number(it("market"));return o&&!n.markets.some(({id:l})=>l===o)?Et(s,0):n},Fh=async function(){let e=m(this,Qt).value;if(this.follows||!e?.markets.some(n=>Nu(n,k.fresh(n))))return;let s=await $(this,we,Ec).call(this).catch(()=>e);m(this,Qt).value===e&&(m(this,Qt).value=s),this.requestUpdate()},qh=async function(){let e=await $(this,we,Ec).call(this),s=e.markets.find(({id:n})=>n===Number(it("market")))??Di(e.markets)[0];return s&&$(this,we,zn).call(this,s.id),e},zn=function(e,s=m(this,Hs)){var n;I(this,Hs,s),(e!==m(this,an)||!m(this,cn))&&((n=m(this,cn))==null||n.call(this),I(this,cn,k.follow(e)),I(this,an,e)),this.requestUpdate()},zh=function(e){Rt(_o(e));let s=e.markets.map(y=>k.fresh(y)),n=s.find(({id:y})=>y===m(this,an));if(!n)return d`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let o=s.length>1,l=[Ru(e),Pi(e,s,zt),Mu(s)],a=k.session?.scopes.includes("operator"),u=(o?e:n).description||e.description,f=e.series?Uo(e.series.name):void 0,v=Ve(n)&&!(this.follows&&n.result===null),g=n.source||n.source_url?n:e;return d`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${Ci(e)}
              <div>
                <small
                  >${e.category?d`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${l.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${_o(e)}</h1>
              </div>
            </header>
            <p>
              ${u||(e.kind==="independent"?"YES pays $1.00 if it happens. Otherwise NO pays $1.00.":"Exactly one answer wins. Its YES pays $1.00, and so does NO of every other answer.")}
              <a href="#rules">Full rules</a>
            </p>
            ${o&&n.description&&n.description!==u?d`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            ${Hh(e,n)}
          </section>
          ${e.series?d`<section class="panel bar">
                  ${ll(e,n)}
                  ${f&&f.current.id!==e.id?d`<a class="button main" href=${sl(f.name)}>Go to the present period</a>`:d`<p class="soft">YES wins if the price ends above the price to beat, NO if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${o?d`<ul class="outcomes">
                  ${s.map(y=>$(this,we,jh).call(this,y))}
                </ul>`:""}
          ${$(this,we,Kh).call(this,n)} ${this.follows&&f?[Gb(f),Nd(f.past)]:""}
          ${Rh(n)}
          <div class="pair">
            <section ?hidden=${v}>
              <div class="bar">
                <h2>Order book${o?` of ${n.name}`:""}</h2>
                ${ot("book","Show prices of",{yes:"YES",no:"NO"},m(this,Hs),y=>$(this,we,zn).call(this,n.id,y))}
              </div>
              <order-book .market=${n} .outcome=${m(this,Hs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${Jb({...n,rules:Yh(e,n),source:g.source,source_url:g.source_url},n)}
        </div>
        ${a?d`<catalogue-editor
                .about=${e}
                .market=${n}
                @saved=${()=>m(this,Qt).start()}
              ></catalogue-editor>`:v?$(this,we,Gh).call(this,n):d` <order-ticket
                  .market=${n}
                  .outcome=${m(this,Hs)}
                  @outcome=${({detail:y})=>$(this,we,zn).call(this,n.id,y)}
                ></order-ticket>`}
      </div>
      ${v||a?"":d`<div class="buy">
              ${["yes","no"].map(y=>d` <button class="button ${y}" @click=${()=>$(this,we,Cl).call(this,n.id,y,"buy")}>
                    Buy ${y.toUpperCase()} <b class="live">${En(n,y)}</b>
                  </button>`)}
            </div>`}`},Cl=function(e,s,n){$(this,we,zn).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},jh=function(e){let s=e.id===m(this,an);return d`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>$(this,we,zn).call(this,e.id)}>${e.name}</button>
      </h2>
      ${Pu(e)}
      ${Ve(e)?"":["yes","no"].map(n=>d`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>$(this,we,Cl).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${En(e,n)}</b>
                </button>`)}
    </li>`},Kh=function(e){let s=k.position(e.id);return["yes","no"].filter(n=>Number(s?.[n])).map(n=>{let[o,l]=[n.toUpperCase(),Number(s[n])],a=Number(s.yes)&&Number(s.no)?null:s.average_price,u=xn(e,n),f=u&&a?Ge(l*(Number(u)-Number(a))):void 0;return d`<section class="panel bar ${n}">
          <p>
            <b>You hold ${Ee(l)} ${o}</b><br /><small
              >${a?`bought at ${Cs(a)} \xB7 `:""}pays ${G(l)} if ${o}</small
            >
          </p>
          ${Ve(e)?"":d` <p>
                    ${u?d`<b class="live">${G(l*Number(u))}</b> ${f&&d`<span class=${f.tone}>${f.text}</span>`}<br /><small>if you sell now</small>`:d`<small>Nobody buys at the moment</small>`}
                  </p>
                  <button @click=${()=>$(this,we,Cl).call(this,e.id,n,"sell")}>Sell</button>`}
        </section>`})},Gh=function(e){let{proposal:s}=e,n=k.position(e.id),o=e.state==="resolved"?"Shares of the right answer were paid out into the cash of their owners.":e.state==="voided"?"There is no right answer. Both sides were paid out.":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`Proposed${s.final_at?`, final at ${zt(s.final_at)}`:""} unless it is disputed.`:"Trading is over. The answer has not been proposed yet.",l=e.state==="closed"&&s?rs({...e,result:s.price}):rs(e);return d`<section class="panel answer outcome" aria-label="Answer">
      <small>${Oi(e)}</small>
      <h2>${l}</h2>
      <p>${o}</p>
      ${n&&(Number(n.yes)||Number(n.no))?d`<p>
              You hold
              ${[["YES",n.yes],["NO",n.no]].filter(([,a])=>Number(a)).map(([a,u])=>`${Ee(u)} ${a}`).join(" and ")}.
            </p>`:""}
      ${e.source?d`<small>Source: ${Jh(e)}</small>`:""}
      <a class="button" href="/portfolio">Your portfolio</a>
    </section>`},x([Ne({attribute:!1})],Xr.prototype,"slug",2),x([Ne({type:Boolean})],Xr.prototype,"follows",2),Xr=x([se("event-page")],Xr);function Gb({past:t}){return k.learn(k.positions.map(({market:r})=>r)).catch(()=>{}),k.positions.flatMap(r=>{let e=t.find(({event:o})=>o===k.markets.get(r.market)?.event),s=["yes","no"].filter(o=>Number(r[o]));if(!e||!s.length)return[];let n=s.map(o=>`${Ee(r[o])} ${o.toUpperCase()}`).join(" and ");return d`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${So(e.ends_at)} wait for the answer.
    </p>`})}var Jh=({source:t,source_url:r})=>/^https?:/i.test(r)?d`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function Jb(t,r){let e=Ve(r)?"The market is closed.":"when the operator closes the market.";return d`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?d`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?d`<dt>Source</dt>
              <dd>${Jh(t)}</dd>`:""}
      ${r.starts_at&&!r.series?d`<dt>Start</dt>
              <dd>${zt(r.starts_at)}.</dd>`:""}
      <dt>${Ve(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${zt(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays $1.00 into your cash.</dd>
    </dl>
  </section>`}var Qb={profit:"Profit",volume:"Traded"},Zb=100,Xb=1e4,Rc="/v1/leaderboard/me",ii,jn,li,un,dn,xs,Qh,Zh,Dl,eo=class extends te{constructor(){super(...arguments);E(this,xs);this.sort="profit";this.trouble="";E(this,ii,!1);E(this,jn);E(this,li);E(this,un,new Be(()=>Et(`/v1/leaderboard?sort=${this.sort}&limit=${Zb}`,m(this,ii)?0:5)));E(this,dn,new Be(()=>Ie(Rc)))}connectedCallback(){super.connectedCallback(),m(this,un).start(),I(this,li,setInterval(()=>document.hidden||m(this,un).start(),Xb))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,li))}willUpdate(){let e=k.session?.account;e!==m(this,jn)&&(I(this,jn,e),m(this,dn).value=void 0,e&&m(this,dn).start())}render(){return Rt("Leaderboard"),d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${ot("sort","Rank by",Qb,this.sort,e=>{this.sort=e,m(this,un).start()})}
          </div>
          <p class="soft">Profit counts when shares are sold or paid out, after fees.</p>
          ${m(this,un).show(({data:e})=>$(this,xs,Qh).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${m(this,jn)?m(this,dn).show(({name:e})=>$(this,xs,Zh).call(this,e),2):d`<p>Only traders who choose to appear are listed. <a href="/portfolio">Make a first deposit</a> to join them.</p>`}
      </section>
    </div>`}};ii=new WeakMap,jn=new WeakMap,li=new WeakMap,un=new WeakMap,dn=new WeakMap,xs=new WeakSet,Qh=function(e){if(!e.length)return d`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=k.session?.scopes.includes("operator");return d`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>Traded</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:o,profit:l,volume:a})=>{let{text:u,tone:f}=Ge(l),v=()=>$(this,xs,Dl).call(this,We("/v1/operator/leaderboard/remove",{name:o}));return d`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${o}</bdi></b> ${o===m(this,dn).value?.name?d`<span class="soft">(you)</span>`:""}
              ${s?d`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${f}>${u}</td>
            <td>${G(a)}</td>
          </tr>`})}
      </tbody>
    </table>`},Zh=function(e){let s=n=>{n.preventDefault(),$(this,xs,Dl).call(this,Mi(Rc,{name:this.querySelector("#name").value}))};return d`<p>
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
      ${e?d`<button @click=${()=>$(this,xs,Dl).call(this,Ks(Rc))}>Leave the leaderboard</button>`:""}`},Dl=async function(e){this.trouble="",await e.catch(s=>this.trouble=ks(Ye(s))),I(this,ii,!0),await Promise.all([m(this,un).start(),m(this,jn)&&m(this,dn).start()])},x([H()],eo.prototype,"sort",2),x([H()],eo.prototype,"trouble",2),eo=x([se("leaderboard-page")],eo);var ey=6e4,ty={1:"Today",7:"7 days",30:"30 days",365:"Year"},ci,Kn,ai=class extends te{constructor(){super(...arguments);this.days="7";E(this,ci);E(this,Kn,new Be(()=>Ie(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),m(this,Kn).start(),I(this,ci,setInterval(()=>m(this,Kn).start(),ey))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,ci))}render(){let e=s=>{this.days=s,m(this,Kn).start()};return d`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${ot("revenue-days","Period",ty,this.days,e)}
      </div>
      ${m(this,Kn).show(sy)}
    </section>`}};ci=new WeakMap,Kn=new WeakMap,x([H()],ai.prototype,"days",2),ai=x([se("operator-revenue")],ai);function sy({total:t,days:r,markets:e}){if(!r.length)return d`<p class="empty">Nothing was traded in this period.</p>`;let s=t.maker!==null,n=(a,u)=>d`<div>
      <dt>${a}</dt>
      <dd>${u}</dd>
    </div>`,o=e.map(({name:a,event_name:u,figures:f})=>[d`${a}${u===a?"":d`<small>${u}</small>`}`,f]),l=r.map(({day:a,figures:u})=>[a,u]);return d`<dl class="totals">
      ${n("Fees after rebates",Js(t.net))} ${n("Rebates",Js(t.rebates))}
      ${s?n("Market maker, realized",ef(t.maker)):""}
      ${n("Shares traded",Ee(t.shares))} ${n("Active users",Gs(t.users))}
    </dl>
    ${Xh("By day","Day (UTC)",l,s)} ${Xh("Top markets","Market",o,s)}`}var ef=t=>d`<span class=${Ge(t).tone}>${Ge(t).text}</span>`;function Xh(t,r,e,s){return d`<h3>${t}</h3>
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
                <td><b>${G(o.net)}</b></td>
                ${o.maker===null?"":d`<td>${ef(o.maker)}</td>`}
                <td>${Ee(o.shares)}</td>
                <td>${Gs(o.users)}</td>
                <td>${G(o.fees)}</td>
                <td>${G(o.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var ny=5e3,ry=1e3,oy={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},iy={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},so,no,Gn,ro,ze,Mc,tf,Ac,sf,Ll,nf,rf,to=class extends te{constructor(){super(...arguments);E(this,ze);this.trouble="";this.copied="";E(this,so);E(this,no,new Be(()=>Ie("/v1/operator")));E(this,Gn,new Be(ly));E(this,ro,()=>{$(this,ze,tf).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",m(this,ro)),m(this,ro).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,so)),removeEventListener("hashchange",m(this,ro))}render(){return Rt("Operator"),k.session?m(this,ze,Mc)?m(this,no).show(e=>$(this,ze,sf).call(this,e)):d`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`:d`<h1>Operator</h1>`}};so=new WeakMap,no=new WeakMap,Gn=new WeakMap,ro=new WeakMap,ze=new WeakSet,Mc=function(){return!!k.session?.scopes.includes("operator")},tf=async function(){await k.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(null,"",location.pathname),await We("/v1/operator/login",{token:e}).then(s=>k.enter(s)).catch(s=>this.trouble=Ye(s))),await $(this,ze,Ac).call(this)},Ac=async function(){clearTimeout(m(this,so)),m(this,ze,Mc)&&await Promise.all([m(this,no).start(),m(this,Gn).start()]),this.isConnected&&I(this,so,setTimeout(()=>$(this,ze,Ac).call(this),ny))},sf=function({is_up:e,nodes:s,batches:n,pauses:o,alerts:l,findings:a,challenge_seconds:u,...f}){let v=ay(m(this,Gn).value??[]),g=v.filter(({proposal:S})=>!S||S.disputed).length,y=s.filter(({node:S})=>S===null).length,R=[...a,...l??[]],N=g+y+o.length+R.length,_=!m(this,no).isKnown&&"This page is out of date."||!m(this,Gn).isKnown&&"The markets to decide are unknown."||!l&&"Alerts are not connected.",C=e?_||"Nothing needs you.":"",L=o.some(({what:S})=>S==="exchange"),M=S=>S===null?"\u2013":`${S.toFixed(1)} ms`,Y=(S,Z)=>d`<div>
        <dt>${S}</dt>
        <dd class="live">${Z}</dd>
      </div>`;return d`<h1>
        Trading is ${e?L?"paused":"up":"down"}.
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
                ${R.map(cy)} ${o.map(S=>$(this,ze,nf).call(this,S))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${v.length?d`<ul>
                ${v.map(S=>$(this,ze,rf).call(this,S,!!(S.challenge_seconds??u)))}
              </ul>`:d`<p class="empty">${m(this,Gn).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${s.map(S=>d`<tr>
                    <td><b>${S.node??S.address}</b></td>
                    <td>${S.role??d`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(S.behind??0)>ry?"down":""}>
                      ${S.behind===null?"\u2013":Gs(S.behind)}
                    </td>
                    <td class="far">${M(S.sync_ms)}</td>
                    <td class="far">${S.disk_free===null?"\u2013":Su(S.disk_free)}</td>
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
                    ${n.map(({number:S,signatures:Z,state:V,time:ie})=>d`<tr>
                          <td><b>${Gs(S)}</b></td>
                          <td>${iy[V]}</td>
                          <td>${Z}</td>
                          <td>${ns(ie)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:d`<p class="empty">${u===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${k.status?.history?d`<operator-revenue></operator-revenue>`:""}`},Ll=function(e,s){let n=async({currentTarget:l})=>{getSelection()?.selectAllChildren(l.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},o=window.isSecureContext?"Copied":"Selected";return d`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?o:s}</button>
    </p>`},nf=function(e){let{what:s,name:n,level:o,command:l}=e,a={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},u=_n(e);return d`<li class="alarm">
      <b class="down">▲ ${o==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${u&&`${u}: `}${a[s]} ${oy[o]} ${$(this,ze,Ll).call(this,l,"Copy, to end this")}
      </div>
    </li>`},rf=function({id:e,name:s,proposal:n,stake:o,...l},a){let u=n?"resolution decide":a?"resolution propose":"market resolve",f=n&&rs({...l,id:e,name:s,proposal:n,result:n.price}),v=n?n.disputed?d`<b class="down">▲ Disputed</b>`:d`<span>○ Proposed</span>`:d`<b>● No answer</b>`,g=_n({...l,name:s}),y=[l.closes_at&&`closed ${zt(l.closes_at)}`,f&&`proposed ${f}`,n?.final_at&&!n.disputed&&`final at ${zt(n.final_at)}, unless disputed`,Nc({...l,proposal:n})&&"this also decides the other answers of the event"],R=(_,C)=>$(this,ze,Ll).call(this,`quorumbook ${u} ${e} ${C}`,`Copy, if ${_} is right`),N=n&&!n.disputed;return d`<li class="alarm">
      ${v}
      <div>
        ${g&&`${g}: `}<a href="/events/${l.event}?market=${e}">${s}</a><br />
        <b>${G(o)} at stake</b><br />
        <small>${y.filter(Boolean).join(" \xB7 ")}</small>
        ${N?$(this,ze,Ll).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[R("YES",1),R("NO",0)]}
      </div>
    </li>`},x([H()],to.prototype,"trouble",2),x([H()],to.prototype,"copied",2),to=x([se("operator-page")],to);async function ly(){let t=[];for(let r="";r!==null;){let e=await Ie(`/v1/markets?state=closed&limit=500${r&&`&cursor=${r}`}`);t.push(...e.data),r=e.next_cursor}return t}var Nc=({event_kind:t,proposal:r})=>t!=="independent"&&Number(r?.price)===1;function ay(t){let r=new Map(t.filter(Nc).map(({event:e})=>[e,0]));for(let{event:e,open_interest:s}of t)r.has(e)&&r.set(e,Math.max(r.get(e),Number(s)));return t.filter(({event:e,proposal:s})=>s||!r.has(e)).map(e=>({...e,stake:Nc(e)?r.get(e.event):Number(e.open_interest)})).sort((e,s)=>s.stake-e.stake)}var cy=({name:t,severity:r,summary:e})=>d`<li class="alarm">
    ${r==="critical"?d`<b class="down">▲ Critical</b>`:d`<b>● Warning</b>`}
    <div>${e}<br /><small>${t}</small></div>
  </li>`;var uy=2e4,dy=3,di,Pc,ui=class extends te{constructor(){super(...arguments);E(this,di);this.payouts=[]}connectedCallback(){super.connectedCallback(),k.listeners.add(e=>{if(e.kind!=="payout")return;let s=e;this.payouts=[...this.payouts,s].slice(-dy),k.learn([s.market]).catch(()=>{}),setTimeout(()=>$(this,di,Pc).call(this,s),uy)})}render(){return d`<div class="notices" role="status">
      ${this.payouts.map(e=>{let s=k.markets.get(e.market);return d`<div class="panel">
          <p>
            <b
              >${Number(e.amount)?`${G(e.amount)} was paid into your cash`:"Your shares did not win"}</b
            >
            ${s?d`<a href="/events/${s.event}?market=${s.id}">${Oi(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>$(this,di,Pc).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};di=new WeakSet,Pc=function(e){this.payouts=this.payouts.filter(s=>s!==e)},x([H()],ui.prototype,"payouts",2),ui=x([se("payout-notices")],ui);var of=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],py=3,hy=2e3,fy=15e3;async function my(t,r,e){if(!(await mt()).available)await td(t,r,e);else if(ws()?.may_withdraw||await Nr())await We("/v1/withdrawals",{amount:e});else return!1;return!0}function gy(t){let{claimed_from:r,withdrawal_seconds:e}=k.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,o=`wallet ${Ds(k.session.address)}`;return r===null?`It can be paid to ${o} about ${n} later.`:t&&t<Number(r)?`Below ${G(r)}, you come back after about ${n} and have it paid to ${o}.`:`It arrives in ${o} by itself, about ${n} later.`}var Rs,Jn,oo,io,Ms,pi,hi,Qn,pn,lo,$e,Il,Oc,lf,Cc,Dc,af,cf,Wl,uf,df,pf,hf,Es=class extends te{constructor(){super(...arguments);E(this,$e);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";E(this,Rs);E(this,Jn,!1);E(this,oo,!1);E(this,io);E(this,Ms);E(this,pi);E(this,hi,0);E(this,Qn,[]);E(this,pn,[]);E(this,lo);E(this,Wl,async e=>{e.preventDefault();let[s,n]=[$t(),ft(this.amount)],{session:o,status:l}=k;if(!(!s||!n||!o?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{this.tab==="withdraw"?await my(s,o.address,Dt(n))&&(this.amount="",I(this,io,void 0),await $(this,$e,Dc).call(this),this.done=`${G(n-Number(m(this,Ms)?.fee??0))} will be paid out.`):(await Gi(s,Dt(n),a=>this.step=a),await $(this,$e,Oc).call(this),this.done=`${G(n)} is in your cash.`)}catch(a){this.trouble=jt(a)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),$(this,$e,Il).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,lo))}render(){let{session:e,status:s}=k;return!s||!e?.address?d`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`:s.vault?d`<section class="panel money" aria-label="Deposit and withdraw">
      ${Er("money","Direction",{deposit:"Deposit",withdraw:"Withdraw"},this.tab,n=>{this.tab=n,n==="withdraw"&&$(this,$e,Cc).call(this),this.trouble=this.done=""})}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">
        <form @submit=${m(this,Wl)}>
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
          ${this.tab==="deposit"?$(this,$e,af).call(this):$(this,$e,cf).call(this)}
          <p class="note" role="status">${this.trouble||this.done}</p>
        </form>
      </div>
      ${m(this,Jn)?d`<small>Your wallet is on another network. This exchange uses ${Du(s.vault.chain_id)}.</small>`:""}
      ${m(this,pi)&&vs()?.available===!1?d`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}.</p>`:""}
      ${m(this,oo)?d`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${$(this,$e,df).call(this)} ${$(this,$e,pf).call(this)} ${$(this,$e,uf).call(this)}
    </section>`:d`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`}};Rs=new WeakMap,Jn=new WeakMap,oo=new WeakMap,io=new WeakMap,Ms=new WeakMap,pi=new WeakMap,hi=new WeakMap,Qn=new WeakMap,pn=new WeakMap,lo=new WeakMap,$e=new WeakSet,Il=async function(){await Promise.all([$(this,$e,Oc).call(this),$(this,$e,Dc).call(this),$(this,$e,lf).call(this),m(this,Ms)??$(this,$e,Cc).call(this)]),clearTimeout(m(this,lo)),this.isConnected&&I(this,lo,setTimeout(()=>$(this,$e,Il).call(this),hy))},Oc=async function(){let[e,s]=[$t(),k.session?.address];if(!(!e||!s||!k.status?.vault)){try{I(this,Rs,await Qu(e,s)),I(this,Jn,m(this,Rs)===void 0)}catch{I(this,Rs,void 0),I(this,Jn,!1)}m(this,Jn)||(m(this,pi)??I(this,pi,await Ii(e,s).catch(()=>{}))),this.requestUpdate()}},lf=async function(){!k.session?.account||Date.now()<m(this,hi)||(I(this,hi,Date.now()+fy),await mt().catch(()=>{}))},Cc=async function(){!k.session?.account||!k.status?.vault||(I(this,Ms,await Ie("/v1/withdrawal-terms").catch(()=>m(this,Ms))),this.requestUpdate())},Dc=async function(){if(!k.session?.account||!k.status?.vault)return;let e=`${k.session.account} ${k.balances?.cash}`;if(!m(this,Qn).length&&!m(this,oo)&&e===m(this,io))return;let s=await Ie("/v1/withdrawals").catch(()=>{});I(this,Qn,s?.data??m(this,Qn)),this.tab==="withdraw"&&s?.paid[0]&&s.paid[0].id!==m(this,pn)[0]?.id&&(this.done=""),I(this,pn,s?.paid??m(this,pn)),I(this,oo,!s),I(this,io,e),this.requestUpdate()},af=function(){let e=k.session.address,s=ft(this.amount),n=s&&m(this,Rs)!==void 0&&s>m(this,Rs),o=$t()?n?"Your wallet holds less":s?`Deposit ${G(s)}`:"Enter an amount":"Open the wallet first";return d` <small
        >Wallet ${Ds(e)}${m(this,Rs)===void 0?"":` holds ${Ee(m(this,Rs))}`}</small
      >
      ${this.step?d`<ol class="steps">
              ${of.map((l,a)=>d`<li class=${a<this.step?"done":""} aria-current=${a===this.step?"step":Os}>${l}</li>`)}
            </ol>`:""}
      <button class="main" ?disabled=${this.works||!s||!!n||!$t()}>
        ${this.works?of[this.step]:o}
      </button>`},cf=function(){let e=Number(k.balances?.cash??0),[s,n]=[Number(m(this,Ms)?.minimum??0),Number(m(this,Ms)?.fee??0)],o=ft(this.amount)??0,l=o>=e&&!Number(k.balances?.locked),u=[[!o,"Enter an amount"],[o>e,"More than your cash"],[o<s&&!l,"Less than the minimum"],[o<=n,"Not more than the fee"],[!$t(),"Open the wallet first"]].find(([f])=>f)?.[1];return d` <small>
        You can withdraw up to ${G(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${Js(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${Dt(e)}. Your agents must have none.`:""}
        ${gy(Math.max(0,o-n))}
      </small>
      ${n?d`<p>The fee is ${Js(n)}.${u?"":d` You receive <b>${G(o-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!m(this,Ms)||!!u}>
        ${this.works?"Confirm in your wallet":u??`Withdraw ${G(o)}`}
      </button>`},Wl=new WeakMap,uf=function(){let[e,s]=[ws(),vs()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/wa,o=()=>{Qi(0).catch(l=>this.trouble=jt(l))};return d`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${G(e.budget)} ${n===1?"a day":`in ${Ee(n*24)} hours`}, until ${Ai(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${G(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${Io}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&d`<button @click=${o}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},df=function(){let e=m(this,Qn);return e.length?d`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],o=["In the next payout",s.payable_at?`Safety wait until ${xu(s.payable_at)}`:"Safety wait","Paid to your wallet"];return d`<p><b>${G(s.amount)}</b></p>
          <ol class="steps">
            ${o.map((l,a)=>d`<li class=${a<n?"done":""} aria-current=${a===n?"step":Os}>${l}</li>`)}
          </ol>
          ${s.automatic?d`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?d`<button class="main" ?disabled=${this.works||!$t()} @click=${()=>$(this,$e,hf).call(this,s)}>Have ${G(s.amount)} paid</button>`:""}`})}
    </div>`:""},pf=function(){return m(this,pn).length?d`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${m(this,pn).slice(0,py).map(({amount:e,transaction:s})=>d`<p>
              <b>${G(e)}</b> <small title=${s}>Transaction ${Ds(s)}</small>
            </p>`)}
    </div>`:""},hf=async function({id:e}){this.trouble=this.done="",this.works=!0,await ya($t(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=jt(s)),this.works=!1,await $(this,$e,Il).call(this)},x([H()],Es.prototype,"tab",2),x([H()],Es.prototype,"amount",2),x([H()],Es.prototype,"step",2),x([H()],Es.prototype,"works",2),x([H()],Es.prototype,"trouble",2),x([H()],Es.prototype,"done",2),Es=x([se("money-panel")],Es);var Lc=864e5,by={Day:Lc,Week:7*Lc,Month:30*Lc,All:1/0},yy={Day:"Day",Week:"Week",Month:"Month",All:"All"},Zn,Xn,ao,Vl,ff,fi=class extends te{constructor(){super(...arguments);E(this,Vl);this.range="All";E(this,Zn,[]);E(this,Xn,new Be(async()=>{let e=k.stream.now();return{now:e,...await Ie(`/v1/profit?from=${Math.max(0,e-by[this.range])}`)}}));E(this,ao,({kind:e})=>{if(e!=="fill"&&e!=="payout"||m(this,Zn).length>1)return;let s=()=>{m(this,Zn).shift(),m(this,Xn).start()};m(this,Zn).push(setTimeout(s,xo),setTimeout(s,5*xo))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,ao)),m(this,Xn).start(),m(this,ao).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,ao)),m(this,Zn).splice(0).forEach(clearTimeout)}render(){return d`<section class="panel profit" aria-label="Realized profit">
      ${m(this,Xn).show(e=>$(this,Vl,ff).call(this,e),2)}
    </section>`}};Zn=new WeakMap,Xn=new WeakMap,ao=new WeakMap,Vl=new WeakSet,ff=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),o=[],l=(f,v)=>o.push([Math.max(f,(o.at(-1)?.[0]??0)+1),v]);for(let[f,v]of e)o.length&&l(f-1,o.at(-1)[1]),l(f,Number(v)-n);let{text:a,tone:u}=Ge(o.at(-1)?.[1]??0);return o.length&&l(s,o.at(-1)[1]),d`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${u}>${a}</dd>
          </div>
        </dl>
        ${ot("profit-range","Time shown",yy,this.range,f=>{this.range=f,m(this,Xn).start()})}
      </div>
      ${e.length>1?d`<price-chart .scale=${yh} .lines=${[{name:"Profit",chosen:!0,points:o}]}></price-chart>`:d`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},x([H()],fi.prototype,"range",2),fi=x([se("profit-chart")],fi);var uo,hn,po,ho,fo,bi,Mt,Ic,mf,gf,Wc,bf,co=class extends te{constructor(){super(...arguments);E(this,Mt);this.tab="positions";this.trouble="";E(this,uo,new Set);E(this,hn,[]);E(this,po,null);E(this,ho,new Be(()=>$(this,Mt,Ic).call(this,null)));E(this,fo);E(this,bi,()=>{this.tab!=="history"||m(this,fo)||I(this,fo,setTimeout(()=>{I(this,fo,void 0),m(this,ho).start()},xo))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,bi))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,bi))}render(){Rt("Portfolio");let{session:e,balances:s,positions:n,orders:o}=k;if(e&&!e.address)return d`<h1>Portfolio</h1>
        <p class="empty">
          Connect a wallet to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            Connect wallet
          </button>
        </p>`;let l=[...n,...o,...m(this,hn)].flatMap(({market:L})=>L??[]);k.learn(l).catch(()=>{});let a=n.flatMap(vy),u=a.reduce((L,{held:M,now:Y,paid:S})=>L+M*(Y??S??0),0),f=a.reduce((L,{held:M,now:Y,paid:S})=>L+(Y!==null&&S!==null?M*(Y-S):0),0),v=a.some(({paid:L})=>L!==null),{text:g,tone:y}=Ge(f),[R,N,_]=[s?.cash,s?.locked,s?.withdrawing].map(Number),C=(L,M,Y="")=>d`<div>
        <dt>${L}</dt>
        <dd class=${Y}>${s||!e?.account?M:"\u2013"}</dd>
      </div>`;return d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?d`<small>Wallet ${Ds(e.address)} · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>k.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${C("All together",G((R||0)+(N||0)+(_||0)+u),"live")}
            ${C("Cash to trade with",G(R||0))} ${C("Set aside in orders",G(N||0))}
            ${v?C("Profit on your shares",g,`${y} live`):""}
          </dl>
          ${e?.account&&k.status?.history?d`<profit-chart></profit-chart>`:""}
          ${Er("portfolio","Portfolio",{positions:`Positions ${a.length||""}`,orders:`Open orders ${o.length||""}`,history:"History"},this.tab,L=>$(this,Mt,mf).call(this,L))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>wy(a),orders:()=>$(this,Mt,gf).call(this,o),history:()=>k.status?.history?m(this,ho).show(()=>$(this,Mt,bf).call(this)):d`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
        </section>
      </div>
      <money-panel></money-panel>
    </div>`}};uo=new WeakMap,hn=new WeakMap,po=new WeakMap,ho=new WeakMap,fo=new WeakMap,bi=new WeakMap,Mt=new WeakSet,Ic=async function(e){let{data:s,next_cursor:n}=await Ie(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return I(this,hn,e?[...m(this,hn),...s]:s),I(this,po,n),this.requestUpdate(),!0},mf=function(e){this.tab=e,e==="history"&&m(this,ho).start()},gf=function(e){return e.length?d`${this.trouble?d`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${e.length>1?d`<button @click=${()=>$(this,Mt,Wc).call(this,"",e)}>Cancel all</button>`:d`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${e.map(s=>d`<tr>
                <td>
                  ${s.side==="buy"?"Buy":"Sell"} ${gi(s.outcome,s.shares)} at
                  ${ht(s.price)} ${mi(s.market)}
                </td>
                <td class="far">${Ee(s.filled)} of ${Ee(s.shares)}</td>
                <td>
                  ${s.side==="buy"?G(Number(s.remaining)*Number(s.price)):`${Ee(s.remaining)} ${s.outcome.toUpperCase()}`}
                </td>
                <td>
                  <button
                    ?disabled=${m(this,uo).has(s.order_id)}
                    @click=${()=>$(this,Mt,Wc).call(this,`/${s.order_id}`,[s])}
                  >
                    Cancel
                  </button>
                </td>
              </tr>`)}
        </tbody>
      </table>`:d`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`},Wc=async function(e,s){this.trouble="";for(let{order_id:n}of s)m(this,uo).add(n);this.requestUpdate(),await Ks(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${Ye(n)}`);for(let{order_id:n}of s)m(this,uo).delete(n);this.requestUpdate()},bf=function(){return m(this,hn).length?d`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${m(this,hn).map(e=>d`<tr>
                <td>${ky(e)}<small>${ns(e.time)}</small></td>
                <td>${Ge(e.amount).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${m(this,po)?d`<p class="empty"><button @click=${()=>$(this,Mt,Ic).call(this,m(this,po))}>Show more</button></p>`:""}`:d`<p class="empty">Nothing yet. Every trade, payout, deposit and withdrawal is shown here.</p>`},x([H()],co.prototype,"tab",2),x([H()],co.prototype,"trouble",2),co=x([se("portfolio-page")],co);function vy(t){let r=k.markets.get(t.market),e=r&&k.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let o=(e&&Au(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:o?Number(o):null}})}function wy(t){return t.length?d`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:o})=>{let l=n!==null&&o!==null?Ge(s*(o-n)):void 0,a=k.markets.get(r),u=a&&k.fresh(a),f=u&&Ve(u),v=u&&!f&&xn(u,e),g=[f&&rs(u),n!==null&&`bought at ${Cs(n)}`,o!==null&&v&&`now ${Cs(o)}`,o!==null&&!v&&u?.last_price&&!u.result&&`last traded at ${Cs(o)}`,u&&!f&&!v&&"nobody buys at the moment"];return d`<tr>
          <td>${gi(e,s)} ${mi(r)}<small>${g.filter(Boolean).join(", ")}</small></td>
          <td class="far">${G(s)}</td>
          <td>
            <b class="live">${o===null?"\u2013":G(s*o)}</b
            >${l&&d`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${f?"":d`<a class="button" href=${`/events/${a?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:d`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var gi=(t,r)=>d`<b class=${t}>${Ee(r)} ${t.toUpperCase()}</b>`;function mi(t){let r=t?k.markets.get(t):void 0;return r?d`<a href="/events/${r.event}?market=${r.id}">${r.name}</a>
    <small>${_n(r)}</small>`:""}var $y={deposit:"Deposit",fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function ky({kind:t,side:r,outcome:e,shares:s,price:n,market:o,amount:l}){return t==="withdrawal"?Number(l)>0?"Withdrawal came back":k.session?.address?`Withdrawal to ${Ds(k.session.address)}`:"Withdrawal":t==="redeem"?d`${Ty(n,s,l)} ${mi(o)}`:t==="fill"&&e&&s&&n?d`${r==="buy"?"Bought":"Sold"} ${gi(e,s)} at ${ht(n)} ${mi(o)}`:d`${$y[t]??(Number(l)<0?"Paid":"Received")} ${mi(o)}`}function Ty(t,r,e){let s={1:"yes",0:"no"}[t];return!s||!r?t?`Paid out at ${ht(t)} for YES`:"Paid out":Number(e)?d`Paid out ${gi(s,e)}`:d`Lost ${gi(s==="yes"?"no":"yes",r)}`}var Hl=document.documentElement;localStorage.theme&&(Hl.dataset.theme=localStorage.theme);function Sy(){Hl.dataset.theme=localStorage.theme=Aa()?"light":"dark",Rn()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",Qs);var fn,yf,vf,wf,Ul=class extends te{constructor(){super(...arguments);E(this,fn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",wd),this.addEventListener("connect",()=>this.querySelector("connect-dialog")?.open()),addEventListener("popstate",Rn),k.start().catch(()=>setTimeout(()=>location.reload(),3e3))}render(){let[e="events"]=Na(),s=k.session?.scopes.includes("operator"),n=(o,l,a)=>d`<a href=${l} aria-current=${a?"page":Os}>${o}</a>`;return d` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${dt.name}, all events">${bd()}<span>${dt.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${k.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":d`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
        </nav>
        ${$(this,fn,yf).call(this)} ${$(this,fn,vf).call(this)}
        <button class="theme" aria-label="Change theme" @click=${Sy}></button>
      </header>
      <main id="main" tabindex="-1"><access-notice></access-notice>${$(this,fn,wf).call(this,e)}</main>
      ${yd()}
      <connect-dialog></connect-dialog>
      <payout-notices></payout-notices>`}};fn=new WeakSet,yf=function(){let{state:e,heard:s}=k.stream;e==="live"?delete Hl.dataset.connection:Hl.dataset.connection=e;let o={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Date.now()-s)/1e3)} s old`}[e];return d`<span class="connection" role="status">${o}</span>`},vf=function(){let{session:e,balances:s}=k;return e?e.scopes.includes("operator")?d`<button class="plain link" @click=${()=>k.leave()}>Log out</button>`:e.address?d`<a class="cash" href="/portfolio"
      >${s?d`Cash <b>${G(s.cash)}</b>`:Ds(e.address)}</a
    >`:d`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`:""},wf=function(e){let[,s]=Na();return e==="events"&&s?d`<event-page .slug=${s}></event-page>`:e==="series"&&s?d`<event-page follows .slug=${s}></event-page>`:e==="leaderboard"?d`<leaderboard-page></leaderboard-page>`:e==="portfolio"?d`<portfolio-page></portfolio-page>`:e==="agents"?d`<agents-page></agents-page>`:e==="operator"?d`<operator-page></operator-page>`:e==="events"?d`<event-list></event-list>`:(Rt("Not found"),d`<h1>There is no such page</h1>
      <p><button @click=${()=>Pn("/")}>All events</button></p>`)},Ul=x([se("quorumbook-page")],Ul);export{Ul as Page};

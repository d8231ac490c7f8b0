import{$ as Uu,A as F,Aa as Ju,B as Ds,Ba as Sr,C as Du,Ca as Qu,D as Xs,Da as Zu,E as Ze,Ea as Vo,F as Iu,Fa as Xu,G as ge,Ga as ed,H as $a,Ha as kt,I as ze,Ia as Wo,J as ka,Ja as Uo,K as Is,Ka as Sa,L as kr,La as td,M as ns,Ma as sd,N as gt,Na as Ki,O as Ta,Oa as zt,P as Co,Q as rs,R as Hi,S as Bt,T as Vu,U as Tr,V as Wu,W as _r,X as Vs,Y as he,Z as Lo,_ as An,a as x,aa as Hu,b as f,ba as Yi,c as E,ca as Fi,d as D,da as qi,e as $,ea as Bi,f as Eu,fa as _a,g as Mu,ga as Do,h as Ru,ha as Yu,i as d,ia as Nn,j as Vi,ja as ys,k as Au,ka as Ie,l as Ls,la as Fu,m as Nu,ma as zi,n as Pu,na as os,o as Oo,oa as qu,p as Ou,pa as ji,q as Cu,qa as Pn,r as We,ra as ws,s as Mt,sa as Bu,t as Lu,ta as ee,u as Ue,ua as Io,v as Wi,va as zu,w as Zs,wa as k,x as Fe,xa as ju,y as Rn,ya as Ku,z as Ui,za as Gu}from"./chunk-XFCE2H46.js";var te=t=>(r,e)=>{e!==void 0?e.addInitializer(()=>{customElements.define(t,r)}):customElements.define(t,r)};var mf={attribute:!0,type:String,converter:Mu,reflect:!1,hasChanged:Ru},ff=(t=mf,r,e)=>{let{kind:s,metadata:n}=e,o=globalThis.litPropertyMetadata.get(n);if(o===void 0&&globalThis.litPropertyMetadata.set(n,o=new Map),s==="setter"&&((t=Object.create(t)).wrapped=!0),o.set(e.name,t),s==="accessor"){let{name:i}=e;return{set(a){let u=r.get.call(this);r.set.call(this,a),this.requestUpdate(i,u,t,!0,a)},init(a){return a!==void 0&&this.C(i,void 0,t,a),a}}}if(s==="setter"){let{name:i}=e;return function(a){let u=this[i];r.call(this,a),this.requestUpdate(i,u,t,!0,a)}}throw Error("Unsupported decorator location: "+s)};function xe(t){return(r,e)=>typeof e=="object"?ff(t,r,e):((s,n,o)=>{let i=n.hasOwnProperty(o);return n.constructor.createProperty(o,s),i?Object.getOwnPropertyDescriptor(n,o):void 0})(t,r,e)}function W(t){return xe({...t,state:!0,attribute:!1})}var xr=t=>d`<div class="bars" role="status" aria-label="Loading">
    ${Array.from({length:t},()=>d`<span></span>`)}
  </div>`,qe=class{constructor(r){this.load=r}#e="";#s=!1;#t=0;get isKnown(){return this.value!==void 0&&!this.#s}async start(){let r=++this.#t;this.#e="";try{let e=await this.load();r===this.#t&&(this.value=e)}catch(e){r===this.#t&&(this.#e=Fe(e))}r===this.#t&&(this.#s=!!this.#e),ws()}show(r,e=5){return this.#e?d`<div class="empty" role="alert">
        <p>This did not load. Your money and orders are safe.</p>
        <small>${this.#e}</small>
        <p><button type="button" @click=${()=>this.start()}>Try again</button></p>
      </div>`:this.value!==void 0?r(this.value):xr(e)}};var Rr="terms_not_accepted",xa={country_blocked:"You can\u2019t buy or deposit from your location.",country_unknown:"We can\u2019t tell where you are, so you can\u2019t buy or deposit. A VPN or Tor can cause this.",network_blocked:"You can\u2019t buy or deposit from this network.",wallet_blocked:"You can\u2019t buy or deposit with this wallet."},Zi=t=>t in xa,Er,Ho=class extends ee{constructor(){super(...arguments);this.code="";E(this,Er)}updated(){let e=k.session?.address;e!==f(this,Er)&&(D(this,Er,e),We("/v1/access").then(({code:s})=>e===f(this,Er)&&(this.code=s),()=>{}))}render(){return Zi(this.code)?d`<p class="restriction" role="status">
      <b>${xa[this.code]}</b> You can still cancel orders, sell your shares and withdraw your cash.
    </p>`:Ls}};Er=new WeakMap,x([W()],Ho.prototype,"code",2),Ho=x([te("access-notice")],Ho);var Yo,Mr,Fo,Ji,Qi,nd,On=class extends ee{constructor(){super(...arguments);E(this,Qi);this.waits=!1;this.trouble="";this.closed=()=>{};E(this,Yo,!1);E(this,Mr,new qe(()=>We("/v1/terms")));E(this,Fo,()=>this.querySelector("dialog").close());E(this,Ji,()=>{this.remove(),this.closed(f(this,Yo))})}firstUpdated(){this.querySelector("dialog").showModal(),f(this,Mr).start()}render(){return d`<dialog class="panel terms" aria-labelledby="terms" @close=${f(this,Ji)}>
      <div class="bar">
        <h2 id="terms">Terms of use</h2>
        <button class="close" aria-label="Close" @click=${f(this,Fo)}>✕</button>
      </div>
      ${f(this,Mr).show(({version:e,text:s})=>d`<p class="soft">Version ${e}. You need to accept them before you buy or deposit.</p>
            <div class="text" role="region" aria-label="Text of the terms" tabindex="0" .textContent=${s}></div>
            <button class="main" ?disabled=${this.waits} @click=${()=>$(this,Qi,nd).call(this,e)}>
              I accept the terms
            </button>`)}
      <p class="soft" role="alert">${this.trouble}</p>
    </dialog>`}};Yo=new WeakMap,Mr=new WeakMap,Fo=new WeakMap,Ji=new WeakMap,Qi=new WeakSet,nd=async function(e){this.waits=!0;try{await Ue("/v1/terms",{version:e}),D(this,Yo,!0),f(this,Fo).call(this)}catch(s){let n=s instanceof Oo&&s.code==="terms_changed";this.trouble=n?"The terms have just changed. Please read them again.":Fe(s),n&&await f(this,Mr).start()}this.waits=!1},x([W()],On.prototype,"waits",2),x([W()],On.prototype,"trouble",2),On=x([te("terms-dialog")],On);var Ea=()=>new Promise(t=>{let r=new On;r.closed=t,document.body.append(r)});async function Xi(t){try{return await t()}catch(r){if(!(r instanceof Oo))throw r;if(Zi(r.code))throw new Error(xa[r.code]);if(r.code!==Rr)throw r;if(!await Ea())throw new Error("You have not accepted the terms. No money was moved.");return t()}}var rd={ATTRIBUTE:1,CHILD:2,PROPERTY:3,BOOLEAN_ATTRIBUTE:4,EVENT:5,ELEMENT:6},el=t=>(...r)=>({_$litDirective$:t,values:r}),Ar=class{constructor(r){}get _$AU(){return this._$AM._$AU}_$AT(r,e,s){this._$Ct=r,this._$AM=e,this._$Ci=s}_$AS(r,e){return this.update(r,e)}update(r,e){return this.render(...e)}};var{I:gf}=Nu,od=t=>t;var id=()=>document.createComment(""),Nr=(t,r,e)=>{let s=t._$AA.parentNode,n=r===void 0?t._$AB:r._$AA;if(e===void 0){let o=s.insertBefore(id(),n),i=s.insertBefore(id(),n);e=new gf(o,i,t,t.options)}else{let o=e._$AB.nextSibling,i=e._$AM,a=i!==t;if(a){let u;e._$AQ?.(t),e._$AM=t,e._$AP!==void 0&&(u=t._$AU)!==i._$AU&&e._$AP(u)}if(o!==n||a){let u=e._$AA;for(;u!==o;){let m=od(u).nextSibling;od(s).insertBefore(u,n),u=m}}}return e},en=(t,r,e=t)=>(t._$AI(r,e),t),bf={},tl=(t,r=bf)=>t._$AH=r,ld=t=>t._$AH,sl=t=>{t._$AR(),t._$AA.remove()};var nl=el(class extends Ar{constructor(){super(...arguments),this.key=Ls}render(t,r){return this.key=t,r}update(t,[r,e]){return r!==this.key&&(tl(t),this.key=r),e}});var ad=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},rl=el(class extends Ar{constructor(t){if(super(t),t.type!==rd.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],o=[],i=0;for(let a of t)n[i]=s?s(a,i):i,o[i]=e(a,i),i++;return{values:o,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=ld(t),{values:o,keys:i}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=i,o;let a=this.ut??=[],u=[],m,v,g=0,w=n.length-1,R=0,_=o.length-1;for(;g<=w&&R<=_;)if(n[g]===null)g++;else if(n[w]===null)w--;else if(a[g]===i[R])u[R]=en(n[g],o[R]),g++,R++;else if(a[w]===i[_])u[_]=en(n[w],o[_]),w--,_--;else if(a[g]===i[_])u[_]=en(n[g],o[_]),Nr(t,u[_+1],n[g]),g++,_--;else if(a[w]===i[R])u[R]=en(n[w],o[R]),Nr(t,n[g],n[w]),w--,R++;else if(m===void 0&&(m=ad(i,R,_),v=ad(a,g,w)),m.has(a[g]))if(m.has(a[w])){let S=v.get(i[R]),V=S!==void 0?n[S]:null;if(V===null){let q=Nr(t,n[g]);en(q,o[R]),u[R]=q}else u[R]=en(V,o[R]),Nr(t,n[g],V),n[S]=null;R++}else sl(n[w]),w--;else sl(n[g]),g++;for(;R<=_;){let S=Nr(t,u[_+1]);en(S,o[R]),u[R++]=S}for(;g<=w;){let S=n[g++];S!==null&&sl(S)}return this.ut=i,tl(t,u),Au}});var ol=()=>new Promise(t=>setTimeout(t,1e3));async function vf(t,r){for(;;){let e=await t.request({method:"eth_getTransactionReceipt",params:[r]}).catch(()=>null);if(e)return Number(e.status)===1;await ol()}}async function Ma(t,r,e,s){let n=await Ue(r,e);await Ra(t,n.chain_id,n.transactions,s)}async function Ra(t,r,e,s){let[n,o]=[k.session.address,Ku(r)];for(let[i,{to:a,data:u}]of e.entries()){await Sr(t,n,r);let m=await t.request({method:"eth_sendTransaction",params:[{from:n,to:a,data:u,chainId:o}]});if(i===e.length-1&&s?.(),!await vf(t,m))throw new Error("The network refused the transaction. Your money is still in your wallet.")}}async function il(t,r,e){e(1);let s=k.session?.account?k.next("deposited"):void 0;if(await Xi(()=>Ma(t,"/v1/deposits/prepare",{amount:r},()=>e(2))),e(3),s)await s;else for(;!(await k.loadSession()).account;)await ol()}var yf="0x70a08231";async function cd(t,r){let{chain_id:e,usdc:s}=k.status.vault;if(!await Ju(t,e))return;if(!s)throw new Error("The address of USDC is not known.");let n=yf+r.slice(2).toLowerCase().padStart(64,"0"),o=await t.request({method:"eth_call",params:[{to:s,data:n},"latest"]});return Number(BigInt(o))/1e6}var dd="quorumbook",pd=()=>{globalThis.indexedDB?.deleteDatabase(dd)},ud=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(dd,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let o=r(n.result.transaction("keys",t).objectStore("keys"));o.onsuccess=()=>e(o.result),o.onerror=()=>s(o.error)}});async function wf(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await ud("readonly",i=>i.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let i=e;await ud("readwrite",a=>a.put(i,r))}let s=Sa(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await We("/v1/withdrawal-keys");if(!n.some(i=>i.public_key===s&&(i.expires_at??1/0)>Date.now())){await Sr(t,r,k.status.vault.chain_id);let i=await Ue("/v1/withdrawal-keys/prepare",{public_key:s}),a=JSON.stringify(i.typed_data),u=await t.request({method:"eth_signTypedData_v4",params:[r,a]});await Ue("/v1/withdrawal-keys",{registration:i.registration,signature:u})}return{key:e.privateKey,publicKey:s}}async function hd(t,r,e){let{key:s,publicKey:n}=await wf(t,r),{id:o,challenge:i}=await Ue("/v1/withdrawals/prepare",{amount:e,public_key:n}),a=td(i),u=Sa(new Uint8Array(await crypto.subtle.sign("Ed25519",s,a)));await Ue("/v1/withdrawals",{id:o,signature:u})}var qo={budget:500,days:90},Aa=864e5,$f=3e4,kf=36e5,ll,Tf=0,jt=()=>ll?.account===k.session?.account?ll?.value:void 0,$s=()=>jt()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Date.now());async function ct(){let t=k.session.account,r=++Tf,e=await We("/v1/approvals");return r>(ll?.request??0)&&(ll={account:t,value:e,request:r}),e.available&&pd(),Pn(),e}async function Bo(t,r,e){let s=k.session.address,n=await Ue("/v1/approvals/prepare",r),{approval:o,chain_id:i,transaction:a}=n;i&&await Sr(t,s,i);let u;i&&a&&await Ki(t,s)?await Ra(t,i,[a],e):u=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let m=Date.now()+(u?$f:kf);for(;;)try{let v=await Ue("/v1/approvals",{approval:o,signature:u});return await ct(),v}catch(v){if(!(v instanceof Oo)||v.status==="rejected"||Date.now()>m)throw v;await ol()}}var Na=(t,r)=>({budget:t.toFixed(2),expires_at:Date.now()+Math.round(r*Aa)});async function al(t){await Zs(`/v1/approvals/${t}`),await ct()}var _f=36e5,Pa="agent-name",is=t=>t.state!=="ended",ks=()=>jt()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(is(r))-Number(is(t))||r.expires_at-t.expires_at),Cn=t=>t.keys[0]?.label||is(t)&&localStorage.getItem(Pa)||`Agent ${t.slot}`;async function cl(t,r){let{slot:e}=t,s=await Ue("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});localStorage.removeItem(Pa);for(let{id:n}of t.keys)await Zs(`/v1/api-keys/${n}`);return await ct().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function md(t,{name:r,amount:e,hours:s,budget:n},o,i){let a=o&&await cl(o,r);o||localStorage.setItem(Pa,r);let u=()=>({slot:o?.slot??"new",deposit:ns(e),budget:ns(n),expires_at:Date.now()+Math.round(s*_f)}),m=await Xi(()=>Bo(t,u(),i));return a&&m.account===o.account?a:cl(m,r)}var Sf=5,fd=24*366,xf=64,tn,Oa,Ca,ul,ls=class extends ee{constructor(){super(...arguments);E(this,tn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";E(this,ul,async e=>{e.preventDefault();let s=$(this,tn,Ca).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=ks()?.find(a=>a.slot===this.ended?.slot),o=()=>{this.waits="The network confirms, as for a deposit"},i=await md(kt(),s,n,o);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:i}))}catch(n){await ct().catch(()=>{});let i=ks()?.some(a=>is(a)&&Cn(a)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=zt(n)+i}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?Cn(this.ended):"")}render(){let e=$(this,tn,Ca).call(this),s=(n,o,i)=>d`<div>
        <label for="agent-${n}"><b>${o}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${xf}
          autocomplete="off"
          .value=${n==="budget"?f(this,tn,Oa):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:a})=>this[n]=a.value}
        />
        <small id="agent-${n}-hint">${i}</small>
      </div>`;return d`<form class="panel money" aria-labelledby="agent-form" @submit=${f(this,ul)}>
      <h2 id="agent-form">${this.ended?`Start ${Cn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount","Amount in USDC","Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget","Budget in USDC a day","The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${F(e.amount)}`)}
        </button>
        ${this.ended?d`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};tn=new WeakSet,Oa=function(){let e=gt(this.amount);return this.budget??(e?Rn(Sf*e):"")},Ca=function(){let[e,s,n,o]=[this.name.trim(),gt(this.amount),gt(this.hours),gt(f(this,tn,Oa))];return kt()?e?/^\d+$/.test(e)?"Use a letter in the name":ks()?.some(i=>is(i)&&Cn(i)===e)?"An agent has this name":s?s>Number(k.balances?.cash??1/0)?"Not enough cash":!n||n>fd?`Enter up to ${fd} hours`:o?{name:e,amount:s,hours:n,budget:o}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},ul=new WeakMap,x([xe({attribute:!1})],ls.prototype,"ended",2),x([W()],ls.prototype,"name",2),x([W()],ls.prototype,"amount",2),x([W()],ls.prototype,"hours",2),x([W()],ls.prototype,"budget",2),x([W()],ls.prototype,"waits",2),x([W()],ls.prototype,"trouble",2),ls=x([te("agent-form")],ls);function Pr(t,r,e,s,n){let o=Object.keys(e);return d`<div class="choice" role="tablist" aria-label=${r} @keydown=${a=>{let u={ArrowRight:1,ArrowLeft:o.length-1}[a.key];if(!u)return;let m=(o.indexOf(s)+u)%o.length;n(o[m]),a.currentTarget.children[m].focus()}}>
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
  </div>`}function ut(t,r,e,s,n){return d`<fieldset class="choice">
    <legend class="hidden">${r}</legend>
    ${Object.entries(e).map(([o,i])=>d`<label
          ><input
            type="radio"
            name=${t}
            value=${o}
            .checked=${o===s}
            @change=${()=>n(o)}
          />${i}</label
        >`)}
  </fieldset>`}var gd=["-P","-m","quorumbook.client.agent"],Ef={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},Mf={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},bd=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Or,vd,yd,Ts=class extends ee{constructor(){super(...arguments);E(this,Or);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=$(this,Or,vd).call(this),s=(o,i,a)=>d`<label class="option"
        ><input type="checkbox" .checked=${this[o]} @change=${()=>this[o]=!this[o]} /><span
          ><b>${i}</b><br /><small>${a}</small></span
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
      <div class="scroll">${Pr("client","Client",Ef,this.client,o=>this.client=o)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Mf[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>$(this,Or,yd).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Or=new WeakSet,vd=function(){let e=this.python.trim()||"python3",s=[...gd,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},o={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:o},null,2):this.client==="shell"?Object.entries(n).map(([i,a])=>`export ${i}=${bd(a)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:o}}),"END",`openclaw skills install "$(${bd(e)} ${gd.join(" ")} --skill)" --force`].join(`
`)},yd=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},x([xe({attribute:!1})],Ts.prototype,"made",2),x([W()],Ts.prototype,"client",2),x([W()],Ts.prototype,"python",2),x([W()],Ts.prototype,"realMoney",2),x([W()],Ts.prototype,"confirms",2),x([W()],Ts.prototype,"copied",2),Ts=x([te("agent-setup")],Ts);var sn=.01,wd=.02,La=1e-9,$d=(t,r)=>Math.abs(t/r-Math.round(t/r))<1e-6;function Cr({fee:t},r,e=Math.max(t.taker_bps,t.maker_bps)){return e/1e4*r*(t.shape==="price_times_complement"?1-r:1)}function kd({market:t,outcome:r,side:e,kind:s}){let n=e==="buy",o=(n?_a:Do)(t,r),i=(n?Do:_a)(t,r),a=Number(t.tick);if(s==="limit")return i?ze(i):o?ze(o):"";if(!o)return"";let u=Number(o)+(n?wd:-wd);return ze(Math.min(1-a,Math.max(a,u)))}function Da({market:t,price:r},e){let s=Number(t.tick),n=(Ta(r)??.5)+e*Math.max(s,.01);return ze(Math.min(1-s,Math.max(s,n)))}function dl({market:t,outcome:r,side:e,kind:s,unit:n,...o}){let i=gt(o.amount),a=Ta(o.price);if(i===void 0&&o.amount.trim())return`Write the amount like ${Ui(1234.5,2)}`;if(!i)return"Enter an amount";if(a===void 0)return o.price.trim()?`Write the price like ${ze(.62)}`:"Set a price";let u=Number(t.tick);if(a<u||a>1-u+La)return`Prices go from ${ze(u)} to ${ze(1-u)}`;if(!$d(a,u))return`Prices go in steps of ${ze(u)}`;let m={market:t.id,side:e,outcome:r,price:ns(a),time_in_force:s==="market"?"ioc":"gtc"};if(n==="money"&&s==="market"&&e==="buy")return{...m,spend:ns(i)};let v=n==="shares"?i:Math.floor(i/(a+Cr(t,a))/sn+La)*sn;return $d(v,sn)?v+La<Number(t.least_shares)?`Trade ${ge(t.least_shares)} shares or more`:{...m,shares:ns(v)}:"Shares have two decimals"}var Rf=.02;function Td(t,r,e){let s=Number(r.price),[n,o]=[Number(e.filled),Number(e.rests)],i=o*Cr(t,s,t.fee.maker_bps),a=Number(e.cost)+o*s,u=Number(e.fee)+i;return{count:n+o,average:a/(n+o)||0,fee:u,total:r.side==="buy"?a+u:a-u}}function _d(t,r,e={count:0,average:0,fee:0,total:0},s){let{count:n,total:o}=e,i=u=>{let{text:m,tone:v}=Ze(u);return d`<span class=${v}>${m}</span>`};return[[t==="buy"?"You get":"You sell",`${ge(n)} shares`],["Average price",Is(e.average)],["Fee",Xs(e.fee)],[t==="buy"?"You pay":"You receive",F(o)],...t==="buy"?[[`If ${r}, you get`,d`${F(n)} ${i(n-o)}`],["If not",d`${F(0)} ${i(-o)}`]]:s?[["You paid for them",F(Number(s)*n)],["Profit",i(o-Number(s)*n)]]:[]].map(([u,m])=>d`<div>
        <dt>${u}</dt>
        <dd>${m}</dd>
      </div>`)}function Sd(t,r,e){let[s,n]=[he(e,t.outcome),ze(t.price)],o=t.time_in_force==="gtc",i=Number(t.shares??0)-Number(r.filled);if(Number(r.filled)){let a=r.average_price&&r.total?`At ${Is(r.average_price)} on average: ${F(r.total)} with the fee.`:"The price follows in your history.",u=`${t.side==="buy"?"Bought":"Sold"} ${ge(r.filled)}`,m=Number(t.price)+Cr(e,Number(t.price)),v=Number(t.spend??0)-Number(r.total??Number(r.filled)*m);if(i<sn/2&&v<Rf)return{title:`\u2713 ${u} ${s}`,text:a};let g=t.spend?`${r.total?`${F(v)} of your ${F(t.spend)}`:"The rest"} was not spent`:`The other ${ge(i)} were not traded`;return{title:`\u25D0 Partly filled: ${u.toLowerCase()} ${t.shares?`of ${ge(t.shares)} `:""}${s}`,text:`${a} ${o?`The other ${ge(i)} wait in the book.`:`${g}: nobody offers more at ${n} or better.`}`}}return o?{title:"\u2713 Your order is in the book",text:`${t.side==="buy"?"Buy":"Sell"} ${ge(i)} ${s} at ${n}. It fills when somebody takes it.`}:{title:"\u2715 Not filled: the price moved",text:`Nobody offers ${n} or better any more. Nothing was traded and no money moved.`,next:"Change the order"}}var _s=t=>t&&`${t[0].toUpperCase()}${t.slice(1)}${/[.!?]$/.test(t)?"":"."}`;var Ed={name:"Quorumbook"},xd=document.querySelector("meta[name=site]")?.content,mt=xd?JSON.parse(xd):Ed,Md=mt.name!==Ed.name,Ia=document.documentElement;for(let[t,r]of Object.entries(mt.colors??{}))Ia.style.setProperty(t,r);var Va=()=>Ia.dataset.theme?Ia.dataset.theme==="dark":matchMedia("(prefers-color-scheme: dark)").matches,Rd=()=>mt.logo?d`<img src=${Va()&&mt.dark_logo||mt.logo} alt="" />`:d`<svg viewBox="0 0 24 24" aria-hidden="true">
        <path d="M2 3h9v5H2zM5 10h6v4H5zM8 16h3v5H8zM13 3h3v5h-3zM13 10h6v4h-6zM13 16h9v5h-9z" />
      </svg>`;function Ad(){let t=(mt.links??[]).map(([r,e])=>d`<a href=${e} target="_blank" rel="noreferrer">${r}</a>`);return t.length?d`<footer class="bottom"><b>${mt.name}</b>${t}</footer>`:""}var Wa=()=>location.pathname.split("/").filter(Boolean).map(decodeURIComponent),je=t=>new URLSearchParams(location.search).get(t)??"";function Nd(t,r,e={}){let s=new URLSearchParams(Object.entries(e).map(([n,o])=>[n,String(o)])).toString();return`/${t}/${encodeURIComponent(r)}${s&&`?${s}`}`}var pl=(t,r)=>Nd("events",t,r),hl=(t,r)=>Nd("series",t,r);function Ln(t,r=!1){history[r?"replaceState":"pushState"](null,"",t),dispatchEvent(new Event("routed")),Pn()}var Rt=(t="")=>{document.title=t?`${t} \xB7 ${mt.name}`:mt.name},Af=/^\/(docs|v1)\b/;function Pd(t){let r=t.target.closest("a"),e=t.button||t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||t.defaultPrevented;!r||e||r.target||r.origin!==location.origin||Af.test(r.pathname)||r.hash&&r.pathname===location.pathname||(t.preventDefault(),Ln(r.pathname+r.search),scrollTo(0,0),document.querySelector("main")?.focus())}var Nf=3e3,Pf={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Dn,Lr,Dr,dt,Ua,Od,Cd,Ld,Dd,Id,Ha,Ws=class extends ee{constructor(){super(...arguments);E(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";E(this,Dn,new Map);E(this,Lr);E(this,Dr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Dr))}willUpdate(){Rt("Agents"),k.session?.account!==f(this,Lr)&&(D(this,Lr,k.session?.account),this.made=this.ended=void 0,f(this,Dn).clear(),$(this,dt,Ua).call(this))}render(){return d`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${$(this,dt,Od).call(this)}`}};Dn=new WeakMap,Lr=new WeakMap,Dr=new WeakMap,dt=new WeakSet,Ua=async function(){if(f(this,Lr)){try{await ct();for(let e of ks()??[])!is(e)&&f(this,Dn).has(e.slot)||f(this,Dn).set(e.slot,(await We(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${_s(Fe(e))}`}this.requestUpdate(),clearTimeout(f(this,Dr)),this.isConnected&&D(this,Dr,setTimeout(()=>$(this,dt,Ua).call(this),Nf))}},Od=function(){let[{session:e},s,{made:n}]=[k,ks(),this],o=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?d`<p class="empty">
        <button class="main" @click=${o}>Connect a wallet to create an agent</button>
      </p>`:e&&!e.account?d`<p class="empty"><a href="/portfolio">Deposit cash</a> first. An agent gets a part of it.</p>`:s?jt().available?d`<div class="split agents">
      <div>
        ${n&&nl(n,d`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":d`<p class="panel empty">You have no agents yet.</p>`}
        ${rl(s,i=>i.slot,i=>$(this,dt,Cd).call(this,i))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:i})=>[this.made,this.ended]=[i,void 0]}
      ></agent-form>
    </div>`:d`<p class="empty">This exchange does not offer agents yet.</p>`:xr(4)},Cd=function(e){let{slot:s,subaccount:n}=e,[o,i,a]=[Cn(e),Ze(n.result),is(e)],u=(m,v,g="")=>d`<div>
        <dt>${m}</dt>
        <dd class=${g}>${v}</dd>
      </div>`;return d`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${o}</h2>
          <small>${a?`Runs until ${Bt(e.expires_at)}`:"Ended"} · got ${F(n.deposited)}</small>
        </div>
        <div class="actions">${$(this,dt,Ld).call(this,e,o)}</div>
      </div>
      <dl class="totals">
        ${u("Result",i.text,i.tone)}
        ${a?u("Cash",F(n.cash)):u("Returned to you",F(n.returned))}
        ${u("In shares",F(n.positions_value))}
        ${a?u("Budget left",F(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?d`<p>Nobody else bids for ${ge(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${$(this,dt,Dd).call(this,e)} ${$(this,dt,Id).call(this,f(this,Dn).get(s))}
      ${this.trouble.slot===s?d`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},Ld=function(e,s){let{slot:n}=e,o=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},i=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await cl(e,s))},a=async()=>{await al(n),this.made?.slot===n&&(this.made=void 0)};return is(e)?d`<button ?disabled=${this.busy===n} @click=${()=>$(this,dt,Ha).call(this,n,i)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>$(this,dt,Ha).call(this,n,a)}>Stop</button>`:d`<button @click=${o}>Start again</button>`},Dd=function(e){return e.state==="other_broker"?d`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:is(e)?e.keys.length?"":d`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?d`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},Id=function(e){return e?e.length?d`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:o,message:i})=>d`<li>
              <small>${rs(s)}</small><br />Tried to ${n}. <b>${Pf[o]??_s(i)}</b>
            </li>`)}
      </ul>
    </details>`:d`<small>No refused attempts.</small>`:""},Ha=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${_s(Fe(n))} Try again.`}),this.busy=0},x([W()],Ws.prototype,"made",2),x([W()],Ws.prototype,"ended",2),x([W()],Ws.prototype,"busy",2),x([W()],Ws.prototype,"trouble",2),x([W()],Ws.prototype,"outdated",2),Ws=x([te("agents-page")],Ws);var Vd=3650,zo,jo,ml,fl,Us=class extends ee{constructor(){super(...arguments);this.budget=Rn($s()?.budget??qo.budget);this.days=String(qo.days);this.waits="";this.trouble="";this.closed=()=>{};E(this,zo,!1);E(this,jo,()=>this.querySelector("dialog").close());E(this,ml,()=>{this.remove(),this.closed(f(this,zo))});E(this,fl,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=Na(gt(this.budget),gt(this.days));await Bo(kt(),s,()=>this.waits="The network confirms, as for a deposit"),D(this,zo,!0),f(this,jo).call(this)}catch(s){this.trouble=zt(s)}this.waits=""})}firstUpdated(){this.querySelector("dialog").showModal()}render(){let[e,s]=[gt(this.budget),gt(this.days)],n=kt()?e?!s||s>Vd?`Enter up to ${Vd} days`:"":"Enter an amount":"Open the wallet first",o=(i,a)=>d`<label for="approval-${i}"><b>${a}</b></label>
        <input
          type="text"
          id="approval-${i}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[i]}
          ?disabled=${!!this.waits}
          @input=${({target:u})=>this[i]=u.value}
        />`;return d`<dialog class="panel" aria-labelledby="approval" @close=${f(this,ml)}>
      <form class="money" @submit=${f(this,fl)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${f(this,jo)}>✕</button>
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
    </dialog>`}};zo=new WeakMap,jo=new WeakMap,ml=new WeakMap,fl=new WeakMap,x([W()],Us.prototype,"budget",2),x([W()],Us.prototype,"days",2),x([W()],Us.prototype,"waits",2),x([W()],Us.prototype,"trouble",2),Us=x([te("approval-dialog")],Us);var Ko=()=>new Promise(t=>{let r=new Us;r.closed=t,document.body.append(r)});async function Ir(){let t=kt();return!t||jt()?.required&&!Uo(t)?Ko():(await Bo(t,Na(qo.budget,qo.days)),!0)}var Of="1000";async function Ya(t){await sd(t),Uo(t)&&(k.session?.account||await il(t,Of,()=>{}),(await ct()).required&&!$s()&&await Ir())}function Cf(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return d`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>d`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function Lf(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?d`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:d`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var Go,Ss,Wd,gl,Vr,bl,Ud,In=class extends ee{constructor(){super(...arguments);E(this,Ss);this.waits="";this.isUnsupported=!1;this.trouble="";E(this,Go);E(this,Vr,()=>this.querySelector("dialog")?.close());E(this,bl,e=>{e.target===e.currentTarget&&f(this,Vr).call(this)})}updated(){let e=k.session?.account;e&&e!==f(this,Go)&&ct().catch(()=>{}),D(this,Go,e)}open(){this.trouble="",Vo()&&import("./passkey-7TAS446I.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=ed();return d`<dialog class="panel connect" aria-labelledby="connect" @click=${f(this,bl)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${f(this,Vr)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${Vo()?$(this,Ss,Wd).call(this):k.status?.passkeys?Lf():""}
      ${e.map(s=>$(this,Ss,gl).call(this,s.name,Uo(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!Vo()))}
      ${k.status?.test_wallet?d`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||Vo())?Cf():""}
    </dialog>`}};Go=new WeakMap,Ss=new WeakSet,Wd=function(){let[e,s]=["Waiting for the passkey\u2026",Xu()],n=$(this,Ss,gl).call(this,"Sign up with a passkey",e,Zu,!s),o=$(this,Ss,gl).call(this,"Log in with your passkey",e,()=>Qu,s);return d`${s?[o,n]:[n,o]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},gl=function(e,s,n,o){return d`<button
      class=${o?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>$(this,Ss,Ud).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},Vr=new WeakMap,bl=new WeakMap,Ud=async function(e,s){this.waits=e,this.trouble="";try{await Ya(await s()),f(this,Vr).call(this)}catch(n){this.trouble=zt(n),this.isUnsupported||=Gu(n)==="passkey_unsupported"}this.waits=""},x([W()],In.prototype,"waits",2),x([W()],In.prototype,"isUnsupported",2),x([W()],In.prototype,"trouble",2),In=x([te("connect-dialog")],In);var Df=1e4,Hd=new Map,Fa,Yd;function Fd(t){return Fa??=k.stream.subscribe("live_prices",void 0,({data:r})=>{for(let e of r)Hd.set(e.series,e);ws()}),clearTimeout(Yd),Yd=setTimeout(()=>{Fa?.(),Fa=void 0},Df),Hd.get(t)}var Jo=1e3,If=6e4,Vf=15e3,qa=new Map;async function Ba(t,r=1){let e=qa.get(t)??{askedAt:0,waits:!1};qa.set(t,Object.assign(e,{askedAt:k.stream.now(),waits:!0}));try{return e.series=await Mt(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,ws()}}function Qo(t){let{series:r,askedAt:e=0,waits:s=!1}=qa.get(t)??{},n=k.stream.now(),o=r?Math.min(If,Math.max(Jo,(n-Wf(r,n))/10)):3*Jo;return!s&&n-e>=o&&Ba(t).catch(()=>{}),Bu(Jo-n%Jo),r}function Wf({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(o=>Ie(k.fresh(o)))?e-10*Jo:e>=s&&t.markets.some(o=>o.price_to_beat===null)?s:r.find(({results:o})=>o.includes(null))?.ends_at??0}function Wr({series:t},r){let[e,{starts_at:s,ends_at:n}]=[k.stream.now(),t],[o,i]=e<s?["Starts in",s-e]:["Ends in",n-e],a=i>0&&!Ie(r);return d`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?_r(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    ${a?Uf(Fd(t.name),r.price_to_beat,s):""}
    <div>
      <dt>${a?o:"Ended"}</dt>
      <dd><span role="timer">${a?Wu(i):Tr(n)}</span></dd>
    </div>
  </dl>`}function Uf(t,r,e){if(!t)return"";let s=k.stream.now()-t.time,n=Math.max(...[t.value,r??""].map(u=>u.split(".")[1]?.length??0)),o=r&&t.time>=e?Number(t.value)-Number(r):void 0,[i,a]=o?o>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return d`<div>
    <dt>${s<Vf?"Price now":`At ${Tr(t.time)}`}</dt>
    <dd class="live ${a}">
      ${_r(t.value)}
      <small
        >${o===void 0?"\xA0":`${i} ${_r(Math.abs(o).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function qd({results:t},r){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let e=t.filter(s=>Number(s)===1).length;return t.length>1?[String(e),`${e} of ${t.length} YES`,e?"yes":"no"]:e?["\u25B2",he(r,"yes"),"yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC",he(r,"no"),"no"]}var Bd=(t,r,e)=>{let s=t.slice(0,r).reverse().map(o=>qd(o,e)),n=`Last results: ${s.map(([,o])=>o).join(", ")||"none yet"}`;return d`<span class="signs" role="img" aria-label=${n}
    >${s.map(([o,,i])=>d`<i class=${i}>${o}</i>`)}</span
  >`},zd=(t,r)=>t.length?d`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(e=>{let[s,n,o]=qd(e,r);return d`<li>
              <a class=${o} href=${pl(e.slug)}
                ><small>${Tr(e.ends_at)}</small>
                <b
                  >${o&&e.results.length===1?d`<span aria-hidden="true">${s}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Hf=200,vl=6e4,Yf=.1,[jd,za]=[100,40],Zo=new Map,ja=[],yl=vl;function Ff(t){let r=Zo.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(vl,e/20);k.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(yl=Math.min(yl,s)),Zo.set(t.id,Object.assign(r,{askedAt:performance.now()})),ja.push(t.id)===1&&setTimeout(Kd));let n=Ie(t)?t.result:ys(t),o=n===null?r.prices:[...r.prices,Number(n)];return o.length===1?[...o,...o]:o}async function Kd(){for(let[s,{askedAt:n}]of Zo)performance.now()-n>10*vl&&Zo.delete(s);let t=Lu(ja.splice(0,Hf)),r=Math.ceil(yl/2e3);yl=vl,ja.length&&setTimeout(Kd);let{data:e}=await Mt(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))Zo.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});ws()}function wl(t){let r=t.map(Ff),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,o]=[(e+s)/2,Math.max(Yf,s-e)],i=m=>m.map((v,g)=>[jd*g/(m.length-1),za*(.5-.9*(v-n)/o)]).map(([v,g],w)=>`${w?"L":"M"}${v.toFixed(1)} ${g.toFixed(1)}`).join(""),[a=[],...u]=r;return d`<svg class="spark" viewBox="0 0 ${jd} ${za}" preserveAspectRatio="none" aria-hidden="true">
    ${a.length&&!u.length?Vi`<path class="area" d="${i(a)}V${za}H0z"/>`:""}
    ${u.map(m=>Vi`<path class="other" d="${i(m)}"/>`)} ${Vi`<path d="${i(a)}"/>`}
  </svg>`}var qf=2,Bf=6;function Gd(t,r){let e=r?t.series?.name:void 0,s=e?Qo(e):void 0,n=s?.current??t,o=m=>e?hl(e,m):pl(n.slug,m),i=Bi(n.markets).slice(0,qf).map(m=>k.fresh(!e&&k.markets.get(m.id)||m));e||k.learnResults(i);let a=(n.market_count??n.markets.length)-i.length,u=n.markets.length===1?i[0].volume:n.volume;return d`<li class="card">
    <header>
      ${qi(n)}
      <h2><a href=${o()}>${Lo(n)}</a></h2>
    </header>
    ${e&&i[0]?Wr(n,i[0]):""}
    ${n.markets.length===1?zf(i[0],o):jf(i,o)}
    <footer>
      <span>${Iu(u)} traded${a?` \xB7 ${a} more`:""}</span>
      ${e?Bd(s?.past??[],Bf,i[0]):d`<span>${Yi(n,i,Hi)}</span>`}
    </footer>
  </li>`}var Jd=t=>{let r=ys(t);return r?kr(r):"\u2013"};function zf(t,r){if(Ie(t))return d`${wl([t])}${Qd(t,"Result: ")}`;let e=n=>d`<a class="button ${n}" href=${r({side:n})}
      >${he(t,n)} <b class="live">${Nn(t,n)}</b></a
    >`,s=ys(t)?!t.series&&ji(t)||(t.up_or_down?"chance of Up":"chance"):"No price yet";return d`<div class="trend">
      <p><b class="live">${Jd(t)}</b><small>${s}</small></p>
      ${wl([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function jf(t,r){let e=(s,n)=>d`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return d`${wl(t)}
    <ul class="leading">
      ${t.map(s=>d`<li>
            <span>${s.name}</span>
            ${Ie(s)?Qd(s):d`<b class="live">${Jd(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function Qd(t,r=""){let e=os(t),s=t.state==="voided"?void 0:zi(t.result);return d`<p class="result ${s??""}">${s?r:""}${e}</p>`}var Kf={"":"Open",closed:"Awaiting answer",over:"Resolved"},Gf={"":"Most traded",closing:"Closing soon",new:"New"},Jf=24,Qf=10,Zf=200,Xf=5e3,eg=6,nn=()=>je("state")||"open",Ga=()=>nn()==="open"||nn()==="over"&&!je("search")&&!je("periods"),Ur=({id:t,series:r})=>r&&nn()==="open"?r.name:t;async function Ka(t){let r=je("sort")||(nn()==="open"?"volume":"new"),e=new URLSearchParams({state:nn(),sort:r,periods:Ga()?"current":"all"});for(let n of["search","category"])je(n)&&e.set(n,je(n));let s={data:[],next_cursor:t};for(let n=0;n<Qf;n++){s.next_cursor&&e.set("cursor",s.next_cursor);let o=await Mt(`/v1/cards?${e}&limit=${Jf}`,5);if(Object.assign(s,o),o.data.length||!o.next_cursor)break}return s}var Yr,Xo,kl,Fr,qr,Vn,ei,xs,Xe,Zd,Xd,Hr,Ja,ep,tp,$l=class extends ee{constructor(){super(...arguments);E(this,Xe);E(this,Yr);E(this,Xo);E(this,kl,0);E(this,Fr,!1);E(this,qr,"");E(this,Vn,new qe(async()=>({state:nn(),...await Ka(null)})));E(this,ei,new qe(async()=>(await Mt("/v1/categories",30)).data));E(this,xs,()=>{D(this,Fr,!1),f(this,Vn).start(),f(this,ei).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",f(this,xs)),addEventListener("popstate",f(this,xs)),D(this,Xo,setInterval(()=>$(this,Xe,Zd).call(this),Xf)),f(this,xs).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",f(this,xs)),removeEventListener("popstate",f(this,xs)),clearInterval(f(this,Xo)),clearTimeout(f(this,Yr))}render(){Rt();let e=[...(f(this,ei).value??[]).map(({name:o})=>o),je("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(o=>[o,o]))},n=({target:o})=>{clearTimeout(f(this,Yr)),D(this,Yr,setTimeout(()=>$(this,Xe,Hr).call(this,{search:o.value.trim()}),Zf))};return d`<form class="find" role="search" @submit=${o=>o.preventDefault()}>
        <div class="intro">
          ${Md?d`<b class="site-name">${mt.name}</b>`:""}
          <h1>${mt.headline||"What will happen?"}</h1>
          <p>
            ${mt.description||`Buy shares in the answer you believe. Each pays ${F(1)} if you are right.`}
          </p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${je("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?ut("category","Category",s,je("category"),o=>$(this,Xe,Hr).call(this,{category:o})):""}
        </div>
        <div class="selects">
          ${$(this,Xe,Ja).call(this,"state","Which events",Kf)}
          ${nn()==="open"?$(this,Xe,Ja).call(this,"sort","Order of the events",Gf):""}
        </div>
      </form>
      ${nn()==="over"&&!je("search")?d`<p class="periods">
              <button class="plain link" @click=${()=>$(this,Xe,Hr).call(this,{periods:Ga()?"all":""})}>
                ${Ga()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${f(this,Vn).show(o=>$(this,Xe,ep).call(this,o,o.state==="open"),8)}`}};Yr=new WeakMap,Xo=new WeakMap,kl=new WeakMap,Fr=new WeakMap,qr=new WeakMap,Vn=new WeakMap,ei=new WeakMap,xs=new WeakMap,Xe=new WeakSet,Zd=async function(){let e=f(this,Vn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++Eu(this,kl)._%eg)return;let{data:s}=await Ka(null).catch(()=>e);if(e!==f(this,Vn).value)return;if(s.length&&!e.data.length)return f(this,xs).call(this);let n=new Map(s.map(o=>[Ur(o),o]));for(let o of e.data)o.volume=n.get(Ur(o))?.volume??o.volume,n.delete(Ur(o));D(this,Fr,n.size>0),this.requestUpdate()},Xd=async function(e){D(this,qr,"");try{let{data:s,...n}=await Ka(e.next_cursor),o=new Set(e.data.map(Ur));e.data.push(...s.filter(i=>!o.has(Ur(i)))),Object.assign(e,n)}catch(s){D(this,qr,Fe(s))}this.requestUpdate()},Hr=function(e){let s=new URLSearchParams(location.search);for(let[n,o]of Object.entries(e))o?s.set(n,o):s.delete(n);Ln(`/${s.size?`?${s}`:""}`,!0)},Ja=function(e,s,n){return d`<select
      aria-label=${s}
      @change=${({target:o})=>$(this,Xe,Hr).call(this,{[e]:o.value})}
    >
      ${Object.entries(n).map(([o,i])=>d`<option value=${o} .selected=${o===je(e)}>${i}</option>`)}
    </select>`},ep=function(e,s){return!e.data.length&&!e.next_cursor?$(this,Xe,tp).call(this,s):d`${f(this,Fr)?d`<p class="news"><button class="main" @click=${f(this,xs)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${rl(e.data,Ur,n=>Gd(n,s))}
      </ul>
      ${e.next_cursor?d`<p class="empty">
              <button @click=${()=>$(this,Xe,Xd).call(this,e)}>Show more events</button>
              <small role="alert">${f(this,qr)}</small>
            </p>`:""}`},tp=function(e){let[s,n]=je("search")||je("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return d`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?d`<p><button @click=${()=>$(this,Xe,Hr).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},$l=x([te("event-list")],$l);var tg={category:"Category",source:"Source",source_url:"Address of the source"},sg={description:"Description",rules:"Rules"},Tl,rn=class extends ee{constructor(){super(...arguments);this.kind="event";this.note="";E(this,Tl,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await Wi(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(o){this.note=Fe(o)}})}render(){let{kind:e,about:s,market:n}=this,o=e==="event"?s:n;return d`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${ut("kind","Texts about",{event:"The event",market:"This market"},e,i=>{this.kind=i,this.note=""})}
      <small>${o.name}</small>
      ${nl(`${e} ${o.id}`,d`<form @submit=${f(this,Tl)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${o.name} /></label>
          ${Object.entries(sg).map(([i,a])=>d`<label>${a}<textarea name=${i} rows="4" .value=${o[i]}></textarea></label>`)}
          ${Object.entries(tg).map(([i,a])=>d`<label>${a}<input type="text" name=${i} .value=${o[i]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};Tl=new WeakMap,x([xe({attribute:!1})],rn.prototype,"about",2),x([xe({attribute:!1})],rn.prototype,"market",2),x([W()],rn.prototype,"kind",2),x([W()],rn.prototype,"note",2),rn=x([te("catalogue-editor")],rn);var ng="uplot",rg="u-hz",og="u-vt",ig="u-title",lg="u-wrap",ag="u-under",cg="u-over",ug="u-axis",Hn="u-off",dg="u-select",pg="u-cursor-x",hg="u-cursor-y",mg="u-cursor-pt",fg="u-legend",gg="u-live",bg="u-inline",vg="u-series",yg="u-marker",sp="u-label",wg="u-value",si="width",ni="height";var np="bottom",Br="left",Qa="right",mc="#000",rp=mc+"0",Za="mousemove",op="mousedown",Xa="mouseup",ip="mouseenter",lp="mouseleave",ap="dblclick",$g="resize",kg="scroll",cp="change",Ml="dppxchange",fc="--",Zr=typeof window<"u",rc=Zr?document:null,jr=Zr?window:null,Tg=Zr?navigator:null,ye,_l;function oc(){let t=devicePixelRatio;ye!=t&&(ye=t,_l&&lc(cp,_l,oc),_l=matchMedia(`(min-resolution: ${ye-.001}dppx) and (max-resolution: ${ye+.001}dppx)`),Yn(cp,_l,oc),jr.dispatchEvent(new CustomEvent(Ml)))}function Lt(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function ic(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Oe(t,r,e){t.style[r]=e+"px"}function as(t,r,e,s){let n=rc.createElement(t);return r!=null&&Lt(n,r),e?.insertBefore(n,s),n}function Kt(t,r){return as("div",t,r)}var up=new WeakMap;function Es(t,r,e,s,n){let o="translate("+r+"px,"+e+"px)",i=up.get(t);o!=i&&(t.style.transform=o,up.set(t,o),r<0||e<0||r>s||e>n?Lt(t,Hn):ic(t,Hn))}var dp=new WeakMap;function pp(t,r,e){let s=r+e,n=dp.get(t);s!=n&&(dp.set(t,s),t.style.background=r,t.style.borderColor=e)}var hp=new WeakMap;function mp(t,r,e,s){let n=r+""+e,o=hp.get(t);n!=o&&(hp.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var gc={passive:!0},_g={...gc,capture:!0};function Yn(t,r,e,s){r.addEventListener(t,e,s?_g:gc)}function lc(t,r,e,s){r.removeEventListener(t,e,gc)}Zr&&oc();function cs(t,r,e,s){let n;e=e||0,s=s||r.length-1;let o=s<=2147483647;for(;s-e>1;)n=o?e+s>>1:Dt((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function Yp(t){return(e,s,n)=>{let o=-1,i=-1;for(let a=s;a<=n;a++)if(t(e[a])){o=a;break}for(let a=n;a>=s;a--)if(t(e[a])){i=a;break}return[o,i]}}var Fp=t=>t!=null,qp=t=>t!=null&&t>0,Nl=Yp(Fp),Sg=Yp(qp);function xg(t,r,e,s=0,n=!1){let o=n?Sg:Nl,i=n?qp:Fp;[r,e]=o(t,r,e);let a=t[r],u=t[r];if(r>-1)if(s==1)a=t[r],u=t[e];else if(s==-1)a=t[e],u=t[r];else for(let m=r;m<=e;m++){let v=t[m];i(v)&&(v<a?a=v:v>u&&(u=v))}return[a??Ee,u??-Ee]}function Pl(t,r,e,s){let n=bp(t),o=bp(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let i=e==10?Hs:Bp,a=n==1?Dt:Gt,u=o==1?Gt:Dt,m=a(i(tt(t))),v=u(i(tt(r))),g=Kr(e,m),w=Kr(e,v);return e==10&&(m<0&&(g=Me(g,-m)),v<0&&(w=Me(w,-v))),s||e==2?(t=g*n,r=w*o):(t=Gp(t,g),r=Ol(r,w)),[t,r]}function bc(t,r,e,s){let n=Pl(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var vc=.1,fp={mode:3,pad:vc},oi={pad:0,soft:null,mode:0},Eg={min:oi,max:oi};function Rl(t,r,e,s){return Cl(e)?gp(t,r,e):(oi.pad=e,oi.soft=s?0:null,oi.mode=s?3:0,gp(t,r,Eg))}function be(t,r){return t??r}function Mg(t,r,e){for(r=be(r,0),e=be(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function gp(t,r,e){let s=e.min,n=e.max,o=be(s.pad,0),i=be(n.pad,0),a=be(s.hard,-Ee),u=be(n.hard,Ee),m=be(s.soft,Ee),v=be(n.soft,-Ee),g=be(s.mode,0),w=be(n.mode,0),R=r-t,_=Hs(R),S=Tt(tt(t),tt(r)),V=Hs(S),q=tt(V-_);(R<1e-24||q>10)&&(R=0,(t==0||r==0)&&(R=1e-24,g==2&&m!=Ee&&(o=0),w==2&&v!=-Ee&&(i=0)));let M=R||S||1e3,H=Hs(M),P=Kr(10,Dt(H)),Q=M*(R==0?t==0?.1:1:o),N=Me(Gp(t-Q,P/10),24),oe=t>=m&&(g==1||g==3&&N<=m||g==2&&N>=m)?m:Ee,X=Tt(a,N<oe&&t>=oe?oe:us(oe,N)),ae=M*(R==0?r==0?.1:1:i),re=Me(Ol(r+ae,P/10),24),C=r<=v&&(w==1||w==3&&re>=v||w==2&&re<=v)?v:-Ee,le=us(u,re>C&&r<=C?C:Tt(C,re));return X==le&&X==0&&(le=100),[X,le]}var Rg=new Intl.NumberFormat(Zr?Tg.language:"en-US"),yc=t=>Rg.format(t),It=Math,El=It.PI,tt=It.abs,Dt=It.floor,et=It.round,Gt=It.ceil,us=It.min,Tt=It.max,Kr=It.pow,bp=It.sign,Hs=It.log10,Bp=It.log2,Ag=(t,r=1)=>It.sinh(t)*r,ec=(t,r=1)=>It.asinh(t/r),Ee=1/0;function vp(t){return(Hs((t^t>>31)-(t>>31))|0)+1}function ac(t,r,e){return us(Tt(t,r),e)}function zp(t){return typeof t=="function"}function de(t){return zp(t)?t:()=>t}var Ng=()=>{},jp=t=>t,Kp=(t,r)=>r,Pg=t=>null,yp=t=>!0,wp=(t,r)=>t==r,Og=/\.\d*?(?=9{6,}|0{6,})/gm,Fn=t=>{if(Qp(t)||ln.has(t))return t;let r=`${t}`,e=r.match(Og);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,o]=r.split("e");return+`${Fn(n)}e${o}`}return Me(t,s)};function Wn(t,r){return Fn(Me(Fn(t/r))*r)}function Ol(t,r){return Fn(Gt(Fn(t/r))*r)}function Gp(t,r){return Fn(Dt(Fn(t/r))*r)}function Me(t,r=0){if(Qp(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return et(s)/e}var ln=new Map;function Jp(t){return((""+t).split(".")[1]||"").length}function li(t,r,e,s){let n=[],o=s.map(Jp);for(let i=r;i<e;i++){let a=tt(i),u=Me(Kr(t,i),a);for(let m=0;m<s.length;m++){let v=t==10?+`${s[m]}e${i}`:s[m]*u,g=(i>=0?0:a)+(i>=o[m]?0:o[m]),w=t==10?v:Me(v,g);n.push(w),ln.set(w,g)}}return n}var ii={},wc=[],Gr=[null,null],on=Array.isArray,Qp=Number.isInteger,Cg=t=>t===void 0;function $p(t){return typeof t=="string"}function Cl(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function Lg(t){return t!=null&&typeof t=="object"}var Dg=Object.getPrototypeOf(Uint8Array),Zp="__proto__";function Jr(t,r=Cl){let e;if(on(t)){let s=t.find(n=>n!=null);if(on(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=Jr(t[n],r)}else e=t.slice()}else if(t instanceof Dg)e=t.slice();else if(r(t)){e={};for(let s in t)s!=Zp&&(e[s]=Jr(t[s],r))}else e=t;return e}function Ke(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=Zp&&(Cl(t[n])?Ke(t[n],Jr(s[n])):t[n]=Jr(s[n]))}return t}var Ig=0,Vg=1,Wg=2;function Ug(t,r,e){for(let s=0,n,o=-1;s<r.length;s++){let i=r[s];if(i>o){for(n=i-1;n>=0&&t[n]==null;)t[n--]=null;for(n=i+1;n<e&&t[n]==null;)t[o=n++]=null}}}function Hg(t,r){if(qg(t)){let i=t[0].slice();for(let a=1;a<t.length;a++)i.push(...t[a].slice(1));return Bg(i[0])||(i=Fg(i)),i}let e=new Set;for(let i=0;i<t.length;i++){let u=t[i][0],m=u.length;for(let v=0;v<m;v++)e.add(u[v])}let s=[Array.from(e).sort((i,a)=>i-a)],n=s[0].length,o=new Map;for(let i=0;i<n;i++)o.set(s[0][i],i);for(let i=0;i<t.length;i++){let a=t[i],u=a[0];for(let m=1;m<a.length;m++){let v=a[m],g=Array(n).fill(void 0),w=r?r[i][m]:Vg,R=[];for(let _=0;_<v.length;_++){let S=v[_],V=o.get(u[_]);S===null?w!=Ig&&(g[V]=S,w==Wg&&R.push(V)):g[V]=S}Ug(g,R,n),s.push(g)}}return s}var Yg=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function Fg(t){let r=t[0],e=r.length,s=Array(e);for(let o=0;o<s.length;o++)s[o]=o;s.sort((o,i)=>r[o]-r[i]);let n=[];for(let o=0;o<t.length;o++){let i=t[o],a=Array(e);for(let u=0;u<e;u++)a[u]=i[s[u]];n.push(a)}return n}function qg(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let o=0;o<e;o++)if(n[o]!=r[o])return!1}}return!0}function Bg(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let o=Tt(1,Dt((n-s+1)/r));for(let i=t[s],a=s+o;a<=n;a+=o){let u=t[a];if(u!=null){if(u<=i)return!1;i=u}}return!0}var Xp=["January","February","March","April","May","June","July","August","September","October","November","December"],eh=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function th(t){return t.slice(0,3)}var zg=eh.map(th),jg=Xp.map(th),Kg={MMMM:Xp,MMM:jg,WWWW:eh,WWW:zg};function ti(t){return(t<10?"0":"")+t}function Gg(t){return(t<10?"00":t<100?"0":"")+t}var Jg={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>ti(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>ti(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>ti(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>ti(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>ti(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>Gg(t.getMilliseconds())};function $c(t,r){r=r||Kg;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?Jg[n[1]]:n[0]);return o=>{let i="";for(let a=0;a<e.length;a++)i+=typeof e[a]=="string"?e[a]:e[a](o,r);return i}}var Qg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Zg(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Qg?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var sh=t=>t%1==0,Al=[1,2,2.5,5],Xg=li(10,-32,0,Al),nh=li(10,0,32,Al),eb=nh.filter(sh),Un=Xg.concat(nh),kc=`
`,rh="{YYYY}",kp=kc+rh,oh="{M}/{D}",ri=kc+oh,Sl=ri+"/{YY}",ih="{aa}",tb="{h}:{mm}",zr=tb+ih,Tp=kc+zr,_p=":{ss}",$e=null;function lh(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,o=n*30,i=n*365,u=(t==1?li(10,0,3,Al).filter(sh):li(10,-3,0,Al)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,o,o*2,o*3,o*4,o*6,i,i*2,i*5,i*10,i*25,i*50,i*100]),m=[[i,rh,$e,$e,$e,$e,$e,$e,1],[n*28,"{MMM}",kp,$e,$e,$e,$e,$e,1],[n,oh,kp,$e,$e,$e,$e,$e,1],[s,"{h}"+ih,Sl,$e,ri,$e,$e,$e,1],[e,zr,Sl,$e,ri,$e,$e,$e,1],[r,_p,Sl+" "+zr,$e,ri+" "+zr,$e,Tp,$e,1],[t,_p+".{fff}",Sl+" "+zr,$e,ri+" "+zr,$e,Tp,$e,1]];function v(g){return(w,R,_,S,V,q)=>{let M=[],H=V>=i,P=V>=o&&V<i,Q=g(_),N=Me(Q*t,3),oe=tc(Q.getFullYear(),H?0:Q.getMonth(),P||H?1:Q.getDate()),X=Me(oe*t,3);if(P||H){let ae=P?V/o:0,re=H?V/i:0,C=N==X?N:Me(tc(oe.getFullYear()+re,oe.getMonth()+ae,1)*t,3),le=new Date(et(C/t)),z=le.getFullYear(),se=le.getMonth();for(let J=0;C<=S;J++){let pe=tc(z+re*J,se+ae*J,1),G=pe-g(Me(pe*t,3));C=Me((+pe+G)*t,3),C<=S&&M.push(C)}}else{let ae=V>=n?n:V,re=Dt(_)-Dt(N),C=X+re+Ol(N-X,ae);M.push(C);let le=g(C),z=le.getHours()+le.getMinutes()/e+le.getSeconds()/s,se=V/s,J=w.axes[R]._space,pe=q/J;for(;C=Me(C+V,t==1?0:3),!(C>S);)if(se>1){let G=Dt(Me(z+se,6))%24,me=g(C).getHours()-G;me>1&&(me=-1),C-=me*s,z=(z+se)%24;let Te=M[M.length-1];Me((C-Te)/V,3)*pe>=.7&&M.push(C)}else M.push(C)}return M}}return[u,m,v]}var[sb,nb,rb]=lh(1),[ob,ib,lb]=lh(.001);li(2,-53,53,[1]);function Sp(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function xp(t,r){return(e,s,n,o,i)=>{let a=r.find(_=>i>=_[0])||r[r.length-1],u,m,v,g,w,R;return s.map(_=>{let S=t(_),V=S.getFullYear(),q=S.getMonth(),M=S.getDate(),H=S.getHours(),P=S.getMinutes(),Q=S.getSeconds(),N=V!=u&&a[2]||q!=m&&a[3]||M!=v&&a[4]||H!=g&&a[5]||P!=w&&a[6]||Q!=R&&a[7]||a[1];return u=V,m=q,v=M,g=H,w=P,R=Q,N(S)})}}function ab(t,r){let e=$c(r);return(s,n,o,i,a)=>n.map(u=>e(t(u)))}function tc(t,r,e){return new Date(t,r,e)}function Ep(t,r){return r(t)}var cb="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Mp(t,r){return(e,s,n,o)=>o==null?fc:r(t(s))}function ub(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function db(t,r){return t.series[r].fill(t,r)}var pb={show:!0,live:!0,isolate:!1,mount:Ng,markers:{show:!0,width:2,stroke:ub,fill:db,dash:"solid"},idx:null,idxs:null,values:[]};function hb(t,r){let e=t.cursor.points,s=Kt(),n=e.size(t,r);Oe(s,si,n),Oe(s,ni,n);let o=n/-2;Oe(s,"marginLeft",o),Oe(s,"marginTop",o);let i=e.width(t,r,n);return i&&Oe(s,"borderWidth",i),s}function mb(t,r){let e=t.series[r].points;return e._fill||e._stroke}function fb(t,r){let e=t.series[r].points;return e._stroke||e._fill}function gb(t,r){return t.series[r].points.size}var sc=[0,0];function bb(t,r,e){return sc[0]=r,sc[1]=e,sc}function xl(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function nc(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var vb={show:!0,x:!0,y:!0,lock:!1,move:bb,points:{one:!1,show:hb,size:gb,width:0,stroke:fb,fill:mb},bind:{mousedown:xl,mouseup:xl,click:xl,dblclick:xl,mousemove:nc,mouseleave:nc,mouseenter:nc},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},ah={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Tc=Ke({},ah,{filter:Kp}),ch=Ke({},Tc,{size:10}),uh=Ke({},ah,{show:!1}),_c='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',dh="bold "+_c,ph=1.5,Rp={show:!0,scale:"x",stroke:mc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:dh,side:2,grid:Tc,ticks:ch,border:uh,font:_c,lineGap:ph,rotate:0},yb="Value",wb="Time",Ap={show:!0,scale:"x",auto:!1,sorted:1,min:Ee,max:-Ee,idxs:[]};function $b(t,r,e,s,n){return r.map(o=>o==null?"":yc(o))}function kb(t,r,e,s,n,o,i){let a=[],u=ln.get(n)||0;e=i?e:Me(Ol(e,n),u);for(let m=e;m<=s;m=Me(m+n,u))a.push(Object.is(m,-0)?0:m);return a}function cc(t,r,e,s,n,o,i){let a=[],u=t.scales[t.axes[r].scale].log,m=u==10?Hs:Bp,v=Dt(m(e));n=Kr(u,v),u==10&&(n=Un[cs(n,Un)]);let g=e,w=n*u;u==10&&(w=Un[cs(w,Un)]);do a.push(g),g=g+n,u==10&&!ln.has(g)&&(g=Me(g,ln.get(n))),g>=w&&(n=g,w=n*u,u==10&&(w=Un[cs(w,Un)]));while(g<=s);return a}function Tb(t,r,e,s,n,o,i){let u=t.scales[t.axes[r].scale].asinh,m=s>u?cc(t,r,Tt(u,e),s,n):[u],v=s>=0&&e<=0?[0]:[];return(e<-u?cc(t,r,Tt(u,-s),-e,n):[u]).reverse().map(w=>-w).concat(v,m)}var hh=/./,_b=/[12357]/,Sb=/[125]/,Np=/1/,uc=(t,r,e,s)=>t.map((n,o)=>r==4&&n==0||o%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function xb(t,r,e,s,n){let o=t.axes[e],i=o.scale,a=t.scales[i],u=t.valToPos,m=o._space,v=u(10,i),g=u(9,i)-v>=m?hh:u(7,i)-v>=m?_b:u(5,i)-v>=m?Sb:Np;if(g==Np){let w=tt(u(1,i)-v);if(w<m)return uc(r.slice().reverse(),a.distr,g,Gt(m/w)).reverse()}return uc(r,a.distr,g,1)}function Eb(t,r,e,s,n){let o=t.axes[e],i=o.scale,a=o._space,u=t.valToPos,m=tt(u(1,i)-u(2,i));return m<a?uc(r.slice().reverse(),3,hh,Gt(a/m)).reverse():r}function Mb(t,r,e,s){return s==null?fc:r==null?"":yc(r)}var Pp={show:!0,scale:"y",stroke:mc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:dh,side:3,grid:Tc,ticks:ch,border:uh,font:_c,lineGap:ph,rotate:0};function Rb(t,r){let e=3+(t||1)*2;return Me(e*r,3)}function Ab(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],o=t.valToPos(n[s[0]],e,!0),i=t.valToPos(n[s[1]],e,!0),a=tt(i-o),u=t.series[r],m=a/(u.points.space*ye);return s[1]-s[0]<=m}var Op={scale:null,auto:!0,sorted:0,min:Ee,max:-Ee},mh=(t,r,e,s,n)=>n,Cp={show:!0,auto:!0,sorted:0,gaps:mh,alpha:1,facets:[Ke({},Op,{scale:"x"}),Ke({},Op,{scale:"y"})]},Lp={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:mh,alpha:1,points:{show:Ab,filter:null},values:null,min:Ee,max:-Ee,idxs:[],path:null,clip:null};function Nb(t,r,e,s,n){return e/10}var fh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},Pb=Ke({},fh,{time:!1,ori:1}),Dp={};function gh(t,r){let e=Dp[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,o,i,a,u,m){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(s,n,o,i,a,u,m)}},t!=null&&(Dp[t]=e)),e}var Qr=1,dc=2;function qn(t,r,e){let s=t.mode,n=t.series[r],o=s==2?t._data[r]:t._data,i=t.scales,a=t.bbox,u=o[0],m=s==2?o[1]:o[r],v=s==2?i[n.facets[0].scale]:i[t.series[0].scale],g=s==2?i[n.facets[1].scale]:i[n.scale],w=a.left,R=a.top,_=a.width,S=a.height,V=t.valToPosH,q=t.valToPosV;return v.ori==0?e(n,u,m,v,g,V,q,w,R,_,S,Dl,Xr,Vl,vh,wh):e(n,u,m,v,g,q,V,R,w,S,_,Il,eo,Ec,yh,$h)}function Sc(t,r){let e=0,s=0,n=be(t.bands,wc);for(let o=0;o<n.length;o++){let i=n[o];i.series[0]==r?e=i.dir:i.series[1]==r&&(i.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function Ob(t,r,e,s,n){let o=t.mode,i=t.series[r],a=o==2?i.facets[1].scale:i.scale,u=t.scales[a];return n==-1?u.min:n==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Ys(t,r,e,s,n,o){return qn(t,r,(i,a,u,m,v,g,w,R,_,S,V)=>{let q=i.pxRound,M=m.dir*(m.ori==0?1:-1),H=m.ori==0?Xr:eo,P,Q;M==1?(P=e,Q=s):(P=s,Q=e);let N=q(g(a[P],m,S,R)),oe=q(w(u[P],v,V,_)),X=q(g(a[Q],m,S,R)),ae=q(w(o==1?v.max:v.min,v,V,_)),re=new Path2D(n);return H(re,X,ae),H(re,N,ae),H(re,N,oe),re})}function Ll(t,r,e,s,n,o){let i=null;if(t.length>0){i=new Path2D;let a=r==0?Vl:Ec,u=e;for(let g=0;g<t.length;g++){let w=t[g];if(w[1]>w[0]){let R=w[0]-u;R>0&&a(i,u,s,R,s+o),u=w[1]}}let m=e+n-u,v=10;m>0&&a(i,u,s-v/2,m,s+o+v)}return i}function Cb(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function xc(t,r,e,s,n,o,i){let a=[],u=t.length;for(let m=n==1?e:s;m>=e&&m<=s;m+=n)if(r[m]===null){let g=m,w=m;if(n==1)for(;++m<=s&&r[m]===null;)w=m;else for(;--m>=e&&r[m]===null;)w=m;let R=o(t[g]),_=w==g?R:o(t[w]),S=g-n;R=i<=0&&S>=0&&S<u?o(t[S]):R;let q=w+n;_=i>=0&&q>=0&&q<u?o(t[q]):_,_>=R&&a.push([R,_])}return a}function Ip(t){return t==0?jp:t==1?et:r=>Wn(r,t)}function bh(t){let r=t==0?Dl:Il,e=t==0?(n,o,i,a,u,m)=>{n.arcTo(o,i,a,u,m)}:(n,o,i,a,u,m)=>{n.arcTo(i,o,u,a,m)},s=t==0?(n,o,i,a,u)=>{n.rect(o,i,a,u)}:(n,o,i,a,u)=>{n.rect(i,o,u,a)};return(n,o,i,a,u,m=0,v=0)=>{m==0&&v==0?s(n,o,i,a,u):(m=us(m,a/2,u/2),v=us(v,a/2,u/2),r(n,o+m,i),e(n,o+a,i,o+a,i+u,m),e(n,o+a,i+u,o,i+u,v),e(n,o,i+u,o,i,v),e(n,o,i,o+a,i,m),n.closePath())}}var Dl=(t,r,e)=>{t.moveTo(r,e)},Il=(t,r,e)=>{t.moveTo(e,r)},Xr=(t,r,e)=>{t.lineTo(r,e)},eo=(t,r,e)=>{t.lineTo(e,r)},Vl=bh(0),Ec=bh(1),vh=(t,r,e,s,n,o)=>{t.arc(r,e,s,n,o)},yh=(t,r,e,s,n,o)=>{t.arc(e,r,s,n,o)},wh=(t,r,e,s,n,o,i)=>{t.bezierCurveTo(r,e,s,n,o,i)},$h=(t,r,e,s,n,o,i)=>{t.bezierCurveTo(e,r,n,s,i,o)};function kh(t){return(r,e,s,n,o)=>qn(r,e,(i,a,u,m,v,g,w,R,_,S,V)=>{let{pxRound:q,points:M}=i,H,P;m.ori==0?(H=Dl,P=vh):(H=Il,P=yh);let Q=Me(M.width*ye,3),N=(M.size-M.width)/2*ye,oe=Me(N*2,3),X=new Path2D,ae=new Path2D,{left:re,top:C,width:le,height:z}=r.bbox;Vl(ae,re-oe,C-oe,le+oe*2,z+oe*2);let se=J=>{if(u[J]!=null){let pe=q(g(a[J],m,S,R)),G=q(w(u[J],v,V,_));H(X,pe+N,G),P(X,pe,G,N,0,El*2)}};if(o)o.forEach(se);else for(let J=s;J<=n;J++)se(J);return{stroke:Q>0?X:null,fill:X,clip:ae,flags:Qr|dc}})}function Th(t){return(r,e,s,n,o,i)=>{s!=n&&(o!=s&&i!=s&&t(r,e,s),o!=n&&i!=n&&t(r,e,n),t(r,e,i))}}var Lb=Th(Xr),Db=Th(eo);function _h(t){let r=be(t?.alignGaps,0);return(e,s,n,o)=>qn(e,s,(i,a,u,m,v,g,w,R,_,S,V)=>{[n,o]=Nl(u,n,o);let q=i.pxRound,M=z=>q(g(z,m,S,R)),H=z=>q(w(z,v,V,_)),P,Q;m.ori==0?(P=Xr,Q=Lb):(P=eo,Q=Db);let N=m.dir*(m.ori==0?1:-1),oe={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Qr},X=oe.stroke,ae=!1;if(o-n>=S*4){let z=j=>e.posToVal(j,m.key,!0),se=null,J=null,pe,G,St,Ce=M(a[N==1?n:o]),me=M(a[n]),Te=M(a[o]),ce=z(N==1?me+1:Te-1);for(let j=N==1?n:o;j>=n&&j<=o;j+=N){let Je=a[j],Le=(N==1?Je<ce:Je>ce)?Ce:M(Je),we=u[j];Le==Ce?we!=null?(G=we,se==null?(P(X,Le,H(G)),pe=se=J=G):G<se?se=G:G>J&&(J=G)):we===null&&(ae=!0):(se!=null&&Q(X,Ce,H(se),H(J),H(pe),H(G)),we!=null?(G=we,P(X,Le,H(G)),se=J=pe=G):(se=J=null,we===null&&(ae=!0)),Ce=Le,ce=z(Ce+N))}se!=null&&se!=J&&St!=Ce&&Q(X,Ce,H(se),H(J),H(pe),H(G))}else for(let z=N==1?n:o;z>=n&&z<=o;z+=N){let se=u[z];se===null?ae=!0:se!=null&&P(X,M(a[z]),H(se))}let[C,le]=Sc(e,s);if(i.fill!=null||C!=0){let z=oe.fill=new Path2D(X),se=i.fillTo(e,s,i.min,i.max,C),J=H(se),pe=M(a[n]),G=M(a[o]);N==-1&&([G,pe]=[pe,G]),P(z,G,J),P(z,pe,J)}if(!i.spanGaps){let z=[];ae&&z.push(...xc(a,u,n,o,N,M,r)),oe.gaps=z=i.gaps(e,s,n,o,z),oe.clip=Ll(z,m.ori,R,_,S,V)}return le!=0&&(oe.band=le==2?[Ys(e,s,n,o,X,-1),Ys(e,s,n,o,X,1)]:Ys(e,s,n,o,X,le)),oe})}function Ib(t){let r=be(t.align,1),e=be(t.ascDesc,!1),s=be(t.alignGaps,0),n=be(t.extend,!1);return(o,i,a,u)=>qn(o,i,(m,v,g,w,R,_,S,V,q,M,H)=>{[a,u]=Nl(g,a,u);let P=m.pxRound,{left:Q,width:N}=o.bbox,oe=me=>P(_(me,w,M,V)),X=me=>P(S(me,R,H,q)),ae=w.ori==0?Xr:eo,re={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Qr},C=re.stroke,le=w.dir*(w.ori==0?1:-1),z=X(g[le==1?a:u]),se=oe(v[le==1?a:u]),J=se,pe=se;n&&r==-1&&(pe=Q,ae(C,pe,z)),ae(C,se,z);for(let me=le==1?a:u;me>=a&&me<=u;me+=le){let Te=g[me];if(Te==null)continue;let ce=oe(v[me]),j=X(Te);r==1?ae(C,ce,z):ae(C,J,j),ae(C,ce,j),z=j,J=ce}let G=J;n&&r==1&&(G=Q+N,ae(C,G,z));let[St,Ce]=Sc(o,i);if(m.fill!=null||St!=0){let me=re.fill=new Path2D(C),Te=m.fillTo(o,i,m.min,m.max,St),ce=X(Te);ae(me,G,ce),ae(me,pe,ce)}if(!m.spanGaps){let me=[];me.push(...xc(v,g,a,u,le,oe,s));let Te=m.width*ye/2,ce=e||r==1?Te:-Te,j=e||r==-1?-Te:Te;me.forEach(Je=>{Je[0]+=ce,Je[1]+=j}),re.gaps=me=m.gaps(o,i,a,u,me),re.clip=Ll(me,w.ori,V,q,M,H)}return Ce!=0&&(re.band=Ce==2?[Ys(o,i,a,u,C,-1),Ys(o,i,a,u,C,1)]:Ys(o,i,a,u,C,Ce)),re})}function Vp(t,r,e,s,n,o,i=Ee){if(t.length>1){let a=null;for(let u=0,m=1/0;u<t.length;u++)if(r[u]!==void 0){if(a!=null){let v=tt(t[u]-t[a]);v<m&&(m=v,i=tt(e(t[u],s,n,o)-e(t[a],s,n,o)))}a=u}}return i}function Vb(t){t=t||ii;let r=be(t.size,[.6,Ee,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let o=de(n),i=1-r[0],a=be(r[1],Ee),u=be(r[2],1),m=be(t.disp,ii),v=be(t.each,R=>{}),{fill:g,stroke:w}=m;return(R,_,S,V)=>qn(R,_,(q,M,H,P,Q,N,oe,X,ae,re,C)=>{let le=q.pxRound,z=e,se=s*ye,J=a*ye,pe=u*ye,G,St;P.ori==0?[G,St]=o(R,_):[St,G]=o(R,_);let Ce=P.dir*(P.ori==0?1:-1),me=P.ori==0?Vl:Ec,Te=P.ori==0?v:(U,Re,Qe,ir,$n,hs,kn)=>{v(U,Re,Qe,$n,ir,kn,hs)},ce=be(R.bands,wc).find(U=>U.series[0]==_),j=ce!=null?ce.dir:0,Je=q.fillTo(R,_,q.min,q.max,j),bt=le(oe(Je,Q,C,ae)),Le,we,Zt,At=re,Ve=le(q.width*ye),ps=!1,Ps=null,Wt=null,zs=null,nr=null;g!=null&&(Ve==0||w!=null)&&(ps=!0,Ps=g.values(R,_,S,V),Wt=new Map,new Set(Ps).forEach(U=>{U!=null&&Wt.set(U,new Path2D)}),Ve>0&&(zs=w.values(R,_,S,V),nr=new Map,new Set(zs).forEach(U=>{U!=null&&nr.set(U,new Path2D)})));let{x0:rr,size:So}=m;if(rr!=null&&So!=null){z=1,M=rr.values(R,_,S,V),rr.unit==2&&(M=M.map(Qe=>R.posToVal(X+Qe*re,P.key,!0)));let U=So.values(R,_,S,V);So.unit==2?we=U[0]*re:we=N(U[0],P,re,X)-N(0,P,re,X),At=Vp(M,H,N,P,re,X,At),Zt=At-we+se}else At=Vp(M,H,N,P,re,X,At),Zt=At*i+se,we=At-Zt;Zt<1&&(Zt=0),Ve>=we/2&&(Ve=0),Zt<5&&(le=jp);let Mi=Zt>0,yn=At-Zt-(Mi?Ve:0);we=le(ac(yn,pe,J)),Le=(z==0?we/2:z==Ce?0:we)-z*Ce*((z==0?se/2:0)+(Mi?Ve/2:0));let vt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},or=ps?null:new Path2D,Os=null;if(ce!=null)Os=R.data[ce.series[1]];else{let{y0:U,y1:Re}=m;U!=null&&Re!=null&&(H=Re.values(R,_,S,V),Os=U.values(R,_,S,V))}let wn=G*we,ie=St*we;for(let U=Ce==1?S:V;U>=S&&U<=V;U+=Ce){let Re=H[U];if(Re==null)continue;if(Os!=null){let xt=Os[U]??0;if(Re-xt==0)continue;bt=oe(xt,Q,C,ae)}let Qe=P.distr!=2||m!=null?M[U]:U,ir=N(Qe,P,re,X),$n=oe(be(Re,Je),Q,C,ae),hs=le(ir-Le),kn=le(Tt($n,bt)),Nt=le(us($n,bt)),Ut=kn-Nt;if(Re!=null){let xt=Re<0?ie:wn,Xt=Re<0?wn:ie;ps?(Ve>0&&zs[U]!=null&&me(nr.get(zs[U]),hs,Nt+Dt(Ve/2),we,Tt(0,Ut-Ve),xt,Xt),Ps[U]!=null&&me(Wt.get(Ps[U]),hs,Nt+Dt(Ve/2),we,Tt(0,Ut-Ve),xt,Xt)):me(or,hs,Nt+Dt(Ve/2),we,Tt(0,Ut-Ve),xt,Xt),Te(R,_,U,hs-Ve/2,Nt,we+Ve,Ut)}}return Ve>0?vt.stroke=ps?nr:or:ps||(vt._fill=q.width==0?q._fill:q._stroke??q._fill,vt.width=0),vt.fill=ps?Wt:or,vt})}function Wb(t,r){let e=be(r?.alignGaps,0);return(s,n,o,i)=>qn(s,n,(a,u,m,v,g,w,R,_,S,V,q)=>{[o,i]=Nl(m,o,i);let M=a.pxRound,H=G=>M(w(G,v,V,_)),P=G=>M(R(G,g,q,S)),Q,N,oe;v.ori==0?(Q=Dl,oe=Xr,N=wh):(Q=Il,oe=eo,N=$h);let X=v.dir*(v.ori==0?1:-1),ae=H(u[X==1?o:i]),re=ae,C=[],le=[];for(let G=X==1?o:i;G>=o&&G<=i;G+=X)if(m[G]!=null){let Ce=u[G],me=H(Ce);C.push(re=me),le.push(P(m[G]))}let z={stroke:t(C,le,Q,oe,N,M),fill:null,clip:null,band:null,gaps:null,flags:Qr},se=z.stroke,[J,pe]=Sc(s,n);if(a.fill!=null||J!=0){let G=z.fill=new Path2D(se),St=a.fillTo(s,n,a.min,a.max,J),Ce=P(St);oe(G,re,Ce),oe(G,ae,Ce)}if(!a.spanGaps){let G=[];G.push(...xc(u,m,o,i,X,H,e)),z.gaps=G=a.gaps(s,n,o,i,G),z.clip=Ll(G,v.ori,_,S,V,q)}return pe!=0&&(z.band=pe==2?[Ys(s,n,o,i,se,-1),Ys(s,n,o,i,se,1)]:Ys(s,n,o,i,se,pe)),z})}function Ub(t){return Wb(Hb,t)}function Hb(t,r,e,s,n,o){let i=t.length;if(i<2)return null;let a=new Path2D;if(e(a,t[0],r[0]),i==2)s(a,t[1],r[1]);else{let u=Array(i),m=Array(i-1),v=Array(i-1),g=Array(i-1);for(let w=0;w<i-1;w++)v[w]=r[w+1]-r[w],g[w]=t[w+1]-t[w],m[w]=v[w]/g[w];u[0]=m[0];for(let w=1;w<i-1;w++)m[w]===0||m[w-1]===0||m[w-1]>0!=m[w]>0?u[w]=0:(u[w]=3*(g[w-1]+g[w])/((2*g[w]+g[w-1])/m[w-1]+(g[w]+2*g[w-1])/m[w]),isFinite(u[w])||(u[w]=0));u[i-1]=m[i-2];for(let w=0;w<i-1;w++)n(a,t[w]+g[w]/3,r[w]+u[w]*g[w]/3,t[w+1]-g[w]/3,r[w+1]-u[w+1]*g[w]/3,t[w+1],r[w+1])}return a}var pc=new Set;function Wp(){for(let t of pc)t.syncRect(!0)}Zr&&(Yn($g,jr,Wp),Yn(kg,jr,Wp,!0),Yn(Ml,jr,()=>{st.pxRatio=ye}));var Yb=_h(),Fb=kh();function Up(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((o,i)=>hc(o,i,r,e))}function qb(t,r){return t.map((e,s)=>s==0?{}:Ke({},r,e))}function hc(t,r,e,s){return Ke({},r==0?e:s,t)}function Sh(t,r,e){return r==null?Gr:[r,e]}var Bb=Sh;function zb(t,r,e){return r==null?Gr:Rl(r,e,vc,!0)}function xh(t,r,e,s){return r==null?Gr:Pl(r,e,t.scales[s].log,!1)}var jb=xh;function Eh(t,r,e,s){return r==null?Gr:bc(r,e,t.scales[s].log,!1)}var Kb=Eh;function Gb(t,r,e,s,n){let o=Tt(vp(t),vp(r)),i=r-t,a=cs(n/s*i,e);do{let u=e[a],m=s*u/i;if(m>=n&&o+(u<5?ln.get(u):0)<=17)return[u,m]}while(++a<e.length);return[0,0]}function Hp(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=et((e=+n)*ye))+"px"),[t,r,e]}function Jb(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=Me(r[2]*ye,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function st(t,r,e){let s={mode:be(t.mode,1)},n=s.mode;function o(l,c,p,h){let b=c.valToPct(l);return h+p*(c.dir==-1?1-b:b)}function i(l,c,p,h){let b=c.valToPct(l);return h+p*(c.dir==-1?b:1-b)}function a(l,c,p,h){return c.ori==0?o(l,c,p,h):i(l,c,p,h)}s.valToPosH=o,s.valToPosV=i;let u=!1;s.status=0;let m=s.root=Kt(ng);if(t.id!=null&&(m.id=t.id),Lt(m,t.class),t.title){let l=Kt(ig,m);l.textContent=t.title}let v=as("canvas"),g=s.ctx=v.getContext("2d"),w=Kt(lg,m);Yn("click",w,l=>{l.target===_&&(Ae!=br||De!=vr)&&ht.click(s,l)},!0);let R=s.under=Kt(ag,w);w.appendChild(v);let _=s.over=Kt(cg,w);t=Jr(t);let S=+be(t.pxAlign,1),V=Ip(S);(t.plugins||[]).forEach(l=>{l.opts&&(t=l.opts(s,t)||t)});let q=t.ms||.001,M=s.series=n==1?Up(t.series||[],Ap,Lp,!1):qb(t.series||[null],Cp),H=s.axes=Up(t.axes||[],Rp,Pp,!0),P=s.scales={},Q=s.bands=t.bands||[];Q.forEach(l=>{l.fill=de(l.fill||null),l.dir=be(l.dir,-1)});let N=n==2?M[1].facets[0].scale:M[0].scale,oe={axes:Zm,series:jm},X=(t.drawOrder||["axes","series"]).map(l=>oe[l]);function ae(l){let c=l.distr==3?p=>Hs(p>0?p:l.clamp(s,p,l.min,l.max,l.key)):l.distr==4?p=>ec(p,l.asinh):l.distr==100?p=>l.fwd(p):p=>p;return p=>{let h=c(p),{_min:b,_max:y}=l,T=y-b;return(h-b)/T}}function re(l){let c=P[l];if(c==null){let p=(t.scales||ii)[l]||ii;if(p.from!=null){re(p.from);let h=Ke({},P[p.from],p,{key:l});h.valToPct=ae(h),P[l]=h}else{c=P[l]=Ke({},l==N?fh:Pb,p),c.key=l;let h=c.time,b=c.range,y=on(b);if((l!=N||n==2&&!h)&&(y&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?fp:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?fp:{mode:1,hard:b[1],soft:b[1]}},y=!1),!y&&Cl(b))){let T=b;b=(A,O,L)=>O==null?Gr:Rl(O,L,T)}c.range=de(b||(h?Bb:l==N?c.distr==3?jb:c.distr==4?Kb:Sh:c.distr==3?xh:c.distr==4?Eh:zb)),c.auto=de(y?!1:c.auto),c.clamp=de(c.clamp||Nb),c._min=c._max=null,c.valToPct=ae(c)}}}re("x"),re("y"),n==1&&M.forEach(l=>{re(l.scale)}),H.forEach(l=>{re(l.scale)});for(let l in t.scales)re(l);let C=P[N],le=C.distr,z,se;C.ori==0?(Lt(m,rg),z=o,se=i):(Lt(m,og),z=i,se=o);let J={};for(let l in P){let c=P[l];(c.min!=null||c.max!=null)&&(J[l]={min:c.min,max:c.max},c.min=c.max=null)}let pe=t.tzDate||(l=>new Date(et(l/q))),G=t.fmtDate||$c,St=q==1?rb(pe):lb(pe),Ce=xp(pe,Sp(q==1?nb:ib,G)),me=Mp(pe,Ep(cb,G)),Te=[],ce=s.legend=Ke({},pb,t.legend),j=s.cursor=Ke({},vb,{drag:{y:n==2}},t.cursor),Je=ce.show,bt=j.show,Le=ce.markers;ce.idxs=Te,Le.width=de(Le.width),Le.dash=de(Le.dash),Le.stroke=de(Le.stroke),Le.fill=de(Le.fill);let we,Zt,At,Ve=[],ps=[],Ps,Wt=!1,zs={};if(ce.live){let l=M[1]?M[1].values:null;Wt=l!=null,Ps=Wt?l(s,1,0):{_:0};for(let c in Ps)zs[c]=fc}if(Je)if(we=as("table",fg,m),At=as("tbody",null,we),ce.mount(s,we),Wt){Zt=as("thead",null,we,At);let l=as("tr",null,Zt);as("th",null,l);for(var nr in Ps)as("th",sp,l).textContent=nr}else Lt(we,bg),ce.live&&Lt(we,gg);let rr={show:!0},So={show:!1};function Mi(l,c){if(c==0&&(Wt||!ce.live||n==2))return Gr;let p=[],h=as("tr",vg,At,At.childNodes[c]);Lt(h,l.class),l.show||Lt(h,Hn);let b=as("th",null,h);if(Le.show){let A=Kt(yg,b);if(c>0){let O=Le.width(s,c);O&&(A.style.border=O+"px "+Le.dash(s,c)+" "+Le.stroke(s,c)),A.style.background=Le.fill(s,c)}}let y=Kt(sp,b);l.label instanceof HTMLElement?y.appendChild(l.label):y.textContent=l.label,c>0&&(Le.show||(y.style.color=l.width>0?Le.stroke(s,c):Le.fill(s,c)),vt("click",b,A=>{if(j._lock)return;_n(A);let O=M.indexOf(l);if((A.ctrlKey||A.metaKey)!=ce.isolate){let L=M.some((I,Y)=>Y>0&&Y!=O&&I.show);M.forEach((I,Y)=>{Y>0&&fs(Y,L?Y==O?rr:So:rr,!0,Be.setSeries)})}else fs(O,{show:!l.show},!0,Be.setSeries)},!1),ar&&vt(ip,b,A=>{j._lock||(_n(A),fs(M.indexOf(l),wr,!0,Be.setSeries))},!1));for(var T in Ps){let A=as("td",wg,h);A.textContent="--",p.push(A)}return[h,p]}let yn=new Map;function vt(l,c,p,h=!0){let b=yn.get(c)||{},y=j.bind[l](s,c,p,h);y&&(Yn(l,c,b[l]=y),yn.set(c,b))}function or(l,c,p){let h=yn.get(c)||{};for(let b in h)(l==null||b==l)&&(lc(b,c,h[b]),delete h[b]);l==null&&yn.delete(c)}let Os=0,wn=0,ie=0,U=0,Re=0,Qe=0,ir=Re,$n=Qe,hs=ie,kn=U,Nt=0,Ut=0,xt=0,Xt=0;s.bbox={};let Zl=!1,Ri=!1,lr=!1,Tn=!1,Ai=!1,Ht=!1;function Xl(l,c,p){(p||l!=s.width||c!=s.height)&&Qc(l,c),hr(!1),lr=!0,Ri=!0,mr()}function Qc(l,c){s.width=Os=ie=l,s.height=wn=U=c,Re=Qe=0,Um(),Hm();let p=s.bbox;Nt=p.left=Wn(Re*ye,.5),Ut=p.top=Wn(Qe*ye,.5),xt=p.width=Wn(ie*ye,.5),Xt=p.height=Wn(U*ye,.5)}let Im=3;function Vm(){let l=!1,c=0;for(;!l;){c++;let p=Jm(c),h=Qm(c);l=c==Im||p&&h,l||(Qc(s.width,s.height),Ri=!0)}}function Wm({width:l,height:c}){Xl(l,c)}s.setSize=Wm;function Um(){let l=!1,c=!1,p=!1,h=!1;H.forEach((b,y)=>{if(b.show&&b._show){let{side:T,_size:A}=b,O=T%2,L=b.label!=null?b.labelSize:0,I=A+L;I>0&&(O?(ie-=I,T==3?(Re+=I,h=!0):p=!0):(U-=I,T==0?(Qe+=I,l=!0):c=!0))}}),Sn[0]=l,Sn[1]=p,Sn[2]=c,Sn[3]=h,ie-=js[1]+js[3],Re+=js[3],U-=js[2]+js[0],Qe+=js[0]}function Hm(){let l=Re+ie,c=Qe+U,p=Re,h=Qe;function b(y,T){switch(y){case 1:return l+=T,l-T;case 2:return c+=T,c-T;case 3:return p-=T,p+T;case 0:return h-=T,h+T}}H.forEach((y,T)=>{if(y.show&&y._show){let A=y.side;y._pos=b(A,y._size),y.label!=null&&(y._lpos=b(A,y.labelSize))}})}if(j.dataIdx==null){let l=j.hover,c=l.skip=new Set(l.skip??[]);c.add(void 0);let p=l.prox=de(l.prox),h=l.bias??=0;j.dataIdx=(b,y,T,A)=>{if(y==0)return T;let O=T,L=p(b,y,T,A)??Ee,I=L>=0&&L<Ee,Y=C.ori==0?ie:U,ne=j.left,ve=r[0],fe=r[y];if(c.has(fe[T])){O=null;let ue=null,Z=null,K;if(h==0||h==-1)for(K=T;ue==null&&K-- >0;)c.has(fe[K])||(ue=K);if(h==0||h==1)for(K=T;Z==null&&K++<fe.length;)c.has(fe[K])||(Z=K);if(ue!=null||Z!=null)if(I){let Pe=ue==null?-1/0:z(ve[ue],C,Y,0),He=Z==null?1/0:z(ve[Z],C,Y,0),at=ne-Pe,_e=He-ne;at<=_e?at<=L&&(O=ue):_e<=L&&(O=Z)}else O=Z==null?ue:ue==null?Z:T-ue<=Z-T?ue:Z}else I&&tt(ne-z(ve[T],C,Y,0))>L&&(O=null);return O}}let _n=l=>{j.event=l};j.idxs=Te,j._lock=!1;let ft=j.points;ft.show=de(ft.show),ft.size=de(ft.size),ft.stroke=de(ft.stroke),ft.width=de(ft.width),ft.fill=de(ft.fill);let ms=s.focus=Ke({},t.focus||{alpha:.3},j.focus),ar=ms.prox>=0,cr=ar&&ft.one,Yt=[],ur=[],dr=[];function Zc(l,c){let p=ft.show(s,c);if(p instanceof HTMLElement)return Lt(p,mg),Lt(p,l.class),Es(p,-10,-10,ie,U),_.insertBefore(p,Yt[c]),p}function Xc(l,c){if(n==1||c>0){let p=n==1&&P[l.scale].time,h=l.value;l.value=p?$p(h)?Mp(pe,Ep(h,G)):h||me:h||Mb,l.label=l.label||(p?wb:yb)}if(cr||c>0){l.width=l.width==null?1:l.width,l.paths=l.paths||Yb||Pg,l.fillTo=de(l.fillTo||Ob),l.pxAlign=+be(l.pxAlign,S),l.pxRound=Ip(l.pxAlign),l.stroke=de(l.stroke||null),l.fill=de(l.fill||null),l._stroke=l._fill=l._paths=l._focus=null;let p=Rb(Tt(1,l.width),1),h=l.points=Ke({},{size:p,width:Tt(1,p*.2),stroke:l.stroke,space:p*2,paths:Fb,_stroke:null,_fill:null},l.points);h.show=de(h.show),h.filter=de(h.filter),h.fill=de(h.fill),h.stroke=de(h.stroke),h.paths=de(h.paths),h.pxAlign=l.pxAlign}if(Je){let p=Mi(l,c);Ve.splice(c,0,p[0]),ps.splice(c,0,p[1]),ce.values.push(null)}if(bt){Te.splice(c,0,null);let p=null;cr?c==0&&(p=Zc(l,c)):c>0&&(p=Zc(l,c)),Yt.splice(c,0,p),ur.splice(c,0,0),dr.splice(c,0,0)}lt("addSeries",c)}function Ym(l,c){c=c??M.length,l=n==1?hc(l,c,Ap,Lp):hc(l,c,{},Cp),M.splice(c,0,l),Xc(M[c],c)}s.addSeries=Ym;function Fm(l){if(M.splice(l,1),Je){ce.values.splice(l,1),ps.splice(l,1);let c=Ve.splice(l,1)[0];or(null,c.firstChild),c.remove()}bt&&(Te.splice(l,1),Yt.splice(l,1)[0].remove(),ur.splice(l,1),dr.splice(l,1)),lt("delSeries",l)}s.delSeries=Fm;let Sn=[!1,!1,!1,!1];function qm(l,c){if(l._show=l.show,l.show){let p=l.side%2,h=P[l.scale];h==null&&(l.scale=p?M[1].scale:N,h=P[l.scale]);let b=h.time;l.size=de(l.size),l.space=de(l.space),l.rotate=de(l.rotate),on(l.incrs)&&l.incrs.forEach(T=>{!ln.has(T)&&ln.set(T,Jp(T))}),l.incrs=de(l.incrs||(h.distr==2?eb:b?q==1?sb:ob:Un)),l.splits=de(l.splits||(b&&h.distr==1?St:h.distr==3?cc:h.distr==4?Tb:kb)),l.stroke=de(l.stroke),l.grid.stroke=de(l.grid.stroke),l.ticks.stroke=de(l.ticks.stroke),l.border.stroke=de(l.border.stroke);let y=l.values;l.values=on(y)&&!on(y[0])?de(y):b?on(y)?xp(pe,Sp(y,G)):$p(y)?ab(pe,y):y||Ce:y||$b,l.filter=de(l.filter||(h.distr>=3&&h.log==10?xb:h.distr==3&&h.log==2?Eb:Kp)),l.font=Hp(l.font),l.labelFont=Hp(l.labelFont),l._size=l.size(s,null,c,0),l._space=l._rotate=l._incrs=l._found=l._splits=l._values=null,l._size>0&&(Sn[c]=!0,l._el=Kt(ug,w))}}function xo(l,c,p,h){let[b,y,T,A]=p,O=c%2,L=0;return O==0&&(A||y)&&(L=c==0&&!b||c==2&&!T?et(Rp.size/3):0),O==1&&(b||T)&&(L=c==1&&!y||c==3&&!A?et(Pp.size/2):0),L}let eu=s.padding=(t.padding||[xo,xo,xo,xo]).map(l=>de(be(l,xo))),js=s._padding=eu.map((l,c)=>l(s,c,Sn,0)),pt,nt=null,rt=null,Ni=n==1?M[0].idxs:null,es=null,Eo=!1;function tu(l,c){if(r=l??[],s.data=s._data=r,n==2){pt=0;for(let p=1;p<M.length;p++)pt+=r[p][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),es=r[0],pt=es.length;let p=r;if(le==2){p=r.slice();let h=p[0]=Array(pt);for(let b=0;b<pt;b++)h[b]=b}s._data=r=p}if(hr(!0),lt("setData"),le==2&&(lr=!0),c!==!1){let p=C;p.auto(s,Eo)?ea():Gs(N,p.min,p.max),Tn=Tn||j.left>=0,Ht=!0,mr()}}s.setData=tu;function ea(){Eo=!0;let l,c;n==1&&(pt>0?(nt=Ni[0]=0,rt=Ni[1]=pt-1,l=r[0][nt],c=r[0][rt],le==2?(l=nt,c=rt):l==c&&(le==3?[l,c]=Pl(l,l,C.log,!1):le==4?[l,c]=bc(l,l,C.log,!1):C.time?c=l+et(86400/q):[l,c]=Rl(l,c,vc,!0))):(nt=Ni[0]=l=null,rt=Ni[1]=c=null)),Gs(N,l,c)}let Pi,pr,ta,sa,na,ra,oa,ia,la,Et;function su(l,c,p,h,b,y){l??=rp,p??=wc,h??="butt",b??=rp,y??="round",l!=Pi&&(g.strokeStyle=Pi=l),b!=pr&&(g.fillStyle=pr=b),c!=ta&&(g.lineWidth=ta=c),y!=na&&(g.lineJoin=na=y),h!=ra&&(g.lineCap=ra=h),p!=sa&&g.setLineDash(sa=p)}function nu(l,c,p,h){c!=pr&&(g.fillStyle=pr=c),l!=oa&&(g.font=oa=l),p!=ia&&(g.textAlign=ia=p),h!=la&&(g.textBaseline=la=h)}function aa(l,c,p,h,b=0){if(h.length>0&&l.auto(s,Eo)&&(c==null||c.min==null)){let y=be(nt,0),T=be(rt,h.length-1),A=p.min==null?xg(h,y,T,b,l.distr==3):[p.min,p.max];l.min=us(l.min,p.min=A[0]),l.max=Tt(l.max,p.max=A[1])}}let ru={min:null,max:null};function Bm(){for(let h in P){let b=P[h];J[h]==null&&(b.min==null||J[N]!=null&&b.auto(s,Eo))&&(J[h]=ru)}for(let h in P){let b=P[h];J[h]==null&&b.from!=null&&J[b.from]!=null&&(J[h]=ru)}J[N]!=null&&hr(!0);let l={};for(let h in J){let b=J[h];if(b!=null){let y=l[h]=Jr(P[h],Lg);if(b.min!=null)Ke(y,b);else if(h!=N||n==2)if(pt==0&&y.from==null){let T=y.range(s,null,null,h);y.min=T[0],y.max=T[1]}else y.min=Ee,y.max=-Ee}}if(pt>0){M.forEach((h,b)=>{if(n==1){let y=h.scale,T=J[y];if(T==null)return;let A=l[y];if(b==0){let O=A.range(s,A.min,A.max,y);A.min=O[0],A.max=O[1],nt=cs(A.min,r[0]),rt=cs(A.max,r[0]),rt-nt>1&&(r[0][nt]<A.min&&nt++,r[0][rt]>A.max&&rt--),h.min=es[nt],h.max=es[rt]}else h.show&&h.auto&&aa(A,T,h,r[b],h.sorted);h.idxs[0]=nt,h.idxs[1]=rt}else if(b>0&&h.show&&h.auto){let[y,T]=h.facets,A=y.scale,O=T.scale,[L,I]=r[b],Y=l[A],ne=l[O];Y!=null&&aa(Y,J[A],y,L,y.sorted),ne!=null&&aa(ne,J[O],T,I,T.sorted),h.min=T.min,h.max=T.max}});for(let h in l){let b=l[h],y=J[h];if(b.from==null&&(y==null||y.min==null)){let T=b.range(s,b.min==Ee?null:b.min,b.max==-Ee?null:b.max,h);b.min=T[0],b.max=T[1]}}}for(let h in l){let b=l[h];if(b.from!=null){let y=l[b.from];if(y.min==null)b.min=b.max=null;else{let T=b.range(s,y.min,y.max,h);b.min=T[0],b.max=T[1]}}}let c={},p=!1;for(let h in l){let b=l[h],y=P[h];if(y.min!=b.min||y.max!=b.max){y.min=b.min,y.max=b.max;let T=y.distr;y._min=T==3?Hs(y.min):T==4?ec(y.min,y.asinh):T==100?y.fwd(y.min):y.min,y._max=T==3?Hs(y.max):T==4?ec(y.max,y.asinh):T==100?y.fwd(y.max):y.max,c[h]=p=!0}}if(p){M.forEach((h,b)=>{n==2?b>0&&c.y&&(h._paths=null):c[h.scale]&&(h._paths=null)});for(let h in c)lr=!0,lt("setScale",h);bt&&j.left>=0&&(Tn=Ht=!0)}for(let h in J)J[h]=null}function zm(l){let c=ac(nt-1,0,pt-1),p=ac(rt+1,0,pt-1);for(;l[c]==null&&c>0;)c--;for(;l[p]==null&&p<pt-1;)p++;return[c,p]}function jm(){if(pt>0){let l=M.some(c=>c._focus)&&Et!=ms.alpha;l&&(g.globalAlpha=Et=ms.alpha),M.forEach((c,p)=>{if(p>0&&c.show&&(ou(p,!1),ou(p,!0),c._paths==null)){let h=Et;Et!=c.alpha&&(g.globalAlpha=Et=c.alpha);let b=n==2?[0,r[p][0].length-1]:zm(r[p]);c._paths=c.paths(s,p,b[0],b[1]),Et!=h&&(g.globalAlpha=Et=h)}}),M.forEach((c,p)=>{if(p>0&&c.show){let h=Et;Et!=c.alpha&&(g.globalAlpha=Et=c.alpha),c._paths!=null&&iu(p,!1);{let b=c._paths!=null?c._paths.gaps:null,y=c.points.show(s,p,nt,rt,b),T=c.points.filter(s,p,y,b);(y||T)&&(c.points._paths=c.points.paths(s,p,nt,rt,T),iu(p,!0))}Et!=h&&(g.globalAlpha=Et=h),lt("drawSeries",p)}}),l&&(g.globalAlpha=Et=1)}}function ou(l,c){let p=c?M[l].points:M[l];p._stroke=p.stroke(s,l),p._fill=p.fill(s,l)}function iu(l,c){let p=c?M[l].points:M[l],{stroke:h,fill:b,clip:y,flags:T,_stroke:A=p._stroke,_fill:O=p._fill,_width:L=p.width}=p._paths;L=Me(L*ye,3);let I=null,Y=L%2/2;c&&O==null&&(O=L>0?"#fff":A);let ne=p.pxAlign==1&&Y>0;if(ne&&g.translate(Y,Y),!c){let ve=Nt-L/2,fe=Ut-L/2,ue=xt+L,Z=Xt+L;I=new Path2D,I.rect(ve,fe,ue,Z)}c?ca(A,L,p.dash,p.cap,O,h,b,T,y):Km(l,A,L,p.dash,p.cap,O,h,b,T,I,y),ne&&g.translate(-Y,-Y)}function Km(l,c,p,h,b,y,T,A,O,L,I){let Y=!1;O!=0&&Q.forEach((ne,ve)=>{if(ne.series[0]==l){let fe=M[ne.series[1]],ue=r[ne.series[1]],Z=(fe._paths||ii).band;on(Z)&&(Z=ne.dir==1?Z[0]:Z[1]);let K,Pe=null;fe.show&&Z&&Mg(ue,nt,rt)?(Pe=ne.fill(s,ve)||y,K=fe._paths.clip):Z=null,ca(c,p,h,b,Pe,T,A,O,L,I,K,Z),Y=!0}}),Y||ca(c,p,h,b,y,T,A,O,L,I)}let lu=Qr|dc;function ca(l,c,p,h,b,y,T,A,O,L,I,Y){su(l,c,p,h,b),(O||L||Y)&&(g.save(),O&&g.clip(O),L&&g.clip(L)),Y?(A&lu)==lu?(g.clip(Y),I&&g.clip(I),Ci(b,T),Oi(l,y,c)):A&dc?(Ci(b,T),g.clip(Y),Oi(l,y,c)):A&Qr&&(g.save(),g.clip(Y),I&&g.clip(I),Ci(b,T),g.restore(),Oi(l,y,c)):(Ci(b,T),Oi(l,y,c)),(O||L||Y)&&g.restore()}function Oi(l,c,p){p>0&&(c instanceof Map?c.forEach((h,b)=>{g.strokeStyle=Pi=b,g.stroke(h)}):c!=null&&l&&g.stroke(c))}function Ci(l,c){c instanceof Map?c.forEach((p,h)=>{g.fillStyle=pr=h,g.fill(p)}):c!=null&&l&&g.fill(c)}function Gm(l,c,p,h){let b=H[l],y;if(h<=0)y=[0,0];else{let T=b._space=b.space(s,l,c,p,h),A=b._incrs=b.incrs(s,l,c,p,h,T);y=Gb(c,p,A,h,T)}return b._found=y}function ua(l,c,p,h,b,y,T,A,O,L){let I=T%2/2;S==1&&g.translate(I,I),su(A,T,O,L,A),g.beginPath();let Y,ne,ve,fe,ue=b+(h==0||h==3?-y:y);p==0?(ne=b,fe=ue):(Y=b,ve=ue);for(let Z=0;Z<l.length;Z++)c[Z]!=null&&(p==0?Y=ve=l[Z]:ne=fe=l[Z],g.moveTo(Y,ne),g.lineTo(ve,fe));g.stroke(),S==1&&g.translate(-I,-I)}function Jm(l){let c=!0;return H.forEach((p,h)=>{if(!p.show)return;let b=P[p.scale];if(b.min==null){p._show&&(c=!1,p._show=!1,hr(!1));return}else p._show||(c=!1,p._show=!0,hr(!1));let y=p.side,T=y%2,{min:A,max:O}=b,[L,I]=Gm(h,A,O,T==0?ie:U);if(I==0)return;let Y=b.distr==2,ne=p._splits=p.splits(s,h,A,O,L,I,Y),ve=b.distr==2?ne.map(K=>es[K]):ne,fe=b.distr==2?es[ne[1]]-es[ne[0]]:L,ue=p._values=p.values(s,p.filter(s,ve,h,I,fe),h,I,fe);p._rotate=y==2?p.rotate(s,ue,h,I):0;let Z=p._size;p._size=Gt(p.size(s,ue,h,l)),Z!=null&&p._size!=Z&&(c=!1)}),c}function Qm(l){let c=!0;return eu.forEach((p,h)=>{let b=p(s,h,Sn,l);b!=js[h]&&(c=!1),js[h]=b}),c}function Zm(){for(let l=0;l<H.length;l++){let c=H[l];if(!c.show||!c._show)continue;let p=c.side,h=p%2,b,y,T=c.stroke(s,l),A=p==0||p==3?-1:1,[O,L]=c._found;if(c.label!=null){let wt=c.labelGap*A,Ct=et((c._lpos+wt)*ye);nu(c.labelFont[0],T,"center",p==2?"top":np),g.save(),h==1?(b=y=0,g.translate(Ct,et(Ut+Xt/2)),g.rotate((p==3?-El:El)/2)):(b=et(Nt+xt/2),y=Ct);let Mn=zp(c.label)?c.label(s,l,O,L):c.label;g.fillText(Mn,b,y),g.restore()}if(L==0)continue;let I=P[c.scale],Y=h==0?xt:Xt,ne=h==0?Nt:Ut,ve=c._splits,fe=I.distr==2?ve.map(wt=>es[wt]):ve,ue=I.distr==2?es[ve[1]]-es[ve[0]]:O,Z=c.ticks,K=c.border,Pe=Z.show?Z.size:0,He=et(Pe*ye),at=et((c.alignTo==2?c._size-Pe-c.gap:c.gap)*ye),_e=c._rotate*-El/180,Ye=V(c._pos*ye),Pt=(He+at)*A,yt=Ye+Pt;y=h==0?yt:0,b=h==1?yt:0;let Ft=c.font[0],ts=c.align==1?Br:c.align==2?Qa:_e>0?Br:_e<0?Qa:h==0?"center":p==3?Qa:Br,bs=_e||h==1?"middle":p==2?"top":np;nu(Ft,T,ts,bs);let Ot=c.font[1]*c.lineGap,qt=ve.map(wt=>V(a(wt,I,Y,ne))),ss=c._values;for(let wt=0;wt<ss.length;wt++){let Ct=ss[wt];if(Ct!=null){h==0?b=qt[wt]:y=qt[wt],Ct=""+Ct;let Mn=Ct.indexOf(`
`)==-1?[Ct]:Ct.split(/\n/gm);for(let $t=0;$t<Mn.length;$t++){let xu=Mn[$t];_e?(g.save(),g.translate(b,y+$t*Ot),g.rotate(_e),g.fillText(xu,0,0),g.restore()):g.fillText(xu,b,y+$t*Ot)}}}Z.show&&ua(qt,Z.filter(s,fe,l,L,ue),h,p,Ye,He,Me(Z.width*ye,3),Z.stroke(s,l),Z.dash,Z.cap);let vs=c.grid;vs.show&&ua(qt,vs.filter(s,fe,l,L,ue),h,h==0?2:1,h==0?Ut:Nt,h==0?Xt:xt,Me(vs.width*ye,3),vs.stroke(s,l),vs.dash,vs.cap),K.show&&ua([Ye],[1],h==0?1:0,h==0?1:2,h==1?Ut:Nt,h==1?Xt:xt,Me(K.width*ye,3),K.stroke(s,l),K.dash,K.cap)}lt("drawAxes")}function hr(l){M.forEach((c,p)=>{p>0&&(c._paths=null,l&&(n==1?(c.min=null,c.max=null):c.facets.forEach(h=>{h.min=null,h.max=null})))})}let Li=!1,da=!1,Mo=[];function Xm(){da=!1;for(let l=0;l<Mo.length;l++)lt(...Mo[l]);Mo.length=0}function mr(){Li||(Yg(au),Li=!0)}function ef(l,c=!1){Li=!0,da=c,l(s),au(),c&&Mo.length>0&&queueMicrotask(Xm)}s.batch=ef;function au(){if(Zl&&(Bm(),Zl=!1),lr&&(Vm(),lr=!1),Ri){if(Oe(R,Br,Re),Oe(R,"top",Qe),Oe(R,si,ie),Oe(R,ni,U),Oe(_,Br,Re),Oe(_,"top",Qe),Oe(_,si,ie),Oe(_,ni,U),Oe(w,si,Os),Oe(w,ni,wn),v.width=et(Os*ye),v.height=et(wn*ye),H.forEach(({_el:l,_show:c,_size:p,_pos:h,side:b})=>{if(l!=null)if(c){let y=b===3||b===0?p:0,T=b%2==1;Oe(l,T?"left":"top",h-y),Oe(l,T?"width":"height",p),Oe(l,T?"top":"left",T?Qe:Re),Oe(l,T?"height":"width",T?U:ie),ic(l,Hn)}else Lt(l,Hn)}),Pi=pr=ta=na=ra=oa=ia=la=sa=null,Et=1,No(!0),Re!=ir||Qe!=$n||ie!=hs||U!=kn){hr(!1);let l=ie/hs,c=U/kn;if(bt&&!Tn&&j.left>=0){j.left*=l,j.top*=c,fr&&Es(fr,et(j.left),0,ie,U),gr&&Es(gr,0,et(j.top),ie,U);for(let p=0;p<Yt.length;p++){let h=Yt[p];h!=null&&(ur[p]*=l,dr[p]*=c,Es(h,Gt(ur[p]),Gt(dr[p]),ie,U))}}if(Ne.show&&!Ai&&Ne.left>=0&&Ne.width>0){Ne.left*=l,Ne.width*=l,Ne.top*=c,Ne.height*=c;for(let p in ba)Oe(yr,p,Ne[p])}ir=Re,$n=Qe,hs=ie,kn=U}lt("setSize"),Ri=!1}Os>0&&wn>0&&(g.clearRect(0,0,v.width,v.height),lt("drawClear"),X.forEach(l=>l()),lt("draw")),Ne.show&&Ai&&(Di(Ne),Ai=!1),bt&&Tn&&(En(null,!0,!1),Tn=!1),ce.show&&ce.live&&Ht&&(fa(),Ht=!1),u||(u=!0,s.status=1,lt("ready")),Eo=!1,Li=!1}s.redraw=(l,c)=>{lr=c||!1,l!==!1?Gs(N,C.min,C.max):mr()};function pa(l,c){let p=P[l];if(p.from==null){if(pt==0){let h=p.range(s,c.min,c.max,l);c.min=h[0],c.max=h[1]}if(c.min>c.max){let h=c.min;c.min=c.max,c.max=h}if(pt>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)return;l==N&&p.distr==2&&pt>0&&(c.min=cs(c.min,r[0]),c.max=cs(c.max,r[0]),c.min==c.max&&c.max++),J[l]=c,Zl=!0,mr()}}s.setScale=pa;let ha,ma,fr,gr,cu,uu,br,vr,du,pu,Ae,De,Ks=!1,ht=j.drag,ot=ht.x,it=ht.y;bt&&(j.x&&(ha=Kt(pg,_)),j.y&&(ma=Kt(hg,_)),C.ori==0?(fr=ha,gr=ma):(fr=ma,gr=ha),Ae=j.left,De=j.top);let Ne=s.select=Ke({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),yr=Ne.show?Kt(dg,Ne.over?_:R):null;function Di(l,c){if(Ne.show){for(let p in l)Ne[p]=l[p],p in ba&&Oe(yr,p,l[p]);c!==!1&&lt("setSelect")}}s.setSelect=Di;function tf(l){if(M[l].show)Je&&ic(Ve[l],Hn);else if(Je&&Lt(Ve[l],Hn),bt){let p=cr?Yt[0]:Yt[l];p!=null&&Es(p,-10,-10,ie,U)}}function Gs(l,c,p){pa(l,{min:c,max:p})}function fs(l,c,p,h){c.focus!=null&&lf(l),c.show!=null&&M.forEach((b,y)=>{y>0&&(l==y||l==null)&&(b.show=c.show,tf(y),n==2?(Gs(b.facets[0].scale,null,null),Gs(b.facets[1].scale,null,null)):Gs(b.scale,null,null),mr())}),p!==!1&&lt("setSeries",l,c),h&&Po("setSeries",s,l,c)}s.setSeries=fs;function sf(l,c){Ke(Q[l],c)}function nf(l,c){l.fill=de(l.fill||null),l.dir=be(l.dir,-1),c=c??Q.length,Q.splice(c,0,l)}function rf(l){l==null?Q.length=0:Q.splice(l,1)}s.addBand=nf,s.setBand=sf,s.delBand=rf;function of(l,c){M[l].alpha=c,bt&&Yt[l]!=null&&(Yt[l].style.opacity=c),Je&&Ve[l]&&(Ve[l].style.opacity=c)}let Cs,Js,xn,wr={focus:!0};function lf(l){if(l!=xn){let c=l==null,p=ms.alpha!=1;M.forEach((h,b)=>{if(n==1||b>0){let y=c||b==0||b==l;h._focus=c?null:y,p&&of(b,y?1:ms.alpha)}}),xn=l,p&&mr()}}Je&&ar&&vt(lp,we,l=>{j._lock||(_n(l),xn!=null&&fs(null,wr,!0,Be.setSeries))});function gs(l,c,p){let h=P[c];p&&(l=l/ye-(h.ori==1?Qe:Re));let b=ie;h.ori==1&&(b=U,l=b-l),h.dir==-1&&(l=b-l);let y=h._min,T=h._max,A=l/b,O=y+(T-y)*A,L=h.distr;return L==3?Kr(10,O):L==4?Ag(O,h.asinh):L==100?h.bwd(O):O}function af(l,c){let p=gs(l,N,c);return cs(p,r[0],nt,rt)}s.valToIdx=l=>cs(l,r[0]),s.posToIdx=af,s.posToVal=gs,s.valToPos=(l,c,p)=>P[c].ori==0?o(l,P[c],p?xt:ie,p?Nt:0):i(l,P[c],p?Xt:U,p?Ut:0),s.setCursor=(l,c,p)=>{Ae=l.left,De=l.top,En(null,c,p)};function hu(l,c){Oe(yr,Br,Ne.left=l),Oe(yr,si,Ne.width=c)}function mu(l,c){Oe(yr,"top",Ne.top=l),Oe(yr,ni,Ne.height=c)}let Ro=C.ori==0?hu:mu,Ao=C.ori==1?hu:mu;function cf(){if(Je&&ce.live)for(let l=n==2?1:0;l<M.length;l++){if(l==0&&Wt)continue;let c=ce.values[l],p=0;for(let h in c)ps[l][p++].firstChild.nodeValue=c[h]}}function fa(l,c){if(l!=null&&(l.idxs?l.idxs.forEach((p,h)=>{Te[h]=p}):Cg(l.idx)||Te.fill(l.idx),ce.idx=Te[0]),Je&&ce.live){for(let p=0;p<M.length;p++)(p>0||n==1&&!Wt)&&uf(p,Te[p]);cf()}Ht=!1,c!==!1&&lt("setLegend")}s.setLegend=fa;function uf(l,c){let p=M[l],h=l==0&&le==2?es:r[l],b;Wt?b=p.values(s,l,c)??zs:(b=p.value(s,c==null?null:h[c],l,c),b=b==null?zs:{_:b}),ce.values[l]=b}function En(l,c,p){du=Ae,pu=De,[Ae,De]=j.move(s,Ae,De),j.left=Ae,j.top=De,bt&&(fr&&Es(fr,et(Ae),0,ie,U),gr&&Es(gr,0,et(De),ie,U));let h,b=nt>rt;Cs=Ee,Js=null;let y=C.ori==0?ie:U,T=C.ori==1?ie:U;if(Ae<0||pt==0||b){h=j.idx=null;for(let A=0;A<M.length;A++){let O=Yt[A];O!=null&&Es(O,-10,-10,ie,U)}ar&&fs(null,wr,!0,l==null&&Be.setSeries),ce.live&&(Te.fill(h),Ht=!0)}else{let A,O,L;n==1&&(A=C.ori==0?Ae:De,O=gs(A,N),h=j.idx=cs(O,r[0],nt,rt),L=z(r[0][h],C,y,0));let I=-10,Y=-10,ne=0,ve=0,fe=!0,ue="",Z="";for(let K=n==2?1:0;K<M.length;K++){let Pe=M[K],He=Te[K],at=He==null?null:n==1?r[K][He]:r[K][1][He],_e=j.dataIdx(s,K,h,O),Ye=_e==null?null:n==1?r[K][_e]:r[K][1][_e];if(Ht=Ht||Ye!=at||_e!=He,Te[K]=_e,K>0&&Pe.show){let Pt=_e==null?-10:_e==h?L:z(n==1?r[0][_e]:r[K][0][_e],C,y,0),yt=Ye==null?-10:se(Ye,n==1?P[Pe.scale]:P[Pe.facets[1].scale],T,0);if(ar&&Ye!=null){let Ft=C.ori==1?Ae:De,ts=tt(ms.dist(s,K,_e,yt,Ft));if(ts<Cs){let bs=ms.bias;if(bs!=0){let Ot=gs(Ft,Pe.scale),qt=Ye>=0?1:-1,ss=Ot>=0?1:-1;ss==qt&&(ss==1?bs==1?Ye>=Ot:Ye<=Ot:bs==1?Ye<=Ot:Ye>=Ot)&&(Cs=ts,Js=K)}else Cs=ts,Js=K}}if(Ht||cr){let Ft,ts;C.ori==0?(Ft=Pt,ts=yt):(Ft=yt,ts=Pt);let bs,Ot,qt,ss,vs,wt,Ct=!0,Mn=ft.bbox;if(Mn!=null){Ct=!1;let $t=Mn(s,K);qt=$t.left,ss=$t.top,bs=$t.width,Ot=$t.height}else qt=Ft,ss=ts,bs=Ot=ft.size(s,K);if(wt=ft.fill(s,K),vs=ft.stroke(s,K),cr)K==Js&&Cs<=ms.prox&&(I=qt,Y=ss,ne=bs,ve=Ot,fe=Ct,ue=wt,Z=vs);else{let $t=Yt[K];$t!=null&&(ur[K]=qt,dr[K]=ss,mp($t,bs,Ot,Ct),pp($t,wt,vs),Es($t,Gt(qt),Gt(ss),ie,U))}}}}if(cr){let K=ms.prox,Pe=xn==null?Cs<=K:Cs>K||Js!=xn;if(Ht||Pe){let He=Yt[0];He!=null&&(ur[0]=I,dr[0]=Y,mp(He,ne,ve,fe),pp(He,ue,Z),Es(He,Gt(I),Gt(Y),ie,U))}}}if(Ne.show&&Ks)if(l!=null){let[A,O]=Be.scales,[L,I]=Be.match,[Y,ne]=l.cursor.sync.scales,ve=l.cursor.drag;if(ot=ve._x,it=ve._y,ot||it){let{left:fe,top:ue,width:Z,height:K}=l.select,Pe=l.scales[Y].ori,He=l.posToVal,at,_e,Ye,Pt,yt,Ft=A!=null&&L(A,Y),ts=O!=null&&I(O,ne);Ft&&ot?(Pe==0?(at=fe,_e=Z):(at=ue,_e=K),Ye=P[A],Pt=z(He(at,Y),Ye,y,0),yt=z(He(at+_e,Y),Ye,y,0),Ro(us(Pt,yt),tt(yt-Pt))):Ro(0,y),ts&&it?(Pe==1?(at=fe,_e=Z):(at=ue,_e=K),Ye=P[O],Pt=se(He(at,ne),Ye,T,0),yt=se(He(at+_e,ne),Ye,T,0),Ao(us(Pt,yt),tt(yt-Pt))):Ao(0,T)}else va()}else{let A=tt(du-cu),O=tt(pu-uu);if(C.ori==1){let ne=A;A=O,O=ne}ot=ht.x&&A>=ht.dist,it=ht.y&&O>=ht.dist;let L=ht.uni;L!=null?ot&&it&&(ot=A>=L,it=O>=L,!ot&&!it&&(O>A?it=!0:ot=!0)):ht.x&&ht.y&&(ot||it)&&(ot=it=!0);let I,Y;ot&&(C.ori==0?(I=br,Y=Ae):(I=vr,Y=De),Ro(us(I,Y),tt(Y-I)),it||Ao(0,T)),it&&(C.ori==1?(I=br,Y=Ae):(I=vr,Y=De),Ao(us(I,Y),tt(Y-I)),ot||Ro(0,y)),!ot&&!it&&(Ro(0,0),Ao(0,0))}if(ht._x=ot,ht._y=it,l==null){if(p){if(Su!=null){let[A,O]=Be.scales;Be.values[0]=A!=null?gs(C.ori==0?Ae:De,A):null,Be.values[1]=O!=null?gs(C.ori==1?Ae:De,O):null}Po(Za,s,Ae,De,ie,U,h)}if(ar){let A=p&&Be.setSeries,O=ms.prox;xn==null?Cs<=O&&fs(Js,wr,!0,A):Cs>O?fs(null,wr,!0,A):Js!=xn&&fs(Js,wr,!0,A)}}Ht&&(ce.idx=h,fa()),c!==!1&&lt("setCursor")}let Qs=null;Object.defineProperty(s,"rect",{get(){return Qs==null&&No(!1),Qs}});function No(l=!1){l?Qs=null:(Qs=_.getBoundingClientRect(),lt("syncRect",Qs))}function fu(l,c,p,h,b,y,T){j._lock||Ks&&l!=null&&l.movementX==0&&l.movementY==0||(ga(l,c,p,h,b,y,T,!1,l!=null),l!=null?En(null,!0,!0):En(c,!0,!1))}function ga(l,c,p,h,b,y,T,A,O){if(Qs==null&&No(!1),_n(l),l!=null)p=l.clientX-Qs.left,h=l.clientY-Qs.top;else{if(p<0||h<0){Ae=-10,De=-10;return}let[L,I]=Be.scales,Y=c.cursor.sync,[ne,ve]=Y.values,[fe,ue]=Y.scales,[Z,K]=Be.match,Pe=c.axes[0].side%2==1,He=C.ori==0?ie:U,at=C.ori==1?ie:U,_e=Pe?y:b,Ye=Pe?b:y,Pt=Pe?h:p,yt=Pe?p:h;if(fe!=null?p=Z(L,fe)?a(ne,P[L],He,0):-10:p=He*(Pt/_e),ue!=null?h=K(I,ue)?a(ve,P[I],at,0):-10:h=at*(yt/Ye),C.ori==1){let Ft=p;p=h,h=Ft}}O&&(c==null||c.cursor.event.type==Za)&&((p<=1||p>=ie-1)&&(p=Wn(p,ie)),(h<=1||h>=U-1)&&(h=Wn(h,U))),A?(cu=p,uu=h,[br,vr]=j.move(s,p,h)):(Ae=p,De=h)}let ba={width:0,height:0,left:0,top:0};function va(){Di(ba,!1)}let gu,bu,vu,yu;function wu(l,c,p,h,b,y,T){Ks=!0,ot=it=ht._x=ht._y=!1,ga(l,c,p,h,b,y,T,!0,!1),l!=null&&(vt(Xa,rc,$u,!1),Po(op,s,br,vr,ie,U,null));let{left:A,top:O,width:L,height:I}=Ne;gu=A,bu=O,vu=L,yu=I}function $u(l,c,p,h,b,y,T){Ks=ht._x=ht._y=!1,ga(l,c,p,h,b,y,T,!1,!0);let{left:A,top:O,width:L,height:I}=Ne,Y=L>0||I>0,ne=gu!=A||bu!=O||vu!=L||yu!=I;if(Y&&ne&&Di(Ne),ht.setScale&&Y&&ne){let ve=A,fe=L,ue=O,Z=I;if(C.ori==1&&(ve=O,fe=I,ue=A,Z=L),ot&&Gs(N,gs(ve,N),gs(ve+fe,N)),it)for(let K in P){let Pe=P[K];K!=N&&Pe.from==null&&Pe.min!=Ee&&Gs(K,gs(ue+Z,K),gs(ue,K))}va()}else j.lock&&(j._lock=!j._lock,En(c,!0,l!=null));l!=null&&(or(Xa,rc),Po(Xa,s,Ae,De,ie,U,null))}function df(l,c,p,h,b,y,T){if(j._lock)return;_n(l);let A=Ks;if(Ks){let O=!0,L=!0,I=10,Y,ne;C.ori==0?(Y=ot,ne=it):(Y=it,ne=ot),Y&&ne&&(O=Ae<=I||Ae>=ie-I,L=De<=I||De>=U-I),Y&&O&&(Ae=Ae<br?0:ie),ne&&L&&(De=De<vr?0:U),En(null,!0,!0),Ks=!1}Ae=-10,De=-10,Te.fill(null),En(null,!0,!0),A&&(Ks=A)}function ku(l,c,p,h,b,y,T){j._lock||(_n(l),ea(),va(),l!=null&&Po(ap,s,Ae,De,ie,U,null))}function Tu(){H.forEach(Jb),Xl(s.width,s.height,!0)}Yn(Ml,jr,Tu);let $r={};$r.mousedown=wu,$r.mousemove=fu,$r.mouseup=$u,$r.dblclick=ku,$r.setSeries=(l,c,p,h)=>{let b=Be.match[2];p=b(s,c,p),p!=-1&&fs(p,h,!0,!1)},bt&&(vt(op,_,wu),vt(Za,_,fu),vt(ip,_,l=>{_n(l),No(!1)}),vt(lp,_,df),vt(ap,_,ku),pc.add(s),s.syncRect=No);let Ii=s.hooks=t.hooks||{};function lt(l,c,p){da?Mo.push([l,c,p]):l in Ii&&Ii[l].forEach(h=>{h.call(null,s,c,p)})}(t.plugins||[]).forEach(l=>{for(let c in l.hooks)Ii[c]=(Ii[c]||[]).concat(l.hooks[c])});let _u=(l,c,p)=>p,Be=Ke({key:null,setSeries:!1,filters:{pub:yp,sub:yp},scales:[N,M[1]?M[1].scale:null],match:[wp,wp,_u],values:[null,null]},j.sync);Be.match.length==2&&Be.match.push(_u),j.sync=Be;let Su=Be.key,ya=gh(Su);function Po(l,c,p,h,b,y,T){Be.filters.pub(l,c,p,h,b,y,T)&&ya.pub(l,c,p,h,b,y,T)}ya.sub(s);function pf(l,c,p,h,b,y,T){Be.filters.sub(l,c,p,h,b,y,T)&&$r[l](null,c,p,h,b,y,T)}s.pub=pf;function hf(){ya.unsub(s),pc.delete(s),yn.clear(),lc(Ml,jr,Tu),m.remove(),we?.remove(),lt("destroy")}s.destroy=hf;function wa(){lt("init",t,r),tu(r||t.data,!1),J[N]?pa(N,J[N]):ea(),Ai=Ne.show&&(Ne.width>0||Ne.height>0),Tn=Ht=!0,Xl(t.width,t.height)}return M.forEach(Xc),H.forEach(qm),e?e instanceof HTMLElement?(e.appendChild(m),wa()):e(s,wa):wa(),s}st.assign=Ke;st.fmtNum=yc;st.rangeNum=Rl;st.rangeLog=Pl;st.rangeAsinh=bc;st.orient=qn;st.pxRatio=ye;st.join=Hg;st.fmtDate=$c,st.tzDate=Zg;st.sync=gh;{st.addGap=Cb,st.clipGaps=Ll;let t=st.paths={points:kh};t.linear=_h,t.stepped=Ib,t.bars=Vb,t.spline=Ub}var Qb={write:kr,limits:ev,line:"yes",area:"yes-tint",labelRoom:48},Oh={write:t=>Ze(t).text,limits:(t,r)=>st.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},Mh={tall:260,low:200},Rh={wide:140,narrow:100},Ah=16,Ac=60,Ch=60*Ac,Mc=24*Ch,Zb=[1,2,5,10,30,...[1,5,10,30].map(t=>t*Ac),...[1,2,4,6,12].map(t=>t*Ch),...[1,2,3,7,14,30,90,180,365].map(t=>t*Mc)],Nh="13px system-ui, sans-serif",Xb="600 13px system-ui, sans-serif",ds,so,ai,ci,_t,Rc,Lh,Dh,Ih,Vh,Wh,to=class extends ee{constructor(){super(...arguments);E(this,_t);this.lines=[];this.scale=Qb;E(this,ds);E(this,so,"");E(this,ai,"");E(this,ci,new ResizeObserver(()=>f(this,ds)?.setSize($(this,_t,Rc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),f(this,ci).disconnect(),f(this,ds)?.destroy(),D(this,ds,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:o})=>{let[i,a]=[o[0],o.at(-1)];return i&&a?`${n}: from ${e(i[1])} on ${rs(i[0])} to ${e(a[1])} now.`:""});return d`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=$(this,_t,Lh).call(this),o=JSON.stringify([n,this.lines.map(({name:u,chosen:m})=>[u,m])]),i=JSON.stringify(this.lines.map(({points:u})=>[u.length,u[0],u.at(-1)]));if(o===f(this,so)&&i===f(this,ai)&&f(this,ds))return;let a=st.join(this.lines.map(({points:u})=>[u.map(([m])=>m/1e3),u.map(([,m])=>m)]));o===f(this,so)&&f(this,ds)?f(this,ds).setData(a):(f(this,ds)?.destroy(),D(this,ds,new st($(this,_t,Dh).call(this,n),a,s)),f(this,ci).observe(s)),D(this,so,o),D(this,ai,i)}};ds=new WeakMap,so=new WeakMap,ai=new WeakMap,ci=new WeakMap,_t=new WeakSet,Rc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?Mh.low:Mh.tall}},Lh=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={ofLines:this.lines.map((n,o)=>e(this.lines.length>1?`answer-${o+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",s},Dh=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:Nh,ticks:{show:!1}};return{...$(this,_t,Rc).call(this),padding:[8,s?0:Ph(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(o,i,a)=>this.scale.limits(i,a)}},axes:[{...n,grid:{show:!1},space:100,incrs:Zb,size:28,values:(o,i,a,u,m)=>i.map(v=>tv(o,v)?"":nv(v*1e3,m))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(o,i,a,u)=>[a,(a+u)/2,u],values:(o,i)=>i.map(a=>s&&!$(this,_t,Ih).call(this,o,a)?this.scale.write(a):"")}],series:[{},...this.lines.map(({chosen:o,name:i},a)=>({label:i,stroke:e.ofLines[a],width:o?s?2.5:3:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[o=>$(this,_t,Vh).call(this,o,e,s)],setCursor:[o=>$(this,_t,Wh).call(this,o)]}}},Ih=function({scales:e,height:s},n){let{min:o=0,max:i=1}=e.y,a=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-a)/(i-o)<Ah},Vh=function(e,s,n){let{ctx:o,bbox:i}=e,a=devicePixelRatio,u=this.lines.flatMap(({name:v,points:g,chosen:w},R)=>{let _=g.at(-1);return _?[{text:`${n?"":`${v} `}${this.scale.write(_[1])}`,y:e.valToPos(_[1],"y",!0),chosen:w,color:s.ofLines[R]}]:[]}).sort((v,g)=>v.y-g.y);o.save(),o.textBaseline="middle",o.textAlign="left";let m=-1/0;for(let{text:v,y:g,chosen:w,color:R}of u){let _=Math.max(g,m);m=_+Ah*a,o.font=(w?Xb:Nh).replace("13px",`${13*a}px`);let S=i.left+i.width+8*a;o.fillStyle=R,o.fillText(rv(o,v,(Ph()-8)*a),S,_)}o.restore()},Wh=function(e){let{idx:s,left:n}=e.cursor,o=this.lines.findIndex(m=>m.chosen)+1,i=s==null?null:e.data[o]?.[s],a=e.over.querySelector(".hint");if(a||(a=document.createElement("span"),a.className="hint",e.over.append(a)),a.hidden=i==null,i==null||s==null)return;a.textContent=`${this.scale.write(i)} \xB7 ${rs(e.data[0][s]*1e3)}`;let u=e.over.clientWidth-a.offsetWidth;a.style.left=`${Math.max(0,Math.min(u,(n??0)-a.offsetWidth/2))}px`},x([xe({attribute:!1})],to.prototype,"lines",2),x([xe({attribute:!1})],to.prototype,"scale",2),to=x([te("price-chart")],to);function ev(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let o=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=o+2*n&&o+2*n<=100)return[o/100,(o+2*n)/100]}return[0,1]}var Ph=()=>innerWidth<760?Rh.narrow:Rh.wide,tv=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),sv={second:Co({timeStyle:"medium"}),hour:Co({timeStyle:"short"}),day:Co({day:"numeric",month:"short"}),month:Co({month:"short",year:"numeric"})},nv=(t,r)=>sv[r<Ac?"second":r<Mc?"hour":r<28*Mc?"day":"month"].format(t);function rv(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var Cc=6e4,Wl=1440*Cc,Ul={Hour:60*Cc,Day:Wl,Week:7*Wl,Month:30*Wl,All:3650*Wl},Uh={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},ov=750,iv=5,Nc=1e3,Hh={step:Cc,loadedAt:0,data:{}},no,ui,Pc,an=class extends ee{constructor(){super(...arguments);E(this,ui);this.markets=[];this.candles=Hh;E(this,no,"")}willUpdate(e){let s=f(this,ui,Pc).map(({id:i})=>i).sort((i,a)=>i-a),n=`${s} ${this.range}`;if(n===f(this,no))return;D(this,no,n);let o=Oc(this.chosen);Yh(s,o-Ul[this.range??"All"],o,Ie(this.chosen)&&o===this.chosen.closes_at).catch(()=>Hh).then(i=>n===f(this,no)&&(this.candles=i))}render(){let{chosen:e,markets:s}=this,n=ys(e),o=Ie(e)?d`<p class="now"><b>${os(e)}</b></p>`:n?d`<p class="now">
            <b class="live">${kr(n)}</b> chance of ${he(e,"yes")}
            ${e.series?"":ji(e)}
          </p>`:d`<p class="now">No price yet</p>`,i=f(this,ui,Pc).sort((v,g)=>v.id-g.id).map(v=>({name:v.name,chosen:v===e,points:lv(v,this.candles,Ul[this.range??"All"])})),a={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},u=Oc(e)-Math.min(...i.map(({points:v})=>v[0]?.[0]??1/0)),m=Object.keys(Ul).find(v=>u<=Ul[v])??"All";return d`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?d`<h2>Chances</h2>`:o}
        ${ut("range","Time shown",a,this.range??m,v=>this.range=v)}
      </div>
      ${i.some(({points:v})=>v.length)?d`<price-chart .lines=${i}></price-chart>`:d`<p class="empty">No trades yet</p>`}
    </section>`}};no=new WeakMap,ui=new WeakSet,Pc=function(){let e=[...this.markets].sort((s,n)=>Number(ys(n))-Number(ys(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,iv)},x([xe({attribute:!1})],an.prototype,"markets",2),x([xe({attribute:!1})],an.prototype,"chosen",2),x([W()],an.prototype,"range",2),x([W()],an.prototype,"candles",2),an=x([te("event-chart")],an);function Oc(t){let{stream:r}=k,e=r.now()-(Date.now()-r.heard);return Math.min(Ie(t)&&t.closes_at||1/0,Math.ceil(e/Nc)*Nc)}async function Yh(t,r,e,s,n){let o=([,R])=>e-r<=ov*R*1e3,[i,a]=Object.entries(Uh).find(o)??["1d",Uh["1d"]],u=a*1e3;if(n&&u>=n.step)return n;let m=`markets=${t}&interval=${i}&from=${r-r%u}${s?`&to=${e}`:""}`,{data:v}=await Mt(`/v1/candles?${m}`,Math.min(30,a)),g=Math.min(...Object.values(v).map(R=>R[0]?.[0]??1/0)),w={step:u,loadedAt:e,data:v};return g===1/0?w:Yh(t,Math.max(r,g),e,s,w)}function lv(t,{data:r,step:e,loadedAt:s},n){let[o,i]=[r[t.id]??[],Oc(t)],a=k.trades.get(t.id)?.toReversed()??[],u=o[0]?[[o[0][0],Number(o[0][1])],...o.map(([S,,,,V])=>[Math.min(S+e,s),Number(V)])]:a.map(({time:S,price:V})=>[S,Number(V)]),m=k.tickers.trail(t.id),v=[...u.filter(([S])=>S<(m[0]?.[0]??1/0)),...m],g=[],w=(S,V)=>{let q=g.at(-1);q&&S-q[0]>1.5*Nc&&(S-q[0]>1.5*e||S>s)&&g.push([S-1,q[1]]),g.push([Math.max(S,(q?.[0]??0)+1),V])},R=Math.max(0,v.findLastIndex(([S])=>S<=i-n));for(let[S,V]of v.slice(R))S<=i&&w(Math.max(S,i-n),V);let _=Ie(t)?t.last_price:ys(t);return g.length&&w(i,_===null?g.at(-1)[1]:Number(_)),g}var av={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",source:"Source",rule:"Rule",result:"A YES share pays"};function cv(t){try{let r=JSON.parse(t,Cu);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function uv(t,r){return t==="result"?F(r):t==="value"||t==="price_to_beat"?_r(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function Fh({evidence:t,up_or_down:r}){if(!t)return"";let e=new Map(cv(t.text)),s=Object.entries(av).filter(([n])=>e.has(n));return d`<section>
    <h2>Evidence</h2>
    ${s.length?d`<dl class="facts">
            ${s.map(([n,o])=>d`<dt>${r?o.replace("A YES","An Up"):o}</dt>
                  <dd>${uv(n,e.get(n))}</dd>`)}
          </dl>`:d`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}function dv(t,r,e,s){let n=a=>k.orders.filter(u=>u.market===t.id&&u.side==="buy"==(u.outcome===e)).filter(u=>Math.abs(Number(u.price)-(u.side==="buy"?a:1-a))<1e-9).reduce((u,{remaining:m})=>u+Number(m),0),[o,i]=[0,0];for(let[a,u]of r.levels(e).bids){if(o>=s)break;let m=Math.min(s-o,Math.max(0,u-n(a)));o+=m,i+=m*(a-Cr(t,a,t.fee.taker_bps))}return{sold:o,total:i}}function pv(t,r,e,s){let n=k.books.get(t.id);if(!n)return"";let{sold:o,total:i}=dv(t,n,r,e);if(o<sn/2)return d`<small>Nobody buys at the moment</small>`;let a=s?Ze(i-o*Number(s)):void 0,u=e-o<sn/2?"if you sell now":`for the ${ge(o)} that you can sell now`;return d`<b class="live">${F(i)}</b>
    ${a&&d`<span class=${a.tone}>${a.text}</span>`}<br />
    <small>${u}${t.fee.taker_bps?", after the fee":""}</small>`}function qh(t,r){let e=k.position(t.id);return["yes","no"].filter(s=>Number(e?.[s])).map(s=>{let[n,o]=[he(t,s),Number(e[s])],i=Number(e.yes)&&Number(e.no)?null:e.average_price;return d`<section class="panel bar ${s}">
        <p>
          <b>You hold ${ge(o)} ${n}</b><br /><small
            >${i?`bought at ${Is(i)} \xB7 `:""}pays ${F(o)} if ${n}</small
          >
        </p>
        ${Ie(t)?"":d`<p>${pv(t,s,o,i)}</p>
                <button @click=${()=>r(s)}>Sell</button>`}
      </section>`})}var io=(t,r,e)=>d`<b class=${r}>${ge(e)} ${he(t,r)}</b>`,lo=t=>t?d`<a href="/events/${t.event}?market=${t.id}">${t.name}</a>
        <small>${An(t)}</small>`:"",oo,Bn,Bh,Lc,ro=class extends ee{constructor(){super(...arguments);E(this,Bn);this.trouble="";E(this,oo,new Set)}render(){let{markets:e}=this,s=k.orders.filter(({market:n})=>e?.some(({id:o})=>o===n)??!0);return s.length?d`<section>
      ${e?d`<h2>Your open orders</h2>`:""}
      ${this.trouble?d`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${s.length>1&&!e?d`<button @click=${()=>$(this,Bn,Lc).call(this,"",s)}>Cancel all</button>`:d`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${s.map(n=>$(this,Bn,Bh).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":d`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};oo=new WeakMap,Bn=new WeakSet,Bh=function(e){let{markets:s}=this,n=s?.find(({id:i})=>i===e.market)??k.markets.get(e.market),o=s?s.length>1?d`<small>${n?.name}</small>`:"":lo(n);return d`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${io(n,e.outcome,e.shares)} at
        ${ze(e.price)} ${o}
      </td>
      <td class="far">${ge(e.filled)} of ${ge(e.shares)}</td>
      <td>
        ${e.side==="buy"?F(Number(e.remaining)*Number(e.price)):`${ge(e.remaining)} ${he(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${f(this,oo).has(e.order_id)}
          @click=${()=>$(this,Bn,Lc).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},Lc=async function(e,s){this.trouble="";for(let{order_id:n}of s)f(this,oo).add(n);this.requestUpdate(),await Zs(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${Fe(n)}`);for(let{order_id:n}of s)f(this,oo).delete(n);this.requestUpdate()},x([xe({attribute:!1})],ro.prototype,"markets",2),x([W()],ro.prototype,"trouble",2),ro=x([te("open-orders")],ro);var cn=6,hv=34,ao=class extends ee{constructor(){super(...arguments);this.outcome="yes"}render(){let e=k.books.get(this.market.id);if(!e)return xr(cn);let{bids:s,asks:n}=e.levels(this.outcome),o=[...Array(cn).keys()].filter(S=>s[S]||n[S]);if(!o.length)return d`<p class="empty">No offers yet. Set a price.</p>`;let i=[...s.slice(0,cn),...n.slice(0,cn)],a=ka(i.map(([S])=>S)),u=$a(i.map(([,S])=>S)),m=([S,V],q)=>{let M=(H,P)=>H.slice(0,P).reduce((Q,[,N])=>Q+N,0);return`${hv*M(S,q+1)/Math.max(M(S,cn),M(V,cn))}%`},[v,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],w=S=>`--tint0: var(--${v}-tint); --depth0: ${m([s,n],S)}; --tint1: var(--${g}-tint); --depth1: ${m([n,s],S)}`,R=S=>S&&ze(S[0],a),_=S=>S&&u(S[1]);return d`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${o.map(S=>d`<tr .style=${w(S)}>
              <td>${_(s[S])}</td>
              <td class=${v}>${R(s[S])}</td>
              <td class=${g}>${R(n[S])}</td>
              <td>${_(n[S])}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([xe({attribute:!1})],ao.prototype,"market",2),x([xe({attribute:!1})],ao.prototype,"outcome",2),ao=x([te("order-book")],ao);var di=class extends ee{render(){let r=k.trades.get(this.market.id);if(!r)return xr(cn);if(!r.length)return d`<p class="empty">No trades yet</p>`;let e=r.slice(0,cn),s=ka(e.map(({price:o})=>o)),n=$a(e.map(({shares:o})=>o));return d`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>${he(this.market,"yes")}</th>
          <th>${he(this.market,"no")}</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:o,price:i,shares:a})=>d`<tr>
              <td>${rs(o)}</td>
              <td>${ze(i,s)}</td>
              <td>${ze(1-Number(i),s)}</td>
              <td>${n(a)}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([xe({attribute:!1})],di.prototype,"market",2),di=x([te("recent-trades")],di);var mv=1e3,fv=3e4,gv=2e3,Yl=["approval_missing","approval_ended"],Kh=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Hl="sent-order",pi=t=>[...Yl,...Kh,Rr].includes(t?.code??""),zh=t=>JSON.stringify([t,k.session?.account??null]),jh=()=>$s()?.expires_at,Fs,un,hi,Kn,Jt,dn,mi,B,zn,jn,Dc,Ic,co,Gh,Fl,Jh,Qh,Zh,Xh,em,tm,sm,nm,uo,Vc,Vt=class extends ee{constructor(){super(...arguments);E(this,B);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.sending="";E(this,Fs,!1);E(this,un);E(this,hi,!1);E(this,Kn,"");E(this,Jt,{order:"",state:"",time:0,waits:!1});E(this,dn);E(this,mi,()=>{D(this,hi,!0),this.requestUpdate()})}open(e="buy"){f(this,mi).call(this),$(this,B,Ic).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let s of["focusin","pointerdown"])this.addEventListener(s,f(this,mi));let e=JSON.parse(sessionStorage.getItem(Hl)??"null");e&&e.order.market===this.market.id&&$(this,B,uo).call(this,e.order,e.key)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,dn)),$(this,B,Vc).call(this,!1)}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(this.sending||(this.answer=void 0),D(this,Fs,!1),this.side==="sell"&&(this.amount=f(this,B,Dc))),f(this,Fs)||(this.price=kd(f(this,B,zn)))}updated(){$(this,B,Gh).call(this)}render(){let{market:e,outcome:s,side:n}=this,o=he(e,s),i=dl(f(this,B,zn)),a=typeof i=="string"?void 0:$(this,B,Fl).call(this,i),u=typeof i=="string"||!a?void 0:Td(e,i,a),m=$(this,B,em).call(this,i,a),v=g=>{g.preventDefault(),Wo()?$(this,B,nm).call(this):k.session?.address?k.session.account?pi(a)?$(this,B,sm).call(this,a):typeof i!="string"&&$(this,B,uo).call(this,$(this,B,Jh).call(this,i)):Ln("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0}))};return d`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${v}
      @toggle=${({newState:g})=>$(this,B,Vc).call(this,g==="open")}
    >
      <div class="bar">
        <div class="name">
          <small>${An(e)}</small>
          <h2>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?Wr(e,e):""}
      <div class="bar">
        ${ut("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,g=>$(this,B,Ic).call(this,g))}
        ${ut("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,g=>{this.kind=g,$(this,B,co).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(g=>d`<label class=${g}
              ><input
                type="radio"
                name="outcome"
                .checked=${g===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:g}))}
              /><span>${he(e,g)}</span><b class="live">${Nn(e,g,n)}</b></label
            >`)}
      </fieldset>
      ${$(this,B,Qh).call(this,o)} ${$(this,B,Zh).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${_d(n,o,u,k.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${$(this,B,tm).call(this,i,a)}</p>
          <button class="send" ?disabled=${!!m||!!this.sending}>
            ${this.sending||m||$(this,B,Xh).call(this,a,`${n==="buy"?"Buy":"Sell"} ${o} for ${F(u?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">
          ${this.answer&&d`<h3>${this.answer.title}</h3>
              <p>${this.answer.text}</p>
              <button type="button" class="main" @click=${this.answer.act}>${this.answer.next}</button>`}
        </div>
      </div>
    </form>`}};Fs=new WeakMap,un=new WeakMap,hi=new WeakMap,Kn=new WeakMap,Jt=new WeakMap,dn=new WeakMap,mi=new WeakMap,B=new WeakSet,zn=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},jn=function(){let e=k.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},Dc=function(){return f(this,B,jn)?Rn(f(this,B,jn)):""},Ic=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":f(this,B,Dc)),this.side=e,$(this,B,co).call(this)},co=function(){this.answer=void 0,D(this,Fs,!1),this.requestUpdate()},Gh=function(){let e=dl(f(this,B,zn));if(typeof e=="string"||f(this,Jt).waits||this.answer)return;let s={order:zh(e),approval:jh(),price:e.price},n=JSON.stringify(s),o=`${k.books.get(this.market.id)?.version} ${k.balances?.cash} ${this.market.state}`;if(n===f(this,Jt).order&&o===f(this,Jt).state)return;let a=!f(this,hi)&&!k.session?.address&&$(this,B,Fl).call(this,e)?fv:n===f(this,Jt).order?mv:0,u=a&&f(this,Jt).time+a-Date.now();if(u>0){clearTimeout(f(this,dn)),D(this,dn,setTimeout(()=>this.requestUpdate(),u));return}D(this,Jt,{order:n,state:o,time:Date.now(),waits:!0}),Ue("/v1/orders/preview",e).then(m=>{D(this,un,{...s,value:m}),D(this,Kn,"")}).catch(m=>{D(this,Kn,Fe(m)),m.status!=="rejected"&&(f(this,Jt).state="")}).finally(()=>{f(this,Jt).waits=!1,this.requestUpdate()})},Fl=function(e){let s=f(this,un);if(!s||pi(s.value)&&s.approval!==jh())return;let n=this.kind==="market"&&!f(this,Fs)?s.price:e.price;return s.order===zh({...e,price:n})?s.value:void 0},Jh=function(e){return e.shares&&$(this,B,Fl).call(this,e)?{...e,price:f(this,un).price}:e},Qh=function(e){let s=this.side==="buy",n=k.balances?.cash,o=a=>{this.amount=a,this.kind==="limit"&&D(this,Fs,!0)},i=()=>{this.unit=s?"money":"shares",o(Rn(s?Math.floor(Number(n??0)*100)/100:f(this,B,jn)))};return d`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${F(n)}`:`You hold ${ge(f(this,B,jn))} ${e}`}</small>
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
        ${s?ut("unit","Amount in",{money:"$",shares:"Shares"},this.unit,a=>this.unit=a):d`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(a=>d`<button type="button" @click=${()=>o(a)}>${a}</button>`)}<button
          type="button"
          @click=${i}
        >
          Max
        </button>
      </div>
    </div>`},Zh=function(){let e=s=>{this.price=s,D(this,Fs,!0)};return d`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(Da(f(this,B,zn),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(Da(f(this,B,zn),1))}>+</button>
    </div>`},Xh=function(e,s){return e?.code===Rr?"Read the terms to trade":pi(e)?Yl.includes(e.code)?"Set a limit to trade":"Raise your limit":Wo()?`Buy ${he(this.market,this.outcome)} with play money`:k.session?.address?k.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"},em=function(e,s){let{state:n}=this.market;return k.stream.state!=="live"?"Waiting for live prices":Ie(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:k.session?.account?this.side==="sell"&&Number(e.shares)>f(this,B,jn)?`You hold ${ge(f(this,B,jn))} ${he(this.market,this.outcome)}`:s?s.code==="insufficient_funds"?"Not enough cash":pi(s)?"":Zi(s.code)?"You can only sell":s.code!=="ok"?"Not possible now":Number(s.filled)||Number(s.rests)?"":"Nothing at this price":f(this,Kn)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},tm=function(e,s){if(k.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!s)return f(this,Kn);if(s.code==="insufficient_funds"&&k.session?.address)return d`<a href="/portfolio">Deposit</a> first, or buy less.`;if(s.code===Rr)return"Accept the exchange\u2019s terms before you buy.";if(Yl.includes(s.code))return"Your wallet signs once. After that, orders need no signature.";if(Kh.includes(s.code))return"This order and your open ones are above your trading limit.";if(s.code!=="ok")return Pu[s.code]??_s(s.message);if(Wo())return`You get a test wallet with ${F(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,o]=[Number(s.filled),Number(s.rests)];if(o)return`${n?`${ge(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;let i=e.spend?Number(s.total)<Number(e.spend)-.01:n<Number(e.shares);return n&&i?`Only this much fills at ${this.price} or better. The rest is dropped.`:n?"Fills now, from the best price on.":""},sm=async function({code:e}){try{await ct(),e===Rr?await Ea():Yl.includes(e)?$s()||await Ir():await Ko()}catch(s){this.answer={title:"\u2715 Not approved",text:_s(Fe(s)),next:"Try again",act:()=>$(this,B,co).call(this)}}pi(f(this,un)?.value)&&D(this,un,void 0),f(this,Jt).order="",this.requestUpdate()},nm=async function(){let e=this.market.id;this.sending="Getting play money\u2026";try{await Ya(Wo());let s=dl(f(this,B,zn));typeof s!="string"&&s.market===e&&this.isConnected&&await $(this,B,uo).call(this,s)}catch(s){this.answer={title:"\u2715 Not placed",text:zt(s),next:"Try again",act:()=>$(this,B,co).call(this)}}this.sending=""},uo=async function(e,s){let n=s??Ou();this.sending="Sending\u2026",sessionStorage.setItem(Hl,JSON.stringify({order:e,key:n}));let o={next:"New order",act:()=>$(this,B,co).call(this)};try{let i=await Ue("/v1/orders",e,n);this.answer={...o,...Sd(e,i,this.market)},sessionStorage.removeItem(Hl)}catch(i){let a=i;if(a.status==="unknown"||s&&a.status==="refused")clearTimeout(f(this,dn)),D(this,dn,setTimeout(()=>$(this,B,uo).call(this,e,n),gv)),this.answer={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through, so don\u2019t send it again. We keep asking until we know.",next:"Ask now",act:()=>{$(this,B,uo).call(this,e,n)}};else{sessionStorage.removeItem(Hl);let u=`${_s(Fe(i))} Nothing was traded and no money moved.`;this.answer={...o,title:"\u2715 Not placed",text:u,next:a.status==="refused"?"Try again":"Change the order"}}}this.sending=""},Vc=function(e){document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},x([xe({attribute:!1})],Vt.prototype,"market",2),x([xe({attribute:!1})],Vt.prototype,"outcome",2),x([W()],Vt.prototype,"side",2),x([W()],Vt.prototype,"kind",2),x([W()],Vt.prototype,"unit",2),x([W()],Vt.prototype,"amount",2),x([W()],Vt.prototype,"price",2),x([W()],Vt.prototype,"sending",2),x([W()],Vt.prototype,"answer",2),Vt=x([te("order-ticket")],Vt);var rm={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function om(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>rm[n]));return r.rules_changed&&s.add("rules"),s.size?d`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:o,changed_at:i})=>d`<small>The ${rm[n]} at first, last changed ${Bt(i)}:</small>
          <p class="text">${o||"None."}</p>`)}
    ${e.length?"":d`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function im(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:o})=>o==="rules").map(({before:o})=>o),n=[...new Set([t.rules,r.rules])].filter(o=>o&&!s.includes(o));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var pn,qs,hn,fi,Qt,Se,lm,Wc,am,cm,Gn,um,ql,dm,pm,po=class extends ee{constructor(){super(...arguments);E(this,Se);this.slug="";this.follows=!1;E(this,pn,0);E(this,qs,"yes");E(this,hn);E(this,fi);E(this,Qt,new qe(()=>$(this,Se,cm).call(this)))}connectedCallback(){super.connectedCallback(),D(this,fi,setInterval(()=>$(this,Se,am).call(this),zu))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(f(this,fi)),(e=f(this,hn))==null||e.call(this),D(this,hn,void 0)}willUpdate(e){if(!e.has("slug"))return $(this,Se,lm).call(this);f(this,Qt).value=void 0,D(this,qs,je("side")==="no"?"no":"yes"),f(this,Qt).start()}render(){return f(this,Qt).show(e=>$(this,Se,um).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!je("side"))return;let s=je("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};pn=new WeakMap,qs=new WeakMap,hn=new WeakMap,fi=new WeakMap,Qt=new WeakMap,Se=new WeakSet,lm=function(){let e=f(this,Qt).value,s=e&&this.follows&&Qo(this.slug)?.current;if(!s||(f(this,Qt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:o})=>o===f(this,pn))]??s.markets[0];n&&$(this,Se,Gn).call(this,n.id)},Wc=async function(){let e=k.session?.scopes.includes("operator");if(this.follows)return(await Ba(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await Mt(s,e?0:2),o=Number(je("market"));return o&&!n.markets.some(({id:i})=>i===o)?Mt(s,0):n},am=async function(){let e=f(this,Qt).value;if(this.follows||!e?.markets.some(n=>Fu(n,k.fresh(n))))return;let s=await $(this,Se,Wc).call(this).catch(()=>e);f(this,Qt).value===e&&(f(this,Qt).value=s),this.requestUpdate()},cm=async function(){let e=await $(this,Se,Wc).call(this),s=e.markets.find(({id:n})=>n===Number(je("market")))??Bi(e.markets)[0];return s&&$(this,Se,Gn).call(this,s.id),e},Gn=function(e,s=f(this,qs)){var n;D(this,qs,s),(e!==f(this,pn)||!f(this,hn))&&((n=f(this,hn))==null||n.call(this),D(this,hn,k.follow(e)),D(this,pn,e)),this.requestUpdate()},um=function(e){Rt(Lo(e));let s=e.markets.map(_=>k.fresh(_)),n=s.find(({id:_})=>_===f(this,pn));if(!n)return d`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[o,i]=[he(n,"yes"),he(n,"no")],a=s.length>1,u=[Uu(e),Yi(e,s,Bt),Hu(s)],m=k.session?.scopes.includes("operator"),v=(a?e:n).description||e.description,g=e.series?Qo(e.series.name):void 0,w=Ie(n)&&!(this.follows&&n.result===null),R=n.source||n.source_url?n:e;return d`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${qi(e)}
              <div>
                <small
                  >${e.category?d`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${u.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Lo(e)}</h1>
              </div>
            </header>
            <p>
              ${v||(e.kind==="independent"?`${o} pays ${F(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${i} pays ${F(1)}.`:`Exactly one answer wins. Its YES pays ${F(1)}, and so does NO of every other answer.`)}
              <a href="#rules">Full rules</a>
            </p>
            ${a&&n.description&&n.description!==v?d`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            ${om(e,n)}
          </section>
          ${e.series?d`<section class="panel bar">
                  ${Wr(e,n)}
                  ${g&&g.current.id!==e.id?d`<a class="button main" href=${hl(g.name)}>Go to the present period</a>`:d`<p class="soft">${o} wins if the price ends above the price to beat, ${i} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${a?d`<ul class="outcomes">
                  ${s.map(_=>$(this,Se,dm).call(this,_))}
                </ul>`:""}
          ${qh(n,_=>$(this,Se,ql).call(this,n.id,_,"sell"))}
          <open-orders .markets=${s}></open-orders>
          ${this.follows&&g?[bv(g),zd(g.past,n)]:""}
          ${Fh(n)}
          <div class="pair">
            <section ?hidden=${w}>
              <div class="bar">
                <h2>Order book${a?` of ${n.name}`:""}</h2>
                ${ut("book","Show prices of",{yes:o,no:i},f(this,qs),_=>$(this,Se,Gn).call(this,n.id,_))}
              </div>
              <order-book .market=${n} .outcome=${f(this,qs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${vv({...n,rules:im(e,n),source:R.source,source_url:R.source_url},n)}
        </div>
        ${m?d`<catalogue-editor
                .about=${e}
                .market=${n}
                @saved=${()=>f(this,Qt).start()}
              ></catalogue-editor>`:w?$(this,Se,pm).call(this,n):d` <order-ticket
                  .market=${n}
                  .outcome=${f(this,qs)}
                  @outcome=${({detail:_})=>$(this,Se,Gn).call(this,n.id,_)}
                ></order-ticket>`}
      </div>
      ${w||m?"":d`<div class="buy">
              ${a?d`<p>${n.name}</p>`:""}
              ${["yes","no"].map(_=>d` <button class="button ${_}" @click=${()=>$(this,Se,ql).call(this,n.id,_,"buy")}>
                    Buy ${he(n,_)} <b class="live">${Nn(n,_)}</b>
                  </button>`)}
            </div>`}`},ql=function(e,s,n){$(this,Se,Gn).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},dm=function(e){let s=e.id===f(this,pn);return d`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>$(this,Se,Gn).call(this,e.id)}>${e.name}</button>
      </h2>
      ${qu(e)}
      ${Ie(e)?"":["yes","no"].map(n=>d`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>$(this,Se,ql).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Nn(e,n)}</b>
                </button>`)}
    </li>`},pm=function(e){let{proposal:s}=e,n=k.position(e.id),o=e.state==="resolved"?"Shares of the right answer were paid out into the cash of their owners.":e.state==="voided"?"There is no right answer. Both sides were paid out.":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`Proposed${s.final_at?`, final at ${Bt(s.final_at)}`:""} unless it is disputed.`:"Trading is over. The answer has not been proposed yet.",i=e.state==="closed"&&s?os({...e,result:s.price}):os(e);return d`<section class="panel answer outcome" aria-label="Answer">
      <small>${Fi(e)}</small>
      <h2>${i}</h2>
      <p>${o}</p>
      ${n&&(Number(n.yes)||Number(n.no))?d`<p>
              You hold
              ${[[he(e,"yes"),n.yes],[he(e,"no"),n.no]].filter(([,a])=>Number(a)).map(([a,u])=>`${ge(u)} ${a}`).join(" and ")}.
            </p>`:""}
      ${e.source?d`<small>Source: ${hm(e)}</small>`:""}
      <a class="button" href="/portfolio">Your portfolio</a>
    </section>`},x([xe({attribute:!1})],po.prototype,"slug",2),x([xe({type:Boolean})],po.prototype,"follows",2),po=x([te("event-page")],po);function bv({past:t}){return k.learn(k.positions.map(({market:r})=>r)).catch(()=>{}),k.positions.flatMap(r=>{let e=t.find(({event:o})=>o===k.markets.get(r.market)?.event),s=["yes","no"].filter(o=>Number(r[o]));if(!e||!s.length)return[];let n=s.map(o=>`${ge(r[o])} ${he(k.markets.get(r.market),o)}`).join(" and ");return d`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${Tr(e.ends_at)} wait for the answer.
    </p>`})}var hm=({source:t,source_url:r})=>/^https?:/i.test(r)?d`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function vv(t,r){let e=Ie(r)?"The market is closed.":"when the operator closes the market.";return d`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?d`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?d`<dt>Source</dt>
              <dd>${hm(t)}</dd>`:""}
      ${r.starts_at&&!r.series?d`<dt>Start</dt>
              <dd>${Bt(r.starts_at)}.</dd>`:""}
      <dt>${Ie(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${Bt(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${F(1)} into your cash.</dd>
    </dl>
  </section>`}var yv={profit:"Profit",volume:"Traded"},wv=100,$v=1e4,Uc="/v1/leaderboard/me",gi,Jn,bi,mn,fn,Ms,mm,fm,Bl,ho=class extends ee{constructor(){super(...arguments);E(this,Ms);this.sort="profit";this.trouble="";E(this,gi,!1);E(this,Jn);E(this,bi);E(this,mn,new qe(()=>Mt(`/v1/leaderboard?sort=${this.sort}&limit=${wv}`,f(this,gi)?0:5)));E(this,fn,new qe(()=>We(Uc)))}connectedCallback(){super.connectedCallback(),f(this,mn).start(),D(this,bi,setInterval(()=>document.hidden||f(this,mn).start(),$v))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,bi))}willUpdate(){let e=k.session?.account;e!==f(this,Jn)&&(D(this,Jn,e),f(this,fn).value=void 0,e&&f(this,fn).start())}render(){return Rt("Leaderboard"),d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${ut("sort","Rank by",yv,this.sort,e=>{this.sort=e,f(this,mn).start()})}
          </div>
          <p class="soft">Profit counts when shares are sold or paid out, after fees.</p>
          ${f(this,mn).show(({data:e})=>$(this,Ms,mm).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${f(this,Jn)?f(this,fn).show(({name:e})=>$(this,Ms,fm).call(this,e),2):d`<p>Only traders who choose to appear are listed. <a href="/portfolio">Make a first deposit</a> to join them.</p>`}
      </section>
    </div>`}};gi=new WeakMap,Jn=new WeakMap,bi=new WeakMap,mn=new WeakMap,fn=new WeakMap,Ms=new WeakSet,mm=function(e){if(!e.length)return d`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=k.session?.scopes.includes("operator");return d`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>Traded</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:o,profit:i,volume:a})=>{let{text:u,tone:m}=Ze(i),v=()=>$(this,Ms,Bl).call(this,Ue("/v1/operator/leaderboard/remove",{name:o}));return d`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${o}</bdi></b> ${o===f(this,fn).value?.name?d`<span class="soft">(you)</span>`:""}
              ${s?d`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${m}>${u}</td>
            <td>${F(a)}</td>
          </tr>`})}
      </tbody>
    </table>`},fm=function(e){let s=n=>{n.preventDefault(),$(this,Ms,Bl).call(this,Wi(Uc,{name:this.querySelector("#name").value}))};return d`<p>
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
      ${e?d`<button @click=${()=>$(this,Ms,Bl).call(this,Zs(Uc))}>Leave the leaderboard</button>`:""}`},Bl=async function(e){this.trouble="",await e.catch(s=>this.trouble=_s(Fe(s))),D(this,gi,!0),await Promise.all([f(this,mn).start(),f(this,Jn)&&f(this,fn).start()])},x([W()],ho.prototype,"sort",2),x([W()],ho.prototype,"trouble",2),ho=x([te("leaderboard-page")],ho);var kv=6e4,Tv={1:"Today",7:"7 days",30:"30 days",365:"Year"},yi,Qn,vi=class extends ee{constructor(){super(...arguments);this.days="7";E(this,yi);E(this,Qn,new qe(()=>We(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),f(this,Qn).start(),D(this,yi,setInterval(()=>f(this,Qn).start(),kv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,yi))}render(){let e=s=>{this.days=s,f(this,Qn).start()};return d`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${ut("revenue-days","Period",Tv,this.days,e)}
      </div>
      ${f(this,Qn).show(_v)}
    </section>`}};yi=new WeakMap,Qn=new WeakMap,x([W()],vi.prototype,"days",2),vi=x([te("operator-revenue")],vi);function _v({total:t,days:r,markets:e}){if(!r.length)return d`<p class="empty">Nothing was traded in this period.</p>`;let s=t.maker!==null,n=(a,u)=>d`<div>
      <dt>${a}</dt>
      <dd>${u}</dd>
    </div>`,o=e.map(({name:a,event_name:u,figures:m})=>[d`${a}${u===a?"":d`<small>${u}</small>`}`,m]),i=r.map(({day:a,figures:u})=>[a,u]);return d`<dl class="totals">
      ${n("Fees after rebates",Xs(t.net))} ${n("Rebates",Xs(t.rebates))}
      ${s?n("Market maker, realized",bm(t.maker)):""}
      ${n("Shares traded",ge(t.shares))} ${n("Active users",Ds(t.users))}
    </dl>
    ${gm("By day","Day (UTC)",i,s)} ${gm("Top markets","Market",o,s)}`}var bm=t=>d`<span class=${Ze(t).tone}>${Ze(t).text}</span>`;function gm(t,r,e,s){return d`<h3>${t}</h3>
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
                <td><b>${F(o.net)}</b></td>
                ${o.maker===null?"":d`<td>${bm(o.maker)}</td>`}
                <td>${ge(o.shares)}</td>
                <td>${Ds(o.users)}</td>
                <td>${F(o.fees)}</td>
                <td>${F(o.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var Sv=5e3,xv=1e3,Ev={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},Mv={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},fo,go,Zn,bo,Ge,Hc,vm,Yc,ym,zl,wm,$m,mo=class extends ee{constructor(){super(...arguments);E(this,Ge);this.trouble="";this.copied="";E(this,fo);E(this,go,new qe(()=>We("/v1/operator")));E(this,Zn,new qe(Rv));E(this,bo,()=>{$(this,Ge,vm).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",f(this,bo)),f(this,bo).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,fo)),removeEventListener("hashchange",f(this,bo))}render(){return Rt("Operator"),k.session?f(this,Ge,Hc)?f(this,go).show(e=>$(this,Ge,ym).call(this,e)):d`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`:d`<h1>Operator</h1>`}};fo=new WeakMap,go=new WeakMap,Zn=new WeakMap,bo=new WeakMap,Ge=new WeakSet,Hc=function(){return!!k.session?.scopes.includes("operator")},vm=async function(){await k.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(null,"",location.pathname),await Ue("/v1/operator/login",{token:e}).then(s=>k.enter(s)).catch(s=>this.trouble=Fe(s))),await $(this,Ge,Yc).call(this)},Yc=async function(){clearTimeout(f(this,fo)),f(this,Ge,Hc)&&await Promise.all([f(this,go).start(),f(this,Zn).start()]),this.isConnected&&D(this,fo,setTimeout(()=>$(this,Ge,Yc).call(this),Sv))},ym=function({is_up:e,nodes:s,batches:n,pauses:o,alerts:i,findings:a,challenge_seconds:u,...m}){let v=Av(f(this,Zn).value??[]),g=v.filter(({proposal:N})=>!N||N.disputed).length,w=s.filter(({node:N})=>N===null).length,R=[...a,...i??[]],_=g+w+o.length+R.length,S=!f(this,go).isKnown&&"This page is out of date."||!f(this,Zn).isKnown&&"The markets to decide are unknown."||!i&&"Alerts are not connected.",V=e?S||"Nothing needs you.":"",q=o.some(({what:N})=>N==="exchange"),M=N=>N===null?"\u2013":`${Ui(N,1)} ms`,H=m.latency_seconds,P=m.p50_ms===null?"":H?`in the last ${Ds(H)} s`:"since the leader started",Q=(N,oe,X="")=>d`<div>
        <dt>${N}</dt>
        <dd class="live">${oe}</dd>
        ${X&&d`<dd class="note">${X}</dd>`}
      </div>`;return d`<h1>
        Trading is ${e?q?"paused":"up":"down"}.
        ${_?`${_} ${_===1?"thing needs":"things need"} you.`:V}
      </h1>
      ${i?"":d`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${Q("Commands a second",Ds(m.commands_per_second))} ${Q("Typical answer",M(m.p50_ms),P)}
        ${Q("Slowest 1%",M(m.p99_ms),P)} ${Q("Open orders",Ds(m.open_orders))}
      </dl>
      ${R.length||o.length?d`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${R.map(Nv)} ${o.map(N=>$(this,Ge,wm).call(this,N))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${v.length?d`<ul>
                ${v.map(N=>$(this,Ge,$m).call(this,N,!!(N.challenge_seconds??u)))}
              </ul>`:d`<p class="empty">${f(this,Zn).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${s.map(N=>d`<tr>
                    <td><b>${N.node??N.address}</b></td>
                    <td>${N.role??d`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(N.behind??0)>xv?"down":""}>
                      ${N.behind===null?"\u2013":Ds(N.behind)}
                    </td>
                    <td class="far">${M(N.sync_ms)}</td>
                    <td class="far">${N.disk_free===null?"\u2013":Du(N.disk_free)}</td>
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
                    ${n.map(({number:N,signatures:oe,state:X,time:ae})=>d`<tr>
                          <td><b>${Ds(N)}</b></td>
                          <td>${Mv[X]}</td>
                          <td>${oe}</td>
                          <td>${rs(ae)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:d`<p class="empty">${u===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${k.status?.history?d`<operator-revenue></operator-revenue>`:""}`},zl=function(e,s){let n=async({currentTarget:i})=>{getSelection()?.selectAllChildren(i.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},o=window.isSecureContext?"Copied":"Selected";return d`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?o:s}</button>
    </p>`},wm=function(e){let{what:s,name:n,level:o,command:i}=e,a={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},u=An(e);return d`<li class="alarm">
      <b class="down">▲ ${o==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${u&&`${u}: `}${a[s]} ${Ev[o]} ${$(this,Ge,zl).call(this,i,"Copy, to end this")}
      </div>
    </li>`},$m=function({id:e,name:s,proposal:n,stake:o,...i},a){let u=n?"resolution decide":a?"resolution propose":"market resolve",m=n&&os({...i,id:e,name:s,result:n.price}),v=n?n.disputed?d`<b class="down">▲ Disputed</b>`:d`<span>○ Proposed</span>`:d`<b>● No answer</b>`,g=An({...i,name:s}),w=[i.closes_at&&`closed ${Bt(i.closes_at)}`,m&&`proposed ${m}`,n?.final_at&&!n.disputed&&`final at ${Bt(n.final_at)}, unless disputed`,Fc({...i,proposal:n})&&"this also decides the other answers of the event"],R=(S,V)=>$(this,Ge,zl).call(this,`quorumbook ${u} ${e} ${V}`,`Copy, if ${he(i,S)} is right`),_=n&&!n.disputed;return d`<li class="alarm">
      ${v}
      <div>
        ${g&&`${g}: `}<a href="/events/${i.event}?market=${e}">${s}</a><br />
        <b>${F(o)} at stake</b><br />
        <small>${w.filter(Boolean).join(" \xB7 ")}</small>
        ${_?$(this,Ge,zl).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[R("yes",1),R("no",0)]}
      </div>
    </li>`},x([W()],mo.prototype,"trouble",2),x([W()],mo.prototype,"copied",2),mo=x([te("operator-page")],mo);async function Rv(){let t=[];for(let r="";r!==null;){let e=await We(`/v1/markets?state=closed&limit=500${r&&`&cursor=${r}`}`);t.push(...e.data),r=e.next_cursor}return t}var Fc=({event_kind:t,proposal:r})=>t!=="independent"&&Number(r?.price)===1;function Av(t){let r=new Map(t.filter(Fc).map(({event:e})=>[e,0]));for(let{event:e,open_interest:s}of t)r.has(e)&&r.set(e,Math.max(r.get(e),Number(s)));return t.filter(({event:e,proposal:s})=>s||!r.has(e)).map(e=>({...e,stake:Fc(e)?r.get(e.event):Number(e.open_interest)})).sort((e,s)=>s.stake-e.stake)}var Nv=({name:t,severity:r,summary:e})=>d`<li class="alarm">
    ${r==="critical"?d`<b class="down">▲ Critical</b>`:d`<b>● Warning</b>`}
    <div>${e}<br /><small>${t}</small></div>
  </li>`;var Pv=2e4,Ov=3,$i,qc,wi=class extends ee{constructor(){super(...arguments);E(this,$i);this.payouts=[]}connectedCallback(){super.connectedCallback(),k.listeners.add(e=>{if(e.kind!=="payout")return;let s=e;this.payouts=[...this.payouts,s].slice(-Ov),k.learn([s.market]).catch(()=>{}),setTimeout(()=>$(this,$i,qc).call(this,s),Pv)})}render(){return d`<div class="notices" role="status">
      ${this.payouts.map(e=>{let s=k.markets.get(e.market);return d`<div class="panel">
          <p>
            <b
              >${Number(e.amount)?`${F(e.amount)} was paid into your cash`:"Your shares did not win"}</b
            >
            ${s?d`<a href="/events/${s.event}?market=${s.id}">${Fi(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>$(this,$i,qc).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};$i=new WeakSet,qc=function(e){this.payouts=this.payouts.filter(s=>s!==e)},x([W()],wi.prototype,"payouts",2),wi=x([te("payout-notices")],wi);var km=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],Cv=3,Lv=2e3,Dv=15e3;async function Iv(t,r,e){if(!(await ct()).available)await hd(t,r,e);else if($s()?.may_withdraw||await Ir())await Ue("/v1/withdrawals",{amount:e});else return!1;return!0}function Vv(t){let{claimed_from:r,withdrawal_seconds:e}=k.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,o=`wallet ${Vs(k.session.address)}`;return r===null?`It can be paid to ${o} about ${n} later.`:t&&t<Number(r)?`Below ${F(r)}, you come back after about ${n} and have it paid to ${o}.`:`It arrives in ${o} by itself, about ${n} later.`}var As,Xn,vo,yo,Ns,ki,Ti,er,gn,wo,ke,jl,Bc,Tm,zc,jc,_m,Sm,Kl,xm,Em,Mm,Rm,Rs=class extends ee{constructor(){super(...arguments);E(this,ke);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";E(this,As);E(this,Xn,!1);E(this,vo,!1);E(this,yo);E(this,Ns);E(this,ki);E(this,Ti,0);E(this,er,[]);E(this,gn,[]);E(this,wo);E(this,Kl,async e=>{e.preventDefault();let[s,n]=[kt(),gt(this.amount)],{session:o,status:i}=k;if(!(!s||!n||!o?.address||!i?.vault)){this.trouble=this.done="",this.works=!0;try{this.tab==="withdraw"?await Iv(s,o.address,ns(n))&&(this.amount="",D(this,yo,void 0),await $(this,ke,jc).call(this),this.done=`${F(n-Number(f(this,Ns)?.fee??0))} will be paid out.`):(await il(s,ns(n),a=>this.step=a),await $(this,ke,Bc).call(this),this.done=`${F(n)} is in your cash.`)}catch(a){this.trouble=zt(a)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),$(this,ke,jl).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,wo))}render(){let{session:e,status:s}=k;return!s||!e?.address?d`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`:s.vault?d`<section class="panel money" aria-label="Deposit and withdraw">
      ${Pr("money","Direction",{deposit:"Deposit",withdraw:"Withdraw"},this.tab,n=>{this.tab=n,n==="withdraw"&&$(this,ke,zc).call(this),this.trouble=this.done=""})}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">
        <form @submit=${f(this,Kl)}>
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
          ${this.tab==="deposit"?$(this,ke,_m).call(this):$(this,ke,Sm).call(this)}
          <p class="note" role="status">${this.trouble||this.done}</p>
        </form>
      </div>
      ${f(this,Xn)?d`<small>Your wallet is on another network. This exchange uses ${ju(s.vault.chain_id)}.</small>`:""}
      ${f(this,ki)&&jt()?.available===!1?d`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}.</p>`:""}
      ${f(this,vo)?d`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${$(this,ke,Em).call(this)} ${$(this,ke,Mm).call(this)} ${$(this,ke,xm).call(this)}
    </section>`:d`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`}};As=new WeakMap,Xn=new WeakMap,vo=new WeakMap,yo=new WeakMap,Ns=new WeakMap,ki=new WeakMap,Ti=new WeakMap,er=new WeakMap,gn=new WeakMap,wo=new WeakMap,ke=new WeakSet,jl=async function(){await Promise.all([$(this,ke,Bc).call(this),$(this,ke,jc).call(this),$(this,ke,Tm).call(this),f(this,Ns)??$(this,ke,zc).call(this)]),clearTimeout(f(this,wo)),this.isConnected&&D(this,wo,setTimeout(()=>$(this,ke,jl).call(this),Lv))},Bc=async function(){let[e,s]=[kt(),k.session?.address];if(!(!e||!s||!k.status?.vault)){try{D(this,As,await cd(e,s)),D(this,Xn,f(this,As)===void 0)}catch{D(this,As,void 0),D(this,Xn,!1)}f(this,Xn)||(f(this,ki)??D(this,ki,await Ki(e,s).catch(()=>{}))),this.requestUpdate()}},Tm=async function(){!k.session?.account||Date.now()<f(this,Ti)||(D(this,Ti,Date.now()+Dv),await ct().catch(()=>{}))},zc=async function(){!k.session?.account||!k.status?.vault||(D(this,Ns,await We("/v1/withdrawal-terms").catch(()=>f(this,Ns))),this.requestUpdate())},jc=async function(){if(!k.session?.account||!k.status?.vault)return;let e=`${k.session.account} ${k.balances?.cash}`;if(!f(this,er).length&&!f(this,vo)&&e===f(this,yo))return;let s=await We("/v1/withdrawals").catch(()=>{});D(this,er,s?.data??f(this,er)),this.tab==="withdraw"&&s?.paid[0]&&s.paid[0].id!==f(this,gn)[0]?.id&&(this.done=""),D(this,gn,s?.paid??f(this,gn)),D(this,vo,!s),D(this,yo,e),this.requestUpdate()},_m=function(){let e=k.session.address,s=gt(this.amount),n=s&&f(this,As)!==void 0&&s>f(this,As),o=kt()?n?"Your wallet holds less":s?`Deposit ${F(s)}`:"Enter an amount":"Open the wallet first";return d` <small
        >Wallet ${Vs(e)}${f(this,As)===void 0?"":` holds ${ge(f(this,As))}`}</small
      >
      ${this.step?d`<ol class="steps">
              ${km.map((i,a)=>d`<li class=${a<this.step?"done":""} aria-current=${a===this.step?"step":Ls}>${i}</li>`)}
            </ol>`:""}
      <button class="main" ?disabled=${this.works||!s||!!n||!kt()}>
        ${this.works?km[this.step]:o}
      </button>`},Sm=function(){let e=Number(k.balances?.cash??0),[s,n]=[Number(f(this,Ns)?.minimum??0),Number(f(this,Ns)?.fee??0)],o=gt(this.amount)??0,i=o>=e&&!Number(k.balances?.locked),u=[[!o,"Enter an amount"],[o>e,"More than your cash"],[o<s&&!i,"Less than the minimum"],[o<=n,"Not more than the fee"],[!kt(),"Open the wallet first"]].find(([m])=>m)?.[1];return d` <small>
        You can withdraw up to ${F(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${Xs(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${ns(e)}. Your agents must have none.`:""}
        ${Vv(Math.max(0,o-n))}
      </small>
      ${n?d`<p>The fee is ${Xs(n)}.${u?"":d` You receive <b>${F(o-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!f(this,Ns)||!!u}>
        ${this.works?"Confirm in your wallet":u??`Withdraw ${F(o)}`}
      </button>`},Kl=new WeakMap,xm=function(){let[e,s]=[$s(),jt()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/Aa,o=()=>{al(0).catch(i=>this.trouble=zt(i))};return d`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${F(e.budget)} ${n===1?"a day":`in ${ge(n*24)} hours`}, until ${Hi(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${F(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${Ko}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&d`<button @click=${o}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},Em=function(){let e=f(this,er);return e.length?d`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],o=["In the next payout",s.payable_at?`Safety wait until ${Vu(s.payable_at)}`:"Safety wait","Paid to your wallet"];return d`<p><b>${F(s.amount)}</b></p>
          <ol class="steps">
            ${o.map((i,a)=>d`<li class=${a<n?"done":""} aria-current=${a===n?"step":Ls}>${i}</li>`)}
          </ol>
          ${s.automatic?d`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?d`<button class="main" ?disabled=${this.works||!kt()} @click=${()=>$(this,ke,Rm).call(this,s)}>Have ${F(s.amount)} paid</button>`:""}`})}
    </div>`:""},Mm=function(){return f(this,gn).length?d`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${f(this,gn).slice(0,Cv).map(({amount:e,transaction:s})=>d`<p>
              <b>${F(e)}</b> <small title=${s}>Transaction ${Vs(s)}</small>
            </p>`)}
    </div>`:""},Rm=async function({id:e}){this.trouble=this.done="",this.works=!0,await Ma(kt(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=zt(s)),this.works=!1,await $(this,ke,jl).call(this)},x([W()],Rs.prototype,"tab",2),x([W()],Rs.prototype,"amount",2),x([W()],Rs.prototype,"step",2),x([W()],Rs.prototype,"works",2),x([W()],Rs.prototype,"trouble",2),x([W()],Rs.prototype,"done",2),Rs=x([te("money-panel")],Rs);var Kc=864e5,Wv={Day:Kc,Week:7*Kc,Month:30*Kc,All:1/0},Uv={Day:"Day",Week:"Week",Month:"Month",All:"All"},tr,sr,$o,Gl,Am,_i=class extends ee{constructor(){super(...arguments);E(this,Gl);this.range="All";E(this,tr,[]);E(this,sr,new qe(async()=>{let e=k.stream.now();return{now:e,...await We(`/v1/profit?from=${Math.max(0,e-Wv[this.range])}`)}}));E(this,$o,({kind:e})=>{if(e!=="fill"&&e!=="payout"||f(this,tr).length>1)return;let s=()=>{f(this,tr).shift(),f(this,sr).start()};f(this,tr).push(setTimeout(s,Io),setTimeout(s,5*Io))})}connectedCallback(){super.connectedCallback(),k.listeners.add(f(this,$o)),f(this,sr).start(),f(this,$o).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(f(this,$o)),f(this,tr).splice(0).forEach(clearTimeout)}render(){return d`<section class="panel profit" aria-label="Realized profit">
      ${f(this,sr).show(e=>$(this,Gl,Am).call(this,e),2)}
    </section>`}};tr=new WeakMap,sr=new WeakMap,$o=new WeakMap,Gl=new WeakSet,Am=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),o=[],i=(m,v)=>o.push([Math.max(m,(o.at(-1)?.[0]??0)+1),v]);for(let[m,v]of e)o.length&&i(m-1,o.at(-1)[1]),i(m,Number(v)-n);let{text:a,tone:u}=Ze(o.at(-1)?.[1]??0);return o.length&&i(s,o.at(-1)[1]),d`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${u}>${a}</dd>
          </div>
        </dl>
        ${ut("profit-range","Time shown",Uv,this.range,m=>{this.range=m,f(this,sr).start()})}
      </div>
      ${e.length>1?d`<price-chart .scale=${Oh} .lines=${[{name:"Profit",chosen:!0,points:o}]}></price-chart>`:d`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},x([W()],_i.prototype,"range",2),_i=x([te("profit-chart")],_i);var Hv=1e4,Nm=({subaccount:t})=>Number(t.cash)+Number(t.positions_value),Gc=()=>{ct().catch(()=>{})},xi,bn,ko,To,_o,Ei,Bs,Jc,Pm,Om,Si=class extends ee{constructor(){super(...arguments);E(this,Bs);this.tab="positions";E(this,xi);E(this,bn,[]);E(this,ko,null);E(this,To,new qe(()=>$(this,Bs,Jc).call(this,null)));E(this,_o);E(this,Ei,({kind:e})=>{e==="transfer"&&Gc(),!(this.tab!=="history"||f(this,_o))&&D(this,_o,setTimeout(()=>{D(this,_o,void 0),f(this,To).start()},Io))})}connectedCallback(){super.connectedCallback(),k.listeners.add(f(this,Ei)),jt()&&Gc(),D(this,xi,setInterval(()=>document.hidden||!ks()?.some(Nm)||Gc(),Hv))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(f(this,Ei)),clearInterval(f(this,xi))}render(){Rt("Portfolio");let{session:e,balances:s,positions:n,orders:o}=k;if(e&&!e.address)return d`<h1>Portfolio</h1>
        <p class="empty">
          Connect a wallet to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            Connect wallet
          </button>
        </p>`;let i=[...n,...o,...f(this,bn)].flatMap(({market:M})=>M??[]);k.learn(i).catch(()=>{});let a=n.flatMap(Yv),u=a.reduce((M,{held:H,now:P,paid:Q})=>M+H*(P??Q??0),0),m=a.reduce((M,{held:H,now:P,paid:Q})=>M+(P!==null&&Q!==null?H*(P-Q):0),0),v=(ks()??[]).reduce((M,H)=>M+Nm(H),0),g=a.some(({paid:M})=>M!==null),{text:w,tone:R}=Ze(m),[_,S,V]=[s?.cash,s?.locked,s?.withdrawing].map(Number),q=(M,H,P="")=>d`<div>
        <dt>${M}</dt>
        <dd class=${P}>${s||!e?.account?H:"\u2013"}</dd>
      </div>`;return d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?d`<small>Wallet ${Vs(e.address)} · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>k.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${q("All together",F((_||0)+(S||0)+(V||0)+u+v),"live")}
            ${q("Cash to trade with",F(_||0))} ${q("Set aside in orders",F(S||0))}
            ${v?q("With your agents",F(v)):""}
            ${g?q("Profit on your shares",w,`${R} live`):""}
          </dl>
          ${e?.account&&k.status?.history?d`<profit-chart></profit-chart>`:""}
          ${Pr("portfolio","Portfolio",{positions:`Positions ${a.length||""}`,orders:`Open orders ${o.length||""}`,history:"History"},this.tab,M=>$(this,Bs,Pm).call(this,M))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>Fv(a),orders:()=>d`<open-orders></open-orders>`,history:()=>k.status?.history?f(this,To).show(()=>$(this,Bs,Om).call(this)):d`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
        </section>
      </div>
      <money-panel></money-panel>
    </div>`}};xi=new WeakMap,bn=new WeakMap,ko=new WeakMap,To=new WeakMap,_o=new WeakMap,Ei=new WeakMap,Bs=new WeakSet,Jc=async function(e){let{data:s,next_cursor:n}=await We(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return D(this,bn,e?[...f(this,bn),...s]:s),D(this,ko,n),this.requestUpdate(),!0},Pm=function(e){this.tab=e,e==="history"&&f(this,To).start()},Om=function(){return f(this,bn).length?d`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${f(this,bn).map(e=>d`<tr>
                <td>${Bv(e)}<small>${rs(e.time)}</small></td>
                <td>${Ze(e.amount).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${f(this,ko)?d`<p class="empty"><button @click=${()=>$(this,Bs,Jc).call(this,f(this,ko))}>Show more</button></p>`:""}`:d`<p class="empty">Nothing yet. Every trade, payout, deposit and withdrawal is shown here.</p>`},x([W()],Si.prototype,"tab",2),Si=x([te("portfolio-page")],Si);function Yv(t){let r=k.markets.get(t.market),e=r&&k.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let o=(e&&Yu(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:o?Number(o):null}})}function Fv(t){return t.length?d`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:o})=>{let i=n!==null&&o!==null?Ze(s*(o-n)):void 0,a=k.markets.get(r),u=a&&k.fresh(a),m=u&&Ie(u),v=u&&!m&&Do(u,e),g=[m&&os(u),n!==null&&`bought at ${Is(n)}`,o!==null&&v&&`now ${Is(o)}`,o!==null&&!v&&u?.last_price&&!u.result&&`last traded at ${Is(o)}`,u&&!m&&!v&&"nobody buys at the moment"];return d`<tr>
          <td>
            ${io(a,e,s)} ${lo(a)}<small>${g.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${F(s)}</td>
          <td>
            <b class="live">${o===null?"\u2013":F(s*o)}</b
            >${i&&d`<small class=${i.tone}>${i.text}</small>`}
          </td>
          <td>
            ${m?"":d`<a class="button" href=${`/events/${a?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:d`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var qv={deposit:"Deposit",fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function Bv({kind:t,side:r,outcome:e,shares:s,price:n,market:o,amount:i}){let a=o?k.markets.get(o):void 0;return t==="withdrawal"?Number(i)>0?"Withdrawal came back":k.session?.address?`Withdrawal to ${Vs(k.session.address)}`:"Withdrawal":t==="redeem"?d`${zv(a,n,s,i)} ${lo(a)}`:t==="fill"&&e&&s&&n?d`${r==="buy"?"Bought":"Sold"} ${io(a,e,s)} at ${ze(n)}
    ${lo(a)}`:d`${qv[t]??(Number(i)<0?"Paid":"Received")} ${lo(a)}`}function zv(t,r,e,s){let n=zi(r);return!n||!e?r?`Paid out at ${ze(r)} for ${he(t,"yes")}`:"Paid out":Number(s)?d`Paid out ${io(t,n,s)}`:d`Lost ${io(t,n==="yes"?"no":"yes",e)}`}var Ql=document.documentElement;localStorage.theme&&(Ql.dataset.theme=localStorage.theme);function jv(){Ql.dataset.theme=localStorage.theme=Va()?"light":"dark",Pn()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",ws);var vn,Cm,Lm,Dm,Jl=class extends ee{constructor(){super(...arguments);E(this,vn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",Pd),this.addEventListener("connect",()=>this.querySelector("connect-dialog")?.open()),addEventListener("popstate",Pn),k.start().catch(()=>setTimeout(()=>location.reload(),3e3))}render(){let[e="events"]=Wa(),s=k.session?.scopes.includes("operator"),n=(o,i,a)=>d`<a href=${i} aria-current=${a?"page":Ls}>${o}</a>`;return d` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${mt.name}, all events">${Rd()}<span>${mt.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${k.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":d`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
        </nav>
        ${$(this,vn,Cm).call(this)} ${$(this,vn,Lm).call(this)}
        <button class="theme" aria-label="Change theme" @click=${jv}></button>
      </header>
      <main id="main" tabindex="-1"><access-notice></access-notice>${$(this,vn,Dm).call(this,e)}</main>
      ${Ad()}
      <connect-dialog></connect-dialog>
      <payout-notices></payout-notices>`}};vn=new WeakSet,Cm=function(){let{state:e,heard:s}=k.stream;e==="live"?delete Ql.dataset.connection:Ql.dataset.connection=e;let o={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Date.now()-s)/1e3)} s old`}[e];return d`<span class="connection" role="status">${o}</span>`},Lm=function(){let{session:e,balances:s}=k;return e?e.scopes.includes("operator")?d`<button class="plain link" @click=${()=>k.leave()}>Log out</button>`:e.address?d`<a class="cash" href="/portfolio"
      >${s?d`Cash <b>${F(s.cash)}</b>`:Vs(e.address)}</a
    >`:d`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`:""},Dm=function(e){let[,s]=Wa();return e==="events"&&s?d`<event-page .slug=${s}></event-page>`:e==="series"&&s?d`<event-page follows .slug=${s}></event-page>`:e==="leaderboard"?d`<leaderboard-page></leaderboard-page>`:e==="portfolio"?d`<portfolio-page></portfolio-page>`:e==="agents"?d`<agents-page></agents-page>`:e==="operator"?d`<operator-page></operator-page>`:e==="events"?d`<event-list></event-list>`:(Rt("Not found"),d`<h1>There is no such page</h1>
      <p><button @click=${()=>Ln("/")}>All events</button></p>`)},Jl=x([te("quorumbook-page")],Jl);export{Jl as Page};

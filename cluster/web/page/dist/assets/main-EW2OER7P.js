import{$ as Oo,A as $u,Aa as Wu,B as Gs,Ba as Vu,C as Ge,Ca as wt,D as ku,Da as Ei,E as Ee,Ea as Ri,F as ua,Fa as fa,G as pt,Ga as Uu,H as da,Ha as Hu,I as Cs,Ia as Io,J as vr,Ja as zt,K as Ot,L as ht,M as pa,N as ss,O as Ao,P as qt,Q as Tu,R as Ti,S as Su,T as No,U as Os,V as Si,W as Sn,X as _u,Y as xu,Z as Po,_ as Co,a as x,aa as Lo,b as m,ba as ha,c as E,ca as _n,d as I,da as Eu,e as $,ea as xn,f as pu,fa as bs,g as hu,ga as Ve,h as fu,ha as Ru,i as p,ia as ns,j as Ro,ja as Mu,k as mu,ka as Do,l as Ps,la as En,m as gu,ma as Js,n as bu,na as Au,o as ki,oa as te,p as vu,pa as _i,q as yu,qa as Nu,r as Ie,ra as k,s as xt,sa as Pu,t as wu,ta as Cu,u as We,ua as Ou,v as Mo,va as Lu,w as js,wa as yr,x as Ye,xa as Du,y as J,ya as Iu,z as Ks,za as xi}from"./chunk-THRMWCDW.js";var se=t=>(r,e)=>{e!==void 0?e.addInitializer(()=>{customElements.define(t,r)}):customElements.define(t,r)};var Ff={attribute:!0,type:String,converter:hu,reflect:!1,hasChanged:fu},qf=(t=Ff,r,e)=>{let{kind:s,metadata:n}=e,i=globalThis.litPropertyMetadata.get(n);if(i===void 0&&globalThis.litPropertyMetadata.set(n,i=new Map),s==="setter"&&((t=Object.create(t)).wrapped=!0),i.set(e.name,t),s==="accessor"){let{name:l}=e;return{set(a){let u=r.get.call(this);r.set.call(this,a),this.requestUpdate(l,u,t,!0,a)},init(a){return a!==void 0&&this.C(l,void 0,t,a),a}}}if(s==="setter"){let{name:l}=e;return function(a){let u=this[l];r.call(this,a),this.requestUpdate(l,u,t,!0,a)}}throw Error("Unsupported decorator location: "+s)};function Ne(t){return(r,e)=>typeof e=="object"?qf(t,r,e):((s,n,i)=>{let l=n.hasOwnProperty(i);return n.constructor.createProperty(i,s),l?Object.getOwnPropertyDescriptor(n,i):void 0})(t,r,e)}function H(t){return Ne({...t,state:!0,attribute:!1})}var wr=t=>p`<div class="bars" role="status" aria-label="Loading">
    ${Array.from({length:t},()=>p`<span></span>`)}
  </div>`,Be=class{constructor(r){this.load=r}#e="";#s=!1;#t=0;get isKnown(){return this.value!==void 0&&!this.#s}async start(){let r=++this.#t;this.#e="";try{let e=await this.load();r===this.#t&&(this.value=e)}catch(e){r===this.#t&&(this.#e=Ye(e))}r===this.#t&&(this.#s=!!this.#e),Js()}show(r,e=5){return this.#e?p`<div class="empty" role="alert">
        <p>This did not load. Your money and orders are safe.</p>
        <small>${this.#e}</small>
        <p><button type="button" @click=${()=>this.start()}>Try again</button></p>
      </div>`:this.value!==void 0?r(this.value):wr(e)}};var Tr="terms_not_accepted",ma={country_blocked:"You can\u2019t buy or deposit from your location.",country_unknown:"We can\u2019t tell where you are, so you can\u2019t buy or deposit. A VPN or Tor can cause this.",network_blocked:"You can\u2019t buy or deposit from this network.",wallet_blocked:"You can\u2019t buy or deposit with this wallet."},Ho=t=>t in ma,$r,Mi=class extends te{constructor(){super(...arguments);this.code="";E(this,$r)}updated(){let e=k.session?.address;e!==m(this,$r)&&(I(this,$r,e),Ie("/v1/access").then(({code:s})=>e===m(this,$r)&&(this.code=s),()=>{}))}render(){return Ho(this.code)?p`<p class="restriction" role="status">
      <b>${ma[this.code]}</b> You can still cancel orders, sell your shares and withdraw your cash.
    </p>`:Ps}};$r=new WeakMap,x([H()],Mi.prototype,"code",2),Mi=x([se("access-notice")],Mi);var Ai,kr,Ni,Vo,Uo,Yu,Rn=class extends te{constructor(){super(...arguments);E(this,Uo);this.waits=!1;this.trouble="";this.closed=()=>{};E(this,Ai,!1);E(this,kr,new Be(()=>Ie("/v1/terms")));E(this,Ni,()=>this.querySelector("dialog").close());E(this,Vo,()=>{this.remove(),this.closed(m(this,Ai))})}firstUpdated(){this.querySelector("dialog").showModal(),m(this,kr).start()}render(){return p`<dialog class="panel terms" aria-labelledby="terms" @close=${m(this,Vo)}>
      <div class="bar">
        <h2 id="terms">Terms of use</h2>
        <button class="close" aria-label="Close" @click=${m(this,Ni)}>✕</button>
      </div>
      ${m(this,kr).show(({version:e,text:s})=>p`<p class="soft">Version ${e}. You need to accept them before you buy or deposit.</p>
            <div class="text" role="region" aria-label="Text of the terms" tabindex="0" .textContent=${s}></div>
            <button class="main" ?disabled=${this.waits} @click=${()=>$(this,Uo,Yu).call(this,e)}>
              I accept the terms
            </button>`)}
      <p class="soft" role="alert">${this.trouble}</p>
    </dialog>`}};Ai=new WeakMap,kr=new WeakMap,Ni=new WeakMap,Vo=new WeakMap,Uo=new WeakSet,Yu=async function(e){this.waits=!0;try{await We("/v1/terms",{version:e}),I(this,Ai,!0),m(this,Ni).call(this)}catch(s){let n=s instanceof ki&&s.code==="terms_changed";this.trouble=n?"The terms have just changed. Please read them again.":Ye(s),n&&await m(this,kr).start()}this.waits=!1},x([H()],Rn.prototype,"waits",2),x([H()],Rn.prototype,"trouble",2),Rn=x([se("terms-dialog")],Rn);var ga=()=>new Promise(t=>{let r=new Rn;r.closed=t,document.body.append(r)});async function Yo(t){try{return await t()}catch(r){if(!(r instanceof ki))throw r;if(Ho(r.code))throw new Error(ma[r.code]);if(r.code!==Tr)throw r;if(!await ga())throw new Error("You have not accepted the terms. No money was moved.");return t()}}var Bu={ATTRIBUTE:1,CHILD:2,PROPERTY:3,BOOLEAN_ATTRIBUTE:4,EVENT:5,ELEMENT:6},Bo=t=>(...r)=>({_$litDirective$:t,values:r}),Sr=class{constructor(r){}get _$AU(){return this._$AM._$AU}_$AT(r,e,s){this._$Ct=r,this._$AM=e,this._$Ci=s}_$AS(r,e){return this.update(r,e)}update(r,e){return this.render(...e)}};var{I:zf}=gu,Fu=t=>t;var qu=()=>document.createComment(""),_r=(t,r,e)=>{let s=t._$AA.parentNode,n=r===void 0?t._$AB:r._$AA;if(e===void 0){let i=s.insertBefore(qu(),n),l=s.insertBefore(qu(),n);e=new zf(i,l,t,t.options)}else{let i=e._$AB.nextSibling,l=e._$AM,a=l!==t;if(a){let u;e._$AQ?.(t),e._$AM=t,e._$AP!==void 0&&(u=t._$AU)!==l._$AU&&e._$AP(u)}if(i!==n||a){let u=e._$AA;for(;u!==i;){let f=Fu(u).nextSibling;Fu(s).insertBefore(u,n),u=f}}}return e},Qs=(t,r,e=t)=>(t._$AI(r,e),t),jf={},Fo=(t,r=jf)=>t._$AH=r,zu=t=>t._$AH,qo=t=>{t._$AR(),t._$AA.remove()};var zo=Bo(class extends Sr{constructor(){super(...arguments),this.key=Ps}render(t,r){return this.key=t,r}update(t,[r,e]){return r!==this.key&&(Fo(t),this.key=r),e}});var ju=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},jo=Bo(class extends Sr{constructor(t){if(super(t),t.type!==Bu.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],i=[],l=0;for(let a of t)n[l]=s?s(a,l):l,i[l]=e(a,l),l++;return{values:i,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=zu(t),{values:i,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,i;let a=this.ut??=[],u=[],f,y,g=0,v=n.length-1,R=0,N=i.length-1;for(;g<=v&&R<=N;)if(n[g]===null)g++;else if(n[v]===null)v--;else if(a[g]===l[R])u[R]=Qs(n[g],i[R]),g++,R++;else if(a[v]===l[N])u[N]=Qs(n[v],i[N]),v--,N--;else if(a[g]===l[N])u[N]=Qs(n[g],i[N]),_r(t,u[N+1],n[g]),g++,N--;else if(a[v]===l[R])u[R]=Qs(n[v],i[R]),_r(t,n[g],n[v]),v--,R++;else if(f===void 0&&(f=ju(l,R,N),y=ju(a,g,v)),f.has(a[g]))if(f.has(a[v])){let _=y.get(l[R]),O=_!==void 0?n[_]:null;if(O===null){let D=_r(t,n[g]);Qs(D,i[R]),u[R]=D}else u[R]=Qs(O,i[R]),_r(t,n[g],O),n[_]=null;R++}else qo(n[v]),v--;else qo(n[g]),g++;for(;R<=N;){let _=_r(t,u[N+1]);Qs(_,i[R]),u[R++]=_}for(;g<=v;){let _=n[g++];_!==null&&qo(_)}return this.ut=l,Fo(t,u),mu}});var Ko=()=>new Promise(t=>setTimeout(t,1e3));async function Kf(t,r){for(;;){let e=await t.request({method:"eth_getTransactionReceipt",params:[r]}).catch(()=>null);if(e)return Number(e.status)===1;await Ko()}}async function ba(t,r,e,s){let n=await We(r,e);await va(t,n.chain_id,n.transactions,s)}async function va(t,r,e,s){let[n,i]=[k.session.address,Cu(r)];for(let[l,{to:a,data:u}]of e.entries()){await yr(t,n,r);let f=await t.request({method:"eth_sendTransaction",params:[{from:n,to:a,data:u,chainId:i}]});if(l===e.length-1&&s?.(),!await Kf(t,f))throw new Error("The network refused the transaction. Your money is still in your wallet.")}}async function Go(t,r,e){e(1);let s=k.session?.account?k.next("deposited"):void 0;if(await Yo(()=>ba(t,"/v1/deposits/prepare",{amount:r},()=>e(2))),e(3),s)await s;else for(;!(await k.loadSession()).account;)await Ko()}var Gf="0x70a08231";async function Ku(t,r){let{chain_id:e,usdc:s}=k.status.vault;if(!await Lu(t,e))return;if(!s)throw new Error("The address of USDC is not known.");let n=Gf+r.slice(2).toLowerCase().padStart(64,"0"),i=await t.request({method:"eth_call",params:[{to:s,data:n},"latest"]});return Number(BigInt(i))/1e6}var Ju="quorumbook",Qu=()=>{globalThis.indexedDB?.deleteDatabase(Ju)},Gu=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(Ju,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let i=r(n.result.transaction("keys",t).objectStore("keys"));i.onsuccess=()=>e(i.result),i.onerror=()=>s(i.error)}});async function Jf(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await Gu("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await Gu("readwrite",a=>a.put(l,r))}let s=fa(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Ie("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===s&&(l.expires_at??1/0)>Date.now())){await yr(t,r,k.status.vault.chain_id);let l=await We("/v1/withdrawal-keys/prepare",{public_key:s}),a=JSON.stringify(l.typed_data),u=await t.request({method:"eth_signTypedData_v4",params:[r,a]});await We("/v1/withdrawal-keys",{registration:l.registration,signature:u})}return{key:e.privateKey,publicKey:s}}async function Zu(t,r,e){let{key:s,publicKey:n}=await Jf(t,r),{id:i,challenge:l}=await We("/v1/withdrawals/prepare",{amount:e,public_key:n}),a=Uu(l),u=fa(new Uint8Array(await crypto.subtle.sign("Ed25519",s,a)));await We("/v1/withdrawals",{id:i,signature:u})}var Pi={budget:500,days:90},ya=864e5,Qf=3e4,Zf=36e5,Jo,Xf=0,vs=()=>Jo?.account===k.session?.account?Jo?.value:void 0,ys=()=>vs()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Date.now());async function ft(){let t=k.session.account,r=++Xf,e=await Ie("/v1/approvals");return r>(Jo?.request??0)&&(Jo={account:t,value:e,request:r}),e.available&&Qu(),En(),e}async function Ci(t,r,e){let s=k.session.address,n=await We("/v1/approvals/prepare",r),{approval:i,chain_id:l,transaction:a}=n;l&&await yr(t,s,l);let u;l&&a&&await Io(t,s)?await va(t,l,[a],e):u=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let f=Date.now()+(u?Qf:Zf);for(;;)try{let y=await We("/v1/approvals",{approval:i,signature:u});return await ft(),y}catch(y){if(!(y instanceof ki)||y.status==="rejected"||Date.now()>f)throw y;await Ko()}}var wa=(t,r)=>({budget:t.toFixed(2),expires_at:Date.now()+Math.round(r*ya)});async function Qo(t){await js(`/v1/approvals/${t}`),await ft()}var em=36e5,$a="agent-name",rs=t=>t.state!=="ended",Mn=()=>vs()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(rs(r))-Number(rs(t))||r.expires_at-t.expires_at),An=t=>t.keys[0]?.label||rs(t)&&localStorage.getItem($a)||`Agent ${t.slot}`;async function Zo(t,r){let{slot:e}=t,s=await We("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});localStorage.removeItem($a);for(let{id:n}of t.keys)await js(`/v1/api-keys/${n}`);return await ft().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function Xu(t,{name:r,amount:e,hours:s,budget:n},i,l){let a=i&&await Zo(i,r);i||localStorage.setItem($a,r);let u=()=>({slot:i?.slot??"new",deposit:Ot(e),budget:Ot(n),expires_at:Date.now()+Math.round(s*em)}),f=await Yo(()=>Ci(t,u(),l));return a&&f.account===i.account?a:Zo(f,r)}var tm=5,ed=24*366,sm=64,Zs,ka,Ta,Xo,is=class extends te{constructor(){super(...arguments);E(this,Zs);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";E(this,Xo,async e=>{e.preventDefault();let s=$(this,Zs,Ta).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=Mn()?.find(a=>a.slot===this.ended?.slot),i=()=>{this.waits="The network confirms, as for a deposit"},l=await Xu(wt(),s,n,i);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ft().catch(()=>{});let l=Mn()?.some(a=>rs(a)&&An(a)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=zt(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?An(this.ended):"")}render(){let e=$(this,Zs,Ta).call(this),s=(n,i,l)=>p`<div>
        <label for="agent-${n}"><b>${i}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${sm}
          autocomplete="off"
          .value=${n==="budget"?m(this,Zs,ka):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:a})=>this[n]=a.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return p`<form class="panel money" aria-labelledby="agent-form" @submit=${m(this,Xo)}>
      <h2 id="agent-form">${this.ended?`Start ${An(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount","Amount in USDC","Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget","Budget in USDC a day","The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${J(e.amount)}`)}
        </button>
        ${this.ended?p`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};Zs=new WeakSet,ka=function(){let e=ht(this.amount);return this.budget??(e?Ot(tm*e):"")},Ta=function(){let[e,s,n,i]=[this.name.trim(),ht(this.amount),ht(this.hours),ht(m(this,Zs,ka))];return wt()?e?/^\d+$/.test(e)?"Use a letter in the name":Mn()?.some(l=>rs(l)&&An(l)===e)?"An agent has this name":s?s>Number(k.balances?.cash??1/0)?"Not enough cash":!n||n>ed?`Enter up to ${ed} hours`:i?{name:e,amount:s,hours:n,budget:i}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},Xo=new WeakMap,x([Ne({attribute:!1})],is.prototype,"ended",2),x([H()],is.prototype,"name",2),x([H()],is.prototype,"amount",2),x([H()],is.prototype,"hours",2),x([H()],is.prototype,"budget",2),x([H()],is.prototype,"waits",2),x([H()],is.prototype,"trouble",2),is=x([se("agent-form")],is);function xr(t,r,e,s,n){let i=Object.keys(e);return p`<div class="choice" role="tablist" aria-label=${r} @keydown=${a=>{let u={ArrowRight:1,ArrowLeft:i.length-1}[a.key];if(!u)return;let f=(i.indexOf(s)+u)%i.length;n(i[f]),a.currentTarget.children[f].focus()}}>
    ${i.map(a=>p`<button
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
  </div>`}function it(t,r,e,s,n){return p`<fieldset class="choice">
    <legend class="hidden">${r}</legend>
    ${Object.entries(e).map(([i,l])=>p`<label
          ><input
            type="radio"
            name=${t}
            value=${i}
            .checked=${i===s}
            @change=${()=>n(i)}
          />${l}</label
        >`)}
  </fieldset>`}var td=["-P","-m","quorumbook.client.agent"],nm={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},rm={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},sd=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Er,nd,rd,ws=class extends te{constructor(){super(...arguments);E(this,Er);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=$(this,Er,nd).call(this),s=(i,l,a)=>p`<label class="option"
        ><input type="checkbox" .checked=${this[i]} @change=${()=>this[i]=!this[i]} /><span
          ><b>${l}</b><br /><small>${a}</small></span
        ></label
      >`,n=k.status?.test_wallet?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return p`<section class="panel agent-setup" aria-labelledby="agent-setup">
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
          @input=${({target:i})=>this.python=i.value}
        />
        <small id="agent-python-hint">
          Version 3.11 or later, after <code>pip install './quorumbook-client[agent]'</code> in Quorumbook’s source
          folder. For a virtual environment, give the full path of its Python.
        </small>
      </div>
      ${s("realMoney","Allow orders with real money",n)}
      ${s("confirms","Ask me before each order","If the client cannot ask, such as OpenClaw, every order fails.")}
      <div class="scroll">${xr("client","Client",nm,this.client,i=>this.client=i)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${rm[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>$(this,Er,rd).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Er=new WeakSet,nd=function(){let e=this.python.trim()||"python3",s=[...td,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},i={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:i},null,2):this.client==="shell"?Object.entries(n).map(([l,a])=>`export ${l}=${sd(a)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:i}}),"END",`openclaw skills install "$(${sd(e)} ${td.join(" ")} --skill)" --force`].join(`
`)},rd=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},x([Ne({attribute:!1})],ws.prototype,"made",2),x([H()],ws.prototype,"client",2),x([H()],ws.prototype,"python",2),x([H()],ws.prototype,"realMoney",2),x([H()],ws.prototype,"confirms",2),x([H()],ws.prototype,"copied",2),ws=x([se("agent-setup")],ws);var Sa=.01,id=.02,_a=1e-9,od=(t,r)=>Math.abs(t/r-Math.round(t/r))<1e-6;function xa({fee:t},r,e=Math.max(t.taker_bps,t.maker_bps)){return e/1e4*r*(t.shape==="price_times_complement"?1-r:1)}function ld({market:t,outcome:r,side:e,kind:s}){let n=e==="buy",i=(n?ha:_n)(t,r),l=(n?_n:ha)(t,r),a=Number(t.tick);if(s==="limit")return l?pt(l):i?pt(i):"";if(!i)return"";let u=Number(i)+(n?id:-id);return pt(Math.min(1-a,Math.max(a,u)))}function Ea({market:t,price:r},e){let s=Number(t.tick),n=(pa(r)??.5)+e*Math.max(s,.01);return pt(Math.min(1-s,Math.max(s,n)))}function el({market:t,outcome:r,side:e,kind:s,unit:n,...i}){let l=ht(i.amount),a=pa(i.price);if(l===void 0&&i.amount.trim())return"Write the amount like 1234.50";if(!l)return"Enter an amount";if(a===void 0)return i.price.trim()?"Write the price like 62\xA2":"Set a price";let u=Number(t.tick);if(a<u||a>1-u+_a)return`Prices go from ${pt(u)} to ${pt(1-u)}`;if(!od(a,u))return`Prices go in steps of ${pt(u)}`;let f={market:t.id,side:e,outcome:r,price:Ot(a),time_in_force:s==="market"?"ioc":"gtc"};if(n==="money"&&s==="market"&&e==="buy")return{...f,spend:Ot(l)};let y=n==="shares"?l:Math.floor(l/(a+xa(t,a))/Sa+_a)*Sa;return od(y,Sa)?y+_a<Number(t.least_shares)?`Trade ${Ee(t.least_shares)} shares or more`:{...f,shares:Ot(y)}:"Shares have two decimals"}function ad(t,r,e){let s=Number(r.price),[n,i]=[Number(e.filled),Number(e.rests)],l=i*xa(t,s,t.fee.maker_bps),a=Number(e.cost)+i*s,u=Number(e.fee)+l;return{count:n+i,average:a/(n+i)||0,fee:u,total:r.side==="buy"?a+u:a-u}}function cd(t,r,e={count:0,average:0,fee:0,total:0},s){let{count:n,total:i}=e,l=u=>{let{text:f,tone:y}=Ge(u);return p`<span class=${y}>${f}</span>`};return[[t==="buy"?"You get":"You sell",`${Ee(n)} shares`],["Average price",Cs(e.average)],["Fee",Gs(e.fee)],[t==="buy"?"You pay":"You receive",J(i)],...t==="buy"?[[`If ${r}, you get`,p`${J(n)} ${l(n-i)}`],["If not",p`$0.00 ${l(-i)}`]]:s?[["You paid for them",J(Number(s)*n)],["Profit",l(i-Number(s)*n)]]:[]].map(([u,f])=>p`<div>
        <dt>${u}</dt>
        <dd>${f}</dd>
      </div>`)}function ud(t,r,e){let[s,n]=[t.side==="buy"?"Buy":"Sell",t.outcome.toUpperCase()],i=Number(t.shares??0)-Number(r.filled);if(Number(r.filled)){let l=t.time_in_force==="gtc"&&i>0?` ${Ee(i)} more wait in the book.`:"",a=r.average_price&&r.total?`At ${Cs(r.average_price)} on average: ${J(r.total)} with the fee.`:"The price follows in your history.";return{title:`\u2713 ${t.side==="buy"?"Bought":"Sold"} ${Ee(r.filled)} ${n}`,text:a+l}}return t.time_in_force==="gtc"?{title:"\u2713 Your order is in the book",text:`${s} ${Ee(i)} ${n} at ${e}. It fills when somebody takes it.`}:{title:"\u2715 Not filled: the price moved",text:`Nobody offers ${e} or better any more. Nothing was traded and no money moved.`,next:"Change the order"}}var $s=t=>t&&`${t[0].toUpperCase()}${t.slice(1)}${/[.!?]$/.test(t)?"":"."}`;var dd="Quorumbook",Ra=()=>location.pathname.split("/").filter(Boolean).map(decodeURIComponent),ot=t=>new URLSearchParams(location.search).get(t)??"";function pd(t,r,e={}){let s=new URLSearchParams(Object.entries(e).map(([n,i])=>[n,String(i)])).toString();return`/${t}/${encodeURIComponent(r)}${s&&`?${s}`}`}var tl=(t,r)=>pd("events",t,r),sl=(t,r)=>pd("series",t,r);function Nn(t,r=!1){history[r?"replaceState":"pushState"](null,"",t),dispatchEvent(new Event("routed")),En()}var Et=(t="")=>{document.title=t?`${t} \xB7 ${dd}`:dd},im=/^\/(docs|v1)\b/;function hd(t){let r=t.target.closest("a"),e=t.button||t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||t.defaultPrevented;!r||e||r.target||r.origin!==location.origin||im.test(r.pathname)||r.hash&&r.pathname===location.pathname||(t.preventDefault(),Nn(r.pathname+r.search),scrollTo(0,0),document.querySelector("main")?.focus())}var om=3e3,lm={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Pn,Rr,Mr,lt,Ma,fd,md,gd,bd,vd,Aa,Ls=class extends te{constructor(){super(...arguments);E(this,lt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";E(this,Pn,new Map);E(this,Rr);E(this,Mr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,Mr))}willUpdate(){Et("Agents"),k.session?.account!==m(this,Rr)&&(I(this,Rr,k.session?.account),this.made=this.ended=void 0,m(this,Pn).clear(),$(this,lt,Ma).call(this))}render(){return p`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${$(this,lt,fd).call(this)}`}};Pn=new WeakMap,Rr=new WeakMap,Mr=new WeakMap,lt=new WeakSet,Ma=async function(){if(m(this,Rr)){try{await ft();for(let e of Mn()??[])!rs(e)&&m(this,Pn).has(e.slot)||m(this,Pn).set(e.slot,(await Ie(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${$s(Ye(e))}`}this.requestUpdate(),clearTimeout(m(this,Mr)),this.isConnected&&I(this,Mr,setTimeout(()=>$(this,lt,Ma).call(this),om))}},fd=function(){let[{session:e},s,{made:n}]=[k,Mn(),this],i=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?p`<p class="empty">
        <button class="main" @click=${i}>Connect a wallet to create an agent</button>
      </p>`:e&&!e.account?p`<p class="empty"><a href="/portfolio">Deposit cash</a> first. An agent gets a part of it.</p>`:s?vs().available?p`<div class="split agents">
      <div>
        ${n&&zo(n,p`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":p`<p class="panel empty">You have no agents yet.</p>`}
        ${jo(s,l=>l.slot,l=>$(this,lt,md).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:p`<p class="empty">This exchange does not offer agents yet.</p>`:wr(4)},md=function(e){let{slot:s,subaccount:n}=e,[i,l,a]=[An(e),Ge(n.result),rs(e)],u=(f,y,g="")=>p`<div>
        <dt>${f}</dt>
        <dd class=${g}>${y}</dd>
      </div>`;return p`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${i}</h2>
          <small>${a?`Runs until ${qt(e.expires_at)}`:"Ended"} · got ${J(n.deposited)}</small>
        </div>
        <div class="actions">${$(this,lt,gd).call(this,e,i)}</div>
      </div>
      <dl class="totals">
        ${u("Result",l.text,l.tone)}
        ${a?u("Cash",J(n.cash)):u("Returned to you",J(n.returned))}
        ${u("In shares",J(n.positions_value))}
        ${a?u("Budget left",J(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?p`<p>Nobody else bids for ${n.shares_without_bid} of its shares now, so they count as $0.</p>`:""}
      ${$(this,lt,bd).call(this,e)} ${$(this,lt,vd).call(this,m(this,Pn).get(s))}
      ${this.trouble.slot===s?p`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},gd=function(e,s){let{slot:n}=e,i=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await Zo(e,s))},a=async()=>{await Qo(n),this.made?.slot===n&&(this.made=void 0)};return rs(e)?p`<button ?disabled=${this.busy===n} @click=${()=>$(this,lt,Aa).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>$(this,lt,Aa).call(this,n,a)}>Stop</button>`:p`<button @click=${i}>Start again</button>`},bd=function(e){return e.state==="other_broker"?p`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:rs(e)?e.keys.length?"":p`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?p`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},vd=function(e){return e?e.length?p`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:i,message:l})=>p`<li>
              <small>${ss(s)}</small><br />Tried to ${n}. <b>${lm[i]??$s(l)}</b>
            </li>`)}
      </ul>
    </details>`:p`<small>No refused attempts.</small>`:""},Aa=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${$s(Ye(n))} Try again.`}),this.busy=0},x([H()],Ls.prototype,"made",2),x([H()],Ls.prototype,"ended",2),x([H()],Ls.prototype,"busy",2),x([H()],Ls.prototype,"trouble",2),x([H()],Ls.prototype,"outdated",2),Ls=x([se("agents-page")],Ls);var yd=3650,Oi,Li,nl,rl,Ds=class extends te{constructor(){super(...arguments);this.budget=ys()?.budget??String(Pi.budget);this.days=String(Pi.days);this.waits="";this.trouble="";this.closed=()=>{};E(this,Oi,!1);E(this,Li,()=>this.querySelector("dialog").close());E(this,nl,()=>{this.remove(),this.closed(m(this,Oi))});E(this,rl,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=wa(ht(this.budget),ht(this.days));await Ci(wt(),s,()=>this.waits="The network confirms, as for a deposit"),I(this,Oi,!0),m(this,Li).call(this)}catch(s){this.trouble=zt(s)}this.waits=""})}firstUpdated(){this.querySelector("dialog").showModal()}render(){let[e,s]=[ht(this.budget),ht(this.days)],n=wt()?e?!s||s>yd?`Enter up to ${yd} days`:"":"Enter an amount":"Open the wallet first",i=(l,a)=>p`<label for="approval-${l}"><b>${a}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:u})=>this[l]=u.value}
        />`;return p`<dialog class="panel" aria-labelledby="approval" @close=${m(this,nl)}>
      <form class="money" @submit=${m(this,rl)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${m(this,Li)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${i("budget","Limit in USDC a day")} ${i("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};Oi=new WeakMap,Li=new WeakMap,nl=new WeakMap,rl=new WeakMap,x([H()],Ds.prototype,"budget",2),x([H()],Ds.prototype,"days",2),x([H()],Ds.prototype,"waits",2),x([H()],Ds.prototype,"trouble",2),Ds=x([se("approval-dialog")],Ds);var Di=()=>new Promise(t=>{let r=new Ds;r.closed=t,document.body.append(r)});async function Ar(){let t=wt();return!t||vs()?.required&&!Ri(t)?Di():(await Ci(t,wa(Pi.budget,Pi.days)),!0)}var am="1000";async function Na(t){await Hu(t),Ri(t)&&(k.session?.account||await Go(t,am,()=>{}),(await ft()).required&&!ys()&&await Ar())}function cm(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return p`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>p`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function um(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?p`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:p`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var Ii,ks,wd,il,Nr,ol,$d,Cn=class extends te{constructor(){super(...arguments);E(this,ks);this.waits="";this.isUnsupported=!1;this.trouble="";E(this,Ii);E(this,Nr,()=>this.querySelector("dialog")?.close());E(this,ol,e=>{e.target===e.currentTarget&&m(this,Nr).call(this)})}updated(){let e=k.session?.account;e&&e!==m(this,Ii)&&ft().catch(()=>{}),I(this,Ii,e)}open(){this.trouble="",xi()&&import("./passkey-5R3BLJ5I.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=Vu();return p`<dialog class="panel connect" aria-labelledby="connect" @click=${m(this,ol)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${m(this,Nr)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${xi()?$(this,ks,wd).call(this):k.status?.passkeys?um():""}
      ${e.map(s=>$(this,ks,il).call(this,s.name,Ri(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!xi()))}
      ${k.status?.test_wallet?p`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||xi())?cm():""}
    </dialog>`}};Ii=new WeakMap,ks=new WeakSet,wd=function(){let[e,s]=["Waiting for the passkey\u2026",Wu()],n=$(this,ks,il).call(this,"Sign up with a passkey",e,Iu,!s),i=$(this,ks,il).call(this,"Log in with your passkey",e,()=>Du,s);return p`${s?[i,n]:[n,i]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},il=function(e,s,n,i){return p`<button
      class=${i?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>$(this,ks,$d).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},Nr=new WeakMap,ol=new WeakMap,$d=async function(e,s){this.waits=e,this.trouble="";try{await Na(await s()),m(this,Nr).call(this)}catch(n){this.trouble=zt(n),this.isUnsupported||=Ou(n)==="passkey_unsupported"}this.waits=""},x([H()],Cn.prototype,"waits",2),x([H()],Cn.prototype,"isUnsupported",2),x([H()],Cn.prototype,"trouble",2),Cn=x([se("connect-dialog")],Cn);var Wi=1e3,dm=6e4,Pa=new Map;async function Ca(t,r=1){let e=Pa.get(t)??{askedAt:0,waits:!1};Pa.set(t,Object.assign(e,{askedAt:k.stream.now(),waits:!0}));try{return e.series=await xt(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,Js()}}function Vi(t){let{series:r,askedAt:e=0,waits:s=!1}=Pa.get(t)??{},n=k.stream.now(),i=r?Math.min(dm,Math.max(Wi,(n-pm(r,n))/10)):3*Wi;return!s&&n-e>=i&&Ca(t).catch(()=>{}),Au(Wi-n%Wi),r}function pm({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(i=>Ve(k.fresh(i)))?e-10*Wi:e>=s&&t.markets.some(i=>i.price_to_beat===null)?s:r.find(({results:i})=>i.includes(null))?.ends_at??0}function ll({series:t},r){let[e,{starts_at:s,ends_at:n}]=[k.stream.now(),t],[i,l]=e<s?["Starts in",s-e]:["Ends in",n-e],a=l>0&&!Ve(r);return p`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?No(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    <div>
      <dt>${a?i:"Ended"}</dt>
      <dd><span role="timer">${a?Su(l):Ti(n)}</span></dd>
    </div>
  </dl>`}function kd({results:t}){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let r=t.filter(e=>Number(e)===1).length;return t.length>1?[String(r),`${r} of ${t.length} YES`,r?"yes":"no"]:r?["\u25B2","YES","yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC","NO","no"]}var Td=(t,r)=>{let e=t.slice(0,r).reverse().map(kd),s=`Last results: ${e.map(([,n])=>n).join(", ")||"none yet"}`;return p`<span class="signs" role="img" aria-label=${s}
    >${e.map(([n,,i])=>p`<i class=${i}>${n}</i>`)}</span
  >`},Sd=t=>t.length?p`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(r=>{let[e,s,n]=kd(r);return p`<li>
              <a class=${n} href=${tl(r.slug)}
                ><small>${Ti(r.ends_at)}</small>
                <b
                  >${n&&r.results.length===1?p`<span aria-hidden="true">${e}</span> `:""}${s}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var hm=200,al=6e4,fm=.1,[_d,Oa]=[100,40],Ui=new Map,La=[],cl=al;function mm(t){let r=Ui.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(al,e/20);k.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(cl=Math.min(cl,s)),Ui.set(t.id,Object.assign(r,{askedAt:performance.now()})),La.push(t.id)===1&&setTimeout(xd));let n=Ve(t)?t.result:bs(t),i=n===null?r.prices:[...r.prices,Number(n)];return i.length===1?[...i,...i]:i}async function xd(){for(let[s,{askedAt:n}]of Ui)performance.now()-n>10*al&&Ui.delete(s);let t=wu(La.splice(0,hm)),r=Math.ceil(cl/2e3);cl=al,La.length&&setTimeout(xd);let{data:e}=await xt(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))Ui.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});Js()}function ul(t){let r=t.map(mm),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,i]=[(e+s)/2,Math.max(fm,s-e)],l=f=>f.map((y,g)=>[_d*g/(f.length-1),Oa*(.5-.9*(y-n)/i)]).map(([y,g],v)=>`${v?"L":"M"}${y.toFixed(1)} ${g.toFixed(1)}`).join(""),[a=[],...u]=r;return p`<svg class="spark" viewBox="0 0 ${_d} ${Oa}" preserveAspectRatio="none" aria-hidden="true">
    ${a.length&&!u.length?Ro`<path class="area" d="${l(a)}V${Oa}H0z"/>`:""}
    ${u.map(f=>Ro`<path class="other" d="${l(f)}"/>`)} ${Ro`<path d="${l(a)}"/>`}
  </svg>`}var gm=2,bm=6;function Ed(t,r){let e=r?t.series?.name:void 0,s=e?Vi(e):void 0,n=s?.current??t,i=f=>e?sl(e,f):tl(n.slug,f),l=Lo(n.markets).slice(0,gm).map(f=>k.fresh(!e&&k.markets.get(f.id)||f));e||k.learnResults(l);let a=(n.market_count??n.markets.length)-l.length,u=n.markets.length===1?l[0].volume:n.volume;return p`<li class="card">
    <header>
      ${Oo(n)}
      <h2><a href=${i()}>${Si(n)}</a></h2>
    </header>
    ${e&&l[0]?ll(n,l[0]):""}
    ${n.markets.length===1?vm(l[0],i):ym(l,i)}
    <footer>
      <span>${ku(u)} traded${a?` \xB7 ${a} more`:""}</span>
      ${e?Td(s?.past??[],bm):p`<span>${Po(n,l,Ao)}</span>`}
    </footer>
  </li>`}var Rd=t=>{let r=bs(t);return r?vr(r):"\u2013"};function vm(t,r){if(Ve(t))return p`${ul([t])}${Md(t,"Result: ")}`;let e=n=>p`<a class="button ${n}" href=${r({side:n})}
      >${n.toUpperCase()} <b class="live">${xn(t,n)}</b></a
    >`,s=bs(t)?!t.series&&Do(t)||"chance":"No price yet";return p`<div class="trend">
      <p><b class="live">${Rd(t)}</b><small>${s}</small></p>
      ${ul([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function ym(t,r){let e=(s,n)=>p`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return p`${ul(t)}
    <ul class="leading">
      ${t.map(s=>p`<li>
            <span>${s.name}</span>
            ${Ve(s)?Md(s):p`<b class="live">${Rd(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function Md(t,r=""){let e=ns(t),s={YES:"yes",NO:"no"}[e];return p`<p class="result ${s??""}">${s?r:""}${e}</p>`}var wm={"":"Open",closed:"Awaiting answer",over:"Resolved"},$m={"":"Most traded",closing:"Closing soon",new:"New"},km=24,Tm=10,Sm=200,_m=5e3,xm=6,Xs=()=>ot("state")||"open",Em=()=>Xs()==="open"||Xs()==="over"&&!ot("search"),Pr=({id:t,series:r})=>r&&Xs()==="open"?r.name:t;async function pl(t,r=Em()){let e=ot("sort")||(Xs()==="open"?"volume":"new"),s=new URLSearchParams({state:Xs(),sort:e,periods:r?"current":"all"});for(let a of["search","category"])ot(a)&&s.set(a,ot(a));let n={data:[],next_cursor:t,isGrouped:r};for(let a=0;a<Tm;a++){n.next_cursor&&s.set("cursor",n.next_cursor);let u=await xt(`/v1/cards?${s}&limit=${km}`,5);if(Object.assign(n,u),u.data.length||!u.next_cursor)break}if(Xs()!=="over"||!r||n.next_cursor)return n;let i=await pl(null,!1),l=i.data.filter(({id:a,series:u})=>u&&!n.data.some(f=>f.id===a));return{...i,data:[...n.data,...l]}}var Cr,Yi,hl,Or,Lr,On,Bi,Ts,at,Ad,Nd,Hi,Da,Pd,Cd,dl=class extends te{constructor(){super(...arguments);E(this,at);E(this,Cr);E(this,Yi);E(this,hl,0);E(this,Or,!1);E(this,Lr,"");E(this,On,new Be(async()=>({state:Xs(),...await pl(null)})));E(this,Bi,new Be(async()=>(await xt("/v1/categories",30)).data));E(this,Ts,()=>{I(this,Or,!1),m(this,On).start(),m(this,Bi).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",m(this,Ts)),addEventListener("popstate",m(this,Ts)),I(this,Yi,setInterval(()=>$(this,at,Ad).call(this),_m)),m(this,Ts).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",m(this,Ts)),removeEventListener("popstate",m(this,Ts)),clearInterval(m(this,Yi)),clearTimeout(m(this,Cr))}render(){Et();let e=[...(m(this,Bi).value??[]).map(({name:i})=>i),ot("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(i=>[i,i]))},n=({target:i})=>{clearTimeout(m(this,Cr)),I(this,Cr,setTimeout(()=>$(this,at,Hi).call(this,{search:i.value.trim()}),Sm))};return p`<form class="find" role="search" @submit=${i=>i.preventDefault()}>
        <div class="intro">
          <h1>What will happen?</h1>
          <p>Buy shares in the answer you believe. Each pays $1.00 if you are right.</p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${ot("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?it("category","Category",s,ot("category"),i=>$(this,at,Hi).call(this,{category:i})):""}
        </div>
        <div class="selects">
          ${$(this,at,Da).call(this,"state","Which events",wm)}
          ${Xs()==="open"?$(this,at,Da).call(this,"sort","Order of the events",$m):""}
        </div>
      </form>
      ${m(this,On).show(i=>$(this,at,Pd).call(this,i,i.state==="open"),8)}`}};Cr=new WeakMap,Yi=new WeakMap,hl=new WeakMap,Or=new WeakMap,Lr=new WeakMap,On=new WeakMap,Bi=new WeakMap,Ts=new WeakMap,at=new WeakSet,Ad=async function(){let e=m(this,On).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++pu(this,hl)._%xm)return;let{data:s}=await pl(null).catch(()=>e);if(e!==m(this,On).value)return;if(s.length&&!e.data.length)return m(this,Ts).call(this);let n=new Map(s.map(i=>[Pr(i),i]));for(let i of e.data)i.volume=n.get(Pr(i))?.volume??i.volume,n.delete(Pr(i));I(this,Or,n.size>0),this.requestUpdate()},Nd=async function(e){I(this,Lr,"");try{let{data:s,...n}=await pl(e.next_cursor,e.isGrouped),i=new Set(e.data.map(Pr));e.data.push(...s.filter(l=>!i.has(Pr(l)))),Object.assign(e,n)}catch(s){I(this,Lr,Ye(s))}this.requestUpdate()},Hi=function(e){let s=new URLSearchParams(location.search);for(let[n,i]of Object.entries(e))i?s.set(n,i):s.delete(n);Nn(`/${s.size?`?${s}`:""}`,!0)},Da=function(e,s,n){return p`<select
      aria-label=${s}
      @change=${({target:i})=>$(this,at,Hi).call(this,{[e]:i.value})}
    >
      ${Object.entries(n).map(([i,l])=>p`<option value=${i} .selected=${i===ot(e)}>${l}</option>`)}
    </select>`},Pd=function(e,s){return!e.data.length&&!e.next_cursor?$(this,at,Cd).call(this,s):p`${m(this,Or)?p`<p class="news"><button class="main" @click=${m(this,Ts)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${jo(e.data,Pr,n=>Ed(n,s))}
      </ul>
      ${e.next_cursor?p`<p class="empty">
              <button @click=${()=>$(this,at,Nd).call(this,e)}>Show more events</button>
              <small role="alert">${m(this,Lr)}</small>
            </p>`:""}`},Cd=function(e){let[s,n]=ot("search")||ot("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return p`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?p`<p><button @click=${()=>$(this,at,Hi).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},dl=x([se("event-list")],dl);var Rm={category:"Category",source:"Source",source_url:"Address of the source"},Mm={description:"Description",rules:"Rules"},fl,en=class extends te{constructor(){super(...arguments);this.kind="event";this.note="";E(this,fl,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await Mo(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(i){this.note=Ye(i)}})}render(){let{kind:e,about:s,market:n}=this,i=e==="event"?s:n;return p`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${it("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${i.name}</small>
      ${zo(`${e} ${i.id}`,p`<form @submit=${m(this,fl)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${i.name} /></label>
          ${Object.entries(Mm).map(([l,a])=>p`<label>${a}<textarea name=${l} rows="4" .value=${i[l]}></textarea></label>`)}
          ${Object.entries(Rm).map(([l,a])=>p`<label>${a}<input type="text" name=${l} .value=${i[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};fl=new WeakMap,x([Ne({attribute:!1})],en.prototype,"about",2),x([Ne({attribute:!1})],en.prototype,"market",2),x([H()],en.prototype,"kind",2),x([H()],en.prototype,"note",2),en=x([se("catalogue-editor")],en);var Am="uplot",Nm="u-hz",Pm="u-vt",Cm="u-title",Om="u-wrap",Lm="u-under",Dm="u-over",Im="u-axis",In="u-off",Wm="u-select",Vm="u-cursor-x",Um="u-cursor-y",Hm="u-cursor-pt",Ym="u-legend",Bm="u-live",Fm="u-inline",qm="u-series",zm="u-marker",Od="u-label",jm="u-value",qi="width",zi="height";var Ld="bottom",Dr="left",Ia="right",ec="#000",Dd=ec+"0",Wa="mousemove",Id="mousedown",Va="mouseup",Wd="mouseenter",Vd="mouseleave",Ud="dblclick",Km="resize",Gm="scroll",Hd="change",yl="dppxchange",tc="--",Br=typeof window<"u",Fa=Br?document:null,Wr=Br?window:null,Jm=Br?navigator:null,be,ml;function qa(){let t=devicePixelRatio;be!=t&&(be=t,ml&&ja(Hd,ml,qa),ml=matchMedia(`(min-resolution: ${be-.001}dppx) and (max-resolution: ${be+.001}dppx)`),Wn(Hd,ml,qa),Wr.dispatchEvent(new CustomEvent(yl)))}function Lt(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function za(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Pe(t,r,e){t.style[r]=e+"px"}function os(t,r,e,s){let n=Fa.createElement(t);return r!=null&&Lt(n,r),e?.insertBefore(n,s),n}function jt(t,r){return os("div",t,r)}var Yd=new WeakMap;function Ss(t,r,e,s,n){let i="translate("+r+"px,"+e+"px)",l=Yd.get(t);i!=l&&(t.style.transform=i,Yd.set(t,i),r<0||e<0||r>s||e>n?Lt(t,In):za(t,In))}var Bd=new WeakMap;function Fd(t,r,e){let s=r+e,n=Bd.get(t);s!=n&&(Bd.set(t,s),t.style.background=r,t.style.borderColor=e)}var qd=new WeakMap;function zd(t,r,e,s){let n=r+""+e,i=qd.get(t);n!=i&&(qd.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var sc={passive:!0},Qm={...sc,capture:!0};function Wn(t,r,e,s){r.addEventListener(t,e,s?Qm:sc)}function ja(t,r,e,s){r.removeEventListener(t,e,sc)}Br&&qa();function ls(t,r,e,s){let n;e=e||0,s=s||r.length-1;let i=s<=2147483647;for(;s-e>1;)n=i?e+s>>1:Dt((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function wp(t){return(e,s,n)=>{let i=-1,l=-1;for(let a=s;a<=n;a++)if(t(e[a])){i=a;break}for(let a=n;a>=s;a--)if(t(e[a])){l=a;break}return[i,l]}}var $p=t=>t!=null,kp=t=>t!=null&&t>0,kl=wp($p),Zm=wp(kp);function Xm(t,r,e,s=0,n=!1){let i=n?Zm:kl,l=n?kp:$p;[r,e]=i(t,r,e);let a=t[r],u=t[r];if(r>-1)if(s==1)a=t[r],u=t[e];else if(s==-1)a=t[e],u=t[r];else for(let f=r;f<=e;f++){let y=t[f];l(y)&&(y<a?a=y:y>u&&(u=y))}return[a??Se,u??-Se]}function Tl(t,r,e,s){let n=Gd(t),i=Gd(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?Is:Tp,a=n==1?Dt:Kt,u=i==1?Kt:Dt,f=a(l(Qe(t))),y=u(l(Qe(r))),g=Vr(e,f),v=Vr(e,y);return e==10&&(f<0&&(g=_e(g,-f)),y<0&&(v=_e(v,-y))),s||e==2?(t=g*n,r=v*i):(t=Ep(t,g),r=Sl(r,v)),[t,r]}function nc(t,r,e,s){let n=Tl(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var rc=.1,jd={mode:3,pad:rc},Ki={pad:0,soft:null,mode:0},eg={min:Ki,max:Ki};function wl(t,r,e,s){return _l(e)?Kd(t,r,e):(Ki.pad=e,Ki.soft=s?0:null,Ki.mode=s?3:0,Kd(t,r,eg))}function me(t,r){return t??r}function tg(t,r,e){for(r=me(r,0),e=me(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function Kd(t,r,e){let s=e.min,n=e.max,i=me(s.pad,0),l=me(n.pad,0),a=me(s.hard,-Se),u=me(n.hard,Se),f=me(s.soft,Se),y=me(n.soft,-Se),g=me(s.mode,0),v=me(n.mode,0),R=r-t,N=Is(R),_=$t(Qe(t),Qe(r)),O=Is(_),D=Qe(O-N);(R<1e-24||D>10)&&(R=0,(t==0||r==0)&&(R=1e-24,g==2&&f!=Se&&(i=0),v==2&&y!=-Se&&(l=0)));let M=R||_||1e3,Y=Is(M),S=Vr(10,Dt(Y)),Z=M*(R==0?t==0?.1:1:i),V=_e(Ep(t-Z,S/10),24),oe=t>=f&&(g==1||g==3&&V<=f||g==2&&V>=f)?f:Se,re=$t(a,V<oe&&t>=oe?oe:as(oe,V)),ue=M*(R==0?r==0?.1:1:l),ne=_e(Sl(r+ue,S/10),24),C=r<=y&&(v==1||v==3&&ne>=y||v==2&&ne<=y)?y:-Se,le=as(u,ne>C&&r<=C?C:$t(C,ne));return re==le&&re==0&&(le=100),[re,le]}var sg=new Intl.NumberFormat(Br?Jm.language:"en-US"),ic=t=>sg.format(t),It=Math,vl=It.PI,Qe=It.abs,Dt=It.floor,Je=It.round,Kt=It.ceil,as=It.min,$t=It.max,Vr=It.pow,Gd=It.sign,Is=It.log10,Tp=It.log2,ng=(t,r=1)=>It.sinh(t)*r,Ua=(t,r=1)=>It.asinh(t/r),Se=1/0;function Jd(t){return(Is((t^t>>31)-(t>>31))|0)+1}function Ka(t,r,e){return as($t(t,r),e)}function Sp(t){return typeof t=="function"}function de(t){return Sp(t)?t:()=>t}var rg=()=>{},_p=t=>t,xp=(t,r)=>r,ig=t=>null,Qd=t=>!0,Zd=(t,r)=>t==r,og=/\.\d*?(?=9{6,}|0{6,})/gm,Vn=t=>{if(Mp(t)||sn.has(t))return t;let r=`${t}`,e=r.match(og);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,i]=r.split("e");return+`${Vn(n)}e${i}`}return _e(t,s)};function Ln(t,r){return Vn(_e(Vn(t/r))*r)}function Sl(t,r){return Vn(Kt(Vn(t/r))*r)}function Ep(t,r){return Vn(Dt(Vn(t/r))*r)}function _e(t,r=0){if(Mp(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return Je(s)/e}var sn=new Map;function Rp(t){return((""+t).split(".")[1]||"").length}function Ji(t,r,e,s){let n=[],i=s.map(Rp);for(let l=r;l<e;l++){let a=Qe(l),u=_e(Vr(t,l),a);for(let f=0;f<s.length;f++){let y=t==10?+`${s[f]}e${l}`:s[f]*u,g=(l>=0?0:a)+(l>=i[f]?0:i[f]),v=t==10?y:_e(y,g);n.push(v),sn.set(v,g)}}return n}var Gi={},oc=[],Ur=[null,null],tn=Array.isArray,Mp=Number.isInteger,lg=t=>t===void 0;function Xd(t){return typeof t=="string"}function _l(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function ag(t){return t!=null&&typeof t=="object"}var cg=Object.getPrototypeOf(Uint8Array),Ap="__proto__";function Hr(t,r=_l){let e;if(tn(t)){let s=t.find(n=>n!=null);if(tn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=Hr(t[n],r)}else e=t.slice()}else if(t instanceof cg)e=t.slice();else if(r(t)){e={};for(let s in t)s!=Ap&&(e[s]=Hr(t[s],r))}else e=t;return e}function qe(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=Ap&&(_l(t[n])?qe(t[n],Hr(s[n])):t[n]=Hr(s[n]))}return t}var ug=0,dg=1,pg=2;function hg(t,r,e){for(let s=0,n,i=-1;s<r.length;s++){let l=r[s];if(l>i){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[i=n++]=null}}}function fg(t,r){if(bg(t)){let l=t[0].slice();for(let a=1;a<t.length;a++)l.push(...t[a].slice(1));return vg(l[0])||(l=gg(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let u=t[l][0],f=u.length;for(let y=0;y<f;y++)e.add(u[y])}let s=[Array.from(e).sort((l,a)=>l-a)],n=s[0].length,i=new Map;for(let l=0;l<n;l++)i.set(s[0][l],l);for(let l=0;l<t.length;l++){let a=t[l],u=a[0];for(let f=1;f<a.length;f++){let y=a[f],g=Array(n).fill(void 0),v=r?r[l][f]:dg,R=[];for(let N=0;N<y.length;N++){let _=y[N],O=i.get(u[N]);_===null?v!=ug&&(g[O]=_,v==pg&&R.push(O)):g[O]=_}hg(g,R,n),s.push(g)}}return s}var mg=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function gg(t){let r=t[0],e=r.length,s=Array(e);for(let i=0;i<s.length;i++)s[i]=i;s.sort((i,l)=>r[i]-r[l]);let n=[];for(let i=0;i<t.length;i++){let l=t[i],a=Array(e);for(let u=0;u<e;u++)a[u]=l[s[u]];n.push(a)}return n}function bg(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let i=0;i<e;i++)if(n[i]!=r[i])return!1}}return!0}function vg(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let i=$t(1,Dt((n-s+1)/r));for(let l=t[s],a=s+i;a<=n;a+=i){let u=t[a];if(u!=null){if(u<=l)return!1;l=u}}return!0}var Np=["January","February","March","April","May","June","July","August","September","October","November","December"],Pp=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Cp(t){return t.slice(0,3)}var yg=Pp.map(Cp),wg=Np.map(Cp),$g={MMMM:Np,MMM:wg,WWWW:Pp,WWW:yg};function Fi(t){return(t<10?"0":"")+t}function kg(t){return(t<10?"00":t<100?"0":"")+t}var Tg={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>Fi(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>Fi(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>Fi(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>Fi(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>Fi(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>kg(t.getMilliseconds())};function lc(t,r){r=r||$g;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?Tg[n[1]]:n[0]);return i=>{let l="";for(let a=0;a<e.length;a++)l+=typeof e[a]=="string"?e[a]:e[a](i,r);return l}}var Sg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function _g(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Sg?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var Op=t=>t%1==0,$l=[1,2,2.5,5],xg=Ji(10,-32,0,$l),Lp=Ji(10,0,32,$l),Eg=Lp.filter(Op),Dn=xg.concat(Lp),ac=`
`,Dp="{YYYY}",ep=ac+Dp,Ip="{M}/{D}",ji=ac+Ip,gl=ji+"/{YY}",Wp="{aa}",Rg="{h}:{mm}",Ir=Rg+Wp,tp=ac+Ir,sp=":{ss}",ye=null;function Vp(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,i=n*30,l=n*365,u=(t==1?Ji(10,0,3,$l).filter(Op):Ji(10,-3,0,$l)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,i,i*2,i*3,i*4,i*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),f=[[l,Dp,ye,ye,ye,ye,ye,ye,1],[n*28,"{MMM}",ep,ye,ye,ye,ye,ye,1],[n,Ip,ep,ye,ye,ye,ye,ye,1],[s,"{h}"+Wp,gl,ye,ji,ye,ye,ye,1],[e,Ir,gl,ye,ji,ye,ye,ye,1],[r,sp,gl+" "+Ir,ye,ji+" "+Ir,ye,tp,ye,1],[t,sp+".{fff}",gl+" "+Ir,ye,ji+" "+Ir,ye,tp,ye,1]];function y(g){return(v,R,N,_,O,D)=>{let M=[],Y=O>=l,S=O>=i&&O<l,Z=g(N),V=_e(Z*t,3),oe=Ha(Z.getFullYear(),Y?0:Z.getMonth(),S||Y?1:Z.getDate()),re=_e(oe*t,3);if(S||Y){let ue=S?O/i:0,ne=Y?O/l:0,C=V==re?V:_e(Ha(oe.getFullYear()+ne,oe.getMonth()+ue,1)*t,3),le=new Date(Je(C/t)),F=le.getFullYear(),X=le.getMonth();for(let K=0;C<=_;K++){let pe=Ha(F+ne*K,X+ue*K,1),j=pe-g(_e(pe*t,3));C=_e((+pe+j)*t,3),C<=_&&M.push(C)}}else{let ue=O>=n?n:O,ne=Dt(N)-Dt(V),C=re+ne+Sl(V-re,ue);M.push(C);let le=g(C),F=le.getHours()+le.getMinutes()/e+le.getSeconds()/s,X=O/s,K=v.axes[R]._space,pe=D/K;for(;C=_e(C+O,t==1?0:3),!(C>_);)if(X>1){let j=Dt(_e(F+X,6))%24,he=g(C).getHours()-j;he>1&&(he=-1),C-=he*s,F=(F+X)%24;let ke=M[M.length-1];_e((C-ke)/O,3)*pe>=.7&&M.push(C)}else M.push(C)}return M}}return[u,f,y]}var[Mg,Ag,Ng]=Vp(1),[Pg,Cg,Og]=Vp(.001);Ji(2,-53,53,[1]);function np(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function rp(t,r){return(e,s,n,i,l)=>{let a=r.find(N=>l>=N[0])||r[r.length-1],u,f,y,g,v,R;return s.map(N=>{let _=t(N),O=_.getFullYear(),D=_.getMonth(),M=_.getDate(),Y=_.getHours(),S=_.getMinutes(),Z=_.getSeconds(),V=O!=u&&a[2]||D!=f&&a[3]||M!=y&&a[4]||Y!=g&&a[5]||S!=v&&a[6]||Z!=R&&a[7]||a[1];return u=O,f=D,y=M,g=Y,v=S,R=Z,V(_)})}}function Lg(t,r){let e=lc(r);return(s,n,i,l,a)=>n.map(u=>e(t(u)))}function Ha(t,r,e){return new Date(t,r,e)}function ip(t,r){return r(t)}var Dg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function op(t,r){return(e,s,n,i)=>i==null?tc:r(t(s))}function Ig(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function Wg(t,r){return t.series[r].fill(t,r)}var Vg={show:!0,live:!0,isolate:!1,mount:rg,markers:{show:!0,width:2,stroke:Ig,fill:Wg,dash:"solid"},idx:null,idxs:null,values:[]};function Ug(t,r){let e=t.cursor.points,s=jt(),n=e.size(t,r);Pe(s,qi,n),Pe(s,zi,n);let i=n/-2;Pe(s,"marginLeft",i),Pe(s,"marginTop",i);let l=e.width(t,r,n);return l&&Pe(s,"borderWidth",l),s}function Hg(t,r){let e=t.series[r].points;return e._fill||e._stroke}function Yg(t,r){let e=t.series[r].points;return e._stroke||e._fill}function Bg(t,r){return t.series[r].points.size}var Ya=[0,0];function Fg(t,r,e){return Ya[0]=r,Ya[1]=e,Ya}function bl(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function Ba(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var qg={show:!0,x:!0,y:!0,lock:!1,move:Fg,points:{one:!1,show:Ug,size:Bg,width:0,stroke:Yg,fill:Hg},bind:{mousedown:bl,mouseup:bl,click:bl,dblclick:bl,mousemove:Ba,mouseleave:Ba,mouseenter:Ba},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Up={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},cc=qe({},Up,{filter:xp}),Hp=qe({},cc,{size:10}),Yp=qe({},Up,{show:!1}),uc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Bp="bold "+uc,Fp=1.5,lp={show:!0,scale:"x",stroke:ec,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Bp,side:2,grid:cc,ticks:Hp,border:Yp,font:uc,lineGap:Fp,rotate:0},zg="Value",jg="Time",ap={show:!0,scale:"x",auto:!1,sorted:1,min:Se,max:-Se,idxs:[]};function Kg(t,r,e,s,n){return r.map(i=>i==null?"":ic(i))}function Gg(t,r,e,s,n,i,l){let a=[],u=sn.get(n)||0;e=l?e:_e(Sl(e,n),u);for(let f=e;f<=s;f=_e(f+n,u))a.push(Object.is(f,-0)?0:f);return a}function Ga(t,r,e,s,n,i,l){let a=[],u=t.scales[t.axes[r].scale].log,f=u==10?Is:Tp,y=Dt(f(e));n=Vr(u,y),u==10&&(n=Dn[ls(n,Dn)]);let g=e,v=n*u;u==10&&(v=Dn[ls(v,Dn)]);do a.push(g),g=g+n,u==10&&!sn.has(g)&&(g=_e(g,sn.get(n))),g>=v&&(n=g,v=n*u,u==10&&(v=Dn[ls(v,Dn)]));while(g<=s);return a}function Jg(t,r,e,s,n,i,l){let u=t.scales[t.axes[r].scale].asinh,f=s>u?Ga(t,r,$t(u,e),s,n):[u],y=s>=0&&e<=0?[0]:[];return(e<-u?Ga(t,r,$t(u,-s),-e,n):[u]).reverse().map(v=>-v).concat(y,f)}var qp=/./,Qg=/[12357]/,Zg=/[125]/,cp=/1/,Ja=(t,r,e,s)=>t.map((n,i)=>r==4&&n==0||i%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function Xg(t,r,e,s,n){let i=t.axes[e],l=i.scale,a=t.scales[l],u=t.valToPos,f=i._space,y=u(10,l),g=u(9,l)-y>=f?qp:u(7,l)-y>=f?Qg:u(5,l)-y>=f?Zg:cp;if(g==cp){let v=Qe(u(1,l)-y);if(v<f)return Ja(r.slice().reverse(),a.distr,g,Kt(f/v)).reverse()}return Ja(r,a.distr,g,1)}function eb(t,r,e,s,n){let i=t.axes[e],l=i.scale,a=i._space,u=t.valToPos,f=Qe(u(1,l)-u(2,l));return f<a?Ja(r.slice().reverse(),3,qp,Kt(a/f)).reverse():r}function tb(t,r,e,s){return s==null?tc:r==null?"":ic(r)}var up={show:!0,scale:"y",stroke:ec,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Bp,side:3,grid:cc,ticks:Hp,border:Yp,font:uc,lineGap:Fp,rotate:0};function sb(t,r){let e=3+(t||1)*2;return _e(e*r,3)}function nb(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],i=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),a=Qe(l-i),u=t.series[r],f=a/(u.points.space*be);return s[1]-s[0]<=f}var dp={scale:null,auto:!0,sorted:0,min:Se,max:-Se},zp=(t,r,e,s,n)=>n,pp={show:!0,auto:!0,sorted:0,gaps:zp,alpha:1,facets:[qe({},dp,{scale:"x"}),qe({},dp,{scale:"y"})]},hp={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:zp,alpha:1,points:{show:nb,filter:null},values:null,min:Se,max:-Se,idxs:[],path:null,clip:null};function rb(t,r,e,s,n){return e/10}var jp={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},ib=qe({},jp,{time:!1,ori:1}),fp={};function Kp(t,r){let e=fp[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,i,l,a,u,f){for(let y=0;y<e.plots.length;y++)e.plots[y]!=n&&e.plots[y].pub(s,n,i,l,a,u,f)}},t!=null&&(fp[t]=e)),e}var Yr=1,Qa=2;function Un(t,r,e){let s=t.mode,n=t.series[r],i=s==2?t._data[r]:t._data,l=t.scales,a=t.bbox,u=i[0],f=s==2?i[1]:i[r],y=s==2?l[n.facets[0].scale]:l[t.series[0].scale],g=s==2?l[n.facets[1].scale]:l[n.scale],v=a.left,R=a.top,N=a.width,_=a.height,O=t.valToPosH,D=t.valToPosV;return y.ori==0?e(n,u,f,y,g,O,D,v,R,N,_,El,Fr,Ml,Jp,Zp):e(n,u,f,y,g,D,O,R,v,_,N,Rl,qr,hc,Qp,Xp)}function dc(t,r){let e=0,s=0,n=me(t.bands,oc);for(let i=0;i<n.length;i++){let l=n[i];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function ob(t,r,e,s,n){let i=t.mode,l=t.series[r],a=i==2?l.facets[1].scale:l.scale,u=t.scales[a];return n==-1?u.min:n==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Ws(t,r,e,s,n,i){return Un(t,r,(l,a,u,f,y,g,v,R,N,_,O)=>{let D=l.pxRound,M=f.dir*(f.ori==0?1:-1),Y=f.ori==0?Fr:qr,S,Z;M==1?(S=e,Z=s):(S=s,Z=e);let V=D(g(a[S],f,_,R)),oe=D(v(u[S],y,O,N)),re=D(g(a[Z],f,_,R)),ue=D(v(i==1?y.max:y.min,y,O,N)),ne=new Path2D(n);return Y(ne,re,ue),Y(ne,V,ue),Y(ne,V,oe),ne})}function xl(t,r,e,s,n,i){let l=null;if(t.length>0){l=new Path2D;let a=r==0?Ml:hc,u=e;for(let g=0;g<t.length;g++){let v=t[g];if(v[1]>v[0]){let R=v[0]-u;R>0&&a(l,u,s,R,s+i),u=v[1]}}let f=e+n-u,y=10;f>0&&a(l,u,s-y/2,f,s+i+y)}return l}function lb(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function pc(t,r,e,s,n,i,l){let a=[],u=t.length;for(let f=n==1?e:s;f>=e&&f<=s;f+=n)if(r[f]===null){let g=f,v=f;if(n==1)for(;++f<=s&&r[f]===null;)v=f;else for(;--f>=e&&r[f]===null;)v=f;let R=i(t[g]),N=v==g?R:i(t[v]),_=g-n;R=l<=0&&_>=0&&_<u?i(t[_]):R;let D=v+n;N=l>=0&&D>=0&&D<u?i(t[D]):N,N>=R&&a.push([R,N])}return a}function mp(t){return t==0?_p:t==1?Je:r=>Ln(r,t)}function Gp(t){let r=t==0?El:Rl,e=t==0?(n,i,l,a,u,f)=>{n.arcTo(i,l,a,u,f)}:(n,i,l,a,u,f)=>{n.arcTo(l,i,u,a,f)},s=t==0?(n,i,l,a,u)=>{n.rect(i,l,a,u)}:(n,i,l,a,u)=>{n.rect(l,i,u,a)};return(n,i,l,a,u,f=0,y=0)=>{f==0&&y==0?s(n,i,l,a,u):(f=as(f,a/2,u/2),y=as(y,a/2,u/2),r(n,i+f,l),e(n,i+a,l,i+a,l+u,f),e(n,i+a,l+u,i,l+u,y),e(n,i,l+u,i,l,y),e(n,i,l,i+a,l,f),n.closePath())}}var El=(t,r,e)=>{t.moveTo(r,e)},Rl=(t,r,e)=>{t.moveTo(e,r)},Fr=(t,r,e)=>{t.lineTo(r,e)},qr=(t,r,e)=>{t.lineTo(e,r)},Ml=Gp(0),hc=Gp(1),Jp=(t,r,e,s,n,i)=>{t.arc(r,e,s,n,i)},Qp=(t,r,e,s,n,i)=>{t.arc(e,r,s,n,i)},Zp=(t,r,e,s,n,i,l)=>{t.bezierCurveTo(r,e,s,n,i,l)},Xp=(t,r,e,s,n,i,l)=>{t.bezierCurveTo(e,r,n,s,l,i)};function eh(t){return(r,e,s,n,i)=>Un(r,e,(l,a,u,f,y,g,v,R,N,_,O)=>{let{pxRound:D,points:M}=l,Y,S;f.ori==0?(Y=El,S=Jp):(Y=Rl,S=Qp);let Z=_e(M.width*be,3),V=(M.size-M.width)/2*be,oe=_e(V*2,3),re=new Path2D,ue=new Path2D,{left:ne,top:C,width:le,height:F}=r.bbox;Ml(ue,ne-oe,C-oe,le+oe*2,F+oe*2);let X=K=>{if(u[K]!=null){let pe=D(g(a[K],f,_,R)),j=D(v(u[K],y,O,N));Y(re,pe+V,j),S(re,pe,j,V,0,vl*2)}};if(i)i.forEach(X);else for(let K=s;K<=n;K++)X(K);return{stroke:Z>0?re:null,fill:re,clip:ue,flags:Yr|Qa}})}function th(t){return(r,e,s,n,i,l)=>{s!=n&&(i!=s&&l!=s&&t(r,e,s),i!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var ab=th(Fr),cb=th(qr);function sh(t){let r=me(t?.alignGaps,0);return(e,s,n,i)=>Un(e,s,(l,a,u,f,y,g,v,R,N,_,O)=>{[n,i]=kl(u,n,i);let D=l.pxRound,M=F=>D(g(F,f,_,R)),Y=F=>D(v(F,y,O,N)),S,Z;f.ori==0?(S=Fr,Z=ab):(S=qr,Z=cb);let V=f.dir*(f.ori==0?1:-1),oe={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Yr},re=oe.stroke,ue=!1;if(i-n>=_*4){let F=q=>e.posToVal(q,f.key,!0),X=null,K=null,pe,j,Tt,Ce=M(a[V==1?n:i]),he=M(a[n]),ke=M(a[i]),ae=F(V==1?he+1:ke-1);for(let q=V==1?n:i;q>=n&&q<=i;q+=V){let je=a[q],Oe=(V==1?je<ae:je>ae)?Ce:M(je),ve=u[q];Oe==Ce?ve!=null?(j=ve,X==null?(S(re,Oe,Y(j)),pe=X=K=j):j<X?X=j:j>K&&(K=j)):ve===null&&(ue=!0):(X!=null&&Z(re,Ce,Y(X),Y(K),Y(pe),Y(j)),ve!=null?(j=ve,S(re,Oe,Y(j)),X=K=pe=j):(X=K=null,ve===null&&(ue=!0)),Ce=Oe,ae=F(Ce+V))}X!=null&&X!=K&&Tt!=Ce&&Z(re,Ce,Y(X),Y(K),Y(pe),Y(j))}else for(let F=V==1?n:i;F>=n&&F<=i;F+=V){let X=u[F];X===null?ue=!0:X!=null&&S(re,M(a[F]),Y(X))}let[C,le]=dc(e,s);if(l.fill!=null||C!=0){let F=oe.fill=new Path2D(re),X=l.fillTo(e,s,l.min,l.max,C),K=Y(X),pe=M(a[n]),j=M(a[i]);V==-1&&([j,pe]=[pe,j]),S(F,j,K),S(F,pe,K)}if(!l.spanGaps){let F=[];ue&&F.push(...pc(a,u,n,i,V,M,r)),oe.gaps=F=l.gaps(e,s,n,i,F),oe.clip=xl(F,f.ori,R,N,_,O)}return le!=0&&(oe.band=le==2?[Ws(e,s,n,i,re,-1),Ws(e,s,n,i,re,1)]:Ws(e,s,n,i,re,le)),oe})}function ub(t){let r=me(t.align,1),e=me(t.ascDesc,!1),s=me(t.alignGaps,0),n=me(t.extend,!1);return(i,l,a,u)=>Un(i,l,(f,y,g,v,R,N,_,O,D,M,Y)=>{[a,u]=kl(g,a,u);let S=f.pxRound,{left:Z,width:V}=i.bbox,oe=he=>S(N(he,v,M,O)),re=he=>S(_(he,R,Y,D)),ue=v.ori==0?Fr:qr,ne={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Yr},C=ne.stroke,le=v.dir*(v.ori==0?1:-1),F=re(g[le==1?a:u]),X=oe(y[le==1?a:u]),K=X,pe=X;n&&r==-1&&(pe=Z,ue(C,pe,F)),ue(C,X,F);for(let he=le==1?a:u;he>=a&&he<=u;he+=le){let ke=g[he];if(ke==null)continue;let ae=oe(y[he]),q=re(ke);r==1?ue(C,ae,F):ue(C,K,q),ue(C,ae,q),F=q,K=ae}let j=K;n&&r==1&&(j=Z+V,ue(C,j,F));let[Tt,Ce]=dc(i,l);if(f.fill!=null||Tt!=0){let he=ne.fill=new Path2D(C),ke=f.fillTo(i,l,f.min,f.max,Tt),ae=re(ke);ue(he,j,ae),ue(he,pe,ae)}if(!f.spanGaps){let he=[];he.push(...pc(y,g,a,u,le,oe,s));let ke=f.width*be/2,ae=e||r==1?ke:-ke,q=e||r==-1?-ke:ke;he.forEach(je=>{je[0]+=ae,je[1]+=q}),ne.gaps=he=f.gaps(i,l,a,u,he),ne.clip=xl(he,v.ori,O,D,M,Y)}return Ce!=0&&(ne.band=Ce==2?[Ws(i,l,a,u,C,-1),Ws(i,l,a,u,C,1)]:Ws(i,l,a,u,C,Ce)),ne})}function gp(t,r,e,s,n,i,l=Se){if(t.length>1){let a=null;for(let u=0,f=1/0;u<t.length;u++)if(r[u]!==void 0){if(a!=null){let y=Qe(t[u]-t[a]);y<f&&(f=y,l=Qe(e(t[u],s,n,i)-e(t[a],s,n,i)))}a=u}}return l}function db(t){t=t||Gi;let r=me(t.size,[.6,Se,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let i=de(n),l=1-r[0],a=me(r[1],Se),u=me(r[2],1),f=me(t.disp,Gi),y=me(t.each,R=>{}),{fill:g,stroke:v}=f;return(R,N,_,O)=>Un(R,N,(D,M,Y,S,Z,V,oe,re,ue,ne,C)=>{let le=D.pxRound,F=e,X=s*be,K=a*be,pe=u*be,j,Tt;S.ori==0?[j,Tt]=i(R,N):[Tt,j]=i(R,N);let Ce=S.dir*(S.ori==0?1:-1),he=S.ori==0?Ml:hc,ke=S.ori==0?y:(U,xe,Ke,sr,gn,ds,bn)=>{y(U,xe,Ke,gn,sr,bn,ds)},ae=me(R.bands,oc).find(U=>U.series[0]==N),q=ae!=null?ae.dir:0,je=D.fillTo(R,N,D.min,D.max,q),mt=le(oe(je,Z,C,ue)),Oe,ve,Qt,Mt=ne,De=le(D.width*be),us=!1,Ms=null,Vt=null,Hs=null,Xn=null;g!=null&&(De==0||v!=null)&&(us=!0,Ms=g.values(R,N,_,O),Vt=new Map,new Set(Ms).forEach(U=>{U!=null&&Vt.set(U,new Path2D)}),De>0&&(Hs=v.values(R,N,_,O),Xn=new Map,new Set(Hs).forEach(U=>{U!=null&&Xn.set(U,new Path2D)})));let{x0:er,size:fi}=f;if(er!=null&&fi!=null){F=1,M=er.values(R,N,_,O),er.unit==2&&(M=M.map(Ke=>R.posToVal(re+Ke*ne,S.key,!0)));let U=fi.values(R,N,_,O);fi.unit==2?ve=U[0]*ne:ve=V(U[0],S,ne,re)-V(0,S,ne,re),Mt=gp(M,Y,V,S,ne,re,Mt),Qt=Mt-ve+X}else Mt=gp(M,Y,V,S,ne,re,Mt),Qt=Mt*l+X,ve=Mt-Qt;Qt<1&&(Qt=0),De>=ve/2&&(De=0),Qt<5&&(le=_p);let vo=Qt>0,fn=Mt-Qt-(vo?De:0);ve=le(Ka(fn,pe,K)),Oe=(F==0?ve/2:F==Ce?0:ve)-F*Ce*((F==0?X/2:0)+(vo?De/2:0));let gt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},tr=us?null:new Path2D,As=null;if(ae!=null)As=R.data[ae.series[1]];else{let{y0:U,y1:xe}=f;U!=null&&xe!=null&&(Y=xe.values(R,N,_,O),As=U.values(R,N,_,O))}let mn=j*ve,ie=Tt*ve;for(let U=Ce==1?_:O;U>=_&&U<=O;U+=Ce){let xe=Y[U];if(xe==null)continue;if(As!=null){let St=As[U]??0;if(xe-St==0)continue;mt=oe(St,Z,C,ue)}let Ke=S.distr!=2||f!=null?M[U]:U,sr=V(Ke,S,ne,re),gn=oe(me(xe,je),Z,C,ue),ds=le(sr-Oe),bn=le($t(gn,mt)),At=le(as(gn,mt)),Ut=bn-At;if(xe!=null){let St=xe<0?ie:mn,Zt=xe<0?mn:ie;us?(De>0&&Hs[U]!=null&&he(Xn.get(Hs[U]),ds,At+Dt(De/2),ve,$t(0,Ut-De),St,Zt),Ms[U]!=null&&he(Vt.get(Ms[U]),ds,At+Dt(De/2),ve,$t(0,Ut-De),St,Zt)):he(tr,ds,At+Dt(De/2),ve,$t(0,Ut-De),St,Zt),ke(R,N,U,ds-De/2,At,ve+De,Ut)}}return De>0?gt.stroke=us?Xn:tr:us||(gt._fill=D.width==0?D._fill:D._stroke??D._fill,gt.width=0),gt.fill=us?Vt:tr,gt})}function pb(t,r){let e=me(r?.alignGaps,0);return(s,n,i,l)=>Un(s,n,(a,u,f,y,g,v,R,N,_,O,D)=>{[i,l]=kl(f,i,l);let M=a.pxRound,Y=j=>M(v(j,y,O,N)),S=j=>M(R(j,g,D,_)),Z,V,oe;y.ori==0?(Z=El,oe=Fr,V=Zp):(Z=Rl,oe=qr,V=Xp);let re=y.dir*(y.ori==0?1:-1),ue=Y(u[re==1?i:l]),ne=ue,C=[],le=[];for(let j=re==1?i:l;j>=i&&j<=l;j+=re)if(f[j]!=null){let Ce=u[j],he=Y(Ce);C.push(ne=he),le.push(S(f[j]))}let F={stroke:t(C,le,Z,oe,V,M),fill:null,clip:null,band:null,gaps:null,flags:Yr},X=F.stroke,[K,pe]=dc(s,n);if(a.fill!=null||K!=0){let j=F.fill=new Path2D(X),Tt=a.fillTo(s,n,a.min,a.max,K),Ce=S(Tt);oe(j,ne,Ce),oe(j,ue,Ce)}if(!a.spanGaps){let j=[];j.push(...pc(u,f,i,l,re,Y,e)),F.gaps=j=a.gaps(s,n,i,l,j),F.clip=xl(j,y.ori,N,_,O,D)}return pe!=0&&(F.band=pe==2?[Ws(s,n,i,l,X,-1),Ws(s,n,i,l,X,1)]:Ws(s,n,i,l,X,pe)),F})}function hb(t){return pb(fb,t)}function fb(t,r,e,s,n,i){let l=t.length;if(l<2)return null;let a=new Path2D;if(e(a,t[0],r[0]),l==2)s(a,t[1],r[1]);else{let u=Array(l),f=Array(l-1),y=Array(l-1),g=Array(l-1);for(let v=0;v<l-1;v++)y[v]=r[v+1]-r[v],g[v]=t[v+1]-t[v],f[v]=y[v]/g[v];u[0]=f[0];for(let v=1;v<l-1;v++)f[v]===0||f[v-1]===0||f[v-1]>0!=f[v]>0?u[v]=0:(u[v]=3*(g[v-1]+g[v])/((2*g[v]+g[v-1])/f[v-1]+(g[v]+2*g[v-1])/f[v]),isFinite(u[v])||(u[v]=0));u[l-1]=f[l-2];for(let v=0;v<l-1;v++)n(a,t[v]+g[v]/3,r[v]+u[v]*g[v]/3,t[v+1]-g[v]/3,r[v+1]-u[v+1]*g[v]/3,t[v+1],r[v+1])}return a}var Za=new Set;function bp(){for(let t of Za)t.syncRect(!0)}Br&&(Wn(Km,Wr,bp),Wn(Gm,Wr,bp,!0),Wn(yl,Wr,()=>{Ze.pxRatio=be}));var mb=sh(),gb=eh();function vp(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((i,l)=>Xa(i,l,r,e))}function bb(t,r){return t.map((e,s)=>s==0?{}:qe({},r,e))}function Xa(t,r,e,s){return qe({},r==0?e:s,t)}function nh(t,r,e){return r==null?Ur:[r,e]}var vb=nh;function yb(t,r,e){return r==null?Ur:wl(r,e,rc,!0)}function rh(t,r,e,s){return r==null?Ur:Tl(r,e,t.scales[s].log,!1)}var wb=rh;function ih(t,r,e,s){return r==null?Ur:nc(r,e,t.scales[s].log,!1)}var $b=ih;function kb(t,r,e,s,n){let i=$t(Jd(t),Jd(r)),l=r-t,a=ls(n/s*l,e);do{let u=e[a],f=s*u/l;if(f>=n&&i+(u<5?sn.get(u):0)<=17)return[u,f]}while(++a<e.length);return[0,0]}function yp(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=Je((e=+n)*be))+"px"),[t,r,e]}function Tb(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=_e(r[2]*be,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function Ze(t,r,e){let s={mode:me(t.mode,1)},n=s.mode;function i(o,c,d,h){let b=c.valToPct(o);return h+d*(c.dir==-1?1-b:b)}function l(o,c,d,h){let b=c.valToPct(o);return h+d*(c.dir==-1?b:1-b)}function a(o,c,d,h){return c.ori==0?i(o,c,d,h):l(o,c,d,h)}s.valToPosH=i,s.valToPosV=l;let u=!1;s.status=0;let f=s.root=jt(Am);if(t.id!=null&&(f.id=t.id),Lt(f,t.class),t.title){let o=jt(Cm,f);o.textContent=t.title}let y=os("canvas"),g=s.ctx=y.getContext("2d"),v=jt(Om,f);Wn("click",v,o=>{o.target===N&&(Re!=hr||Le!=fr)&&ut.click(s,o)},!0);let R=s.under=jt(Lm,v);v.appendChild(y);let N=s.over=jt(Dm,v);t=Hr(t);let _=+me(t.pxAlign,1),O=mp(_);(t.plugins||[]).forEach(o=>{o.opts&&(t=o.opts(s,t)||t)});let D=t.ms||.001,M=s.series=n==1?vp(t.series||[],ap,hp,!1):bb(t.series||[null],pp),Y=s.axes=vp(t.axes||[],lp,up,!0),S=s.scales={},Z=s.bands=t.bands||[];Z.forEach(o=>{o.fill=de(o.fill||null),o.dir=me(o.dir,-1)});let V=n==2?M[1].facets[0].scale:M[0].scale,oe={axes:Mf,series:Sf},re=(t.drawOrder||["axes","series"]).map(o=>oe[o]);function ue(o){let c=o.distr==3?d=>Is(d>0?d:o.clamp(s,d,o.min,o.max,o.key)):o.distr==4?d=>Ua(d,o.asinh):o.distr==100?d=>o.fwd(d):d=>d;return d=>{let h=c(d),{_min:b,_max:w}=o,T=w-b;return(h-b)/T}}function ne(o){let c=S[o];if(c==null){let d=(t.scales||Gi)[o]||Gi;if(d.from!=null){ne(d.from);let h=qe({},S[d.from],d,{key:o});h.valToPct=ue(h),S[o]=h}else{c=S[o]=qe({},o==V?jp:ib,d),c.key=o;let h=c.time,b=c.range,w=tn(b);if((o!=V||n==2&&!h)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?jd:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?jd:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&_l(b))){let T=b;b=(A,P,L)=>P==null?Ur:wl(P,L,T)}c.range=de(b||(h?vb:o==V?c.distr==3?wb:c.distr==4?$b:nh:c.distr==3?rh:c.distr==4?ih:yb)),c.auto=de(w?!1:c.auto),c.clamp=de(c.clamp||rb),c._min=c._max=null,c.valToPct=ue(c)}}}ne("x"),ne("y"),n==1&&M.forEach(o=>{ne(o.scale)}),Y.forEach(o=>{ne(o.scale)});for(let o in t.scales)ne(o);let C=S[V],le=C.distr,F,X;C.ori==0?(Lt(f,Nm),F=i,X=l):(Lt(f,Pm),F=l,X=i);let K={};for(let o in S){let c=S[o];(c.min!=null||c.max!=null)&&(K[o]={min:c.min,max:c.max},c.min=c.max=null)}let pe=t.tzDate||(o=>new Date(Je(o/D))),j=t.fmtDate||lc,Tt=D==1?Ng(pe):Og(pe),Ce=rp(pe,np(D==1?Ag:Cg,j)),he=op(pe,ip(Dg,j)),ke=[],ae=s.legend=qe({},Vg,t.legend),q=s.cursor=qe({},qg,{drag:{y:n==2}},t.cursor),je=ae.show,mt=q.show,Oe=ae.markers;ae.idxs=ke,Oe.width=de(Oe.width),Oe.dash=de(Oe.dash),Oe.stroke=de(Oe.stroke),Oe.fill=de(Oe.fill);let ve,Qt,Mt,De=[],us=[],Ms,Vt=!1,Hs={};if(ae.live){let o=M[1]?M[1].values:null;Vt=o!=null,Ms=Vt?o(s,1,0):{_:0};for(let c in Ms)Hs[c]=tc}if(je)if(ve=os("table",Ym,f),Mt=os("tbody",null,ve),ae.mount(s,ve),Vt){Qt=os("thead",null,ve,Mt);let o=os("tr",null,Qt);os("th",null,o);for(var Xn in Ms)os("th",Od,o).textContent=Xn}else Lt(ve,Fm),ae.live&&Lt(ve,Bm);let er={show:!0},fi={show:!1};function vo(o,c){if(c==0&&(Vt||!ae.live||n==2))return Ur;let d=[],h=os("tr",qm,Mt,Mt.childNodes[c]);Lt(h,o.class),o.show||Lt(h,In);let b=os("th",null,h);if(Oe.show){let A=jt(zm,b);if(c>0){let P=Oe.width(s,c);P&&(A.style.border=P+"px "+Oe.dash(s,c)+" "+Oe.stroke(s,c)),A.style.background=Oe.fill(s,c)}}let w=jt(Od,b);o.label instanceof HTMLElement?w.appendChild(o.label):w.textContent=o.label,c>0&&(Oe.show||(w.style.color=o.width>0?Oe.stroke(s,c):Oe.fill(s,c)),gt("click",b,A=>{if(q._lock)return;yn(A);let P=M.indexOf(o);if((A.ctrlKey||A.metaKey)!=ae.isolate){let L=M.some((W,B)=>B>0&&B!=P&&W.show);M.forEach((W,B)=>{B>0&&hs(B,L?B==P?er:fi:er,!0,Fe.setSeries)})}else hs(P,{show:!o.show},!0,Fe.setSeries)},!1),rr&&gt(Wd,b,A=>{q._lock||(yn(A),hs(M.indexOf(o),gr,!0,Fe.setSeries))},!1));for(var T in Ms){let A=os("td",jm,h);A.textContent="--",d.push(A)}return[h,d]}let fn=new Map;function gt(o,c,d,h=!0){let b=fn.get(c)||{},w=q.bind[o](s,c,d,h);w&&(Wn(o,c,b[o]=w),fn.set(c,b))}function tr(o,c,d){let h=fn.get(c)||{};for(let b in h)(o==null||b==o)&&(ja(b,c,h[b]),delete h[b]);o==null&&fn.delete(c)}let As=0,mn=0,ie=0,U=0,xe=0,Ke=0,sr=xe,gn=Ke,ds=ie,bn=U,At=0,Ut=0,St=0,Zt=0;s.bbox={};let Hl=!1,yo=!1,nr=!1,vn=!1,wo=!1,Ht=!1;function Yl(o,c,d){(d||o!=s.width||c!=s.height)&&Dc(o,c),cr(!1),nr=!0,yo=!0,ur()}function Dc(o,c){s.width=As=ie=o,s.height=mn=U=c,xe=Ke=0,bf(),vf();let d=s.bbox;At=d.left=Ln(xe*be,.5),Ut=d.top=Ln(Ke*be,.5),St=d.width=Ln(ie*be,.5),Zt=d.height=Ln(U*be,.5)}let ff=3;function mf(){let o=!1,c=0;for(;!o;){c++;let d=Ef(c),h=Rf(c);o=c==ff||d&&h,o||(Dc(s.width,s.height),yo=!0)}}function gf({width:o,height:c}){Yl(o,c)}s.setSize=gf;function bf(){let o=!1,c=!1,d=!1,h=!1;Y.forEach((b,w)=>{if(b.show&&b._show){let{side:T,_size:A}=b,P=T%2,L=b.label!=null?b.labelSize:0,W=A+L;W>0&&(P?(ie-=W,T==3?(xe+=W,h=!0):d=!0):(U-=W,T==0?(Ke+=W,o=!0):c=!0))}}),wn[0]=o,wn[1]=d,wn[2]=c,wn[3]=h,ie-=Ys[1]+Ys[3],xe+=Ys[3],U-=Ys[2]+Ys[0],Ke+=Ys[0]}function vf(){let o=xe+ie,c=Ke+U,d=xe,h=Ke;function b(w,T){switch(w){case 1:return o+=T,o-T;case 2:return c+=T,c-T;case 3:return d-=T,d+T;case 0:return h-=T,h+T}}Y.forEach((w,T)=>{if(w.show&&w._show){let A=w.side;w._pos=b(A,w._size),w.label!=null&&(w._lpos=b(A,w.labelSize))}})}if(q.dataIdx==null){let o=q.hover,c=o.skip=new Set(o.skip??[]);c.add(void 0);let d=o.prox=de(o.prox),h=o.bias??=0;q.dataIdx=(b,w,T,A)=>{if(w==0)return T;let P=T,L=d(b,w,T,A)??Se,W=L>=0&&L<Se,B=C.ori==0?ie:U,ee=q.left,ge=r[0],fe=r[w];if(c.has(fe[T])){P=null;let ce=null,Q=null,z;if(h==0||h==-1)for(z=T;ce==null&&z-- >0;)c.has(fe[z])||(ce=z);if(h==0||h==1)for(z=T;Q==null&&z++<fe.length;)c.has(fe[z])||(Q=z);if(ce!=null||Q!=null)if(W){let Ae=ce==null?-1/0:F(ge[ce],C,B,0),Ue=Q==null?1/0:F(ge[Q],C,B,0),rt=ee-Ae,Te=Ue-ee;rt<=Te?rt<=L&&(P=ce):Te<=L&&(P=Q)}else P=Q==null?ce:ce==null?Q:T-ce<=Q-T?ce:Q}else W&&Qe(ee-F(ge[T],C,B,0))>L&&(P=null);return P}}let yn=o=>{q.event=o};q.idxs=ke,q._lock=!1;let dt=q.points;dt.show=de(dt.show),dt.size=de(dt.size),dt.stroke=de(dt.stroke),dt.width=de(dt.width),dt.fill=de(dt.fill);let ps=s.focus=qe({},t.focus||{alpha:.3},q.focus),rr=ps.prox>=0,ir=rr&&dt.one,Yt=[],or=[],lr=[];function Ic(o,c){let d=dt.show(s,c);if(d instanceof HTMLElement)return Lt(d,Hm),Lt(d,o.class),Ss(d,-10,-10,ie,U),N.insertBefore(d,Yt[c]),d}function Wc(o,c){if(n==1||c>0){let d=n==1&&S[o.scale].time,h=o.value;o.value=d?Xd(h)?op(pe,ip(h,j)):h||he:h||tb,o.label=o.label||(d?jg:zg)}if(ir||c>0){o.width=o.width==null?1:o.width,o.paths=o.paths||mb||ig,o.fillTo=de(o.fillTo||ob),o.pxAlign=+me(o.pxAlign,_),o.pxRound=mp(o.pxAlign),o.stroke=de(o.stroke||null),o.fill=de(o.fill||null),o._stroke=o._fill=o._paths=o._focus=null;let d=sb($t(1,o.width),1),h=o.points=qe({},{size:d,width:$t(1,d*.2),stroke:o.stroke,space:d*2,paths:gb,_stroke:null,_fill:null},o.points);h.show=de(h.show),h.filter=de(h.filter),h.fill=de(h.fill),h.stroke=de(h.stroke),h.paths=de(h.paths),h.pxAlign=o.pxAlign}if(je){let d=vo(o,c);De.splice(c,0,d[0]),us.splice(c,0,d[1]),ae.values.push(null)}if(mt){ke.splice(c,0,null);let d=null;ir?c==0&&(d=Ic(o,c)):c>0&&(d=Ic(o,c)),Yt.splice(c,0,d),or.splice(c,0,0),lr.splice(c,0,0)}nt("addSeries",c)}function yf(o,c){c=c??M.length,o=n==1?Xa(o,c,ap,hp):Xa(o,c,{},pp),M.splice(c,0,o),Wc(M[c],c)}s.addSeries=yf;function wf(o){if(M.splice(o,1),je){ae.values.splice(o,1),us.splice(o,1);let c=De.splice(o,1)[0];tr(null,c.firstChild),c.remove()}mt&&(ke.splice(o,1),Yt.splice(o,1)[0].remove(),or.splice(o,1),lr.splice(o,1)),nt("delSeries",o)}s.delSeries=wf;let wn=[!1,!1,!1,!1];function $f(o,c){if(o._show=o.show,o.show){let d=o.side%2,h=S[o.scale];h==null&&(o.scale=d?M[1].scale:V,h=S[o.scale]);let b=h.time;o.size=de(o.size),o.space=de(o.space),o.rotate=de(o.rotate),tn(o.incrs)&&o.incrs.forEach(T=>{!sn.has(T)&&sn.set(T,Rp(T))}),o.incrs=de(o.incrs||(h.distr==2?Eg:b?D==1?Mg:Pg:Dn)),o.splits=de(o.splits||(b&&h.distr==1?Tt:h.distr==3?Ga:h.distr==4?Jg:Gg)),o.stroke=de(o.stroke),o.grid.stroke=de(o.grid.stroke),o.ticks.stroke=de(o.ticks.stroke),o.border.stroke=de(o.border.stroke);let w=o.values;o.values=tn(w)&&!tn(w[0])?de(w):b?tn(w)?rp(pe,np(w,j)):Xd(w)?Lg(pe,w):w||Ce:w||Kg,o.filter=de(o.filter||(h.distr>=3&&h.log==10?Xg:h.distr==3&&h.log==2?eb:xp)),o.font=yp(o.font),o.labelFont=yp(o.labelFont),o._size=o.size(s,null,c,0),o._space=o._rotate=o._incrs=o._found=o._splits=o._values=null,o._size>0&&(wn[c]=!0,o._el=jt(Im,v))}}function mi(o,c,d,h){let[b,w,T,A]=d,P=c%2,L=0;return P==0&&(A||w)&&(L=c==0&&!b||c==2&&!T?Je(lp.size/3):0),P==1&&(b||T)&&(L=c==1&&!w||c==3&&!A?Je(up.size/2):0),L}let Vc=s.padding=(t.padding||[mi,mi,mi,mi]).map(o=>de(me(o,mi))),Ys=s._padding=Vc.map((o,c)=>o(s,c,wn,0)),ct,Xe=null,et=null,$o=n==1?M[0].idxs:null,Xt=null,gi=!1;function Uc(o,c){if(r=o??[],s.data=s._data=r,n==2){ct=0;for(let d=1;d<M.length;d++)ct+=r[d][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),Xt=r[0],ct=Xt.length;let d=r;if(le==2){d=r.slice();let h=d[0]=Array(ct);for(let b=0;b<ct;b++)h[b]=b}s._data=r=d}if(cr(!0),nt("setData"),le==2&&(nr=!0),c!==!1){let d=C;d.auto(s,gi)?Bl():Fs(V,d.min,d.max),vn=vn||q.left>=0,Ht=!0,ur()}}s.setData=Uc;function Bl(){gi=!0;let o,c;n==1&&(ct>0?(Xe=$o[0]=0,et=$o[1]=ct-1,o=r[0][Xe],c=r[0][et],le==2?(o=Xe,c=et):o==c&&(le==3?[o,c]=Tl(o,o,C.log,!1):le==4?[o,c]=nc(o,o,C.log,!1):C.time?c=o+Je(86400/D):[o,c]=wl(o,c,rc,!0))):(Xe=$o[0]=o=null,et=$o[1]=c=null)),Fs(V,o,c)}let ko,ar,Fl,ql,zl,jl,Kl,Gl,Jl,_t;function Hc(o,c,d,h,b,w){o??=Dd,d??=oc,h??="butt",b??=Dd,w??="round",o!=ko&&(g.strokeStyle=ko=o),b!=ar&&(g.fillStyle=ar=b),c!=Fl&&(g.lineWidth=Fl=c),w!=zl&&(g.lineJoin=zl=w),h!=jl&&(g.lineCap=jl=h),d!=ql&&g.setLineDash(ql=d)}function Yc(o,c,d,h){c!=ar&&(g.fillStyle=ar=c),o!=Kl&&(g.font=Kl=o),d!=Gl&&(g.textAlign=Gl=d),h!=Jl&&(g.textBaseline=Jl=h)}function Ql(o,c,d,h,b=0){if(h.length>0&&o.auto(s,gi)&&(c==null||c.min==null)){let w=me(Xe,0),T=me(et,h.length-1),A=d.min==null?Xm(h,w,T,b,o.distr==3):[d.min,d.max];o.min=as(o.min,d.min=A[0]),o.max=$t(o.max,d.max=A[1])}}let Bc={min:null,max:null};function kf(){for(let h in S){let b=S[h];K[h]==null&&(b.min==null||K[V]!=null&&b.auto(s,gi))&&(K[h]=Bc)}for(let h in S){let b=S[h];K[h]==null&&b.from!=null&&K[b.from]!=null&&(K[h]=Bc)}K[V]!=null&&cr(!0);let o={};for(let h in K){let b=K[h];if(b!=null){let w=o[h]=Hr(S[h],ag);if(b.min!=null)qe(w,b);else if(h!=V||n==2)if(ct==0&&w.from==null){let T=w.range(s,null,null,h);w.min=T[0],w.max=T[1]}else w.min=Se,w.max=-Se}}if(ct>0){M.forEach((h,b)=>{if(n==1){let w=h.scale,T=K[w];if(T==null)return;let A=o[w];if(b==0){let P=A.range(s,A.min,A.max,w);A.min=P[0],A.max=P[1],Xe=ls(A.min,r[0]),et=ls(A.max,r[0]),et-Xe>1&&(r[0][Xe]<A.min&&Xe++,r[0][et]>A.max&&et--),h.min=Xt[Xe],h.max=Xt[et]}else h.show&&h.auto&&Ql(A,T,h,r[b],h.sorted);h.idxs[0]=Xe,h.idxs[1]=et}else if(b>0&&h.show&&h.auto){let[w,T]=h.facets,A=w.scale,P=T.scale,[L,W]=r[b],B=o[A],ee=o[P];B!=null&&Ql(B,K[A],w,L,w.sorted),ee!=null&&Ql(ee,K[P],T,W,T.sorted),h.min=T.min,h.max=T.max}});for(let h in o){let b=o[h],w=K[h];if(b.from==null&&(w==null||w.min==null)){let T=b.range(s,b.min==Se?null:b.min,b.max==-Se?null:b.max,h);b.min=T[0],b.max=T[1]}}}for(let h in o){let b=o[h];if(b.from!=null){let w=o[b.from];if(w.min==null)b.min=b.max=null;else{let T=b.range(s,w.min,w.max,h);b.min=T[0],b.max=T[1]}}}let c={},d=!1;for(let h in o){let b=o[h],w=S[h];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let T=w.distr;w._min=T==3?Is(w.min):T==4?Ua(w.min,w.asinh):T==100?w.fwd(w.min):w.min,w._max=T==3?Is(w.max):T==4?Ua(w.max,w.asinh):T==100?w.fwd(w.max):w.max,c[h]=d=!0}}if(d){M.forEach((h,b)=>{n==2?b>0&&c.y&&(h._paths=null):c[h.scale]&&(h._paths=null)});for(let h in c)nr=!0,nt("setScale",h);mt&&q.left>=0&&(vn=Ht=!0)}for(let h in K)K[h]=null}function Tf(o){let c=Ka(Xe-1,0,ct-1),d=Ka(et+1,0,ct-1);for(;o[c]==null&&c>0;)c--;for(;o[d]==null&&d<ct-1;)d++;return[c,d]}function Sf(){if(ct>0){let o=M.some(c=>c._focus)&&_t!=ps.alpha;o&&(g.globalAlpha=_t=ps.alpha),M.forEach((c,d)=>{if(d>0&&c.show&&(Fc(d,!1),Fc(d,!0),c._paths==null)){let h=_t;_t!=c.alpha&&(g.globalAlpha=_t=c.alpha);let b=n==2?[0,r[d][0].length-1]:Tf(r[d]);c._paths=c.paths(s,d,b[0],b[1]),_t!=h&&(g.globalAlpha=_t=h)}}),M.forEach((c,d)=>{if(d>0&&c.show){let h=_t;_t!=c.alpha&&(g.globalAlpha=_t=c.alpha),c._paths!=null&&qc(d,!1);{let b=c._paths!=null?c._paths.gaps:null,w=c.points.show(s,d,Xe,et,b),T=c.points.filter(s,d,w,b);(w||T)&&(c.points._paths=c.points.paths(s,d,Xe,et,T),qc(d,!0))}_t!=h&&(g.globalAlpha=_t=h),nt("drawSeries",d)}}),o&&(g.globalAlpha=_t=1)}}function Fc(o,c){let d=c?M[o].points:M[o];d._stroke=d.stroke(s,o),d._fill=d.fill(s,o)}function qc(o,c){let d=c?M[o].points:M[o],{stroke:h,fill:b,clip:w,flags:T,_stroke:A=d._stroke,_fill:P=d._fill,_width:L=d.width}=d._paths;L=_e(L*be,3);let W=null,B=L%2/2;c&&P==null&&(P=L>0?"#fff":A);let ee=d.pxAlign==1&&B>0;if(ee&&g.translate(B,B),!c){let ge=At-L/2,fe=Ut-L/2,ce=St+L,Q=Zt+L;W=new Path2D,W.rect(ge,fe,ce,Q)}c?Zl(A,L,d.dash,d.cap,P,h,b,T,w):_f(o,A,L,d.dash,d.cap,P,h,b,T,W,w),ee&&g.translate(-B,-B)}function _f(o,c,d,h,b,w,T,A,P,L,W){let B=!1;P!=0&&Z.forEach((ee,ge)=>{if(ee.series[0]==o){let fe=M[ee.series[1]],ce=r[ee.series[1]],Q=(fe._paths||Gi).band;tn(Q)&&(Q=ee.dir==1?Q[0]:Q[1]);let z,Ae=null;fe.show&&Q&&tg(ce,Xe,et)?(Ae=ee.fill(s,ge)||w,z=fe._paths.clip):Q=null,Zl(c,d,h,b,Ae,T,A,P,L,W,z,Q),B=!0}}),B||Zl(c,d,h,b,w,T,A,P,L,W)}let zc=Yr|Qa;function Zl(o,c,d,h,b,w,T,A,P,L,W,B){Hc(o,c,d,h,b),(P||L||B)&&(g.save(),P&&g.clip(P),L&&g.clip(L)),B?(A&zc)==zc?(g.clip(B),W&&g.clip(W),So(b,T),To(o,w,c)):A&Qa?(So(b,T),g.clip(B),To(o,w,c)):A&Yr&&(g.save(),g.clip(B),W&&g.clip(W),So(b,T),g.restore(),To(o,w,c)):(So(b,T),To(o,w,c)),(P||L||B)&&g.restore()}function To(o,c,d){d>0&&(c instanceof Map?c.forEach((h,b)=>{g.strokeStyle=ko=b,g.stroke(h)}):c!=null&&o&&g.stroke(c))}function So(o,c){c instanceof Map?c.forEach((d,h)=>{g.fillStyle=ar=h,g.fill(d)}):c!=null&&o&&g.fill(c)}function xf(o,c,d,h){let b=Y[o],w;if(h<=0)w=[0,0];else{let T=b._space=b.space(s,o,c,d,h),A=b._incrs=b.incrs(s,o,c,d,h,T);w=kb(c,d,A,h,T)}return b._found=w}function Xl(o,c,d,h,b,w,T,A,P,L){let W=T%2/2;_==1&&g.translate(W,W),Hc(A,T,P,L,A),g.beginPath();let B,ee,ge,fe,ce=b+(h==0||h==3?-w:w);d==0?(ee=b,fe=ce):(B=b,ge=ce);for(let Q=0;Q<o.length;Q++)c[Q]!=null&&(d==0?B=ge=o[Q]:ee=fe=o[Q],g.moveTo(B,ee),g.lineTo(ge,fe));g.stroke(),_==1&&g.translate(-W,-W)}function Ef(o){let c=!0;return Y.forEach((d,h)=>{if(!d.show)return;let b=S[d.scale];if(b.min==null){d._show&&(c=!1,d._show=!1,cr(!1));return}else d._show||(c=!1,d._show=!0,cr(!1));let w=d.side,T=w%2,{min:A,max:P}=b,[L,W]=xf(h,A,P,T==0?ie:U);if(W==0)return;let B=b.distr==2,ee=d._splits=d.splits(s,h,A,P,L,W,B),ge=b.distr==2?ee.map(z=>Xt[z]):ee,fe=b.distr==2?Xt[ee[1]]-Xt[ee[0]]:L,ce=d._values=d.values(s,d.filter(s,ge,h,W,fe),h,W,fe);d._rotate=w==2?d.rotate(s,ce,h,W):0;let Q=d._size;d._size=Kt(d.size(s,ce,h,o)),Q!=null&&d._size!=Q&&(c=!1)}),c}function Rf(o){let c=!0;return Vc.forEach((d,h)=>{let b=d(s,h,wn,o);b!=Ys[h]&&(c=!1),Ys[h]=b}),c}function Mf(){for(let o=0;o<Y.length;o++){let c=Y[o];if(!c.show||!c._show)continue;let d=c.side,h=d%2,b,w,T=c.stroke(s,o),A=d==0||d==3?-1:1,[P,L]=c._found;if(c.label!=null){let vt=c.labelGap*A,Ct=Je((c._lpos+vt)*be);Yc(c.labelFont[0],T,"center",d==2?"top":Ld),g.save(),h==1?(b=w=0,g.translate(Ct,Je(Ut+Zt/2)),g.rotate((d==3?-vl:vl)/2)):(b=Je(At+St/2),w=Ct);let Tn=Sp(c.label)?c.label(s,o,P,L):c.label;g.fillText(Tn,b,w),g.restore()}if(L==0)continue;let W=S[c.scale],B=h==0?St:Zt,ee=h==0?At:Ut,ge=c._splits,fe=W.distr==2?ge.map(vt=>Xt[vt]):ge,ce=W.distr==2?Xt[ge[1]]-Xt[ge[0]]:P,Q=c.ticks,z=c.border,Ae=Q.show?Q.size:0,Ue=Je(Ae*be),rt=Je((c.alignTo==2?c._size-Ae-c.gap:c.gap)*be),Te=c._rotate*-vl/180,He=O(c._pos*be),Nt=(Ue+rt)*A,bt=He+Nt;w=h==0?bt:0,b=h==1?bt:0;let Bt=c.font[0],es=c.align==1?Dr:c.align==2?Ia:Te>0?Dr:Te<0?Ia:h==0?"center":d==3?Ia:Dr,ms=Te||h==1?"middle":d==2?"top":Ld;Yc(Bt,T,es,ms);let Pt=c.font[1]*c.lineGap,Ft=ge.map(vt=>O(a(vt,W,B,ee))),ts=c._values;for(let vt=0;vt<ts.length;vt++){let Ct=ts[vt];if(Ct!=null){h==0?b=Ft[vt]:w=Ft[vt],Ct=""+Ct;let Tn=Ct.indexOf(`
`)==-1?[Ct]:Ct.split(/\n/gm);for(let yt=0;yt<Tn.length;yt++){let du=Tn[yt];Te?(g.save(),g.translate(b,w+yt*Pt),g.rotate(Te),g.fillText(du,0,0),g.restore()):g.fillText(du,b,w+yt*Pt)}}}Q.show&&Xl(Ft,Q.filter(s,fe,o,L,ce),h,d,He,Ue,_e(Q.width*be,3),Q.stroke(s,o),Q.dash,Q.cap);let gs=c.grid;gs.show&&Xl(Ft,gs.filter(s,fe,o,L,ce),h,h==0?2:1,h==0?Ut:At,h==0?Zt:St,_e(gs.width*be,3),gs.stroke(s,o),gs.dash,gs.cap),z.show&&Xl([He],[1],h==0?1:0,h==0?1:2,h==1?Ut:At,h==1?Zt:St,_e(z.width*be,3),z.stroke(s,o),z.dash,z.cap)}nt("drawAxes")}function cr(o){M.forEach((c,d)=>{d>0&&(c._paths=null,o&&(n==1?(c.min=null,c.max=null):c.facets.forEach(h=>{h.min=null,h.max=null})))})}let _o=!1,ea=!1,bi=[];function Af(){ea=!1;for(let o=0;o<bi.length;o++)nt(...bi[o]);bi.length=0}function ur(){_o||(mg(jc),_o=!0)}function Nf(o,c=!1){_o=!0,ea=c,o(s),jc(),c&&bi.length>0&&queueMicrotask(Af)}s.batch=Nf;function jc(){if(Hl&&(kf(),Hl=!1),nr&&(mf(),nr=!1),yo){if(Pe(R,Dr,xe),Pe(R,"top",Ke),Pe(R,qi,ie),Pe(R,zi,U),Pe(N,Dr,xe),Pe(N,"top",Ke),Pe(N,qi,ie),Pe(N,zi,U),Pe(v,qi,As),Pe(v,zi,mn),y.width=Je(As*be),y.height=Je(mn*be),Y.forEach(({_el:o,_show:c,_size:d,_pos:h,side:b})=>{if(o!=null)if(c){let w=b===3||b===0?d:0,T=b%2==1;Pe(o,T?"left":"top",h-w),Pe(o,T?"width":"height",d),Pe(o,T?"top":"left",T?Ke:xe),Pe(o,T?"height":"width",T?U:ie),za(o,In)}else Lt(o,In)}),ko=ar=Fl=zl=jl=Kl=Gl=Jl=ql=null,_t=1,wi(!0),xe!=sr||Ke!=gn||ie!=ds||U!=bn){cr(!1);let o=ie/ds,c=U/bn;if(mt&&!vn&&q.left>=0){q.left*=o,q.top*=c,dr&&Ss(dr,Je(q.left),0,ie,U),pr&&Ss(pr,0,Je(q.top),ie,U);for(let d=0;d<Yt.length;d++){let h=Yt[d];h!=null&&(or[d]*=o,lr[d]*=c,Ss(h,Kt(or[d]),Kt(lr[d]),ie,U))}}if(Me.show&&!wo&&Me.left>=0&&Me.width>0){Me.left*=o,Me.width*=o,Me.top*=c,Me.height*=c;for(let d in oa)Pe(mr,d,Me[d])}sr=xe,gn=Ke,ds=ie,bn=U}nt("setSize"),yo=!1}As>0&&mn>0&&(g.clearRect(0,0,y.width,y.height),nt("drawClear"),re.forEach(o=>o()),nt("draw")),Me.show&&wo&&(xo(Me),wo=!1),mt&&vn&&(kn(null,!0,!1),vn=!1),ae.show&&ae.live&&Ht&&(ra(),Ht=!1),u||(u=!0,s.status=1,nt("ready")),gi=!1,_o=!1}s.redraw=(o,c)=>{nr=c||!1,o!==!1?Fs(V,C.min,C.max):ur()};function ta(o,c){let d=S[o];if(d.from==null){if(ct==0){let h=d.range(s,c.min,c.max,o);c.min=h[0],c.max=h[1]}if(c.min>c.max){let h=c.min;c.min=c.max,c.max=h}if(ct>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)return;o==V&&d.distr==2&&ct>0&&(c.min=ls(c.min,r[0]),c.max=ls(c.max,r[0]),c.min==c.max&&c.max++),K[o]=c,Hl=!0,ur()}}s.setScale=ta;let sa,na,dr,pr,Kc,Gc,hr,fr,Jc,Qc,Re,Le,Bs=!1,ut=q.drag,tt=ut.x,st=ut.y;mt&&(q.x&&(sa=jt(Vm,N)),q.y&&(na=jt(Um,N)),C.ori==0?(dr=sa,pr=na):(dr=na,pr=sa),Re=q.left,Le=q.top);let Me=s.select=qe({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),mr=Me.show?jt(Wm,Me.over?N:R):null;function xo(o,c){if(Me.show){for(let d in o)Me[d]=o[d],d in oa&&Pe(mr,d,o[d]);c!==!1&&nt("setSelect")}}s.setSelect=xo;function Pf(o){if(M[o].show)je&&za(De[o],In);else if(je&&Lt(De[o],In),mt){let d=ir?Yt[0]:Yt[o];d!=null&&Ss(d,-10,-10,ie,U)}}function Fs(o,c,d){ta(o,{min:c,max:d})}function hs(o,c,d,h){c.focus!=null&&If(o),c.show!=null&&M.forEach((b,w)=>{w>0&&(o==w||o==null)&&(b.show=c.show,Pf(w),n==2?(Fs(b.facets[0].scale,null,null),Fs(b.facets[1].scale,null,null)):Fs(b.scale,null,null),ur())}),d!==!1&&nt("setSeries",o,c),h&&$i("setSeries",s,o,c)}s.setSeries=hs;function Cf(o,c){qe(Z[o],c)}function Of(o,c){o.fill=de(o.fill||null),o.dir=me(o.dir,-1),c=c??Z.length,Z.splice(c,0,o)}function Lf(o){o==null?Z.length=0:Z.splice(o,1)}s.addBand=Of,s.setBand=Cf,s.delBand=Lf;function Df(o,c){M[o].alpha=c,mt&&Yt[o]!=null&&(Yt[o].style.opacity=c),je&&De[o]&&(De[o].style.opacity=c)}let Ns,qs,$n,gr={focus:!0};function If(o){if(o!=$n){let c=o==null,d=ps.alpha!=1;M.forEach((h,b)=>{if(n==1||b>0){let w=c||b==0||b==o;h._focus=c?null:w,d&&Df(b,w?1:ps.alpha)}}),$n=o,d&&ur()}}je&&rr&&gt(Vd,ve,o=>{q._lock||(yn(o),$n!=null&&hs(null,gr,!0,Fe.setSeries))});function fs(o,c,d){let h=S[c];d&&(o=o/be-(h.ori==1?Ke:xe));let b=ie;h.ori==1&&(b=U,o=b-o),h.dir==-1&&(o=b-o);let w=h._min,T=h._max,A=o/b,P=w+(T-w)*A,L=h.distr;return L==3?Vr(10,P):L==4?ng(P,h.asinh):L==100?h.bwd(P):P}function Wf(o,c){let d=fs(o,V,c);return ls(d,r[0],Xe,et)}s.valToIdx=o=>ls(o,r[0]),s.posToIdx=Wf,s.posToVal=fs,s.valToPos=(o,c,d)=>S[c].ori==0?i(o,S[c],d?St:ie,d?At:0):l(o,S[c],d?Zt:U,d?Ut:0),s.setCursor=(o,c,d)=>{Re=o.left,Le=o.top,kn(null,c,d)};function Zc(o,c){Pe(mr,Dr,Me.left=o),Pe(mr,qi,Me.width=c)}function Xc(o,c){Pe(mr,"top",Me.top=o),Pe(mr,zi,Me.height=c)}let vi=C.ori==0?Zc:Xc,yi=C.ori==1?Zc:Xc;function Vf(){if(je&&ae.live)for(let o=n==2?1:0;o<M.length;o++){if(o==0&&Vt)continue;let c=ae.values[o],d=0;for(let h in c)us[o][d++].firstChild.nodeValue=c[h]}}function ra(o,c){if(o!=null&&(o.idxs?o.idxs.forEach((d,h)=>{ke[h]=d}):lg(o.idx)||ke.fill(o.idx),ae.idx=ke[0]),je&&ae.live){for(let d=0;d<M.length;d++)(d>0||n==1&&!Vt)&&Uf(d,ke[d]);Vf()}Ht=!1,c!==!1&&nt("setLegend")}s.setLegend=ra;function Uf(o,c){let d=M[o],h=o==0&&le==2?Xt:r[o],b;Vt?b=d.values(s,o,c)??Hs:(b=d.value(s,c==null?null:h[c],o,c),b=b==null?Hs:{_:b}),ae.values[o]=b}function kn(o,c,d){Jc=Re,Qc=Le,[Re,Le]=q.move(s,Re,Le),q.left=Re,q.top=Le,mt&&(dr&&Ss(dr,Je(Re),0,ie,U),pr&&Ss(pr,0,Je(Le),ie,U));let h,b=Xe>et;Ns=Se,qs=null;let w=C.ori==0?ie:U,T=C.ori==1?ie:U;if(Re<0||ct==0||b){h=q.idx=null;for(let A=0;A<M.length;A++){let P=Yt[A];P!=null&&Ss(P,-10,-10,ie,U)}rr&&hs(null,gr,!0,o==null&&Fe.setSeries),ae.live&&(ke.fill(h),Ht=!0)}else{let A,P,L;n==1&&(A=C.ori==0?Re:Le,P=fs(A,V),h=q.idx=ls(P,r[0],Xe,et),L=F(r[0][h],C,w,0));let W=-10,B=-10,ee=0,ge=0,fe=!0,ce="",Q="";for(let z=n==2?1:0;z<M.length;z++){let Ae=M[z],Ue=ke[z],rt=Ue==null?null:n==1?r[z][Ue]:r[z][1][Ue],Te=q.dataIdx(s,z,h,P),He=Te==null?null:n==1?r[z][Te]:r[z][1][Te];if(Ht=Ht||He!=rt||Te!=Ue,ke[z]=Te,z>0&&Ae.show){let Nt=Te==null?-10:Te==h?L:F(n==1?r[0][Te]:r[z][0][Te],C,w,0),bt=He==null?-10:X(He,n==1?S[Ae.scale]:S[Ae.facets[1].scale],T,0);if(rr&&He!=null){let Bt=C.ori==1?Re:Le,es=Qe(ps.dist(s,z,Te,bt,Bt));if(es<Ns){let ms=ps.bias;if(ms!=0){let Pt=fs(Bt,Ae.scale),Ft=He>=0?1:-1,ts=Pt>=0?1:-1;ts==Ft&&(ts==1?ms==1?He>=Pt:He<=Pt:ms==1?He<=Pt:He>=Pt)&&(Ns=es,qs=z)}else Ns=es,qs=z}}if(Ht||ir){let Bt,es;C.ori==0?(Bt=Nt,es=bt):(Bt=bt,es=Nt);let ms,Pt,Ft,ts,gs,vt,Ct=!0,Tn=dt.bbox;if(Tn!=null){Ct=!1;let yt=Tn(s,z);Ft=yt.left,ts=yt.top,ms=yt.width,Pt=yt.height}else Ft=Bt,ts=es,ms=Pt=dt.size(s,z);if(vt=dt.fill(s,z),gs=dt.stroke(s,z),ir)z==qs&&Ns<=ps.prox&&(W=Ft,B=ts,ee=ms,ge=Pt,fe=Ct,ce=vt,Q=gs);else{let yt=Yt[z];yt!=null&&(or[z]=Ft,lr[z]=ts,zd(yt,ms,Pt,Ct),Fd(yt,vt,gs),Ss(yt,Kt(Ft),Kt(ts),ie,U))}}}}if(ir){let z=ps.prox,Ae=$n==null?Ns<=z:Ns>z||qs!=$n;if(Ht||Ae){let Ue=Yt[0];Ue!=null&&(or[0]=W,lr[0]=B,zd(Ue,ee,ge,fe),Fd(Ue,ce,Q),Ss(Ue,Kt(W),Kt(B),ie,U))}}}if(Me.show&&Bs)if(o!=null){let[A,P]=Fe.scales,[L,W]=Fe.match,[B,ee]=o.cursor.sync.scales,ge=o.cursor.drag;if(tt=ge._x,st=ge._y,tt||st){let{left:fe,top:ce,width:Q,height:z}=o.select,Ae=o.scales[B].ori,Ue=o.posToVal,rt,Te,He,Nt,bt,Bt=A!=null&&L(A,B),es=P!=null&&W(P,ee);Bt&&tt?(Ae==0?(rt=fe,Te=Q):(rt=ce,Te=z),He=S[A],Nt=F(Ue(rt,B),He,w,0),bt=F(Ue(rt+Te,B),He,w,0),vi(as(Nt,bt),Qe(bt-Nt))):vi(0,w),es&&st?(Ae==1?(rt=fe,Te=Q):(rt=ce,Te=z),He=S[P],Nt=X(Ue(rt,ee),He,T,0),bt=X(Ue(rt+Te,ee),He,T,0),yi(as(Nt,bt),Qe(bt-Nt))):yi(0,T)}else la()}else{let A=Qe(Jc-Kc),P=Qe(Qc-Gc);if(C.ori==1){let ee=A;A=P,P=ee}tt=ut.x&&A>=ut.dist,st=ut.y&&P>=ut.dist;let L=ut.uni;L!=null?tt&&st&&(tt=A>=L,st=P>=L,!tt&&!st&&(P>A?st=!0:tt=!0)):ut.x&&ut.y&&(tt||st)&&(tt=st=!0);let W,B;tt&&(C.ori==0?(W=hr,B=Re):(W=fr,B=Le),vi(as(W,B),Qe(B-W)),st||yi(0,T)),st&&(C.ori==1?(W=hr,B=Re):(W=fr,B=Le),yi(as(W,B),Qe(B-W)),tt||vi(0,w)),!tt&&!st&&(vi(0,0),yi(0,0))}if(ut._x=tt,ut._y=st,o==null){if(d){if(uu!=null){let[A,P]=Fe.scales;Fe.values[0]=A!=null?fs(C.ori==0?Re:Le,A):null,Fe.values[1]=P!=null?fs(C.ori==1?Re:Le,P):null}$i(Wa,s,Re,Le,ie,U,h)}if(rr){let A=d&&Fe.setSeries,P=ps.prox;$n==null?Ns<=P&&hs(qs,gr,!0,A):Ns>P?hs(null,gr,!0,A):qs!=$n&&hs(qs,gr,!0,A)}}Ht&&(ae.idx=h,ra()),c!==!1&&nt("setCursor")}let zs=null;Object.defineProperty(s,"rect",{get(){return zs==null&&wi(!1),zs}});function wi(o=!1){o?zs=null:(zs=N.getBoundingClientRect(),nt("syncRect",zs))}function eu(o,c,d,h,b,w,T){q._lock||Bs&&o!=null&&o.movementX==0&&o.movementY==0||(ia(o,c,d,h,b,w,T,!1,o!=null),o!=null?kn(null,!0,!0):kn(c,!0,!1))}function ia(o,c,d,h,b,w,T,A,P){if(zs==null&&wi(!1),yn(o),o!=null)d=o.clientX-zs.left,h=o.clientY-zs.top;else{if(d<0||h<0){Re=-10,Le=-10;return}let[L,W]=Fe.scales,B=c.cursor.sync,[ee,ge]=B.values,[fe,ce]=B.scales,[Q,z]=Fe.match,Ae=c.axes[0].side%2==1,Ue=C.ori==0?ie:U,rt=C.ori==1?ie:U,Te=Ae?w:b,He=Ae?b:w,Nt=Ae?h:d,bt=Ae?d:h;if(fe!=null?d=Q(L,fe)?a(ee,S[L],Ue,0):-10:d=Ue*(Nt/Te),ce!=null?h=z(W,ce)?a(ge,S[W],rt,0):-10:h=rt*(bt/He),C.ori==1){let Bt=d;d=h,h=Bt}}P&&(c==null||c.cursor.event.type==Wa)&&((d<=1||d>=ie-1)&&(d=Ln(d,ie)),(h<=1||h>=U-1)&&(h=Ln(h,U))),A?(Kc=d,Gc=h,[hr,fr]=q.move(s,d,h)):(Re=d,Le=h)}let oa={width:0,height:0,left:0,top:0};function la(){xo(oa,!1)}let tu,su,nu,ru;function iu(o,c,d,h,b,w,T){Bs=!0,tt=st=ut._x=ut._y=!1,ia(o,c,d,h,b,w,T,!0,!1),o!=null&&(gt(Va,Fa,ou,!1),$i(Id,s,hr,fr,ie,U,null));let{left:A,top:P,width:L,height:W}=Me;tu=A,su=P,nu=L,ru=W}function ou(o,c,d,h,b,w,T){Bs=ut._x=ut._y=!1,ia(o,c,d,h,b,w,T,!1,!0);let{left:A,top:P,width:L,height:W}=Me,B=L>0||W>0,ee=tu!=A||su!=P||nu!=L||ru!=W;if(B&&ee&&xo(Me),ut.setScale&&B&&ee){let ge=A,fe=L,ce=P,Q=W;if(C.ori==1&&(ge=P,fe=W,ce=A,Q=L),tt&&Fs(V,fs(ge,V),fs(ge+fe,V)),st)for(let z in S){let Ae=S[z];z!=V&&Ae.from==null&&Ae.min!=Se&&Fs(z,fs(ce+Q,z),fs(ce,z))}la()}else q.lock&&(q._lock=!q._lock,kn(c,!0,o!=null));o!=null&&(tr(Va,Fa),$i(Va,s,Re,Le,ie,U,null))}function Hf(o,c,d,h,b,w,T){if(q._lock)return;yn(o);let A=Bs;if(Bs){let P=!0,L=!0,W=10,B,ee;C.ori==0?(B=tt,ee=st):(B=st,ee=tt),B&&ee&&(P=Re<=W||Re>=ie-W,L=Le<=W||Le>=U-W),B&&P&&(Re=Re<hr?0:ie),ee&&L&&(Le=Le<fr?0:U),kn(null,!0,!0),Bs=!1}Re=-10,Le=-10,ke.fill(null),kn(null,!0,!0),A&&(Bs=A)}function lu(o,c,d,h,b,w,T){q._lock||(yn(o),Bl(),la(),o!=null&&$i(Ud,s,Re,Le,ie,U,null))}function au(){Y.forEach(Tb),Yl(s.width,s.height,!0)}Wn(yl,Wr,au);let br={};br.mousedown=iu,br.mousemove=eu,br.mouseup=ou,br.dblclick=lu,br.setSeries=(o,c,d,h)=>{let b=Fe.match[2];d=b(s,c,d),d!=-1&&hs(d,h,!0,!1)},mt&&(gt(Id,N,iu),gt(Wa,N,eu),gt(Wd,N,o=>{yn(o),wi(!1)}),gt(Vd,N,Hf),gt(Ud,N,lu),Za.add(s),s.syncRect=wi);let Eo=s.hooks=t.hooks||{};function nt(o,c,d){ea?bi.push([o,c,d]):o in Eo&&Eo[o].forEach(h=>{h.call(null,s,c,d)})}(t.plugins||[]).forEach(o=>{for(let c in o.hooks)Eo[c]=(Eo[c]||[]).concat(o.hooks[c])});let cu=(o,c,d)=>d,Fe=qe({key:null,setSeries:!1,filters:{pub:Qd,sub:Qd},scales:[V,M[1]?M[1].scale:null],match:[Zd,Zd,cu],values:[null,null]},q.sync);Fe.match.length==2&&Fe.match.push(cu),q.sync=Fe;let uu=Fe.key,aa=Kp(uu);function $i(o,c,d,h,b,w,T){Fe.filters.pub(o,c,d,h,b,w,T)&&aa.pub(o,c,d,h,b,w,T)}aa.sub(s);function Yf(o,c,d,h,b,w,T){Fe.filters.sub(o,c,d,h,b,w,T)&&br[o](null,c,d,h,b,w,T)}s.pub=Yf;function Bf(){aa.unsub(s),Za.delete(s),fn.clear(),ja(yl,Wr,au),f.remove(),ve?.remove(),nt("destroy")}s.destroy=Bf;function ca(){nt("init",t,r),Uc(r||t.data,!1),K[V]?ta(V,K[V]):Bl(),wo=Me.show&&(Me.width>0||Me.height>0),vn=Ht=!0,Yl(t.width,t.height)}return M.forEach(Wc),Y.forEach($f),e?e instanceof HTMLElement?(e.appendChild(f),ca()):e(s,ca):ca(),s}Ze.assign=qe;Ze.fmtNum=ic;Ze.rangeNum=wl;Ze.rangeLog=Tl;Ze.rangeAsinh=nc;Ze.orient=Un;Ze.pxRatio=be;Ze.join=fg;Ze.fmtDate=lc,Ze.tzDate=_g;Ze.sync=Kp;{Ze.addGap=lb,Ze.clipGaps=xl;let t=Ze.paths={points:eh};t.linear=sh,t.stepped=ub,t.bars=db,t.spline=hb}var Sb={write:vr,limits:Eb,line:"yes",area:"yes-tint",labelRoom:48},dh={write:t=>Ge(t).text,limits:(t,r)=>Ze.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},oh={tall:260,low:200},lh={wide:140,narrow:100},ah=16,gc=60,ph=60*gc,fc=24*ph,_b=[1,2,5,10,30,...[1,5,10,30].map(t=>t*gc),...[1,2,4,6,12].map(t=>t*ph),...[1,2,3,7,14,30,90,180,365].map(t=>t*fc)],ch="13px system-ui, sans-serif",xb="600 13px system-ui, sans-serif",cs,jr,Qi,Zi,kt,mc,hh,fh,mh,gh,bh,zr=class extends te{constructor(){super(...arguments);E(this,kt);this.lines=[];this.scale=Sb;E(this,cs);E(this,jr,"");E(this,Qi,"");E(this,Zi,new ResizeObserver(()=>m(this,cs)?.setSize($(this,kt,mc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),m(this,Zi).disconnect(),m(this,cs)?.destroy(),I(this,cs,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:i})=>{let[l,a]=[i[0],i.at(-1)];return l&&a?`${n}: from ${e(l[1])} on ${ss(l[0])} to ${e(a[1])} now.`:""});return p`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=$(this,kt,hh).call(this),i=JSON.stringify([n,this.lines.map(({name:u,chosen:f})=>[u,f])]),l=JSON.stringify(this.lines.map(({points:u})=>[u.length,u[0],u.at(-1)]));if(i===m(this,jr)&&l===m(this,Qi)&&m(this,cs))return;let a=Ze.join(this.lines.map(({points:u})=>[u.map(([f])=>f/1e3),u.map(([,f])=>f)]));i===m(this,jr)&&m(this,cs)?m(this,cs).setData(a):(m(this,cs)?.destroy(),I(this,cs,new Ze($(this,kt,fh).call(this,n),a,s)),m(this,Zi).observe(s)),I(this,jr,i),I(this,Qi,l)}};cs=new WeakMap,jr=new WeakMap,Qi=new WeakMap,Zi=new WeakMap,kt=new WeakSet,mc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?oh.low:oh.tall}},hh=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={yes:e(this.scale.line),tint:e(this.scale.area),line:e("line"),edge:e("edge"),soft:e("soft")};return this.style.color="",s},fh=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:ch,ticks:{show:!1}};return{...$(this,kt,mc).call(this),padding:[8,s?0:uh(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(i,l,a)=>this.scale.limits(l,a)}},axes:[{...n,grid:{show:!1},space:90,incrs:_b,size:28,values:(i,l,a,u,f)=>l.map(y=>Rb(i,y)?"":Ab(y*1e3,f))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(i,l,a,u)=>[a,(a+u)/2,u],values:(i,l)=>l.map(a=>s&&!$(this,kt,mh).call(this,i,a)?this.scale.write(a):"")}],series:[{},...this.lines.map(({chosen:i,name:l})=>({label:l,stroke:i?e.yes:e.edge,width:i?2.5:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[i=>$(this,kt,gh).call(this,i,e,s)],setCursor:[i=>$(this,kt,bh).call(this,i)]}}},mh=function({scales:e,height:s},n){let{min:i=0,max:l=1}=e.y,a=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-a)/(l-i)<ah},gh=function(e,s,n){let{ctx:i,bbox:l}=e,a=devicePixelRatio,u=this.lines.flatMap(({name:y,points:g,chosen:v})=>{let R=g.at(-1);return R?[{text:`${n?"":`${y} `}${this.scale.write(R[1])}`,y:e.valToPos(R[1],"y",!0),chosen:v}]:[]}).sort((y,g)=>y.y-g.y);i.save(),i.textBaseline="middle",i.textAlign="left";let f=-1/0;for(let{text:y,y:g,chosen:v}of u){let R=Math.max(g,f);f=R+ah*a,i.font=(v?xb:ch).replace("13px",`${13*a}px`);let N=l.left+l.width+8*a;i.fillStyle=v?s.yes:s.soft,i.fillText(Nb(i,y,(uh()-8)*a),N,R)}i.restore()},bh=function(e){let{idx:s,left:n}=e.cursor,i=this.lines.findIndex(f=>f.chosen)+1,l=s==null?null:e.data[i]?.[s],a=e.over.querySelector(".hint");if(a||(a=document.createElement("span"),a.className="hint",e.over.append(a)),a.hidden=l==null,l==null||s==null)return;a.textContent=`${this.scale.write(l)} \xB7 ${ss(e.data[0][s]*1e3)}`;let u=e.over.clientWidth-a.offsetWidth;a.style.left=`${Math.max(0,Math.min(u,(n??0)-a.offsetWidth/2))}px`},x([Ne({attribute:!1})],zr.prototype,"lines",2),x([Ne({attribute:!1})],zr.prototype,"scale",2),zr=x([se("price-chart")],zr);function Eb(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let i=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=i+2*n&&i+2*n<=100)return[i/100,(i+2*n)/100]}return[0,1]}var uh=()=>innerWidth<760?lh.narrow:lh.wide,Rb=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),Mb={second:new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit",second:"2-digit"}),hour:new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"}),day:new Intl.DateTimeFormat("en-GB",{day:"numeric",month:"short"}),month:new Intl.DateTimeFormat("en-GB",{month:"short",year:"numeric"})},Ab=(t,r)=>Mb[r<gc?"second":r<fc?"hour":r<28*fc?"day":"month"].format(t);function Nb(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var wc=6e4,Al=1440*wc,Nl={Hour:60*wc,Day:Al,Week:7*Al,Month:30*Al,All:3650*Al},vh={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},Pb=750,Cb=5,bc=1e3,yh={step:wc,loadedAt:0,data:{}},Kr,Xi,vc,nn=class extends te{constructor(){super(...arguments);E(this,Xi);this.markets=[];this.candles=yh;E(this,Kr,"")}willUpdate(e){let s=m(this,Xi,vc).map(({id:l})=>l).sort((l,a)=>l-a),n=`${s} ${this.range}`;if(n===m(this,Kr))return;I(this,Kr,n);let i=yc(this.chosen);wh(s,i-Nl[this.range??"All"],i,Ve(this.chosen)&&i===this.chosen.closes_at).catch(()=>yh).then(l=>n===m(this,Kr)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=bs(e),i=Ve(e)?p`<p class="now"><b>${ns(e)}</b></p>`:n?p`<p class="now">
            <b class="live">${vr(n)}</b> chance of YES ${e.series?"":Do(e)}
          </p>`:p`<p class="now">No price yet</p>`,l=m(this,Xi,vc).map(y=>({name:y.name,chosen:y===e,points:Ob(y,this.candles,Nl[this.range??"All"])})),a={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},u=yc(e)-Math.min(...l.map(({points:y})=>y[0]?.[0]??1/0)),f=Object.keys(Nl).find(y=>u<=Nl[y])??"All";return p`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?p`<h2>Chances</h2>`:i}
        ${it("range","Time shown",a,this.range??f,y=>this.range=y)}
      </div>
      ${l.some(({points:y})=>y.length)?p`<price-chart .lines=${l}></price-chart>`:p`<p class="empty">No trades yet</p>`}
    </section>`}};Kr=new WeakMap,Xi=new WeakSet,vc=function(){let e=[...this.markets].sort((s,n)=>Number(bs(n))-Number(bs(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,Cb)},x([Ne({attribute:!1})],nn.prototype,"markets",2),x([Ne({attribute:!1})],nn.prototype,"chosen",2),x([H()],nn.prototype,"range",2),x([H()],nn.prototype,"candles",2),nn=x([se("event-chart")],nn);function yc(t){let{stream:r}=k,e=r.now()-(Date.now()-r.heard);return Math.min(Ve(t)&&t.closes_at||1/0,Math.ceil(e/bc)*bc)}async function wh(t,r,e,s,n){let i=([,R])=>e-r<=Pb*R*1e3,[l,a]=Object.entries(vh).find(i)??["1d",vh["1d"]],u=a*1e3;if(n&&u>=n.step)return n;let f=`markets=${t}&interval=${l}&from=${r-r%u}${s?`&to=${e}`:""}`,{data:y}=await xt(`/v1/candles?${f}`,Math.min(30,a)),g=Math.min(...Object.values(y).map(R=>R[0]?.[0]??1/0)),v={step:u,loadedAt:e,data:y};return g===1/0?v:wh(t,Math.max(r,g),e,s,v)}function Ob(t,{data:r,step:e,loadedAt:s},n){let[i,l]=[r[t.id]??[],yc(t)],a=k.trades.get(t.id)?.toReversed()??[],u=i[0]?[[i[0][0],Number(i[0][1])],...i.map(([_,,,,O])=>[Math.min(_+e,s),Number(O)])]:a.map(({time:_,price:O})=>[_,Number(O)]),f=k.tickers.trail(t.id),y=[...u.filter(([_])=>_<(f[0]?.[0]??1/0)),...f],g=[],v=(_,O)=>{let D=g.at(-1);D&&_-D[0]>1.5*bc&&(_-D[0]>1.5*e||_>s)&&g.push([_-1,D[1]]),g.push([Math.max(_,(D?.[0]??0)+1),O])},R=Math.max(0,y.findLastIndex(([_])=>_<=l-n));for(let[_,O]of y.slice(R))_<=l&&v(Math.max(_,l-n),O);let N=Ve(t)?t.last_price:bs(t);return g.length&&v(l,N===null?g.at(-1)[1]:Number(N)),g}var Lb={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",source:"Source",rule:"Rule",result:"A YES share pays"};function Db(t){try{let r=JSON.parse(t,yu);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function Ib(t,r){return t==="result"?`$${r}`:t==="value"||t==="price_to_beat"?No(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function $h({evidence:t}){if(!t)return"";let r=new Map(Db(t.text)),e=Object.entries(Lb).filter(([s])=>r.has(s));return p`<section>
    <h2>Evidence</h2>
    ${e.length?p`<dl class="facts">
            ${e.map(([s,n])=>p`<dt>${n}</dt>
                  <dd>${Ib(s,r.get(s))}</dd>`)}
          </dl>`:p`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}var rn=6,Wb=34,Gr=class extends te{constructor(){super(...arguments);this.outcome="yes"}render(){let e=k.books.get(this.market.id);if(!e)return wr(rn);let{bids:s,asks:n}=e.levels(this.outcome),i=[...Array(rn).keys()].filter(_=>s[_]||n[_]);if(!i.length)return p`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,rn),...n.slice(0,rn)],a=da(l.map(([_])=>_)),u=ua(l.map(([,_])=>_)),f=([_,O],D)=>{let M=(Y,S)=>Y.slice(0,S).reduce((Z,[,V])=>Z+V,0);return`${Wb*M(_,D+1)/Math.max(M(_,rn),M(O,rn))}%`},[y,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],v=_=>`--tint0: var(--${y}-tint); --depth0: ${f([s,n],_)}; --tint1: var(--${g}-tint); --depth1: ${f([n,s],_)}`,R=_=>_&&pt(_[0],a),N=_=>_&&u(_[1]);return p`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${i.map(_=>p`<tr .style=${v(_)}>
              <td>${N(s[_])}</td>
              <td class=${y}>${R(s[_])}</td>
              <td class=${g}>${R(n[_])}</td>
              <td>${N(n[_])}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ne({attribute:!1})],Gr.prototype,"market",2),x([Ne({attribute:!1})],Gr.prototype,"outcome",2),Gr=x([se("order-book")],Gr);var eo=class extends te{render(){let r=k.trades.get(this.market.id);if(!r)return wr(rn);if(!r.length)return p`<p class="empty">No trades yet</p>`;let e=r.slice(0,rn),s=da(e.map(({price:i})=>i)),n=ua(e.map(({shares:i})=>i));return p`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>YES</th>
          <th>NO</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:i,price:l,shares:a})=>p`<tr>
              <td>${ss(i)}</td>
              <td>${pt(l,s)}</td>
              <td>${pt(1-Number(l),s)}</td>
              <td>${n(a)}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ne({attribute:!1})],eo.prototype,"market",2),eo=x([se("recent-trades")],eo);var Vb=1e3,Ub=3e4,Hb=2e3,Cl=["approval_missing","approval_ended"],Sh=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Pl="sent-order",to=t=>[...Cl,...Sh,Tr].includes(t?.code??""),kh=t=>JSON.stringify([t,k.session?.account??null]),Th=()=>ys()?.expires_at,Vs,Bn,so,Fn,Gt,on,no,G,Hn,Yn,$c,Jr,_h,kc,xh,Eh,Rh,Mh,Ah,Nh,Ph,Qr,Tc,Wt=class extends te{constructor(){super(...arguments);E(this,G);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.sending="";E(this,Vs,!1);E(this,Bn);E(this,so,!1);E(this,Fn,"");E(this,Gt,{order:"",state:"",time:0,waits:!1});E(this,on);E(this,no,()=>{I(this,so,!0),this.requestUpdate()})}open(e="buy"){m(this,no).call(this),$(this,G,$c).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let s of["focusin","pointerdown"])this.addEventListener(s,m(this,no));let e=JSON.parse(sessionStorage.getItem(Pl)??"null");e&&e.order.market===this.market.id&&$(this,G,Qr).call(this,e.order,e.key)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,on)),$(this,G,Tc).call(this,!1)}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(this.sending||(this.answer=void 0),I(this,Vs,!1),this.side==="sell"&&(this.amount=String(m(this,G,Yn)||""))),m(this,Vs)||(this.price=ld(m(this,G,Hn)))}updated(){$(this,G,_h).call(this)}render(){let{market:e,outcome:s,side:n}=this,i=s.toUpperCase(),l=el(m(this,G,Hn)),a=typeof l=="string"?void 0:$(this,G,kc).call(this,l),u=typeof l=="string"||!a?void 0:ad(e,l,a),f=$(this,G,Mh).call(this,l,a),y=g=>{g.preventDefault(),Ei()?$(this,G,Ph).call(this):k.session?.address?k.session.account?to(a)?$(this,G,Nh).call(this,a):typeof l!="string"&&$(this,G,Qr).call(this,l):Nn("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0}))};return p`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${y}
      @toggle=${({newState:g})=>$(this,G,Tc).call(this,g==="open")}
    >
      <div class="bar">
        <div class="name">
          <small>${Sn(e)}</small>
          <h2>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      <div class="bar">
        ${it("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,g=>$(this,G,$c).call(this,g))}
        ${it("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,g=>{this.kind=g,$(this,G,Jr).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(g=>p`<label class=${g}
              ><input
                type="radio"
                name="outcome"
                .checked=${g===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:g}))}
              /><span>${g.toUpperCase()}</span><b class="live">${xn(e,g,n)}</b></label
            >`)}
      </fieldset>
      ${$(this,G,xh).call(this,i)} ${$(this,G,Eh).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${cd(n,i,u,k.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${$(this,G,Ah).call(this,l,a)}</p>
          <button class="send" ?disabled=${!!f||!!this.sending}>
            ${this.sending||f||$(this,G,Rh).call(this,a,`${n==="buy"?"Buy":"Sell"} ${i} for ${J(u?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">
          ${this.answer&&p`<h3>${this.answer.title}</h3>
              <p>${this.answer.text}</p>
              <button type="button" class="main" @click=${this.answer.act}>${this.answer.next}</button>`}
        </div>
      </div>
    </form>`}};Vs=new WeakMap,Bn=new WeakMap,so=new WeakMap,Fn=new WeakMap,Gt=new WeakMap,on=new WeakMap,no=new WeakMap,G=new WeakSet,Hn=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},Yn=function(){let e=k.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},$c=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":String(m(this,G,Yn)||"")),this.side=e,$(this,G,Jr).call(this)},Jr=function(){this.answer=void 0,I(this,Vs,!1),this.requestUpdate()},_h=function(){let e=el(m(this,G,Hn));if(typeof e=="string"||m(this,Gt).waits||this.answer)return;let s={order:kh(e),approval:Th(),price:e.price},n=JSON.stringify(s),i=`${k.books.get(this.market.id)?.version} ${k.balances?.cash} ${this.market.state}`;if(n===m(this,Gt).order&&i===m(this,Gt).state)return;let a=!m(this,so)&&!k.session?.address&&$(this,G,kc).call(this,e)?Ub:n===m(this,Gt).order?Vb:0,u=a&&m(this,Gt).time+a-Date.now();if(u>0){clearTimeout(m(this,on)),I(this,on,setTimeout(()=>this.requestUpdate(),u));return}I(this,Gt,{order:n,state:i,time:Date.now(),waits:!0}),We("/v1/orders/preview",e).then(f=>{I(this,Bn,{...s,value:f}),I(this,Fn,"")}).catch(f=>{I(this,Fn,Ye(f)),f.status!=="rejected"&&(m(this,Gt).state="")}).finally(()=>{m(this,Gt).waits=!1,this.requestUpdate()})},kc=function(e){let s=m(this,Bn);if(!s||to(s.value)&&s.approval!==Th())return;let n=this.kind==="market"&&!m(this,Vs)?s.price:e.price;return s.order===kh({...e,price:n})?s.value:void 0},xh=function(e){let s=this.side==="buy",n=k.balances?.cash,i=a=>{this.amount=a,I(this,Vs,!0)},l=()=>{this.unit=s?"money":"shares",i(String(s?Math.floor(Number(n??0)*100)/100:m(this,G,Yn)))};return p`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${J(n)}`:`You hold ${Ee(m(this,G,Yn))} ${e}`}</small>
      </div>
      <div class="amount">
        <input
          type="text"
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          .value=${this.amount}
          @input=${({target:a})=>i(a.value)}
        />
        ${s?it("unit","Amount in",{money:"$",shares:"Shares"},this.unit,a=>this.unit=a):p`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(a=>p`<button type="button" @click=${()=>i(a)}>${a}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},Eh=function(){let e=s=>{this.price=s,I(this,Vs,!0)};return p`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(Ea(m(this,G,Hn),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(Ea(m(this,G,Hn),1))}>+</button>
    </div>`},Rh=function(e,s){return e?.code===Tr?"Read the terms to trade":to(e)?Cl.includes(e.code)?"Set a limit to trade":"Raise your limit":Ei()?`Buy ${this.outcome.toUpperCase()} with play money`:k.session?.address?k.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"},Mh=function(e,s){let{state:n}=this.market;return k.stream.state!=="live"?"Waiting for live prices":Ve(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:k.session?.account?this.side==="sell"&&Number(e.shares)>m(this,G,Yn)?`You hold ${Ee(m(this,G,Yn))} ${this.outcome.toUpperCase()}`:s?s.code==="insufficient_funds"?"Not enough cash":to(s)?"":Ho(s.code)?"You can only sell":s.code!=="ok"?"Not possible now":Number(s.filled)||Number(s.rests)?"":"Nothing at this price":m(this,Fn)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},Ah=function(e,s){if(k.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!s)return m(this,Fn);if(s.code==="insufficient_funds"&&k.session?.address)return p`<a href="/portfolio">Deposit</a> first, or buy less.`;if(s.code===Tr)return"Accept the exchange\u2019s terms before you buy.";if(Cl.includes(s.code))return"Your wallet signs once. After that, orders need no signature.";if(Sh.includes(s.code))return"This order and your open ones are above your trading limit.";if(s.code!=="ok")return bu[s.code]??$s(s.message);if(Ei())return"You get a test wallet with $1,000.00 of play money, and this order is placed.";if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,i]=[Number(s.filled),Number(s.rests)];if(i)return`${n?`${Ee(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;let l=e.spend?Number(s.total)<Number(e.spend)-.01:n<Number(e.shares);return n&&l?`Only this much fills at ${this.price} or better. The rest is dropped.`:n?"Fills now, from the best price on.":""},Nh=async function({code:e}){try{await ft(),e===Tr?await ga():Cl.includes(e)?ys()||await Ar():await Di()}catch(s){this.answer={title:"\u2715 Not approved",text:$s(Ye(s)),next:"Try again",act:()=>$(this,G,Jr).call(this)}}to(m(this,Bn)?.value)&&I(this,Bn,void 0),m(this,Gt).order="",this.requestUpdate()},Ph=async function(){let e=this.market.id;this.sending="Getting play money\u2026";try{await Na(Ei());let s=el(m(this,G,Hn));typeof s!="string"&&s.market===e&&this.isConnected&&await $(this,G,Qr).call(this,s)}catch(s){this.answer={title:"\u2715 Not placed",text:zt(s),next:"Try again",act:()=>$(this,G,Jr).call(this)}}this.sending=""},Qr=async function(e,s){let n=s??vu();this.sending="Sending\u2026",sessionStorage.setItem(Pl,JSON.stringify({order:e,key:n}));let i={next:"New order",act:()=>$(this,G,Jr).call(this)};try{let l=await We("/v1/orders",e,n);this.answer={...i,...ud(e,l,this.price)},sessionStorage.removeItem(Pl)}catch(l){let a=l;if(a.status==="unknown"||s&&a.status==="refused")clearTimeout(m(this,on)),I(this,on,setTimeout(()=>$(this,G,Qr).call(this,e,n),Hb)),this.answer={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through, so don\u2019t send it again. We keep asking until we know.",next:"Ask now",act:()=>{$(this,G,Qr).call(this,e,n)}};else{sessionStorage.removeItem(Pl);let u=`${$s(Ye(l))} Nothing was traded and no money moved.`;this.answer={...i,title:"\u2715 Not placed",text:u,next:a.status==="refused"?"Try again":"Change the order"}}}this.sending=""},Tc=function(e){document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},x([Ne({attribute:!1})],Wt.prototype,"market",2),x([Ne({attribute:!1})],Wt.prototype,"outcome",2),x([H()],Wt.prototype,"side",2),x([H()],Wt.prototype,"kind",2),x([H()],Wt.prototype,"unit",2),x([H()],Wt.prototype,"amount",2),x([H()],Wt.prototype,"price",2),x([H()],Wt.prototype,"sending",2),x([H()],Wt.prototype,"answer",2),Wt=x([se("order-ticket")],Wt);var Ch={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function Oh(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>Ch[n]));return r.rules_changed&&s.add("rules"),s.size?p`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:i,changed_at:l})=>p`<small>The ${Ch[n]} at first, last changed ${qt(l)}:</small>
          <p class="text">${i||"None."}</p>`)}
    ${e.length?"":p`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function Lh(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:i})=>i==="rules").map(({before:i})=>i),n=[...new Set([t.rules,r.rules])].filter(i=>i&&!s.includes(i));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var ln,Us,an,ro,Jt,we,Dh,Sc,Ih,Wh,qn,Vh,Ol,Uh,Hh,Yh,Zr=class extends te{constructor(){super(...arguments);E(this,we);this.slug="";this.follows=!1;E(this,ln,0);E(this,Us,"yes");E(this,an);E(this,ro);E(this,Jt,new Be(()=>$(this,we,Wh).call(this)))}connectedCallback(){super.connectedCallback(),I(this,ro,setInterval(()=>$(this,we,Ih).call(this),Nu))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(m(this,ro)),(e=m(this,an))==null||e.call(this),I(this,an,void 0)}willUpdate(e){if(!e.has("slug"))return $(this,we,Dh).call(this);m(this,Jt).value=void 0,I(this,Us,ot("side")==="no"?"no":"yes"),m(this,Jt).start()}render(){return m(this,Jt).show(e=>$(this,we,Vh).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!ot("side"))return;let s=ot("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};ln=new WeakMap,Us=new WeakMap,an=new WeakMap,ro=new WeakMap,Jt=new WeakMap,we=new WeakSet,Dh=function(){let e=m(this,Jt).value,s=e&&this.follows&&Vi(this.slug)?.current;if(!s||(m(this,Jt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:i})=>i===m(this,ln))]??s.markets[0];n&&$(this,we,qn).call(this,n.id)},Sc=async function(){let e=k.session?.scopes.includes("operator");if(this.follows)return(await Ca(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await xt(s,e?0:2),i=Number(ot("market"));return i&&!n.markets.some(({id:l})=>l===i)?xt(s,0):n},Ih=async function(){let e=m(this,Jt).value;if(this.follows||!e?.markets.some(n=>Ru(n,k.fresh(n))))return;let s=await $(this,we,Sc).call(this).catch(()=>e);m(this,Jt).value===e&&(m(this,Jt).value=s),this.requestUpdate()},Wh=async function(){let e=await $(this,we,Sc).call(this),s=e.markets.find(({id:n})=>n===Number(ot("market")))??Lo(e.markets)[0];return s&&$(this,we,qn).call(this,s.id),e},qn=function(e,s=m(this,Us)){var n;I(this,Us,s),(e!==m(this,ln)||!m(this,an))&&((n=m(this,an))==null||n.call(this),I(this,an,k.follow(e)),I(this,ln,e)),this.requestUpdate()},Vh=function(e){Et(Si(e));let s=e.markets.map(v=>k.fresh(v)),n=s.find(({id:v})=>v===m(this,ln));if(!n)return p`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let i=s.length>1,l=[_u(e),Po(e,s,qt),xu(s)],a=k.session?.scopes.includes("operator"),u=(i?e:n).description||e.description,f=e.series?Vi(e.series.name):void 0,y=Ve(n)&&!(this.follows&&n.result===null),g=n.source||n.source_url?n:e;return p`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${Oo(e)}
              <div>
                <small
                  >${e.category?p`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${l.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Si(e)}</h1>
              </div>
            </header>
            <p>
              ${u||(e.kind==="independent"?"YES pays $1.00 if it happens. Otherwise NO pays $1.00.":"Exactly one answer wins. Its YES pays $1.00, and so does NO of every other answer.")}
              <a href="#rules">Full rules</a>
            </p>
            ${i&&n.description&&n.description!==u?p`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            ${Oh(e,n)}
          </section>
          ${e.series?p`<section class="panel bar">
                  ${ll(e,n)}
                  ${f&&f.current.id!==e.id?p`<a class="button main" href=${sl(f.name)}>Go to the present period</a>`:p`<p class="soft">YES wins if the price ends above the price to beat, NO if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${i?p`<ul class="outcomes">
                  ${s.map(v=>$(this,we,Uh).call(this,v))}
                </ul>`:""}
          ${$(this,we,Hh).call(this,n)} ${this.follows&&f?[Yb(f),Sd(f.past)]:""}
          ${$h(n)}
          <div class="pair">
            <section ?hidden=${y}>
              <div class="bar">
                <h2>Order book${i?` of ${n.name}`:""}</h2>
                ${it("book","Show prices of",{yes:"YES",no:"NO"},m(this,Us),v=>$(this,we,qn).call(this,n.id,v))}
              </div>
              <order-book .market=${n} .outcome=${m(this,Us)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${Bb({...n,rules:Lh(e,n),source:g.source,source_url:g.source_url},n)}
        </div>
        ${a?p`<catalogue-editor
                .about=${e}
                .market=${n}
                @saved=${()=>m(this,Jt).start()}
              ></catalogue-editor>`:y?$(this,we,Yh).call(this,n):p` <order-ticket
                  .market=${n}
                  .outcome=${m(this,Us)}
                  @outcome=${({detail:v})=>$(this,we,qn).call(this,n.id,v)}
                ></order-ticket>`}
      </div>
      ${y||a?"":p`<div class="buy">
              ${["yes","no"].map(v=>p` <button class="button ${v}" @click=${()=>$(this,we,Ol).call(this,n.id,v,"buy")}>
                    Buy ${v.toUpperCase()} <b class="live">${xn(n,v)}</b>
                  </button>`)}
            </div>`}`},Ol=function(e,s,n){$(this,we,qn).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},Uh=function(e){let s=e.id===m(this,ln);return p`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>$(this,we,qn).call(this,e.id)}>${e.name}</button>
      </h2>
      ${Mu(e)}
      ${Ve(e)?"":["yes","no"].map(n=>p`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>$(this,we,Ol).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${xn(e,n)}</b>
                </button>`)}
    </li>`},Hh=function(e){let s=k.position(e.id);return["yes","no"].filter(n=>Number(s?.[n])).map(n=>{let[i,l]=[n.toUpperCase(),Number(s[n])],a=Number(s.yes)&&Number(s.no)?null:s.average_price,u=_n(e,n),f=u&&a?Ge(l*(Number(u)-Number(a))):void 0;return p`<section class="panel bar ${n}">
          <p>
            <b>You hold ${Ee(l)} ${i}</b><br /><small
              >${a?`bought at ${Cs(a)} \xB7 `:""}pays ${J(l)} if ${i}</small
            >
          </p>
          ${Ve(e)?"":p` <p>
                    ${u?p`<b class="live">${J(l*Number(u))}</b> ${f&&p`<span class=${f.tone}>${f.text}</span>`}<br /><small>if you sell now</small>`:p`<small>Nobody buys at the moment</small>`}
                  </p>
                  <button @click=${()=>$(this,we,Ol).call(this,e.id,n,"sell")}>Sell</button>`}
        </section>`})},Yh=function(e){let{proposal:s}=e,n=k.position(e.id),i=e.state==="resolved"?"Shares of the right answer were paid out into the cash of their owners.":e.state==="voided"?"There is no right answer. Both sides were paid out.":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`Proposed${s.final_at?`, final at ${qt(s.final_at)}`:""} unless it is disputed.`:"Trading is over. The answer has not been proposed yet.",l=e.state==="closed"&&s?ns({...e,result:s.price}):ns(e);return p`<section class="panel answer outcome" aria-label="Answer">
      <small>${Co(e)}</small>
      <h2>${l}</h2>
      <p>${i}</p>
      ${n&&(Number(n.yes)||Number(n.no))?p`<p>
              You hold
              ${[["YES",n.yes],["NO",n.no]].filter(([,a])=>Number(a)).map(([a,u])=>`${Ee(u)} ${a}`).join(" and ")}.
            </p>`:""}
      ${e.source?p`<small>Source: ${Bh(e)}</small>`:""}
      <a class="button" href="/portfolio">Your portfolio</a>
    </section>`},x([Ne({attribute:!1})],Zr.prototype,"slug",2),x([Ne({type:Boolean})],Zr.prototype,"follows",2),Zr=x([se("event-page")],Zr);function Yb({past:t}){return k.learn(k.positions.map(({market:r})=>r)).catch(()=>{}),k.positions.flatMap(r=>{let e=t.find(({event:i})=>i===k.markets.get(r.market)?.event),s=["yes","no"].filter(i=>Number(r[i]));if(!e||!s.length)return[];let n=s.map(i=>`${Ee(r[i])} ${i.toUpperCase()}`).join(" and ");return p`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${Ti(e.ends_at)} wait for the answer.
    </p>`})}var Bh=({source:t,source_url:r})=>/^https?:/i.test(r)?p`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function Bb(t,r){let e=Ve(r)?"The market is closed.":"when the operator closes the market.";return p`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?p`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?p`<dt>Source</dt>
              <dd>${Bh(t)}</dd>`:""}
      ${r.starts_at&&!r.series?p`<dt>Start</dt>
              <dd>${qt(r.starts_at)}.</dd>`:""}
      <dt>${Ve(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${qt(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays $1.00 into your cash.</dd>
    </dl>
  </section>`}var Fb={profit:"Profit",volume:"Traded"},qb=100,zb=1e4,_c="/v1/leaderboard/me",io,zn,oo,cn,un,_s,Fh,qh,Ll,Xr=class extends te{constructor(){super(...arguments);E(this,_s);this.sort="profit";this.trouble="";E(this,io,!1);E(this,zn);E(this,oo);E(this,cn,new Be(()=>xt(`/v1/leaderboard?sort=${this.sort}&limit=${qb}`,m(this,io)?0:5)));E(this,un,new Be(()=>Ie(_c)))}connectedCallback(){super.connectedCallback(),m(this,cn).start(),I(this,oo,setInterval(()=>document.hidden||m(this,cn).start(),zb))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,oo))}willUpdate(){let e=k.session?.account;e!==m(this,zn)&&(I(this,zn,e),m(this,un).value=void 0,e&&m(this,un).start())}render(){return Et("Leaderboard"),p`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${it("sort","Rank by",Fb,this.sort,e=>{this.sort=e,m(this,cn).start()})}
          </div>
          <p class="soft">Profit counts when shares are sold or paid out, after fees.</p>
          ${m(this,cn).show(({data:e})=>$(this,_s,Fh).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${m(this,zn)?m(this,un).show(({name:e})=>$(this,_s,qh).call(this,e),2):p`<p>Only traders who choose to appear are listed. <a href="/portfolio">Make a first deposit</a> to join them.</p>`}
      </section>
    </div>`}};io=new WeakMap,zn=new WeakMap,oo=new WeakMap,cn=new WeakMap,un=new WeakMap,_s=new WeakSet,Fh=function(e){if(!e.length)return p`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=k.session?.scopes.includes("operator");return p`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>Traded</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:i,profit:l,volume:a})=>{let{text:u,tone:f}=Ge(l),y=()=>$(this,_s,Ll).call(this,We("/v1/operator/leaderboard/remove",{name:i}));return p`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${i}</bdi></b> ${i===m(this,un).value?.name?p`<span class="soft">(you)</span>`:""}
              ${s?p`<button class="plain link" @click=${y}>Remove</button>`:""}
            </td>
            <td class=${f}>${u}</td>
            <td>${J(a)}</td>
          </tr>`})}
      </tbody>
    </table>`},qh=function(e){let s=n=>{n.preventDefault(),$(this,_s,Ll).call(this,Mo(_c,{name:this.querySelector("#name").value}))};return p`<p>
        ${e?p`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${s}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?p`<button @click=${()=>$(this,_s,Ll).call(this,js(_c))}>Leave the leaderboard</button>`:""}`},Ll=async function(e){this.trouble="",await e.catch(s=>this.trouble=$s(Ye(s))),I(this,io,!0),await Promise.all([m(this,cn).start(),m(this,zn)&&m(this,un).start()])},x([H()],Xr.prototype,"sort",2),x([H()],Xr.prototype,"trouble",2),Xr=x([se("leaderboard-page")],Xr);var jb=6e4,Kb={1:"Today",7:"7 days",30:"30 days",365:"Year"},ao,jn,lo=class extends te{constructor(){super(...arguments);this.days="7";E(this,ao);E(this,jn,new Be(()=>Ie(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),m(this,jn).start(),I(this,ao,setInterval(()=>m(this,jn).start(),jb))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,ao))}render(){let e=s=>{this.days=s,m(this,jn).start()};return p`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${it("revenue-days","Period",Kb,this.days,e)}
      </div>
      ${m(this,jn).show(Gb)}
    </section>`}};ao=new WeakMap,jn=new WeakMap,x([H()],lo.prototype,"days",2),lo=x([se("operator-revenue")],lo);function Gb({total:t,days:r,markets:e}){if(!r.length)return p`<p class="empty">Nothing was traded in this period.</p>`;let s=t.maker!==null,n=(a,u)=>p`<div>
      <dt>${a}</dt>
      <dd>${u}</dd>
    </div>`,i=e.map(({name:a,event_name:u,figures:f})=>[p`${a}${u===a?"":p`<small>${u}</small>`}`,f]),l=r.map(({day:a,figures:u})=>[a,u]);return p`<dl class="totals">
      ${n("Fees after rebates",Gs(t.net))} ${n("Rebates",Gs(t.rebates))}
      ${s?n("Market maker, realized",jh(t.maker)):""}
      ${n("Shares traded",Ee(t.shares))} ${n("Active users",Ks(t.users))}
    </dl>
    ${zh("By day","Day (UTC)",l,s)} ${zh("Top markets","Market",i,s)}`}var jh=t=>p`<span class=${Ge(t).tone}>${Ge(t).text}</span>`;function zh(t,r,e,s){return p`<h3>${t}</h3>
    <div class="revenue-table" role="region" aria-label=${t} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            <th>${r}</th>
            <th>Net</th>
            ${s?p`<th>Maker</th>`:""}
            <th>Shares</th>
            <th>Users</th>
            <th>Fees</th>
            <th>Rebates</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(([n,i])=>p`<tr>
                <td>${n}</td>
                <td><b>${J(i.net)}</b></td>
                ${i.maker===null?"":p`<td>${jh(i.maker)}</td>`}
                <td>${Ee(i.shares)}</td>
                <td>${Ks(i.users)}</td>
                <td>${J(i.fees)}</td>
                <td>${J(i.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var Jb=5e3,Qb=1e3,Zb={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},Xb={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},ti,si,Kn,ni,ze,xc,Kh,Ec,Gh,Dl,Jh,Qh,ei=class extends te{constructor(){super(...arguments);E(this,ze);this.trouble="";this.copied="";E(this,ti);E(this,si,new Be(()=>Ie("/v1/operator")));E(this,Kn,new Be(ev));E(this,ni,()=>{$(this,ze,Kh).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",m(this,ni)),m(this,ni).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,ti)),removeEventListener("hashchange",m(this,ni))}render(){return Et("Operator"),k.session?m(this,ze,xc)?m(this,si).show(e=>$(this,ze,Gh).call(this,e)):p`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`:p`<h1>Operator</h1>`}};ti=new WeakMap,si=new WeakMap,Kn=new WeakMap,ni=new WeakMap,ze=new WeakSet,xc=function(){return!!k.session?.scopes.includes("operator")},Kh=async function(){await k.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(null,"",location.pathname),await We("/v1/operator/login",{token:e}).then(s=>k.enter(s)).catch(s=>this.trouble=Ye(s))),await $(this,ze,Ec).call(this)},Ec=async function(){clearTimeout(m(this,ti)),m(this,ze,xc)&&await Promise.all([m(this,si).start(),m(this,Kn).start()]),this.isConnected&&I(this,ti,setTimeout(()=>$(this,ze,Ec).call(this),Jb))},Gh=function({is_up:e,nodes:s,batches:n,pauses:i,alerts:l,findings:a,challenge_seconds:u,...f}){let y=tv(m(this,Kn).value??[]),g=y.filter(({proposal:S})=>!S||S.disputed).length,v=s.filter(({node:S})=>S===null).length,R=[...a,...l??[]],N=g+v+i.length+R.length,_=!m(this,si).isKnown&&"This page is out of date."||!m(this,Kn).isKnown&&"The markets to decide are unknown."||!l&&"Alerts are not connected.",O=e?_||"Nothing needs you.":"",D=i.some(({what:S})=>S==="exchange"),M=S=>S===null?"\u2013":`${S.toFixed(1)} ms`,Y=(S,Z)=>p`<div>
        <dt>${S}</dt>
        <dd class="live">${Z}</dd>
      </div>`;return p`<h1>
        Trading is ${e?D?"paused":"up":"down"}.
        ${N?`${N} ${N===1?"thing needs":"things need"} you.`:O}
      </h1>
      ${l?"":p`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${Y("Commands a second",Ks(f.commands_per_second))} ${Y("Typical answer",M(f.p50_ms))}
        ${Y("Slowest 1%",M(f.p99_ms))} ${Y("Open orders",Ks(f.open_orders))}
      </dl>
      ${R.length||i.length?p`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${R.map(sv)} ${i.map(S=>$(this,ze,Jh).call(this,S))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${y.length?p`<ul>
                ${y.map(S=>$(this,ze,Qh).call(this,S,!!(S.challenge_seconds??u)))}
              </ul>`:p`<p class="empty">${m(this,Kn).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${s.map(S=>p`<tr>
                    <td><b>${S.node??S.address}</b></td>
                    <td>${S.role??p`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(S.behind??0)>Qb?"down":""}>
                      ${S.behind===null?"\u2013":Ks(S.behind)}
                    </td>
                    <td class="far">${M(S.sync_ms)}</td>
                    <td class="far">${S.disk_free===null?"\u2013":$u(S.disk_free)}</td>
                  </tr>`)}
            </tbody>
          </table>
        </section>
        <section>
          <h2>Settlement batches</h2>
          ${n.length?p`<table class="wide named">
                  <thead>
                    <tr>
                      <th>Batch</th>
                      <th>State</th>
                      <th>Signatures</th>
                      <th>Sealed</th>
                    </tr>
                  </thead>
                  <tbody>
                    ${n.map(({number:S,signatures:Z,state:V,time:oe})=>p`<tr>
                          <td><b>${Ks(S)}</b></td>
                          <td>${Xb[V]}</td>
                          <td>${Z}</td>
                          <td>${ss(oe)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:p`<p class="empty">${u===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${k.status?.history?p`<operator-revenue></operator-revenue>`:""}`},Dl=function(e,s){let n=async({currentTarget:l})=>{getSelection()?.selectAllChildren(l.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},i=window.isSecureContext?"Copied":"Selected";return p`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?i:s}</button>
    </p>`},Jh=function(e){let{what:s,name:n,level:i,command:l}=e,a={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},u=Sn(e);return p`<li class="alarm">
      <b class="down">▲ ${i==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${u&&`${u}: `}${a[s]} ${Zb[i]} ${$(this,ze,Dl).call(this,l,"Copy, to end this")}
      </div>
    </li>`},Qh=function({id:e,name:s,proposal:n,stake:i,...l},a){let u=n?"resolution decide":a?"resolution propose":"market resolve",f=n&&ns({...l,id:e,name:s,proposal:n,result:n.price}),y=n?n.disputed?p`<b class="down">▲ Disputed</b>`:p`<span>○ Proposed</span>`:p`<b>● No answer</b>`,g=Sn({...l,name:s}),v=[l.closes_at&&`closed ${qt(l.closes_at)}`,f&&`proposed ${f}`,n?.final_at&&!n.disputed&&`final at ${qt(n.final_at)}, unless disputed`,Rc({...l,proposal:n})&&"this also decides the other answers of the event"],R=(_,O)=>$(this,ze,Dl).call(this,`quorumbook ${u} ${e} ${O}`,`Copy, if ${_} is right`),N=n&&!n.disputed;return p`<li class="alarm">
      ${y}
      <div>
        ${g&&`${g}: `}<a href="/events/${l.event}?market=${e}">${s}</a><br />
        <b>${J(i)} at stake</b><br />
        <small>${v.filter(Boolean).join(" \xB7 ")}</small>
        ${N?$(this,ze,Dl).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[R("YES",1),R("NO",0)]}
      </div>
    </li>`},x([H()],ei.prototype,"trouble",2),x([H()],ei.prototype,"copied",2),ei=x([se("operator-page")],ei);async function ev(){let t=[];for(let r="";r!==null;){let e=await Ie(`/v1/markets?state=closed&limit=500${r&&`&cursor=${r}`}`);t.push(...e.data),r=e.next_cursor}return t}var Rc=({event_kind:t,proposal:r})=>t!=="independent"&&Number(r?.price)===1;function tv(t){let r=new Map(t.filter(Rc).map(({event:e})=>[e,0]));for(let{event:e,open_interest:s}of t)r.has(e)&&r.set(e,Math.max(r.get(e),Number(s)));return t.filter(({event:e,proposal:s})=>s||!r.has(e)).map(e=>({...e,stake:Rc(e)?r.get(e.event):Number(e.open_interest)})).sort((e,s)=>s.stake-e.stake)}var sv=({name:t,severity:r,summary:e})=>p`<li class="alarm">
    ${r==="critical"?p`<b class="down">▲ Critical</b>`:p`<b>● Warning</b>`}
    <div>${e}<br /><small>${t}</small></div>
  </li>`;var nv=2e4,rv=3,uo,Mc,co=class extends te{constructor(){super(...arguments);E(this,uo);this.payouts=[]}connectedCallback(){super.connectedCallback(),k.listeners.add(e=>{if(e.kind!=="payout")return;let s=e;this.payouts=[...this.payouts,s].slice(-rv),k.learn([s.market]).catch(()=>{}),setTimeout(()=>$(this,uo,Mc).call(this,s),nv)})}render(){return p`<div class="notices" role="status">
      ${this.payouts.map(e=>{let s=k.markets.get(e.market);return p`<div class="panel">
          <p>
            <b
              >${Number(e.amount)?`${J(e.amount)} was paid into your cash`:"Your shares did not win"}</b
            >
            ${s?p`<a href="/events/${s.event}?market=${s.id}">${Co(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>$(this,uo,Mc).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};uo=new WeakSet,Mc=function(e){this.payouts=this.payouts.filter(s=>s!==e)},x([H()],co.prototype,"payouts",2),co=x([se("payout-notices")],co);var Zh=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],iv=3,ov=2e3,lv=15e3;async function av(t,r,e){if(!(await ft()).available)await Zu(t,r,e);else if(ys()?.may_withdraw||await Ar())await We("/v1/withdrawals",{amount:e});else return!1;return!0}function cv(t){let{claimed_from:r,withdrawal_seconds:e}=k.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,i=`wallet ${Os(k.session.address)}`;return r===null?`It can be paid to ${i} about ${n} later.`:t&&t<Number(r)?`Below ${J(r)}, you come back after about ${n} and have it paid to ${i}.`:`It arrives in ${i} by itself, about ${n} later.`}var Es,Gn,ri,ii,Rs,po,ho,Jn,dn,oi,$e,Il,Ac,Xh,Nc,Pc,ef,tf,Wl,sf,nf,rf,of,xs=class extends te{constructor(){super(...arguments);E(this,$e);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";E(this,Es);E(this,Gn,!1);E(this,ri,!1);E(this,ii);E(this,Rs);E(this,po);E(this,ho,0);E(this,Jn,[]);E(this,dn,[]);E(this,oi);E(this,Wl,async e=>{e.preventDefault();let[s,n]=[wt(),ht(this.amount)],{session:i,status:l}=k;if(!(!s||!n||!i?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{this.tab==="withdraw"?await av(s,i.address,Ot(n))&&(this.amount="",I(this,ii,void 0),await $(this,$e,Pc).call(this),this.done=`${J(n-Number(m(this,Rs)?.fee??0))} will be paid out.`):(await Go(s,Ot(n),a=>this.step=a),await $(this,$e,Ac).call(this),this.done=`${J(n)} is in your cash.`)}catch(a){this.trouble=zt(a)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),$(this,$e,Il).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,oi))}render(){let{session:e,status:s}=k;return!s||!e?.address?p`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`:s.vault?p`<section class="panel money" aria-label="Deposit and withdraw">
      ${xr("money","Direction",{deposit:"Deposit",withdraw:"Withdraw"},this.tab,n=>{this.tab=n,n==="withdraw"&&$(this,$e,Nc).call(this),this.trouble=this.done=""})}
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
          ${this.tab==="deposit"?$(this,$e,ef).call(this):$(this,$e,tf).call(this)}
          <p class="note" role="status">${this.trouble||this.done}</p>
        </form>
      </div>
      ${m(this,Gn)?p`<small>Your wallet is on another network. This exchange uses ${Pu(s.vault.chain_id)}.</small>`:""}
      ${m(this,po)&&vs()?.available===!1?p`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}.</p>`:""}
      ${m(this,ri)?p`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${$(this,$e,nf).call(this)} ${$(this,$e,rf).call(this)} ${$(this,$e,sf).call(this)}
    </section>`:p`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`}};Es=new WeakMap,Gn=new WeakMap,ri=new WeakMap,ii=new WeakMap,Rs=new WeakMap,po=new WeakMap,ho=new WeakMap,Jn=new WeakMap,dn=new WeakMap,oi=new WeakMap,$e=new WeakSet,Il=async function(){await Promise.all([$(this,$e,Ac).call(this),$(this,$e,Pc).call(this),$(this,$e,Xh).call(this),m(this,Rs)??$(this,$e,Nc).call(this)]),clearTimeout(m(this,oi)),this.isConnected&&I(this,oi,setTimeout(()=>$(this,$e,Il).call(this),ov))},Ac=async function(){let[e,s]=[wt(),k.session?.address];if(!(!e||!s||!k.status?.vault)){try{I(this,Es,await Ku(e,s)),I(this,Gn,m(this,Es)===void 0)}catch{I(this,Es,void 0),I(this,Gn,!1)}m(this,Gn)||(m(this,po)??I(this,po,await Io(e,s).catch(()=>{}))),this.requestUpdate()}},Xh=async function(){!k.session?.account||Date.now()<m(this,ho)||(I(this,ho,Date.now()+lv),await ft().catch(()=>{}))},Nc=async function(){!k.session?.account||!k.status?.vault||(I(this,Rs,await Ie("/v1/withdrawal-terms").catch(()=>m(this,Rs))),this.requestUpdate())},Pc=async function(){if(!k.session?.account||!k.status?.vault)return;let e=`${k.session.account} ${k.balances?.cash}`;if(!m(this,Jn).length&&!m(this,ri)&&e===m(this,ii))return;let s=await Ie("/v1/withdrawals").catch(()=>{});I(this,Jn,s?.data??m(this,Jn)),this.tab==="withdraw"&&s?.paid[0]&&s.paid[0].id!==m(this,dn)[0]?.id&&(this.done=""),I(this,dn,s?.paid??m(this,dn)),I(this,ri,!s),I(this,ii,e),this.requestUpdate()},ef=function(){let e=k.session.address,s=ht(this.amount),n=s&&m(this,Es)!==void 0&&s>m(this,Es),i=wt()?n?"Your wallet holds less":s?`Deposit ${J(s)}`:"Enter an amount":"Open the wallet first";return p` <small
        >Wallet ${Os(e)}${m(this,Es)===void 0?"":` holds ${Ee(m(this,Es))}`}</small
      >
      ${this.step?p`<ol class="steps">
              ${Zh.map((l,a)=>p`<li class=${a<this.step?"done":""} aria-current=${a===this.step?"step":Ps}>${l}</li>`)}
            </ol>`:""}
      <button class="main" ?disabled=${this.works||!s||!!n||!wt()}>
        ${this.works?Zh[this.step]:i}
      </button>`},tf=function(){let e=Number(k.balances?.cash??0),[s,n]=[Number(m(this,Rs)?.minimum??0),Number(m(this,Rs)?.fee??0)],i=ht(this.amount)??0,l=i>=e&&!Number(k.balances?.locked),u=[[!i,"Enter an amount"],[i>e,"More than your cash"],[i<s&&!l,"Less than the minimum"],[i<=n,"Not more than the fee"],[!wt(),"Open the wallet first"]].find(([f])=>f)?.[1];return p` <small>
        You can withdraw up to ${J(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${Gs(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${Ot(e)}. Your agents must have none.`:""}
        ${cv(Math.max(0,i-n))}
      </small>
      ${n?p`<p>The fee is ${Gs(n)}.${u?"":p` You receive <b>${J(i-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!m(this,Rs)||!!u}>
        ${this.works?"Confirm in your wallet":u??`Withdraw ${J(i)}`}
      </button>`},Wl=new WeakMap,sf=function(){let[e,s]=[ys(),vs()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/ya,i=()=>{Qo(0).catch(l=>this.trouble=zt(l))};return p`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${J(e.budget)} ${n===1?"a day":`in ${Ee(n*24)} hours`}, until ${Ao(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${J(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${Di}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&p`<button @click=${i}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},nf=function(){let e=m(this,Jn);return e.length?p`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],i=["In the next payout",s.payable_at?`Safety wait until ${Tu(s.payable_at)}`:"Safety wait","Paid to your wallet"];return p`<p><b>${J(s.amount)}</b></p>
          <ol class="steps">
            ${i.map((l,a)=>p`<li class=${a<n?"done":""} aria-current=${a===n?"step":Ps}>${l}</li>`)}
          </ol>
          ${s.automatic?p`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?p`<button class="main" ?disabled=${this.works||!wt()} @click=${()=>$(this,$e,of).call(this,s)}>Have ${J(s.amount)} paid</button>`:""}`})}
    </div>`:""},rf=function(){return m(this,dn).length?p`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${m(this,dn).slice(0,iv).map(({amount:e,transaction:s})=>p`<p>
              <b>${J(e)}</b> <small title=${s}>Transaction ${Os(s)}</small>
            </p>`)}
    </div>`:""},of=async function({id:e}){this.trouble=this.done="",this.works=!0,await ba(wt(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=zt(s)),this.works=!1,await $(this,$e,Il).call(this)},x([H()],xs.prototype,"tab",2),x([H()],xs.prototype,"amount",2),x([H()],xs.prototype,"step",2),x([H()],xs.prototype,"works",2),x([H()],xs.prototype,"trouble",2),x([H()],xs.prototype,"done",2),xs=x([se("money-panel")],xs);var Cc=864e5,uv={Day:Cc,Week:7*Cc,Month:30*Cc,All:1/0},dv={Day:"Day",Week:"Week",Month:"Month",All:"All"},Qn,Zn,li,Vl,lf,fo=class extends te{constructor(){super(...arguments);E(this,Vl);this.range="All";E(this,Qn,[]);E(this,Zn,new Be(async()=>{let e=k.stream.now();return{now:e,...await Ie(`/v1/profit?from=${Math.max(0,e-uv[this.range])}`)}}));E(this,li,({kind:e})=>{if(e!=="fill"&&e!=="payout"||m(this,Qn).length>1)return;let s=()=>{m(this,Qn).shift(),m(this,Zn).start()};m(this,Qn).push(setTimeout(s,_i),setTimeout(s,5*_i))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,li)),m(this,Zn).start(),m(this,li).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,li)),m(this,Qn).splice(0).forEach(clearTimeout)}render(){return p`<section class="panel profit" aria-label="Realized profit">
      ${m(this,Zn).show(e=>$(this,Vl,lf).call(this,e),2)}
    </section>`}};Qn=new WeakMap,Zn=new WeakMap,li=new WeakMap,Vl=new WeakSet,lf=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),i=[],l=(f,y)=>i.push([Math.max(f,(i.at(-1)?.[0]??0)+1),y]);for(let[f,y]of e)i.length&&l(f-1,i.at(-1)[1]),l(f,Number(y)-n);let{text:a,tone:u}=Ge(i.at(-1)?.[1]??0);return i.length&&l(s,i.at(-1)[1]),p`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${u}>${a}</dd>
          </div>
        </dl>
        ${it("profit-range","Time shown",dv,this.range,f=>{this.range=f,m(this,Zn).start()})}
      </div>
      ${e.length>1?p`<price-chart .scale=${dh} .lines=${[{name:"Profit",chosen:!0,points:i}]}></price-chart>`:p`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},x([H()],fo.prototype,"range",2),fo=x([se("profit-chart")],fo);var ci,pn,ui,di,pi,bo,Rt,Oc,af,cf,Lc,uf,ai=class extends te{constructor(){super(...arguments);E(this,Rt);this.tab="positions";this.trouble="";E(this,ci,new Set);E(this,pn,[]);E(this,ui,null);E(this,di,new Be(()=>$(this,Rt,Oc).call(this,null)));E(this,pi);E(this,bo,()=>{this.tab!=="history"||m(this,pi)||I(this,pi,setTimeout(()=>{I(this,pi,void 0),m(this,di).start()},_i))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,bo))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,bo))}render(){Et("Portfolio");let{session:e,balances:s,positions:n,orders:i}=k;if(e&&!e.address)return p`<h1>Portfolio</h1>
        <p class="empty">
          Connect a wallet to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            Connect wallet
          </button>
        </p>`;let l=[...n,...i,...m(this,pn)].flatMap(({market:D})=>D??[]);k.learn(l).catch(()=>{});let a=n.flatMap(pv),u=a.reduce((D,{held:M,now:Y,paid:S})=>D+M*(Y??S??0),0),f=a.reduce((D,{held:M,now:Y,paid:S})=>D+(Y!==null&&S!==null?M*(Y-S):0),0),y=a.some(({paid:D})=>D!==null),{text:g,tone:v}=Ge(f),[R,N,_]=[s?.cash,s?.locked,s?.withdrawing].map(Number),O=(D,M,Y="")=>p`<div>
        <dt>${D}</dt>
        <dd class=${Y}>${s||!e?.account?M:"\u2013"}</dd>
      </div>`;return p`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?p`<small>Wallet ${Os(e.address)} · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>k.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${O("All together",J((R||0)+(N||0)+(_||0)+u),"live")}
            ${O("Cash to trade with",J(R||0))} ${O("Set aside in orders",J(N||0))}
            ${y?O("Profit on your shares",g,`${v} live`):""}
          </dl>
          ${e?.account&&k.status?.history?p`<profit-chart></profit-chart>`:""}
          ${xr("portfolio","Portfolio",{positions:`Positions ${a.length||""}`,orders:`Open orders ${i.length||""}`,history:"History"},this.tab,D=>$(this,Rt,af).call(this,D))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>hv(a),orders:()=>$(this,Rt,cf).call(this,i),history:()=>k.status?.history?m(this,di).show(()=>$(this,Rt,uf).call(this)):p`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
        </section>
      </div>
      <money-panel></money-panel>
    </div>`}};ci=new WeakMap,pn=new WeakMap,ui=new WeakMap,di=new WeakMap,pi=new WeakMap,bo=new WeakMap,Rt=new WeakSet,Oc=async function(e){let{data:s,next_cursor:n}=await Ie(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return I(this,pn,e?[...m(this,pn),...s]:s),I(this,ui,n),this.requestUpdate(),!0},af=function(e){this.tab=e,e==="history"&&m(this,di).start()},cf=function(e){return e.length?p`${this.trouble?p`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${e.length>1?p`<button @click=${()=>$(this,Rt,Lc).call(this,"",e)}>Cancel all</button>`:p`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${e.map(s=>p`<tr>
                <td>
                  ${s.side==="buy"?"Buy":"Sell"} ${go(s.outcome,s.shares)} at
                  ${pt(s.price)} ${mo(s.market)}
                </td>
                <td class="far">${Ee(s.filled)} of ${Ee(s.shares)}</td>
                <td>
                  ${s.side==="buy"?J(Number(s.remaining)*Number(s.price)):`${Ee(s.remaining)} ${s.outcome.toUpperCase()}`}
                </td>
                <td>
                  <button
                    ?disabled=${m(this,ci).has(s.order_id)}
                    @click=${()=>$(this,Rt,Lc).call(this,`/${s.order_id}`,[s])}
                  >
                    Cancel
                  </button>
                </td>
              </tr>`)}
        </tbody>
      </table>`:p`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`},Lc=async function(e,s){this.trouble="";for(let{order_id:n}of s)m(this,ci).add(n);this.requestUpdate(),await js(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${Ye(n)}`);for(let{order_id:n}of s)m(this,ci).delete(n);this.requestUpdate()},uf=function(){return m(this,pn).length?p`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${m(this,pn).map(e=>p`<tr>
                <td>${mv(e)}<small>${ss(e.time)}</small></td>
                <td>${Ge(e.amount).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${m(this,ui)?p`<p class="empty"><button @click=${()=>$(this,Rt,Oc).call(this,m(this,ui))}>Show more</button></p>`:""}`:p`<p class="empty">Nothing yet. Every trade, payout, deposit and withdrawal is shown here.</p>`},x([H()],ai.prototype,"tab",2),x([H()],ai.prototype,"trouble",2),ai=x([se("portfolio-page")],ai);function pv(t){let r=k.markets.get(t.market),e=r&&k.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let i=(e&&Eu(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:i?Number(i):null}})}function hv(t){return t.length?p`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:i})=>{let l=n!==null&&i!==null?Ge(s*(i-n)):void 0,a=k.markets.get(r),u=a&&k.fresh(a),f=u&&Ve(u),y=u&&!f&&_n(u,e),g=[f&&ns(u),n!==null&&`bought at ${Cs(n)}`,i!==null&&y&&`now ${Cs(i)}`,i!==null&&!y&&u?.last_price&&!u.result&&`last traded at ${Cs(i)}`,u&&!f&&!y&&"nobody buys at the moment"];return p`<tr>
          <td>${go(e,s)} ${mo(r)}<small>${g.filter(Boolean).join(", ")}</small></td>
          <td class="far">${J(s)}</td>
          <td>
            <b class="live">${i===null?"\u2013":J(s*i)}</b
            >${l&&p`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${f?"":p`<a class="button" href=${`/events/${a?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:p`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var go=(t,r)=>p`<b class=${t}>${Ee(r)} ${t.toUpperCase()}</b>`;function mo(t){let r=t?k.markets.get(t):void 0;return r?p`<a href="/events/${r.event}?market=${r.id}">${r.name}</a>
    <small>${Sn(r)}</small>`:""}var fv={deposit:"Deposit",fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function mv({kind:t,side:r,outcome:e,shares:s,price:n,market:i,amount:l}){return t==="withdrawal"?Number(l)>0?"Withdrawal came back":k.session?.address?`Withdrawal to ${Os(k.session.address)}`:"Withdrawal":t==="redeem"?p`${gv(n,s,l)} ${mo(i)}`:t==="fill"&&e&&s&&n?p`${r==="buy"?"Bought":"Sold"} ${go(e,s)} at ${pt(n)} ${mo(i)}`:p`${fv[t]??(Number(l)<0?"Paid":"Received")} ${mo(i)}`}function gv(t,r,e){let s={1:"yes",0:"no"}[t];return!s||!r?t?`Paid out at ${pt(t)} for YES`:"Paid out":Number(e)?p`Paid out ${go(s,e)}`:p`Lost ${go(s==="yes"?"no":"yes",r)}`}var hi=document.documentElement;localStorage.theme&&(hi.dataset.theme=localStorage.theme);function bv(){let t=hi.dataset.theme?hi.dataset.theme==="dark":matchMedia("(prefers-color-scheme: dark)").matches;hi.dataset.theme=localStorage.theme=t?"light":"dark",En()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",Js);var hn,df,pf,hf,Ul=class extends te{constructor(){super(...arguments);E(this,hn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",hd),this.addEventListener("connect",()=>this.querySelector("connect-dialog")?.open()),addEventListener("popstate",En),k.start().catch(()=>setTimeout(()=>location.reload(),3e3))}render(){let[e="events"]=Ra(),s=k.session?.scopes.includes("operator"),n=(i,l,a)=>p`<a href=${l} aria-current=${a?"page":Ps}>${i}</a>`;return p` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="Quorumbook, all events">
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d="M2 3h9v5H2zM5 10h6v4H5zM8 16h3v5H8zM13 3h3v5h-3zM13 10h6v4h-6zM13 16h9v5h-9z" />
          </svg>
          <span>Quorumbook</span></a
        >
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${k.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":p`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
        </nav>
        ${$(this,hn,df).call(this)} ${$(this,hn,pf).call(this)}
        <button class="theme" aria-label="Change theme" @click=${bv}></button>
      </header>
      <main id="main" tabindex="-1"><access-notice></access-notice>${$(this,hn,hf).call(this,e)}</main>
      <connect-dialog></connect-dialog>
      <payout-notices></payout-notices>`}};hn=new WeakSet,df=function(){let{state:e,heard:s}=k.stream;e==="live"?delete hi.dataset.connection:hi.dataset.connection=e;let i={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Date.now()-s)/1e3)} s old`}[e];return p`<span class="connection" role="status">${i}</span>`},pf=function(){let{session:e,balances:s}=k;return e?e.scopes.includes("operator")?p`<button class="plain link" @click=${()=>k.leave()}>Log out</button>`:e.address?p`<a class="cash" href="/portfolio"
      >${s?p`Cash <b>${J(s.cash)}</b>`:Os(e.address)}</a
    >`:p`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`:""},hf=function(e){let[,s]=Ra();return e==="events"&&s?p`<event-page .slug=${s}></event-page>`:e==="series"&&s?p`<event-page follows .slug=${s}></event-page>`:e==="leaderboard"?p`<leaderboard-page></leaderboard-page>`:e==="portfolio"?p`<portfolio-page></portfolio-page>`:e==="agents"?p`<agents-page></agents-page>`:e==="operator"?p`<operator-page></operator-page>`:e==="events"?p`<event-list></event-list>`:(Et("Not found"),p`<h1>There is no such page</h1>
      <p><button @click=${()=>Nn("/")}>All events</button></p>`)},Ul=x([se("quorumbook-page")],Ul);export{Ul as Page};

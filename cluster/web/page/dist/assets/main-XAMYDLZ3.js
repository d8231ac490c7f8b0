import{a as Ya,b as wd,c as $d,d as Ba,e as fl,f as kd,g as Td,h as Sd,i as bl,j as Jt,k as Ur,m as qn,n as _d}from"./chunk-BTUNL4D6.js";import{a as od,b as ld,c as ad,d as Ha,e as cd,f as hl,g as ud,h as At,j as xd,k as Ed}from"./chunk-TB75XGII.js";import{a as ee,b as Ce,c as I,d as Yu,e as Xi,f as Fe,g as eo,h as sd,i as nd,j as rd}from"./chunk-GSZFOACX.js";import{a as Rs,b as dd,c as pd,d as hd,e as md}from"./chunk-CSA7YEGY.js";import{$ as Hr,A as Ys,Aa as td,B as Bu,Ba as k,C as _e,Ca as id,D as Gi,E as Q,Ea as dl,F as Be,G as as,Ga as pl,H as Fu,Ha as un,I as ln,Ia as fd,J as mt,K as qu,Ka as to,L as Oe,La as bd,M as Va,Ma as gd,N as cs,Na as bt,O as Wa,Oa as so,P as Ir,Pa as Fn,Q as Vr,Qa as Ua,R as Hn,Ra as yd,S as Rt,Sa as vd,Ta as ml,U as Ji,Ua as Vt,V as us,W as an,X as Gt,Y as ju,Z as Wr,_ as zu,a as x,aa as Bs,b as m,ba as be,c as S,ca as Qi,d as O,da as Un,e as $,ea as Ku,f as Du,fa as Gu,ga as il,ha as ol,i as u,ia as ll,j as nl,ja as al,k as Wn,l as Kt,la as Ju,m as Iu,ma as Qu,n as Vu,na as Yn,o as rl,oa as Es,p as Wu,pa as We,q as Hu,qa as Zu,r as Ae,ra as cl,s as kt,sa as ds,t as Uu,ta as Xu,u as Qe,ua as ul,v as rn,va as Bn,w as on,wa as cn,x as Ze,xa as ed,y as Us,ya as te,z as Ki,za as Zi}from"./chunk-EW5ALGVL.js";var Fs={ATTRIBUTE:1,CHILD:2,PROPERTY:3,BOOLEAN_ATTRIBUTE:4,EVENT:5,ELEMENT:6},Yr=t=>(...r)=>({_$litDirective$:t,values:r}),dn=class{constructor(r){}get _$AU(){return this._$AM._$AU}_$AT(r,e,s){this._$Ct=r,this._$AM=e,this._$Ci=s}_$AS(r,e){return this.update(r,e)}update(r,e){return this.render(...e)}};var{I:Kf}=Iu,Rd=t=>t;var Md=t=>t.strings===void 0,Ad=()=>document.createComment(""),Br=(t,r,e)=>{let s=t._$AA.parentNode,n=r===void 0?t._$AB:r._$AA;if(e===void 0){let i=s.insertBefore(Ad(),n),l=s.insertBefore(Ad(),n);e=new Kf(i,l,t,t.options)}else{let i=e._$AB.nextSibling,l=e._$AM,a=l!==t;if(a){let d;e._$AQ?.(t),e._$AM=t,e._$AP!==void 0&&(d=t._$AU)!==l._$AU&&e._$AP(d)}if(i!==n||a){let d=e._$AA;for(;d!==i;){let f=Rd(d).nextSibling;Rd(s).insertBefore(d,n),d=f}}}return e},pn=(t,r,e=t)=>(t._$AI(r,e),t),Gf={},Fr=(t,r=Gf)=>t._$AH=r,Nd=t=>t._$AH,gl=t=>{t._$AR(),t._$AA.remove()};var qr=Yr(class extends dn{constructor(){super(...arguments),this.key=Kt}render(t,r){return this.key=t,r}update(t,[r,e]){return r!==this.key&&(Fr(t),this.key=r),e}});var Pd=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},yl=Yr(class extends dn{constructor(t){if(super(t),t.type!==Fs.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],i=[],l=0;for(let a of t)n[l]=s?s(a,l):l,i[l]=e(a,l),l++;return{values:i,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=Nd(t),{values:i,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,i;let a=this.ut??=[],d=[],f,y,b=0,v=n.length-1,E=0,A=i.length-1;for(;b<=v&&E<=A;)if(n[b]===null)b++;else if(n[v]===null)v--;else if(a[b]===l[E])d[E]=pn(n[b],i[E]),b++,E++;else if(a[v]===l[A])d[A]=pn(n[v],i[A]),v--,A--;else if(a[b]===l[A])d[A]=pn(n[b],i[A]),Br(t,d[A+1],n[b]),b++,A--;else if(a[v]===l[E])d[E]=pn(n[v],i[E]),Br(t,n[b],n[v]),v--,E++;else if(f===void 0&&(f=Pd(l,E,A),y=Pd(a,b,v)),f.has(a[b]))if(f.has(a[v])){let T=y.get(l[E]),W=T!==void 0?n[T]:null;if(W===null){let B=Br(t,n[b]);pn(B,i[E]),d[E]=B}else d[E]=pn(W,i[E]),Br(t,n[b],W),n[T]=null;E++}else gl(n[v]),v--;else gl(n[b]),b++;for(;E<=A;){let T=Br(t,d[A+1]);pn(T,i[E]),d[E++]=T}for(;b<=v;){let T=n[b++];T!==null&&gl(T)}return this.ut=l,Fr(t,d),Wn}});var Od="quorumbook",Ld=()=>{globalThis.indexedDB?.deleteDatabase(Od)},Cd=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(Od,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let i=r(n.result.transaction("keys",t).objectStore("keys"));i.onsuccess=()=>e(i.result),i.onerror=()=>s(i.error)}});async function Jf(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await Cd("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await Cd("readwrite",a=>a.put(l,r))}let s=Ua(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Ae("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===s&&(l.expires_at??1/0)>Us())){await pl(t,r,k.status.vault.chain_id);let l=await Qe("/v1/withdrawal-keys/prepare",{public_key:s}),a=JSON.stringify(l.typed_data),d=await t.request({method:"eth_signTypedData_v4",params:[r,a]});await Qe("/v1/withdrawal-keys",{registration:l.registration,signature:d})}return{key:e.privateKey,publicKey:s}}async function Dd(t,r,e){let{key:s,publicKey:n}=await Jf(t,r),{id:i,challenge:l}=await Qe("/v1/withdrawals/prepare",{amount:e,public_key:n}),a=yd(l),d=Ua(new Uint8Array(await crypto.subtle.sign("Ed25519",s,a)));await Qe("/v1/withdrawals",{id:i,signature:d})}var no={budget:500,days:90},wl=864e5,Qf=3e4,Zf=36e5,vl,Xf=0,Qt=()=>vl?.account===k.session?.account?vl?.value:void 0,As=()=>Qt()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Us());async function ct(){let t=k.session.account,r=++Xf,e=await Ae("/v1/approvals");return r>(vl?.request??0)&&(vl={account:t,value:e,request:r}),e.available&&Ld(),Bn(),e}function eb(t,r){if(!(t.account===0&&(r.slot==="new"?Number(t.slot)>0:t.slot===(r.slot??0))&&t.ownSubaccount===(r.deposit!==void 0)&&Number(t.moveToSubaccountUsdc)===Number(r.deposit??0)&&Number(t.budgetUsdc)===Number(r.budget)&&Number(t.periodSeconds)*1e3>=wl&&Math.abs(Number(t.expiry)/1e6-Number(r.expires_at))<1e3))throw new Error("The server has prepared another approval than yours. Nothing was signed.")}async function ro(t,r,e){let s=k.session.address,n=await Qe("/v1/approvals/prepare",r),{approval:i,chain_id:l,transaction:a}=n;t===un&&eb(n.typed_data.message,r),l&&await pl(t,s,l);let d;l&&a&&await ml(t,s)?await ad(t,l,[a],e):d=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let f=Us()+(d?Qf:Zf);for(;;)try{let y=await Qe("/v1/approvals",{approval:i,signature:d});return await ct(),y}catch(y){if(!(y instanceof rl)||y.status==="rejected"||Us()>f)throw y;await od()}}var Fa=(t,r)=>({budget:t.toFixed(2),expires_at:Us()+Math.round(r*wl)});async function $l(t){await on(`/v1/approvals/${t}`),await ct()}var tb=36e5,qa="agent-name",ps=t=>t.state!=="ended",Ms=()=>Qt()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(ps(r))-Number(ps(t))||r.expires_at-t.expires_at),jn=t=>t.keys[0]?.label||ps(t)&&At[qa]||`Agent ${t.slot}`;async function kl(t,r){let{slot:e}=t,s=await Qe("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});delete At[qa];for(let{id:n}of t.keys)await on(`/v1/api-keys/${n}`);return await ct().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function Id(t,{name:r,amount:e,hours:s,budget:n},i,l){let a=i&&await kl(i,r);i||(At[qa]=r);let d=()=>({slot:i?.slot??"new",deposit:Hn(e),budget:Hn(n),expires_at:Us()+Math.round(s*tb)}),f=await rd(()=>ro(t,d(),l));return a&&f.account===i.account?a:kl(f,r)}var sb=5,Vd=24*366,nb=64,hn,ja,za,Tl,hs=class extends te{constructor(){super(...arguments);S(this,hn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";S(this,Tl,async e=>{e.preventDefault();let s=$(this,hn,za).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=Ms()?.find(a=>a.slot===this.ended?.slot),i=()=>{this.waits="The network confirms, as for a deposit"},l=await Id(bt(),s,n,i);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ct().catch(()=>{});let l=Ms()?.some(a=>ps(a)&&jn(a)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=Vt(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?jn(this.ended):"")}render(){let e=$(this,hn,za).call(this),s=(n,i,l)=>u`<div>
        <label for="agent-${n}"><b>${i}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${nb}
          autocomplete="off"
          .value=${n==="budget"?m(this,hn,ja):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:a})=>this[n]=a.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return u`<form class="panel money" aria-labelledby="agent-form" @submit=${m(this,Tl)}>
      <h2 id="agent-form">${this.ended?`Start ${jn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount",`Amount in ${Gi()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget",`Budget in ${Gi()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${Q(e.amount)}`)}
        </button>
        ${this.ended?u`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};hn=new WeakSet,ja=function(){let e=Rt(this.amount);return this.budget??(e?Ys(sb*e):"")},za=function(){let[e,s,n,i]=[this.name.trim(),Rt(this.amount),Rt(this.hours),Rt(m(this,hn,ja))];return bt()?e?/^\d+$/.test(e)?"Use a letter in the name":Ms()?.some(l=>ps(l)&&jn(l)===e)?"An agent has this name":s?s>Number(k.balances?.cash??1/0)?"Not enough cash":!n||n>Vd?`Enter up to ${Vd} hours`:i?{name:e,amount:s,hours:n,budget:i}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},Tl=new WeakMap,x([Ce({attribute:!1})],hs.prototype,"ended",2),x([I()],hs.prototype,"name",2),x([I()],hs.prototype,"amount",2),x([I()],hs.prototype,"hours",2),x([I()],hs.prototype,"budget",2),x([I()],hs.prototype,"waits",2),x([I()],hs.prototype,"trouble",2),hs=x([ee("agent-form")],hs);function jr(t,r,e,s,n){let i=Object.keys(e);return u`<div class="choice" role="tablist" aria-label=${r} @keydown=${a=>{let d={ArrowRight:1,ArrowLeft:i.length-1}[a.key];if(!d)return;let f=(i.indexOf(s)+d)%i.length;n(i[f]),a.currentTarget.children[f].focus()}}>
    ${i.map(a=>u`<button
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
  </div>`}function ut(t,r,e,s,n){return u`<fieldset class="choice">
    <legend class="hidden">${r}</legend>
    ${Object.entries(e).map(([i,l])=>u`<label
          ><input
            type="radio"
            name=${t}
            value=${i}
            .checked=${i===s}
            @change=${()=>n(i)}
          />${l}</label
        >`)}
  </fieldset>`}var Wd=["-P","-m","quorumbook.client.agent"],rb={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},ib={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},Hd=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,zr,Ud,Yd,Ns=class extends te{constructor(){super(...arguments);S(this,zr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=$(this,zr,Ud).call(this),s=(i,l,a)=>u`<label class="option"
        ><input type="checkbox" .checked=${this[i]} @change=${()=>this[i]=!this[i]} /><span
          ><b>${l}</b><br /><small>${a}</small></span
        ></label
      >`,n=k.status?.test_wallet||k.status?.play?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return u`<section class="panel agent-setup" aria-labelledby="agent-setup">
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
      <div class="scroll">${jr("client","Client",rb,this.client,i=>this.client=i)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${ib[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>$(this,zr,Yd).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};zr=new WeakSet,Ud=function(){let e=this.python.trim()||"python3",s=[...Wd,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},i={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:i},null,2):this.client==="shell"?Object.entries(n).map(([l,a])=>`export ${l}=${Hd(a)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:i}}),"END",`openclaw skills install "$(${Hd(e)} ${Wd.join(" ")} --skill)" --force`].join(`
`)},Yd=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},x([Ce({attribute:!1})],Ns.prototype,"made",2),x([I()],Ns.prototype,"client",2),x([I()],Ns.prototype,"python",2),x([I()],Ns.prototype,"realMoney",2),x([I()],Ns.prototype,"confirms",2),x([I()],Ns.prototype,"copied",2),Ns=x([ee("agent-setup")],Ns);var Ka=()=>location.pathname.split("/").filter(Boolean).map(decodeURIComponent),je=t=>new URLSearchParams(location.search).get(t)??"";function Bd(t,r,e={}){let s=new URLSearchParams(Object.entries(e).map(([n,i])=>[n,String(i)])).toString();return`/${t}/${encodeURIComponent(r)}${s&&`?${s}`}`}var Sl=(t,r)=>Bd("events",t,r),_l=(t,r)=>Bd("series",t,r);function zn(t,r=!1){history[r?"replaceState":"pushState"](null,"",t),dispatchEvent(new Event("routed")),Bn()}var Mt=(t="")=>{document.title=t?`${t} \xB7 ${Rs.name}`:Rs.name},ob=/^\/(docs|v1)\b/;function Fd(t){let r=t.target.closest("a"),e=t.button||t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||t.defaultPrevented;!r||e||r.target||r.origin!==location.origin||ob.test(r.pathname)||r.hash&&r.pathname===location.pathname||(t.preventDefault(),zn(r.pathname+r.search),scrollTo(0,0),document.querySelector("main")?.focus())}var lb=3e3,ab={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Kn,Kr,Gr,dt,Ga,qd,jd,zd,Kd,Gd,Ja,qs=class extends te{constructor(){super(...arguments);S(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";S(this,Kn,new Map);S(this,Kr);S(this,Gr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,Gr))}willUpdate(){Mt("Agents"),k.session?.account!==m(this,Kr)&&(O(this,Kr,k.session?.account),this.made=this.ended=void 0,m(this,Kn).clear(),$(this,dt,Ga).call(this))}render(){return u`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${$(this,dt,qd).call(this)}`}};Kn=new WeakMap,Kr=new WeakMap,Gr=new WeakMap,dt=new WeakSet,Ga=async function(){if(m(this,Kr)){try{await ct();for(let e of Ms()??[])!ps(e)&&m(this,Kn).has(e.slot)||m(this,Kn).set(e.slot,(await Ae(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${Jt(Ze(e))}`}this.requestUpdate(),clearTimeout(m(this,Gr)),this.isConnected&&O(this,Gr,setTimeout(()=>$(this,dt,Ga).call(this),lb))}},qd=function(){let[{session:e},s,{made:n}]=[k,Ms(),this],i=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?u`<p class="empty">
        <button class="main" @click=${i}>${_e?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?u`<p class="empty">
        <a href="/portfolio">${_e?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:s?Qt().available?u`<div class="split agents">
      <div>
        ${n&&qr(n,u`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":u`<p class="panel empty">You have no agents yet.</p>`}
        ${yl(s,l=>l.slot,l=>$(this,dt,jd).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:u`<p class="empty">This exchange does not offer agents yet.</p>`:Xi(4)},jd=function(e){let{slot:s,subaccount:n}=e,[i,l,a]=[jn(e),mt(n.result),ps(e)],d=(f,y,b="")=>u`<div>
        <dt>${f}</dt>
        <dd class=${b}>${y}</dd>
      </div>`;return u`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${i}</h2>
          <small>${a?`Runs until ${Gt(e.expires_at)}`:"Ended"} · got ${Q(n.deposited)}</small>
        </div>
        <div class="actions">${$(this,dt,zd).call(this,e,i)}</div>
      </div>
      <dl class="totals">
        ${d("Result",l.text,l.tone)}
        ${a?d("Cash",Q(n.cash)):d("Returned to you",Q(n.returned))}
        ${d("In shares",Q(n.positions_value))}
        ${a?d("Budget left",Q(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?u`<p>Nobody else bids for ${Oe(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${$(this,dt,Kd).call(this,e)} ${$(this,dt,Gd).call(this,m(this,Kn).get(s))}
      ${this.trouble.slot===s?u`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},zd=function(e,s){let{slot:n}=e,i=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await kl(e,s))},a=async()=>{await $l(n),this.made?.slot===n&&(this.made=void 0)};return ps(e)?u`<button ?disabled=${this.busy===n} @click=${()=>$(this,dt,Ja).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>$(this,dt,Ja).call(this,n,a)}>Stop</button>`:u`<button @click=${i}>Start again</button>`},Kd=function(e){return e.state==="other_broker"?u`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:ps(e)?e.keys.length?"":u`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?u`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},Gd=function(e){return e?e.length?u`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:i,message:l})=>u`<li>
              <small>${us(s)}</small><br />Tried to ${n}. <b>${ab[i]??Jt(l)}</b>
            </li>`)}
      </ul>
    </details>`:u`<small>No refused attempts.</small>`:""},Ja=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${Jt(Ze(n))} Try again.`}),this.busy=0},x([I()],qs.prototype,"made",2),x([I()],qs.prototype,"ended",2),x([I()],qs.prototype,"busy",2),x([I()],qs.prototype,"trouble",2),x([I()],qs.prototype,"outdated",2),qs=x([ee("agents-page")],qs);var Jd=3650,io,oo,xl,El,js=class extends te{constructor(){super(...arguments);this.budget=Ys(As()?.budget??no.budget);this.days=String(no.days);this.waits="";this.trouble="";this.closed=()=>{};S(this,io,!1);S(this,oo,()=>this.querySelector("dialog").close());S(this,xl,()=>{this.remove(),this.closed(m(this,io))});S(this,El,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=Fa(Rt(this.budget),Rt(this.days));await ro(bt(),s,()=>this.waits="The network confirms, as for a deposit"),O(this,io,!0),m(this,oo).call(this)}catch(s){this.trouble=Vt(s)}this.waits=""})}firstUpdated(){Yu(this.querySelector("dialog"))}render(){let[e,s]=[Rt(this.budget),Rt(this.days)],n=bt()?e?!s||s>Jd?`Enter up to ${Jd} days`:"":"Enter an amount":"Open the wallet first",i=(l,a)=>u`<label for="approval-${l}"><b>${a}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:d})=>this[l]=d.value}
        />`;return u`<dialog class="panel" aria-labelledby="approval" @close=${m(this,xl)}>
      <form class="money" @submit=${m(this,El)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${m(this,oo)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${i("budget",`Limit in ${Gi()} a day`)} ${i("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};io=new WeakMap,oo=new WeakMap,xl=new WeakMap,El=new WeakMap,x([I()],js.prototype,"budget",2),x([I()],js.prototype,"days",2),x([I()],js.prototype,"waits",2),x([I()],js.prototype,"trouble",2),js=x([ee("approval-dialog")],js);var lo=()=>new Promise(t=>{let r=new js;r.closed=t,document.body.append(r)});async function Jr(){let t=bt();return!t||t===un||Qt()?.required&&!Fn(t)?lo():(await ro(t,Fa(no.budget,no.days)),!0)}var cb="1000";async function Qa(t){await vd(t),Fn(t)&&(k.session?.account||await hl(t,cb,()=>{}),(await ct()).required&&!As()&&await Jr())}function ub(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return u`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>u`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function db(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?u`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:u`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var ao,Ps,Qd,Rl,Qr,Al,Zd,Gn=class extends te{constructor(){super(...arguments);S(this,Ps);this.waits="";this.isUnsupported=!1;this.trouble="";S(this,ao);S(this,Qr,()=>this.querySelector("dialog")?.close());S(this,Al,e=>{e.target===e.currentTarget&&m(this,Qr).call(this)})}updated(){let e=k.session?.account;e&&e!==m(this,ao)&&ct().catch(()=>{}),O(this,ao,e)}open(){this.trouble="",to()&&import("./passkey-DI4SFKXY.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=gd();return u`<dialog class="panel connect" aria-labelledby="connect" @click=${m(this,Al)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${m(this,Qr)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${to()?$(this,Ps,Qd).call(this):k.status?.passkeys?db():""}
      ${e.map(s=>$(this,Ps,Rl).call(this,s.name,Fn(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!to()))}
      ${k.status?.test_wallet?u`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||to())?ub():""}
    </dialog>`}};ao=new WeakMap,Ps=new WeakSet,Qd=function(){let[e,s]=["Waiting for the passkey\u2026",bd()],n=$(this,Ps,Rl).call(this,"Sign up with a passkey",e,fd,!s),i=$(this,Ps,Rl).call(this,"Log in with your passkey",e,()=>un,s);return u`${s?[i,n]:[n,i]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},Rl=function(e,s,n,i){return u`<button
      class=${i?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>$(this,Ps,Zd).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},Qr=new WeakMap,Al=new WeakMap,Zd=async function(e,s){this.waits=e,this.trouble="";try{await Qa(await s()),m(this,Qr).call(this)}catch(n){this.trouble=Vt(n),this.isUnsupported||=dl(n)==="passkey_unsupported"}this.waits=""},x([I()],Gn.prototype,"waits",2),x([I()],Gn.prototype,"isUnsupported",2),x([I()],Gn.prototype,"trouble",2),Gn=x([ee("connect-dialog")],Gn);var pb=1e4,Xd=new Map,Za,ep;function tp(t){return Za??=k.stream.subscribe("live_prices",void 0,({data:r})=>{for(let e of r)Xd.set(e.series,e);cn()}),clearTimeout(ep),ep=setTimeout(()=>{Za?.(),Za=void 0},pb),Xd.get(t)}var co=1e3,hb=6e4,mb=15e3,Xa=new Map;async function ec(t,r=1){let e=Xa.get(t)??{askedAt:0,waits:!1};Xa.set(t,Object.assign(e,{askedAt:k.stream.now(),waits:!0}));try{return e.series=await kt(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,cn()}}function uo(t){let{series:r,askedAt:e=0,waits:s=!1}=Xa.get(t)??{},n=k.stream.now(),i=r?Math.min(hb,Math.max(co,(n-fb(r,n))/10)):3*co;return!s&&n-e>=i&&ec(t).catch(()=>{}),ed(co-n%co),r}function fb({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(i=>We(k.fresh(i)))?e-10*co:e>=s&&t.markets.some(i=>i.price_to_beat===null)?s:r.find(({results:i})=>i.includes(null))?.ends_at??0}function Zr({series:t},r){let[e,{starts_at:s,ends_at:n}]=[k.stream.now(),t],[i,l]=e<s?["Starts in",s-e]:["Ends in",n-e],a=l>0&&!We(r);return u`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Hr(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    ${a?bb(tp(t.name),r.price_to_beat,s):""}
    <div>
      <dt>${a?i:"Ended"}</dt>
      <dd><span role="timer">${a?zu(l):Wr(n)}</span></dd>
    </div>
  </dl>`}function bb(t,r,e){if(!t)return"";let s=k.stream.now()-t.time,n=Math.max(...[t.value,r??""].map(d=>d.split(".")[1]?.length??0)),i=r&&t.time>=e?Number(t.value)-Number(r):void 0,[l,a]=i?i>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return u`<div>
    <dt>${s<mb?"Price now":`At ${Wr(t.time)}`}</dt>
    <dd class="live ${a}">
      ${Hr(t.value)}
      <small
        >${i===void 0?"\xA0":`${l} ${Hr(Math.abs(i).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function sp({results:t},r){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let e=t.filter(s=>Number(s)===1).length;return t.length>1?[String(e),`${e} of ${t.length} YES`,e?"yes":"no"]:e?["\u25B2",be(r,"yes"),"yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC",be(r,"no"),"no"]}var np=(t,r,e)=>{let s=t.slice(0,r).reverse().map(i=>sp(i,e)),n=`Last results: ${s.map(([,i])=>i).join(", ")||"none yet"}`;return u`<span class="signs" role="img" aria-label=${n}
    >${s.map(([i,,l])=>u`<i class=${l}>${i}</i>`)}</span
  >`},rp=(t,r)=>t.length?u`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(e=>{let[s,n,i]=sp(e,r);return u`<li>
              <a class=${i} href=${Sl(e.slug)}
                ><small>${Wr(e.ends_at)}</small>
                <b
                  >${i&&e.results.length===1?u`<span aria-hidden="true">${s}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var gb=200,Ml=6e4,yb=.1,[ip,tc]=[100,40],po=new Map,sc=[],Nl=Ml;function vb(t){let r=po.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(Ml,e/20);k.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(Nl=Math.min(Nl,s)),po.set(t.id,Object.assign(r,{askedAt:performance.now()})),sc.push(t.id)===1&&setTimeout(op));let n=We(t)?t.result:Es(t),i=n===null?r.prices:[...r.prices,Number(n)];return i.length===1?[...i,...i]:i}async function op(){for(let[s,{askedAt:n}]of po)performance.now()-n>10*Ml&&po.delete(s);let t=Uu(sc.splice(0,gb)),r=Math.ceil(Nl/2e3);Nl=Ml,sc.length&&setTimeout(op);let{data:e}=await kt(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))po.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});cn()}function Pl(t){let r=t.map(vb),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,i]=[(e+s)/2,Math.max(yb,s-e)],l=f=>f.map((y,b)=>[ip*b/(f.length-1),tc*(.5-.9*(y-n)/i)]).map(([y,b],v)=>`${v?"L":"M"}${y.toFixed(1)} ${b.toFixed(1)}`).join(""),[a=[],...d]=r;return u`<svg class="spark" viewBox="0 0 ${ip} ${tc}" preserveAspectRatio="none" aria-hidden="true">
    ${a.length&&!d.length?nl`<path class="area" d="${l(a)}V${tc}H0z"/>`:""}
    ${d.map(f=>nl`<path class="other" d="${l(f)}"/>`)} ${nl`<path d="${l(a)}"/>`}
  </svg>`}var wb=2,$b=6;function lp(t,r){let e=r?t.series?.name:void 0,s=e?uo(e):void 0,n=s?.current??t,i=f=>e?_l(e,f):Sl(n.slug,f),l=al(n.markets).slice(0,wb).map(f=>k.fresh(!e&&k.markets.get(f.id)||f));e||k.learnResults(l);let a=(n.market_count??n.markets.length)-l.length,d=n.markets.length===1?l[0].volume:n.volume;return u`<li class="card">
    <header>
      ${ll(n)}
      <h2><a href=${i()}>${Qi(n)}</a></h2>
    </header>
    ${e&&l[0]?Zr(n,l[0]):""}
    ${n.markets.length===1?kb(l[0],i):Tb(l,i)}
    <footer>
      <span>${qu(d)} traded${a?` \xB7 ${a} more`:""}</span>
      ${e?np(s?.past??[],$b,l[0]):u`<span>${il(n,l,an)}</span>`}
    </footer>
  </li>`}var ap=t=>{let r=Es(t);return r?Vr(r):"\u2013"};function kb(t,r){if(We(t))return u`${Pl([t])}${cp(t,"Result: ")}`;let e=i=>u`<a class="button ${i}" href=${r({side:i})}
      >${be(t,i)} <b class="live">${Yn(t,i)}</b></a
    >`,s=t.up_or_down||t.sides?.length,n=Es(t)?s?`chance of ${be(t,"yes")}`:!t.series&&ul(t)||"chance":"No price yet";return u`<div class="trend">
      <p><b class="live">${ap(t)}</b><small>${n}</small></p>
      ${Pl([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Tb(t,r){let e=(s,n)=>u`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return u`${Pl(t)}
    <ul class="leading">
      ${t.map(s=>u`<li>
            <span>${s.name}</span>
            ${We(s)?cp(s):u`<b class="live">${ap(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function cp(t,r=""){let e=ds(t),s=t.state==="voided"?void 0:cl(t.result);return u`<p class="result ${s??""}">${s?r:""}${e}</p>`}var up=()=>"",dp=()=>"",pp=(t,r,e)=>"",hp={};var Sb={"":"Open",closed:"Awaiting answer",over:"Resolved"},_b={"":"Most traded",closing:"Closing soon",new:"New"},xb=24,Eb=10,Rb=200,Ab=5e3,Mb=6,mn=()=>je("state")||"open",rc=()=>mn()==="open"||mn()==="over"&&!je("search")&&!je("periods"),Xr=({id:t,series:r})=>r&&mn()==="open"?r.name:t;async function nc(t){let r=je("sort")||(mn()==="open"?"volume":"new"),e=new URLSearchParams({state:mn(),sort:r,periods:rc()?"current":"all"});for(let n of["search","category"])je(n)&&e.set(n,je(n));let s={data:[],next_cursor:t};for(let n=0;n<Eb;n++){s.next_cursor&&e.set("cursor",s.next_cursor);let i=await kt(`/v1/cards?${e}&limit=${xb}`,5);if(Object.assign(s,i),i.data.length||!i.next_cursor)break}return s}var ti,ho,Ol,si,ni,Jn,mo,Cs,Xe,mp,fp,ei,ic,bp,gp,Cl=class extends te{constructor(){super(...arguments);S(this,Xe);S(this,ti);S(this,ho);S(this,Ol,0);S(this,si,!1);S(this,ni,"");S(this,Jn,new Fe(async()=>({state:mn(),...await nc(null)})));S(this,mo,new Fe(async()=>(await kt("/v1/categories",30)).data));S(this,Cs,()=>{O(this,si,!1),m(this,Jn).start(),m(this,mo).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",m(this,Cs)),addEventListener("popstate",m(this,Cs)),O(this,ho,setInterval(()=>$(this,Xe,mp).call(this),Ab)),m(this,Cs).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",m(this,Cs)),removeEventListener("popstate",m(this,Cs)),clearInterval(m(this,ho)),clearTimeout(m(this,ti))}render(){Mt();let e=[...(m(this,mo).value??[]).map(({name:i})=>i),je("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(i=>[i,i]))},n=({target:i})=>{clearTimeout(m(this,ti)),O(this,ti,setTimeout(()=>$(this,Xe,ei).call(this,{search:i.value.trim()}),Rb))};return u`<form class="find" role="search" @submit=${i=>i.preventDefault()}>
        <div class="intro">
          ${dd?u`<b class="site-name">${Rs.name}</b>`:""}
          <h1>${Rs.headline||"What will happen?"}</h1>
          <p>
            ${Rs.description||`Buy shares in the answer you believe. Each pays ${Q(1)} if you are right.`}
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
          ${e.length?ut("category","Category",s,je("category"),i=>$(this,Xe,ei).call(this,{category:i})):""}
        </div>
        <div class="selects">
          ${$(this,Xe,ic).call(this,"state","Which events",Sb)}
          ${mn()==="open"?$(this,Xe,ic).call(this,"sort","Order of the events",_b):""}
        </div>
      </form>
      ${dp()}
      ${mn()==="over"&&!je("search")?u`<p class="periods">
              <button class="plain link" @click=${()=>$(this,Xe,ei).call(this,{periods:rc()?"all":""})}>
                ${rc()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${m(this,Jn).show(i=>$(this,Xe,bp).call(this,i,i.state==="open"),8)}`}};ti=new WeakMap,ho=new WeakMap,Ol=new WeakMap,si=new WeakMap,ni=new WeakMap,Jn=new WeakMap,mo=new WeakMap,Cs=new WeakMap,Xe=new WeakSet,mp=async function(){let e=m(this,Jn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++Du(this,Ol)._%Mb)return;let{data:s}=await nc(null).catch(()=>e);if(e!==m(this,Jn).value)return;if(s.length&&!e.data.length)return m(this,Cs).call(this);let n=new Map(s.map(i=>[Xr(i),i]));for(let i of e.data)i.volume=n.get(Xr(i))?.volume??i.volume,n.delete(Xr(i));O(this,si,n.size>0),this.requestUpdate()},fp=async function(e){O(this,ni,"");try{let{data:s,...n}=await nc(e.next_cursor),i=new Set(e.data.map(Xr));e.data.push(...s.filter(l=>!i.has(Xr(l)))),Object.assign(e,n)}catch(s){O(this,ni,Ze(s))}this.requestUpdate()},ei=function(e){let s=new URLSearchParams(location.search);for(let[n,i]of Object.entries(e))i?s.set(n,i):s.delete(n);zn(`/${s.size?`?${s}`:""}`,!0)},ic=function(e,s,n){return u`<select
      aria-label=${s}
      @change=${({target:i})=>$(this,Xe,ei).call(this,{[e]:i.value})}
    >
      ${Object.entries(n).map(([i,l])=>u`<option value=${i} .selected=${i===je(e)}>${l}</option>`)}
    </select>`},bp=function(e,s){return!e.data.length&&!e.next_cursor?$(this,Xe,gp).call(this,s):u`${m(this,si)?u`<p class="news"><button class="main" @click=${m(this,Cs)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${yl(e.data,Xr,n=>lp(n,s))}
      </ul>
      ${e.next_cursor?u`<p class="empty">
              <button @click=${()=>$(this,Xe,fp).call(this,e)}>Show more events</button>
              <small role="alert">${m(this,ni)}</small>
            </p>`:""}`},gp=function(e){let[s,n]=je("search")||je("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return u`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?u`<p><button @click=${()=>$(this,Xe,ei).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},Cl=x([ee("event-list")],Cl);var Nb={category:"Category",source:"Source",source_url:"Address of the source"},Pb={description:"Description",rules:"Rules"},Ll,fn=class extends te{constructor(){super(...arguments);this.kind="event";this.note="";S(this,Ll,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await rn(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(i){this.note=Ze(i)}})}render(){let{kind:e,about:s,market:n}=this,i=e==="event"?s:n;return u`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${ut("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${i.name}</small>
      ${qr(`${e} ${i.id}`,u`<form @submit=${m(this,Ll)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${i.name} /></label>
          ${Object.entries(Pb).map(([l,a])=>u`<label>${a}<textarea name=${l} rows="4" .value=${i[l]}></textarea></label>`)}
          ${Object.entries(Nb).map(([l,a])=>u`<label>${a}<input type="text" name=${l} .value=${i[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};Ll=new WeakMap,x([Ce({attribute:!1})],fn.prototype,"about",2),x([Ce({attribute:!1})],fn.prototype,"market",2),x([I()],fn.prototype,"kind",2),x([I()],fn.prototype,"note",2),fn=x([ee("catalogue-editor")],fn);var Cb="uplot",Ob="u-hz",Lb="u-vt",Db="u-title",Ib="u-wrap",Vb="u-under",Wb="u-over",Hb="u-axis",Xn="u-off",Ub="u-select",Yb="u-cursor-x",Bb="u-cursor-y",Fb="u-cursor-pt",qb="u-legend",jb="u-live",zb="u-inline",Kb="u-series",Gb="u-marker",yp="u-label",Jb="u-value",bo="width",go="height";var vp="bottom",ri="left",oc="right",Tc="#000",wp=Tc+"0",lc="mousemove",$p="mousedown",ac="mouseup",kp="mouseenter",Tp="mouseleave",Sp="dblclick",Qb="resize",Zb="scroll",_p="change",Hl="dppxchange",Sc="--",di=typeof window<"u",hc=di?document:null,oi=di?window:null,Xb=di?navigator:null,ve,Dl;function mc(){let t=devicePixelRatio;ve!=t&&(ve=t,Dl&&bc(_p,Dl,mc),Dl=matchMedia(`(min-resolution: ${ve-.001}dppx) and (max-resolution: ${ve+.001}dppx)`),er(_p,Dl,mc),oi.dispatchEvent(new CustomEvent(Hl)))}function Wt(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function fc(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Le(t,r,e){t.style[r]=e+"px"}function ms(t,r,e,s){let n=hc.createElement(t);return r!=null&&Wt(n,r),e?.insertBefore(n,s),n}function Zt(t,r){return ms("div",t,r)}var xp=new WeakMap;function Os(t,r,e,s,n){let i="translate("+r+"px,"+e+"px)",l=xp.get(t);i!=l&&(t.style.transform=i,xp.set(t,i),r<0||e<0||r>s||e>n?Wt(t,Xn):fc(t,Xn))}var Ep=new WeakMap;function Rp(t,r,e){let s=r+e,n=Ep.get(t);s!=n&&(Ep.set(t,s),t.style.background=r,t.style.borderColor=e)}var Ap=new WeakMap;function Mp(t,r,e,s){let n=r+""+e,i=Ap.get(t);n!=i&&(Ap.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var _c={passive:!0},eg={..._c,capture:!0};function er(t,r,e,s){r.addEventListener(t,e,s?eg:_c)}function bc(t,r,e,s){r.removeEventListener(t,e,_c)}di&&mc();function fs(t,r,e,s){let n;e=e||0,s=s||r.length-1;let i=s<=2147483647;for(;s-e>1;)n=i?e+s>>1:Ht((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function rh(t){return(e,s,n)=>{let i=-1,l=-1;for(let a=s;a<=n;a++)if(t(e[a])){i=a;break}for(let a=n;a>=s;a--)if(t(e[a])){l=a;break}return[i,l]}}var ih=t=>t!=null,oh=t=>t!=null&&t>0,Bl=rh(ih),tg=rh(oh);function sg(t,r,e,s=0,n=!1){let i=n?tg:Bl,l=n?oh:ih;[r,e]=i(t,r,e);let a=t[r],d=t[r];if(r>-1)if(s==1)a=t[r],d=t[e];else if(s==-1)a=t[e],d=t[r];else for(let f=r;f<=e;f++){let y=t[f];l(y)&&(y<a?a=y:y>d&&(d=y))}return[a??xe,d??-xe]}function Fl(t,r,e,s){let n=Cp(t),i=Cp(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?zs:lh,a=n==1?Ht:Xt,d=i==1?Xt:Ht,f=a(l(tt(t))),y=d(l(tt(r))),b=li(e,f),v=li(e,y);return e==10&&(f<0&&(b=Ee(b,-f)),y<0&&(v=Ee(v,-y))),s||e==2?(t=b*n,r=v*i):(t=dh(t,b),r=ql(r,v)),[t,r]}function xc(t,r,e,s){let n=Fl(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var Ec=.1,Np={mode:3,pad:Ec},vo={pad:0,soft:null,mode:0},ng={min:vo,max:vo};function Ul(t,r,e,s){return jl(e)?Pp(t,r,e):(vo.pad=e,vo.soft=s?0:null,vo.mode=s?3:0,Pp(t,r,ng))}function ge(t,r){return t??r}function rg(t,r,e){for(r=ge(r,0),e=ge(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function Pp(t,r,e){let s=e.min,n=e.max,i=ge(s.pad,0),l=ge(n.pad,0),a=ge(s.hard,-xe),d=ge(n.hard,xe),f=ge(s.soft,xe),y=ge(n.soft,-xe),b=ge(s.mode,0),v=ge(n.mode,0),E=r-t,A=zs(E),T=Tt(tt(t),tt(r)),W=zs(T),B=tt(W-A);(E<1e-24||B>10)&&(E=0,(t==0||r==0)&&(E=1e-24,b==2&&f!=xe&&(i=0),v==2&&y!=-xe&&(l=0)));let R=E||T||1e3,U=zs(R),P=li(10,Ht(U)),J=R*(E==0?t==0?.1:1:i),N=Ee(dh(t-J,P/10),24),ie=t>=f&&(b==1||b==3&&N<=f||b==2&&N>=f)?f:xe,X=Tt(a,N<ie&&t>=ie?ie:bs(ie,N)),ae=R*(E==0?r==0?.1:1:l),re=Ee(ql(r+ae,P/10),24),L=r<=y&&(v==1||v==3&&re>=y||v==2&&re<=y)?y:-xe,le=bs(d,re>L&&r<=L?L:Tt(L,re));return X==le&&X==0&&(le=100),[X,le]}var ig=new Intl.NumberFormat(di?Xb.language:"en-US"),Rc=t=>ig.format(t),Ut=Math,Wl=Ut.PI,tt=Ut.abs,Ht=Ut.floor,et=Ut.round,Xt=Ut.ceil,bs=Ut.min,Tt=Ut.max,li=Ut.pow,Cp=Ut.sign,zs=Ut.log10,lh=Ut.log2,og=(t,r=1)=>Ut.sinh(t)*r,cc=(t,r=1)=>Ut.asinh(t/r),xe=1/0;function Op(t){return(zs((t^t>>31)-(t>>31))|0)+1}function gc(t,r,e){return bs(Tt(t,r),e)}function ah(t){return typeof t=="function"}function pe(t){return ah(t)?t:()=>t}var lg=()=>{},ch=t=>t,uh=(t,r)=>r,ag=t=>null,Lp=t=>!0,Dp=(t,r)=>t==r,cg=/\.\d*?(?=9{6,}|0{6,})/gm,tr=t=>{if(hh(t)||gn.has(t))return t;let r=`${t}`,e=r.match(cg);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,i]=r.split("e");return+`${tr(n)}e${i}`}return Ee(t,s)};function Qn(t,r){return tr(Ee(tr(t/r))*r)}function ql(t,r){return tr(Xt(tr(t/r))*r)}function dh(t,r){return tr(Ht(tr(t/r))*r)}function Ee(t,r=0){if(hh(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return et(s)/e}var gn=new Map;function ph(t){return((""+t).split(".")[1]||"").length}function $o(t,r,e,s){let n=[],i=s.map(ph);for(let l=r;l<e;l++){let a=tt(l),d=Ee(li(t,l),a);for(let f=0;f<s.length;f++){let y=t==10?+`${s[f]}e${l}`:s[f]*d,b=(l>=0?0:a)+(l>=i[f]?0:i[f]),v=t==10?y:Ee(y,b);n.push(v),gn.set(v,b)}}return n}var wo={},Ac=[],ai=[null,null],bn=Array.isArray,hh=Number.isInteger,ug=t=>t===void 0;function Ip(t){return typeof t=="string"}function jl(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function dg(t){return t!=null&&typeof t=="object"}var pg=Object.getPrototypeOf(Uint8Array),mh="__proto__";function ci(t,r=jl){let e;if(bn(t)){let s=t.find(n=>n!=null);if(bn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=ci(t[n],r)}else e=t.slice()}else if(t instanceof pg)e=t.slice();else if(r(t)){e={};for(let s in t)s!=mh&&(e[s]=ci(t[s],r))}else e=t;return e}function ze(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=mh&&(jl(t[n])?ze(t[n],ci(s[n])):t[n]=ci(s[n]))}return t}var hg=0,mg=1,fg=2;function bg(t,r,e){for(let s=0,n,i=-1;s<r.length;s++){let l=r[s];if(l>i){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[i=n++]=null}}}function gg(t,r){if(wg(t)){let l=t[0].slice();for(let a=1;a<t.length;a++)l.push(...t[a].slice(1));return $g(l[0])||(l=vg(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let d=t[l][0],f=d.length;for(let y=0;y<f;y++)e.add(d[y])}let s=[Array.from(e).sort((l,a)=>l-a)],n=s[0].length,i=new Map;for(let l=0;l<n;l++)i.set(s[0][l],l);for(let l=0;l<t.length;l++){let a=t[l],d=a[0];for(let f=1;f<a.length;f++){let y=a[f],b=Array(n).fill(void 0),v=r?r[l][f]:mg,E=[];for(let A=0;A<y.length;A++){let T=y[A],W=i.get(d[A]);T===null?v!=hg&&(b[W]=T,v==fg&&E.push(W)):b[W]=T}bg(b,E,n),s.push(b)}}return s}var yg=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function vg(t){let r=t[0],e=r.length,s=Array(e);for(let i=0;i<s.length;i++)s[i]=i;s.sort((i,l)=>r[i]-r[l]);let n=[];for(let i=0;i<t.length;i++){let l=t[i],a=Array(e);for(let d=0;d<e;d++)a[d]=l[s[d]];n.push(a)}return n}function wg(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let i=0;i<e;i++)if(n[i]!=r[i])return!1}}return!0}function $g(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let i=Tt(1,Ht((n-s+1)/r));for(let l=t[s],a=s+i;a<=n;a+=i){let d=t[a];if(d!=null){if(d<=l)return!1;l=d}}return!0}var fh=["January","February","March","April","May","June","July","August","September","October","November","December"],bh=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function gh(t){return t.slice(0,3)}var kg=bh.map(gh),Tg=fh.map(gh),Sg={MMMM:fh,MMM:Tg,WWWW:bh,WWW:kg};function fo(t){return(t<10?"0":"")+t}function _g(t){return(t<10?"00":t<100?"0":"")+t}var xg={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>fo(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>fo(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>fo(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>fo(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>fo(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>_g(t.getMilliseconds())};function Mc(t,r){r=r||Sg;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?xg[n[1]]:n[0]);return i=>{let l="";for(let a=0;a<e.length;a++)l+=typeof e[a]=="string"?e[a]:e[a](i,r);return l}}var Eg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Rg(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Eg?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var yh=t=>t%1==0,Yl=[1,2,2.5,5],Ag=$o(10,-32,0,Yl),vh=$o(10,0,32,Yl),Mg=vh.filter(yh),Zn=Ag.concat(vh),Nc=`
`,wh="{YYYY}",Vp=Nc+wh,$h="{M}/{D}",yo=Nc+$h,Il=yo+"/{YY}",kh="{aa}",Ng="{h}:{mm}",ii=Ng+kh,Wp=Nc+ii,Hp=":{ss}",$e=null;function Th(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,i=n*30,l=n*365,d=(t==1?$o(10,0,3,Yl).filter(yh):$o(10,-3,0,Yl)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,i,i*2,i*3,i*4,i*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),f=[[l,wh,$e,$e,$e,$e,$e,$e,1],[n*28,"{MMM}",Vp,$e,$e,$e,$e,$e,1],[n,$h,Vp,$e,$e,$e,$e,$e,1],[s,"{h}"+kh,Il,$e,yo,$e,$e,$e,1],[e,ii,Il,$e,yo,$e,$e,$e,1],[r,Hp,Il+" "+ii,$e,yo+" "+ii,$e,Wp,$e,1],[t,Hp+".{fff}",Il+" "+ii,$e,yo+" "+ii,$e,Wp,$e,1]];function y(b){return(v,E,A,T,W,B)=>{let R=[],U=W>=l,P=W>=i&&W<l,J=b(A),N=Ee(J*t,3),ie=uc(J.getFullYear(),U?0:J.getMonth(),P||U?1:J.getDate()),X=Ee(ie*t,3);if(P||U){let ae=P?W/i:0,re=U?W/l:0,L=N==X?N:Ee(uc(ie.getFullYear()+re,ie.getMonth()+ae,1)*t,3),le=new Date(et(L/t)),q=le.getFullYear(),se=le.getMonth();for(let G=0;L<=T;G++){let he=uc(q+re*G,se+ae*G,1),K=he-b(Ee(he*t,3));L=Ee((+he+K)*t,3),L<=T&&R.push(L)}}else{let ae=W>=n?n:W,re=Ht(A)-Ht(N),L=X+re+ql(N-X,ae);R.push(L);let le=b(L),q=le.getHours()+le.getMinutes()/e+le.getSeconds()/s,se=W/s,G=v.axes[E]._space,he=B/G;for(;L=Ee(L+W,t==1?0:3),!(L>T);)if(se>1){let K=Ht(Ee(q+se,6))%24,me=b(L).getHours()-K;me>1&&(me=-1),L-=me*s,q=(q+se)%24;let ke=R[R.length-1];Ee((L-ke)/W,3)*he>=.7&&R.push(L)}else R.push(L)}return R}}return[d,f,y]}var[Pg,Cg,Og]=Th(1),[Lg,Dg,Ig]=Th(.001);$o(2,-53,53,[1]);function Up(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function Yp(t,r){return(e,s,n,i,l)=>{let a=r.find(A=>l>=A[0])||r[r.length-1],d,f,y,b,v,E;return s.map(A=>{let T=t(A),W=T.getFullYear(),B=T.getMonth(),R=T.getDate(),U=T.getHours(),P=T.getMinutes(),J=T.getSeconds(),N=W!=d&&a[2]||B!=f&&a[3]||R!=y&&a[4]||U!=b&&a[5]||P!=v&&a[6]||J!=E&&a[7]||a[1];return d=W,f=B,y=R,b=U,v=P,E=J,N(T)})}}function Vg(t,r){let e=Mc(r);return(s,n,i,l,a)=>n.map(d=>e(t(d)))}function uc(t,r,e){return new Date(t,r,e)}function Bp(t,r){return r(t)}var Wg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Fp(t,r){return(e,s,n,i)=>i==null?Sc:r(t(s))}function Hg(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function Ug(t,r){return t.series[r].fill(t,r)}var Yg={show:!0,live:!0,isolate:!1,mount:lg,markers:{show:!0,width:2,stroke:Hg,fill:Ug,dash:"solid"},idx:null,idxs:null,values:[]};function Bg(t,r){let e=t.cursor.points,s=Zt(),n=e.size(t,r);Le(s,bo,n),Le(s,go,n);let i=n/-2;Le(s,"marginLeft",i),Le(s,"marginTop",i);let l=e.width(t,r,n);return l&&Le(s,"borderWidth",l),s}function Fg(t,r){let e=t.series[r].points;return e._fill||e._stroke}function qg(t,r){let e=t.series[r].points;return e._stroke||e._fill}function jg(t,r){return t.series[r].points.size}var dc=[0,0];function zg(t,r,e){return dc[0]=r,dc[1]=e,dc}function Vl(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function pc(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var Kg={show:!0,x:!0,y:!0,lock:!1,move:zg,points:{one:!1,show:Bg,size:jg,width:0,stroke:qg,fill:Fg},bind:{mousedown:Vl,mouseup:Vl,click:Vl,dblclick:Vl,mousemove:pc,mouseleave:pc,mouseenter:pc},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Sh={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Pc=ze({},Sh,{filter:uh}),_h=ze({},Pc,{size:10}),xh=ze({},Sh,{show:!1}),Cc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Eh="bold "+Cc,Rh=1.5,qp={show:!0,scale:"x",stroke:Tc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Eh,side:2,grid:Pc,ticks:_h,border:xh,font:Cc,lineGap:Rh,rotate:0},Gg="Value",Jg="Time",jp={show:!0,scale:"x",auto:!1,sorted:1,min:xe,max:-xe,idxs:[]};function Qg(t,r,e,s,n){return r.map(i=>i==null?"":Rc(i))}function Zg(t,r,e,s,n,i,l){let a=[],d=gn.get(n)||0;e=l?e:Ee(ql(e,n),d);for(let f=e;f<=s;f=Ee(f+n,d))a.push(Object.is(f,-0)?0:f);return a}function yc(t,r,e,s,n,i,l){let a=[],d=t.scales[t.axes[r].scale].log,f=d==10?zs:lh,y=Ht(f(e));n=li(d,y),d==10&&(n=Zn[fs(n,Zn)]);let b=e,v=n*d;d==10&&(v=Zn[fs(v,Zn)]);do a.push(b),b=b+n,d==10&&!gn.has(b)&&(b=Ee(b,gn.get(n))),b>=v&&(n=b,v=n*d,d==10&&(v=Zn[fs(v,Zn)]));while(b<=s);return a}function Xg(t,r,e,s,n,i,l){let d=t.scales[t.axes[r].scale].asinh,f=s>d?yc(t,r,Tt(d,e),s,n):[d],y=s>=0&&e<=0?[0]:[];return(e<-d?yc(t,r,Tt(d,-s),-e,n):[d]).reverse().map(v=>-v).concat(y,f)}var Ah=/./,ey=/[12357]/,ty=/[125]/,zp=/1/,vc=(t,r,e,s)=>t.map((n,i)=>r==4&&n==0||i%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function sy(t,r,e,s,n){let i=t.axes[e],l=i.scale,a=t.scales[l],d=t.valToPos,f=i._space,y=d(10,l),b=d(9,l)-y>=f?Ah:d(7,l)-y>=f?ey:d(5,l)-y>=f?ty:zp;if(b==zp){let v=tt(d(1,l)-y);if(v<f)return vc(r.slice().reverse(),a.distr,b,Xt(f/v)).reverse()}return vc(r,a.distr,b,1)}function ny(t,r,e,s,n){let i=t.axes[e],l=i.scale,a=i._space,d=t.valToPos,f=tt(d(1,l)-d(2,l));return f<a?vc(r.slice().reverse(),3,Ah,Xt(a/f)).reverse():r}function ry(t,r,e,s){return s==null?Sc:r==null?"":Rc(r)}var Kp={show:!0,scale:"y",stroke:Tc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Eh,side:3,grid:Pc,ticks:_h,border:xh,font:Cc,lineGap:Rh,rotate:0};function iy(t,r){let e=3+(t||1)*2;return Ee(e*r,3)}function oy(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],i=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),a=tt(l-i),d=t.series[r],f=a/(d.points.space*ve);return s[1]-s[0]<=f}var Gp={scale:null,auto:!0,sorted:0,min:xe,max:-xe},Mh=(t,r,e,s,n)=>n,Jp={show:!0,auto:!0,sorted:0,gaps:Mh,alpha:1,facets:[ze({},Gp,{scale:"x"}),ze({},Gp,{scale:"y"})]},Qp={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Mh,alpha:1,points:{show:oy,filter:null},values:null,min:xe,max:-xe,idxs:[],path:null,clip:null};function ly(t,r,e,s,n){return e/10}var Nh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},ay=ze({},Nh,{time:!1,ori:1}),Zp={};function Ph(t,r){let e=Zp[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,i,l,a,d,f){for(let y=0;y<e.plots.length;y++)e.plots[y]!=n&&e.plots[y].pub(s,n,i,l,a,d,f)}},t!=null&&(Zp[t]=e)),e}var ui=1,wc=2;function sr(t,r,e){let s=t.mode,n=t.series[r],i=s==2?t._data[r]:t._data,l=t.scales,a=t.bbox,d=i[0],f=s==2?i[1]:i[r],y=s==2?l[n.facets[0].scale]:l[t.series[0].scale],b=s==2?l[n.facets[1].scale]:l[n.scale],v=a.left,E=a.top,A=a.width,T=a.height,W=t.valToPosH,B=t.valToPosV;return y.ori==0?e(n,d,f,y,b,W,B,v,E,A,T,Kl,pi,Jl,Oh,Dh):e(n,d,f,y,b,B,W,E,v,T,A,Gl,hi,Dc,Lh,Ih)}function Oc(t,r){let e=0,s=0,n=ge(t.bands,Ac);for(let i=0;i<n.length;i++){let l=n[i];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function cy(t,r,e,s,n){let i=t.mode,l=t.series[r],a=i==2?l.facets[1].scale:l.scale,d=t.scales[a];return n==-1?d.min:n==1?d.max:d.distr==3?d.dir==1?d.min:d.max:0}function Ks(t,r,e,s,n,i){return sr(t,r,(l,a,d,f,y,b,v,E,A,T,W)=>{let B=l.pxRound,R=f.dir*(f.ori==0?1:-1),U=f.ori==0?pi:hi,P,J;R==1?(P=e,J=s):(P=s,J=e);let N=B(b(a[P],f,T,E)),ie=B(v(d[P],y,W,A)),X=B(b(a[J],f,T,E)),ae=B(v(i==1?y.max:y.min,y,W,A)),re=new Path2D(n);return U(re,X,ae),U(re,N,ae),U(re,N,ie),re})}function zl(t,r,e,s,n,i){let l=null;if(t.length>0){l=new Path2D;let a=r==0?Jl:Dc,d=e;for(let b=0;b<t.length;b++){let v=t[b];if(v[1]>v[0]){let E=v[0]-d;E>0&&a(l,d,s,E,s+i),d=v[1]}}let f=e+n-d,y=10;f>0&&a(l,d,s-y/2,f,s+i+y)}return l}function uy(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function Lc(t,r,e,s,n,i,l){let a=[],d=t.length;for(let f=n==1?e:s;f>=e&&f<=s;f+=n)if(r[f]===null){let b=f,v=f;if(n==1)for(;++f<=s&&r[f]===null;)v=f;else for(;--f>=e&&r[f]===null;)v=f;let E=i(t[b]),A=v==b?E:i(t[v]),T=b-n;E=l<=0&&T>=0&&T<d?i(t[T]):E;let B=v+n;A=l>=0&&B>=0&&B<d?i(t[B]):A,A>=E&&a.push([E,A])}return a}function Xp(t){return t==0?ch:t==1?et:r=>Qn(r,t)}function Ch(t){let r=t==0?Kl:Gl,e=t==0?(n,i,l,a,d,f)=>{n.arcTo(i,l,a,d,f)}:(n,i,l,a,d,f)=>{n.arcTo(l,i,d,a,f)},s=t==0?(n,i,l,a,d)=>{n.rect(i,l,a,d)}:(n,i,l,a,d)=>{n.rect(l,i,d,a)};return(n,i,l,a,d,f=0,y=0)=>{f==0&&y==0?s(n,i,l,a,d):(f=bs(f,a/2,d/2),y=bs(y,a/2,d/2),r(n,i+f,l),e(n,i+a,l,i+a,l+d,f),e(n,i+a,l+d,i,l+d,y),e(n,i,l+d,i,l,y),e(n,i,l,i+a,l,f),n.closePath())}}var Kl=(t,r,e)=>{t.moveTo(r,e)},Gl=(t,r,e)=>{t.moveTo(e,r)},pi=(t,r,e)=>{t.lineTo(r,e)},hi=(t,r,e)=>{t.lineTo(e,r)},Jl=Ch(0),Dc=Ch(1),Oh=(t,r,e,s,n,i)=>{t.arc(r,e,s,n,i)},Lh=(t,r,e,s,n,i)=>{t.arc(e,r,s,n,i)},Dh=(t,r,e,s,n,i,l)=>{t.bezierCurveTo(r,e,s,n,i,l)},Ih=(t,r,e,s,n,i,l)=>{t.bezierCurveTo(e,r,n,s,l,i)};function Vh(t){return(r,e,s,n,i)=>sr(r,e,(l,a,d,f,y,b,v,E,A,T,W)=>{let{pxRound:B,points:R}=l,U,P;f.ori==0?(U=Kl,P=Oh):(U=Gl,P=Lh);let J=Ee(R.width*ve,3),N=(R.size-R.width)/2*ve,ie=Ee(N*2,3),X=new Path2D,ae=new Path2D,{left:re,top:L,width:le,height:q}=r.bbox;Jl(ae,re-ie,L-ie,le+ie*2,q+ie*2);let se=G=>{if(d[G]!=null){let he=B(b(a[G],f,T,E)),K=B(v(d[G],y,W,A));U(X,he+N,K),P(X,he,K,N,0,Wl*2)}};if(i)i.forEach(se);else for(let G=s;G<=n;G++)se(G);return{stroke:J>0?X:null,fill:X,clip:ae,flags:ui|wc}})}function Wh(t){return(r,e,s,n,i,l)=>{s!=n&&(i!=s&&l!=s&&t(r,e,s),i!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var dy=Wh(pi),py=Wh(hi);function Hh(t){let r=ge(t?.alignGaps,0);return(e,s,n,i)=>sr(e,s,(l,a,d,f,y,b,v,E,A,T,W)=>{[n,i]=Bl(d,n,i);let B=l.pxRound,R=q=>B(b(q,f,T,E)),U=q=>B(v(q,y,W,A)),P,J;f.ori==0?(P=pi,J=dy):(P=hi,J=py);let N=f.dir*(f.ori==0?1:-1),ie={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ui},X=ie.stroke,ae=!1;if(i-n>=T*4){let q=j=>e.posToVal(j,f.key,!0),se=null,G=null,he,K,_t,De=R(a[N==1?n:i]),me=R(a[n]),ke=R(a[i]),ce=q(N==1?me+1:ke-1);for(let j=N==1?n:i;j>=n&&j<=i;j+=N){let Ge=a[j],Ie=(N==1?Ge<ce:Ge>ce)?De:R(Ge),we=d[j];Ie==De?we!=null?(K=we,se==null?(P(X,Ie,U(K)),he=se=G=K):K<se?se=K:K>G&&(G=K)):we===null&&(ae=!0):(se!=null&&J(X,De,U(se),U(G),U(he),U(K)),we!=null?(K=we,P(X,Ie,U(K)),se=G=he=K):(se=G=null,we===null&&(ae=!0)),De=Ie,ce=q(De+N))}se!=null&&se!=G&&_t!=De&&J(X,De,U(se),U(G),U(he),U(K))}else for(let q=N==1?n:i;q>=n&&q<=i;q+=N){let se=d[q];se===null?ae=!0:se!=null&&P(X,R(a[q]),U(se))}let[L,le]=Oc(e,s);if(l.fill!=null||L!=0){let q=ie.fill=new Path2D(X),se=l.fillTo(e,s,l.min,l.max,L),G=U(se),he=R(a[n]),K=R(a[i]);N==-1&&([K,he]=[he,K]),P(q,K,G),P(q,he,G)}if(!l.spanGaps){let q=[];ae&&q.push(...Lc(a,d,n,i,N,R,r)),ie.gaps=q=l.gaps(e,s,n,i,q),ie.clip=zl(q,f.ori,E,A,T,W)}return le!=0&&(ie.band=le==2?[Ks(e,s,n,i,X,-1),Ks(e,s,n,i,X,1)]:Ks(e,s,n,i,X,le)),ie})}function hy(t){let r=ge(t.align,1),e=ge(t.ascDesc,!1),s=ge(t.alignGaps,0),n=ge(t.extend,!1);return(i,l,a,d)=>sr(i,l,(f,y,b,v,E,A,T,W,B,R,U)=>{[a,d]=Bl(b,a,d);let P=f.pxRound,{left:J,width:N}=i.bbox,ie=me=>P(A(me,v,R,W)),X=me=>P(T(me,E,U,B)),ae=v.ori==0?pi:hi,re={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ui},L=re.stroke,le=v.dir*(v.ori==0?1:-1),q=X(b[le==1?a:d]),se=ie(y[le==1?a:d]),G=se,he=se;n&&r==-1&&(he=J,ae(L,he,q)),ae(L,se,q);for(let me=le==1?a:d;me>=a&&me<=d;me+=le){let ke=b[me];if(ke==null)continue;let ce=ie(y[me]),j=X(ke);r==1?ae(L,ce,q):ae(L,G,j),ae(L,ce,j),q=j,G=ce}let K=G;n&&r==1&&(K=J+N,ae(L,K,q));let[_t,De]=Oc(i,l);if(f.fill!=null||_t!=0){let me=re.fill=new Path2D(L),ke=f.fillTo(i,l,f.min,f.max,_t),ce=X(ke);ae(me,K,ce),ae(me,he,ce)}if(!f.spanGaps){let me=[];me.push(...Lc(y,b,a,d,le,ie,s));let ke=f.width*ve/2,ce=e||r==1?ke:-ke,j=e||r==-1?-ke:ke;me.forEach(Ge=>{Ge[0]+=ce,Ge[1]+=j}),re.gaps=me=f.gaps(i,l,a,d,me),re.clip=zl(me,v.ori,W,B,R,U)}return De!=0&&(re.band=De==2?[Ks(i,l,a,d,L,-1),Ks(i,l,a,d,L,1)]:Ks(i,l,a,d,L,De)),re})}function eh(t,r,e,s,n,i,l=xe){if(t.length>1){let a=null;for(let d=0,f=1/0;d<t.length;d++)if(r[d]!==void 0){if(a!=null){let y=tt(t[d]-t[a]);y<f&&(f=y,l=tt(e(t[d],s,n,i)-e(t[a],s,n,i)))}a=d}}return l}function my(t){t=t||wo;let r=ge(t.size,[.6,xe,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let i=pe(n),l=1-r[0],a=ge(r[1],xe),d=ge(r[2],1),f=ge(t.disp,wo),y=ge(t.each,E=>{}),{fill:b,stroke:v}=f;return(E,A,T,W)=>sr(E,A,(B,R,U,P,J,N,ie,X,ae,re,L)=>{let le=B.pxRound,q=e,se=s*ve,G=a*ve,he=d*ve,K,_t;P.ori==0?[K,_t]=i(E,A):[_t,K]=i(E,A);let De=P.dir*(P.ori==0?1:-1),me=P.ori==0?Jl:Dc,ke=P.ori==0?y:(H,Re,Je,$r,Nn,$s,Pn)=>{y(H,Re,Je,Nn,$r,Pn,$s)},ce=ge(E.bands,Ac).find(H=>H.series[0]==A),j=ce!=null?ce.dir:0,Ge=B.fillTo(E,A,B.min,B.max,j),gt=le(ie(Ge,J,L,ae)),Ie,we,ns,Ct=re,He=le(B.width*ve),ws=!1,Vs=null,Yt=null,Zs=null,yr=null;b!=null&&(He==0||v!=null)&&(ws=!0,Vs=b.values(E,A,T,W),Yt=new Map,new Set(Vs).forEach(H=>{H!=null&&Yt.set(H,new Path2D)}),He>0&&(Zs=v.values(E,A,T,W),yr=new Map,new Set(Zs).forEach(H=>{H!=null&&yr.set(H,new Path2D)})));let{x0:vr,size:Hi}=f;if(vr!=null&&Hi!=null){q=1,R=vr.values(E,A,T,W),vr.unit==2&&(R=R.map(Je=>E.posToVal(X+Je*re,P.key,!0)));let H=Hi.values(E,A,T,W);Hi.unit==2?we=H[0]*re:we=N(H[0],P,re,X)-N(0,P,re,X),Ct=eh(R,U,N,P,re,X,Ct),ns=Ct-we+se}else Ct=eh(R,U,N,P,re,X,Ct),ns=Ct*l+se,we=Ct-ns;ns<1&&(ns=0),He>=we/2&&(He=0),ns<5&&(le=ch);let zo=ns>0,An=Ct-ns-(zo?He:0);we=le(gc(An,he,G)),Ie=(q==0?we/2:q==De?0:we)-q*De*((q==0?se/2:0)+(zo?He/2:0));let yt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},wr=ws?null:new Path2D,Ws=null;if(ce!=null)Ws=E.data[ce.series[1]];else{let{y0:H,y1:Re}=f;H!=null&&Re!=null&&(U=Re.values(E,A,T,W),Ws=H.values(E,A,T,W))}let Mn=K*we,oe=_t*we;for(let H=De==1?T:W;H>=T&&H<=W;H+=De){let Re=U[H];if(Re==null)continue;if(Ws!=null){let xt=Ws[H]??0;if(Re-xt==0)continue;gt=ie(xt,J,L,ae)}let Je=P.distr!=2||f!=null?R[H]:H,$r=N(Je,P,re,X),Nn=ie(ge(Re,Ge),J,L,ae),$s=le($r-Ie),Pn=le(Tt(Nn,gt)),Ot=le(bs(Nn,gt)),Bt=Pn-Ot;if(Re!=null){let xt=Re<0?oe:Mn,rs=Re<0?Mn:oe;ws?(He>0&&Zs[H]!=null&&me(yr.get(Zs[H]),$s,Ot+Ht(He/2),we,Tt(0,Bt-He),xt,rs),Vs[H]!=null&&me(Yt.get(Vs[H]),$s,Ot+Ht(He/2),we,Tt(0,Bt-He),xt,rs)):me(wr,$s,Ot+Ht(He/2),we,Tt(0,Bt-He),xt,rs),ke(E,A,H,$s-He/2,Ot,we+He,Bt)}}return He>0?yt.stroke=ws?yr:wr:ws||(yt._fill=B.width==0?B._fill:B._stroke??B._fill,yt.width=0),yt.fill=ws?Yt:wr,yt})}function fy(t,r){let e=ge(r?.alignGaps,0);return(s,n,i,l)=>sr(s,n,(a,d,f,y,b,v,E,A,T,W,B)=>{[i,l]=Bl(f,i,l);let R=a.pxRound,U=K=>R(v(K,y,W,A)),P=K=>R(E(K,b,B,T)),J,N,ie;y.ori==0?(J=Kl,ie=pi,N=Dh):(J=Gl,ie=hi,N=Ih);let X=y.dir*(y.ori==0?1:-1),ae=U(d[X==1?i:l]),re=ae,L=[],le=[];for(let K=X==1?i:l;K>=i&&K<=l;K+=X)if(f[K]!=null){let De=d[K],me=U(De);L.push(re=me),le.push(P(f[K]))}let q={stroke:t(L,le,J,ie,N,R),fill:null,clip:null,band:null,gaps:null,flags:ui},se=q.stroke,[G,he]=Oc(s,n);if(a.fill!=null||G!=0){let K=q.fill=new Path2D(se),_t=a.fillTo(s,n,a.min,a.max,G),De=P(_t);ie(K,re,De),ie(K,ae,De)}if(!a.spanGaps){let K=[];K.push(...Lc(d,f,i,l,X,U,e)),q.gaps=K=a.gaps(s,n,i,l,K),q.clip=zl(K,y.ori,A,T,W,B)}return he!=0&&(q.band=he==2?[Ks(s,n,i,l,se,-1),Ks(s,n,i,l,se,1)]:Ks(s,n,i,l,se,he)),q})}function by(t){return fy(gy,t)}function gy(t,r,e,s,n,i){let l=t.length;if(l<2)return null;let a=new Path2D;if(e(a,t[0],r[0]),l==2)s(a,t[1],r[1]);else{let d=Array(l),f=Array(l-1),y=Array(l-1),b=Array(l-1);for(let v=0;v<l-1;v++)y[v]=r[v+1]-r[v],b[v]=t[v+1]-t[v],f[v]=y[v]/b[v];d[0]=f[0];for(let v=1;v<l-1;v++)f[v]===0||f[v-1]===0||f[v-1]>0!=f[v]>0?d[v]=0:(d[v]=3*(b[v-1]+b[v])/((2*b[v]+b[v-1])/f[v-1]+(b[v]+2*b[v-1])/f[v]),isFinite(d[v])||(d[v]=0));d[l-1]=f[l-2];for(let v=0;v<l-1;v++)n(a,t[v]+b[v]/3,r[v]+d[v]*b[v]/3,t[v+1]-b[v]/3,r[v+1]-d[v+1]*b[v]/3,t[v+1],r[v+1])}return a}var $c=new Set;function th(){for(let t of $c)t.syncRect(!0)}di&&(er(Qb,oi,th),er(Zb,oi,th,!0),er(Hl,oi,()=>{st.pxRatio=ve}));var yy=Hh(),vy=Vh();function sh(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((i,l)=>kc(i,l,r,e))}function wy(t,r){return t.map((e,s)=>s==0?{}:ze({},r,e))}function kc(t,r,e,s){return ze({},r==0?e:s,t)}function Uh(t,r,e){return r==null?ai:[r,e]}var $y=Uh;function ky(t,r,e){return r==null?ai:Ul(r,e,Ec,!0)}function Yh(t,r,e,s){return r==null?ai:Fl(r,e,t.scales[s].log,!1)}var Ty=Yh;function Bh(t,r,e,s){return r==null?ai:xc(r,e,t.scales[s].log,!1)}var Sy=Bh;function _y(t,r,e,s,n){let i=Tt(Op(t),Op(r)),l=r-t,a=fs(n/s*l,e);do{let d=e[a],f=s*d/l;if(f>=n&&i+(d<5?gn.get(d):0)<=17)return[d,f]}while(++a<e.length);return[0,0]}function nh(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=et((e=+n)*ve))+"px"),[t,r,e]}function xy(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=Ee(r[2]*ve,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function st(t,r,e){let s={mode:ge(t.mode,1)},n=s.mode;function i(o,c,p,h){let g=c.valToPct(o);return h+p*(c.dir==-1?1-g:g)}function l(o,c,p,h){let g=c.valToPct(o);return h+p*(c.dir==-1?g:1-g)}function a(o,c,p,h){return c.ori==0?i(o,c,p,h):l(o,c,p,h)}s.valToPosH=i,s.valToPosV=l;let d=!1;s.status=0;let f=s.root=Zt(Cb);if(t.id!=null&&(f.id=t.id),Wt(f,t.class),t.title){let o=Zt(Db,f);o.textContent=t.title}let y=ms("canvas"),b=s.ctx=y.getContext("2d"),v=Zt(Ib,f);er("click",v,o=>{o.target===A&&(Me!=Pr||Ve!=Cr)&&ht.click(s,o)},!0);let E=s.under=Zt(Vb,v);v.appendChild(y);let A=s.over=Zt(Wb,v);t=ci(t);let T=+ge(t.pxAlign,1),W=Xp(T);(t.plugins||[]).forEach(o=>{o.opts&&(t=o.opts(s,t)||t)});let B=t.ms||.001,R=s.series=n==1?sh(t.series||[],jp,Qp,!1):wy(t.series||[null],Jp),U=s.axes=sh(t.axes||[],qp,Kp,!0),P=s.scales={},J=s.bands=t.bands||[];J.forEach(o=>{o.fill=pe(o.fill||null),o.dir=ge(o.dir,-1)});let N=n==2?R[1].facets[0].scale:R[0].scale,ie={axes:Cf,series:Rf},X=(t.drawOrder||["axes","series"]).map(o=>ie[o]);function ae(o){let c=o.distr==3?p=>zs(p>0?p:o.clamp(s,p,o.min,o.max,o.key)):o.distr==4?p=>cc(p,o.asinh):o.distr==100?p=>o.fwd(p):p=>p;return p=>{let h=c(p),{_min:g,_max:w}=o,_=w-g;return(h-g)/_}}function re(o){let c=P[o];if(c==null){let p=(t.scales||wo)[o]||wo;if(p.from!=null){re(p.from);let h=ze({},P[p.from],p,{key:o});h.valToPct=ae(h),P[o]=h}else{c=P[o]=ze({},o==N?Nh:ay,p),c.key=o;let h=c.time,g=c.range,w=bn(g);if((o!=N||n==2&&!h)&&(w&&(g[0]==null||g[1]==null)&&(g={min:g[0]==null?Np:{mode:1,hard:g[0],soft:g[0]},max:g[1]==null?Np:{mode:1,hard:g[1],soft:g[1]}},w=!1),!w&&jl(g))){let _=g;g=(M,C,D)=>C==null?ai:Ul(C,D,_)}c.range=pe(g||(h?$y:o==N?c.distr==3?Ty:c.distr==4?Sy:Uh:c.distr==3?Yh:c.distr==4?Bh:ky)),c.auto=pe(w?!1:c.auto),c.clamp=pe(c.clamp||ly),c._min=c._max=null,c.valToPct=ae(c)}}}re("x"),re("y"),n==1&&R.forEach(o=>{re(o.scale)}),U.forEach(o=>{re(o.scale)});for(let o in t.scales)re(o);let L=P[N],le=L.distr,q,se;L.ori==0?(Wt(f,Ob),q=i,se=l):(Wt(f,Lb),q=l,se=i);let G={};for(let o in P){let c=P[o];(c.min!=null||c.max!=null)&&(G[o]={min:c.min,max:c.max},c.min=c.max=null)}let he=t.tzDate||(o=>new Date(et(o/B))),K=t.fmtDate||Mc,_t=B==1?Og(he):Ig(he),De=Yp(he,Up(B==1?Cg:Dg,K)),me=Fp(he,Bp(Wg,K)),ke=[],ce=s.legend=ze({},Yg,t.legend),j=s.cursor=ze({},Kg,{drag:{y:n==2}},t.cursor),Ge=ce.show,gt=j.show,Ie=ce.markers;ce.idxs=ke,Ie.width=pe(Ie.width),Ie.dash=pe(Ie.dash),Ie.stroke=pe(Ie.stroke),Ie.fill=pe(Ie.fill);let we,ns,Ct,He=[],ws=[],Vs,Yt=!1,Zs={};if(ce.live){let o=R[1]?R[1].values:null;Yt=o!=null,Vs=Yt?o(s,1,0):{_:0};for(let c in Vs)Zs[c]=Sc}if(Ge)if(we=ms("table",qb,f),Ct=ms("tbody",null,we),ce.mount(s,we),Yt){ns=ms("thead",null,we,Ct);let o=ms("tr",null,ns);ms("th",null,o);for(var yr in Vs)ms("th",yp,o).textContent=yr}else Wt(we,zb),ce.live&&Wt(we,jb);let vr={show:!0},Hi={show:!1};function zo(o,c){if(c==0&&(Yt||!ce.live||n==2))return ai;let p=[],h=ms("tr",Kb,Ct,Ct.childNodes[c]);Wt(h,o.class),o.show||Wt(h,Xn);let g=ms("th",null,h);if(Ie.show){let M=Zt(Gb,g);if(c>0){let C=Ie.width(s,c);C&&(M.style.border=C+"px "+Ie.dash(s,c)+" "+Ie.stroke(s,c)),M.style.background=Ie.fill(s,c)}}let w=Zt(yp,g);o.label instanceof HTMLElement?w.appendChild(o.label):w.textContent=o.label,c>0&&(Ie.show||(w.style.color=o.width>0?Ie.stroke(s,c):Ie.fill(s,c)),yt("click",g,M=>{if(j._lock)return;On(M);let C=R.indexOf(o);if((M.ctrlKey||M.metaKey)!=ce.isolate){let D=R.some((V,Y)=>Y>0&&Y!=C&&V.show);R.forEach((V,Y)=>{Y>0&&Ts(Y,D?Y==C?vr:Hi:vr,!0,qe.setSeries)})}else Ts(C,{show:!o.show},!0,qe.setSeries)},!1),Tr&&yt(kp,g,M=>{j._lock||(On(M),Ts(R.indexOf(o),Lr,!0,qe.setSeries))},!1));for(var _ in Vs){let M=ms("td",Jb,h);M.textContent="--",p.push(M)}return[h,p]}let An=new Map;function yt(o,c,p,h=!0){let g=An.get(c)||{},w=j.bind[o](s,c,p,h);w&&(er(o,c,g[o]=w),An.set(c,g))}function wr(o,c,p){let h=An.get(c)||{};for(let g in h)(o==null||g==o)&&(bc(g,c,h[g]),delete h[g]);o==null&&An.delete(c)}let Ws=0,Mn=0,oe=0,H=0,Re=0,Je=0,$r=Re,Nn=Je,$s=oe,Pn=H,Ot=0,Bt=0,xt=0,rs=0;s.bbox={};let fa=!1,Ko=!1,kr=!1,Cn=!1,Go=!1,Ft=!1;function ba(o,c,p){(p||o!=s.width||c!=s.height)&&ou(o,c),Rr(!1),kr=!0,Ko=!0,Ar()}function ou(o,c){s.width=Ws=oe=o,s.height=Mn=H=c,Re=Je=0,$f(),kf();let p=s.bbox;Ot=p.left=Qn(Re*ve,.5),Bt=p.top=Qn(Je*ve,.5),xt=p.width=Qn(oe*ve,.5),rs=p.height=Qn(H*ve,.5)}let yf=3;function vf(){let o=!1,c=0;for(;!o;){c++;let p=Nf(c),h=Pf(c);o=c==yf||p&&h,o||(ou(s.width,s.height),Ko=!0)}}function wf({width:o,height:c}){ba(o,c)}s.setSize=wf;function $f(){let o=!1,c=!1,p=!1,h=!1;U.forEach((g,w)=>{if(g.show&&g._show){let{side:_,_size:M}=g,C=_%2,D=g.label!=null?g.labelSize:0,V=M+D;V>0&&(C?(oe-=V,_==3?(Re+=V,h=!0):p=!0):(H-=V,_==0?(Je+=V,o=!0):c=!0))}}),Ln[0]=o,Ln[1]=p,Ln[2]=c,Ln[3]=h,oe-=Xs[1]+Xs[3],Re+=Xs[3],H-=Xs[2]+Xs[0],Je+=Xs[0]}function kf(){let o=Re+oe,c=Je+H,p=Re,h=Je;function g(w,_){switch(w){case 1:return o+=_,o-_;case 2:return c+=_,c-_;case 3:return p-=_,p+_;case 0:return h-=_,h+_}}U.forEach((w,_)=>{if(w.show&&w._show){let M=w.side;w._pos=g(M,w._size),w.label!=null&&(w._lpos=g(M,w.labelSize))}})}if(j.dataIdx==null){let o=j.hover,c=o.skip=new Set(o.skip??[]);c.add(void 0);let p=o.prox=pe(o.prox),h=o.bias??=0;j.dataIdx=(g,w,_,M)=>{if(w==0)return _;let C=_,D=p(g,w,_,M)??xe,V=D>=0&&D<xe,Y=L.ori==0?oe:H,ne=j.left,ye=r[0],fe=r[w];if(c.has(fe[_])){C=null;let ue=null,Z=null,z;if(h==0||h==-1)for(z=_;ue==null&&z-- >0;)c.has(fe[z])||(ue=z);if(h==0||h==1)for(z=_;Z==null&&z++<fe.length;)c.has(fe[z])||(Z=z);if(ue!=null||Z!=null)if(V){let Pe=ue==null?-1/0:q(ye[ue],L,Y,0),Ue=Z==null?1/0:q(ye[Z],L,Y,0),at=ne-Pe,Te=Ue-ne;at<=Te?at<=D&&(C=ue):Te<=D&&(C=Z)}else C=Z==null?ue:ue==null?Z:_-ue<=Z-_?ue:Z}else V&&tt(ne-q(ye[_],L,Y,0))>D&&(C=null);return C}}let On=o=>{j.event=o};j.idxs=ke,j._lock=!1;let ft=j.points;ft.show=pe(ft.show),ft.size=pe(ft.size),ft.stroke=pe(ft.stroke),ft.width=pe(ft.width),ft.fill=pe(ft.fill);let ks=s.focus=ze({},t.focus||{alpha:.3},j.focus),Tr=ks.prox>=0,Sr=Tr&&ft.one,qt=[],_r=[],xr=[];function lu(o,c){let p=ft.show(s,c);if(p instanceof HTMLElement)return Wt(p,Fb),Wt(p,o.class),Os(p,-10,-10,oe,H),A.insertBefore(p,qt[c]),p}function au(o,c){if(n==1||c>0){let p=n==1&&P[o.scale].time,h=o.value;o.value=p?Ip(h)?Fp(he,Bp(h,K)):h||me:h||ry,o.label=o.label||(p?Jg:Gg)}if(Sr||c>0){o.width=o.width==null?1:o.width,o.paths=o.paths||yy||ag,o.fillTo=pe(o.fillTo||cy),o.pxAlign=+ge(o.pxAlign,T),o.pxRound=Xp(o.pxAlign),o.stroke=pe(o.stroke||null),o.fill=pe(o.fill||null),o._stroke=o._fill=o._paths=o._focus=null;let p=iy(Tt(1,o.width),1),h=o.points=ze({},{size:p,width:Tt(1,p*.2),stroke:o.stroke,space:p*2,paths:vy,_stroke:null,_fill:null},o.points);h.show=pe(h.show),h.filter=pe(h.filter),h.fill=pe(h.fill),h.stroke=pe(h.stroke),h.paths=pe(h.paths),h.pxAlign=o.pxAlign}if(Ge){let p=zo(o,c);He.splice(c,0,p[0]),ws.splice(c,0,p[1]),ce.values.push(null)}if(gt){ke.splice(c,0,null);let p=null;Sr?c==0&&(p=lu(o,c)):c>0&&(p=lu(o,c)),qt.splice(c,0,p),_r.splice(c,0,0),xr.splice(c,0,0)}lt("addSeries",c)}function Tf(o,c){c=c??R.length,o=n==1?kc(o,c,jp,Qp):kc(o,c,{},Jp),R.splice(c,0,o),au(R[c],c)}s.addSeries=Tf;function Sf(o){if(R.splice(o,1),Ge){ce.values.splice(o,1),ws.splice(o,1);let c=He.splice(o,1)[0];wr(null,c.firstChild),c.remove()}gt&&(ke.splice(o,1),qt.splice(o,1)[0].remove(),_r.splice(o,1),xr.splice(o,1)),lt("delSeries",o)}s.delSeries=Sf;let Ln=[!1,!1,!1,!1];function _f(o,c){if(o._show=o.show,o.show){let p=o.side%2,h=P[o.scale];h==null&&(o.scale=p?R[1].scale:N,h=P[o.scale]);let g=h.time;o.size=pe(o.size),o.space=pe(o.space),o.rotate=pe(o.rotate),bn(o.incrs)&&o.incrs.forEach(_=>{!gn.has(_)&&gn.set(_,ph(_))}),o.incrs=pe(o.incrs||(h.distr==2?Mg:g?B==1?Pg:Lg:Zn)),o.splits=pe(o.splits||(g&&h.distr==1?_t:h.distr==3?yc:h.distr==4?Xg:Zg)),o.stroke=pe(o.stroke),o.grid.stroke=pe(o.grid.stroke),o.ticks.stroke=pe(o.ticks.stroke),o.border.stroke=pe(o.border.stroke);let w=o.values;o.values=bn(w)&&!bn(w[0])?pe(w):g?bn(w)?Yp(he,Up(w,K)):Ip(w)?Vg(he,w):w||De:w||Qg,o.filter=pe(o.filter||(h.distr>=3&&h.log==10?sy:h.distr==3&&h.log==2?ny:uh)),o.font=nh(o.font),o.labelFont=nh(o.labelFont),o._size=o.size(s,null,c,0),o._space=o._rotate=o._incrs=o._found=o._splits=o._values=null,o._size>0&&(Ln[c]=!0,o._el=Zt(Hb,v))}}function Ui(o,c,p,h){let[g,w,_,M]=p,C=c%2,D=0;return C==0&&(M||w)&&(D=c==0&&!g||c==2&&!_?et(qp.size/3):0),C==1&&(g||_)&&(D=c==1&&!w||c==3&&!M?et(Kp.size/2):0),D}let cu=s.padding=(t.padding||[Ui,Ui,Ui,Ui]).map(o=>pe(ge(o,Ui))),Xs=s._padding=cu.map((o,c)=>o(s,c,Ln,0)),pt,nt=null,rt=null,Jo=n==1?R[0].idxs:null,is=null,Yi=!1;function uu(o,c){if(r=o??[],s.data=s._data=r,n==2){pt=0;for(let p=1;p<R.length;p++)pt+=r[p][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),is=r[0],pt=is.length;let p=r;if(le==2){p=r.slice();let h=p[0]=Array(pt);for(let g=0;g<pt;g++)h[g]=g}s._data=r=p}if(Rr(!0),lt("setData"),le==2&&(kr=!0),c!==!1){let p=L;p.auto(s,Yi)?ga():tn(N,p.min,p.max),Cn=Cn||j.left>=0,Ft=!0,Ar()}}s.setData=uu;function ga(){Yi=!0;let o,c;n==1&&(pt>0?(nt=Jo[0]=0,rt=Jo[1]=pt-1,o=r[0][nt],c=r[0][rt],le==2?(o=nt,c=rt):o==c&&(le==3?[o,c]=Fl(o,o,L.log,!1):le==4?[o,c]=xc(o,o,L.log,!1):L.time?c=o+et(86400/B):[o,c]=Ul(o,c,Ec,!0))):(nt=Jo[0]=o=null,rt=Jo[1]=c=null)),tn(N,o,c)}let Qo,Er,ya,va,wa,$a,ka,Ta,Sa,Et;function du(o,c,p,h,g,w){o??=wp,p??=Ac,h??="butt",g??=wp,w??="round",o!=Qo&&(b.strokeStyle=Qo=o),g!=Er&&(b.fillStyle=Er=g),c!=ya&&(b.lineWidth=ya=c),w!=wa&&(b.lineJoin=wa=w),h!=$a&&(b.lineCap=$a=h),p!=va&&b.setLineDash(va=p)}function pu(o,c,p,h){c!=Er&&(b.fillStyle=Er=c),o!=ka&&(b.font=ka=o),p!=Ta&&(b.textAlign=Ta=p),h!=Sa&&(b.textBaseline=Sa=h)}function _a(o,c,p,h,g=0){if(h.length>0&&o.auto(s,Yi)&&(c==null||c.min==null)){let w=ge(nt,0),_=ge(rt,h.length-1),M=p.min==null?sg(h,w,_,g,o.distr==3):[p.min,p.max];o.min=bs(o.min,p.min=M[0]),o.max=Tt(o.max,p.max=M[1])}}let hu={min:null,max:null};function xf(){for(let h in P){let g=P[h];G[h]==null&&(g.min==null||G[N]!=null&&g.auto(s,Yi))&&(G[h]=hu)}for(let h in P){let g=P[h];G[h]==null&&g.from!=null&&G[g.from]!=null&&(G[h]=hu)}G[N]!=null&&Rr(!0);let o={};for(let h in G){let g=G[h];if(g!=null){let w=o[h]=ci(P[h],dg);if(g.min!=null)ze(w,g);else if(h!=N||n==2)if(pt==0&&w.from==null){let _=w.range(s,null,null,h);w.min=_[0],w.max=_[1]}else w.min=xe,w.max=-xe}}if(pt>0){R.forEach((h,g)=>{if(n==1){let w=h.scale,_=G[w];if(_==null)return;let M=o[w];if(g==0){let C=M.range(s,M.min,M.max,w);M.min=C[0],M.max=C[1],nt=fs(M.min,r[0]),rt=fs(M.max,r[0]),rt-nt>1&&(r[0][nt]<M.min&&nt++,r[0][rt]>M.max&&rt--),h.min=is[nt],h.max=is[rt]}else h.show&&h.auto&&_a(M,_,h,r[g],h.sorted);h.idxs[0]=nt,h.idxs[1]=rt}else if(g>0&&h.show&&h.auto){let[w,_]=h.facets,M=w.scale,C=_.scale,[D,V]=r[g],Y=o[M],ne=o[C];Y!=null&&_a(Y,G[M],w,D,w.sorted),ne!=null&&_a(ne,G[C],_,V,_.sorted),h.min=_.min,h.max=_.max}});for(let h in o){let g=o[h],w=G[h];if(g.from==null&&(w==null||w.min==null)){let _=g.range(s,g.min==xe?null:g.min,g.max==-xe?null:g.max,h);g.min=_[0],g.max=_[1]}}}for(let h in o){let g=o[h];if(g.from!=null){let w=o[g.from];if(w.min==null)g.min=g.max=null;else{let _=g.range(s,w.min,w.max,h);g.min=_[0],g.max=_[1]}}}let c={},p=!1;for(let h in o){let g=o[h],w=P[h];if(w.min!=g.min||w.max!=g.max){w.min=g.min,w.max=g.max;let _=w.distr;w._min=_==3?zs(w.min):_==4?cc(w.min,w.asinh):_==100?w.fwd(w.min):w.min,w._max=_==3?zs(w.max):_==4?cc(w.max,w.asinh):_==100?w.fwd(w.max):w.max,c[h]=p=!0}}if(p){R.forEach((h,g)=>{n==2?g>0&&c.y&&(h._paths=null):c[h.scale]&&(h._paths=null)});for(let h in c)kr=!0,lt("setScale",h);gt&&j.left>=0&&(Cn=Ft=!0)}for(let h in G)G[h]=null}function Ef(o){let c=gc(nt-1,0,pt-1),p=gc(rt+1,0,pt-1);for(;o[c]==null&&c>0;)c--;for(;o[p]==null&&p<pt-1;)p++;return[c,p]}function Rf(){if(pt>0){let o=R.some(c=>c._focus)&&Et!=ks.alpha;o&&(b.globalAlpha=Et=ks.alpha),R.forEach((c,p)=>{if(p>0&&c.show&&(mu(p,!1),mu(p,!0),c._paths==null)){let h=Et;Et!=c.alpha&&(b.globalAlpha=Et=c.alpha);let g=n==2?[0,r[p][0].length-1]:Ef(r[p]);c._paths=c.paths(s,p,g[0],g[1]),Et!=h&&(b.globalAlpha=Et=h)}}),R.forEach((c,p)=>{if(p>0&&c.show){let h=Et;Et!=c.alpha&&(b.globalAlpha=Et=c.alpha),c._paths!=null&&fu(p,!1);{let g=c._paths!=null?c._paths.gaps:null,w=c.points.show(s,p,nt,rt,g),_=c.points.filter(s,p,w,g);(w||_)&&(c.points._paths=c.points.paths(s,p,nt,rt,_),fu(p,!0))}Et!=h&&(b.globalAlpha=Et=h),lt("drawSeries",p)}}),o&&(b.globalAlpha=Et=1)}}function mu(o,c){let p=c?R[o].points:R[o];p._stroke=p.stroke(s,o),p._fill=p.fill(s,o)}function fu(o,c){let p=c?R[o].points:R[o],{stroke:h,fill:g,clip:w,flags:_,_stroke:M=p._stroke,_fill:C=p._fill,_width:D=p.width}=p._paths;D=Ee(D*ve,3);let V=null,Y=D%2/2;c&&C==null&&(C=D>0?"#fff":M);let ne=p.pxAlign==1&&Y>0;if(ne&&b.translate(Y,Y),!c){let ye=Ot-D/2,fe=Bt-D/2,ue=xt+D,Z=rs+D;V=new Path2D,V.rect(ye,fe,ue,Z)}c?xa(M,D,p.dash,p.cap,C,h,g,_,w):Af(o,M,D,p.dash,p.cap,C,h,g,_,V,w),ne&&b.translate(-Y,-Y)}function Af(o,c,p,h,g,w,_,M,C,D,V){let Y=!1;C!=0&&J.forEach((ne,ye)=>{if(ne.series[0]==o){let fe=R[ne.series[1]],ue=r[ne.series[1]],Z=(fe._paths||wo).band;bn(Z)&&(Z=ne.dir==1?Z[0]:Z[1]);let z,Pe=null;fe.show&&Z&&rg(ue,nt,rt)?(Pe=ne.fill(s,ye)||w,z=fe._paths.clip):Z=null,xa(c,p,h,g,Pe,_,M,C,D,V,z,Z),Y=!0}}),Y||xa(c,p,h,g,w,_,M,C,D,V)}let bu=ui|wc;function xa(o,c,p,h,g,w,_,M,C,D,V,Y){du(o,c,p,h,g),(C||D||Y)&&(b.save(),C&&b.clip(C),D&&b.clip(D)),Y?(M&bu)==bu?(b.clip(Y),V&&b.clip(V),Xo(g,_),Zo(o,w,c)):M&wc?(Xo(g,_),b.clip(Y),Zo(o,w,c)):M&ui&&(b.save(),b.clip(Y),V&&b.clip(V),Xo(g,_),b.restore(),Zo(o,w,c)):(Xo(g,_),Zo(o,w,c)),(C||D||Y)&&b.restore()}function Zo(o,c,p){p>0&&(c instanceof Map?c.forEach((h,g)=>{b.strokeStyle=Qo=g,b.stroke(h)}):c!=null&&o&&b.stroke(c))}function Xo(o,c){c instanceof Map?c.forEach((p,h)=>{b.fillStyle=Er=h,b.fill(p)}):c!=null&&o&&b.fill(c)}function Mf(o,c,p,h){let g=U[o],w;if(h<=0)w=[0,0];else{let _=g._space=g.space(s,o,c,p,h),M=g._incrs=g.incrs(s,o,c,p,h,_);w=_y(c,p,M,h,_)}return g._found=w}function Ea(o,c,p,h,g,w,_,M,C,D){let V=_%2/2;T==1&&b.translate(V,V),du(M,_,C,D,M),b.beginPath();let Y,ne,ye,fe,ue=g+(h==0||h==3?-w:w);p==0?(ne=g,fe=ue):(Y=g,ye=ue);for(let Z=0;Z<o.length;Z++)c[Z]!=null&&(p==0?Y=ye=o[Z]:ne=fe=o[Z],b.moveTo(Y,ne),b.lineTo(ye,fe));b.stroke(),T==1&&b.translate(-V,-V)}function Nf(o){let c=!0;return U.forEach((p,h)=>{if(!p.show)return;let g=P[p.scale];if(g.min==null){p._show&&(c=!1,p._show=!1,Rr(!1));return}else p._show||(c=!1,p._show=!0,Rr(!1));let w=p.side,_=w%2,{min:M,max:C}=g,[D,V]=Mf(h,M,C,_==0?oe:H);if(V==0)return;let Y=g.distr==2,ne=p._splits=p.splits(s,h,M,C,D,V,Y),ye=g.distr==2?ne.map(z=>is[z]):ne,fe=g.distr==2?is[ne[1]]-is[ne[0]]:D,ue=p._values=p.values(s,p.filter(s,ye,h,V,fe),h,V,fe);p._rotate=w==2?p.rotate(s,ue,h,V):0;let Z=p._size;p._size=Xt(p.size(s,ue,h,o)),Z!=null&&p._size!=Z&&(c=!1)}),c}function Pf(o){let c=!0;return cu.forEach((p,h)=>{let g=p(s,h,Ln,o);g!=Xs[h]&&(c=!1),Xs[h]=g}),c}function Cf(){for(let o=0;o<U.length;o++){let c=U[o];if(!c.show||!c._show)continue;let p=c.side,h=p%2,g,w,_=c.stroke(s,o),M=p==0||p==3?-1:1,[C,D]=c._found;if(c.label!=null){let wt=c.labelGap*M,It=et((c._lpos+wt)*ve);pu(c.labelFont[0],_,"center",p==2?"top":vp),b.save(),h==1?(g=w=0,b.translate(It,et(Bt+rs/2)),b.rotate((p==3?-Wl:Wl)/2)):(g=et(Ot+xt/2),w=It);let Vn=ah(c.label)?c.label(s,o,C,D):c.label;b.fillText(Vn,g,w),b.restore()}if(D==0)continue;let V=P[c.scale],Y=h==0?xt:rs,ne=h==0?Ot:Bt,ye=c._splits,fe=V.distr==2?ye.map(wt=>is[wt]):ye,ue=V.distr==2?is[ye[1]]-is[ye[0]]:C,Z=c.ticks,z=c.border,Pe=Z.show?Z.size:0,Ue=et(Pe*ve),at=et((c.alignTo==2?c._size-Pe-c.gap:c.gap)*ve),Te=c._rotate*-Wl/180,Ye=W(c._pos*ve),Lt=(Ue+at)*M,vt=Ye+Lt;w=h==0?vt:0,g=h==1?vt:0;let jt=c.font[0],os=c.align==1?ri:c.align==2?oc:Te>0?ri:Te<0?oc:h==0?"center":p==3?oc:ri,_s=Te||h==1?"middle":p==2?"top":vp;pu(jt,_,os,_s);let Dt=c.font[1]*c.lineGap,zt=ye.map(wt=>W(a(wt,V,Y,ne))),ls=c._values;for(let wt=0;wt<ls.length;wt++){let It=ls[wt];if(It!=null){h==0?g=zt[wt]:w=zt[wt],It=""+It;let Vn=It.indexOf(`
`)==-1?[It]:It.split(/\n/gm);for(let $t=0;$t<Vn.length;$t++){let Lu=Vn[$t];Te?(b.save(),b.translate(g,w+$t*Dt),b.rotate(Te),b.fillText(Lu,0,0),b.restore()):b.fillText(Lu,g,w+$t*Dt)}}}Z.show&&Ea(zt,Z.filter(s,fe,o,D,ue),h,p,Ye,Ue,Ee(Z.width*ve,3),Z.stroke(s,o),Z.dash,Z.cap);let xs=c.grid;xs.show&&Ea(zt,xs.filter(s,fe,o,D,ue),h,h==0?2:1,h==0?Bt:Ot,h==0?rs:xt,Ee(xs.width*ve,3),xs.stroke(s,o),xs.dash,xs.cap),z.show&&Ea([Ye],[1],h==0?1:0,h==0?1:2,h==1?Bt:Ot,h==1?rs:xt,Ee(z.width*ve,3),z.stroke(s,o),z.dash,z.cap)}lt("drawAxes")}function Rr(o){R.forEach((c,p)=>{p>0&&(c._paths=null,o&&(n==1?(c.min=null,c.max=null):c.facets.forEach(h=>{h.min=null,h.max=null})))})}let el=!1,Ra=!1,Bi=[];function Of(){Ra=!1;for(let o=0;o<Bi.length;o++)lt(...Bi[o]);Bi.length=0}function Ar(){el||(yg(gu),el=!0)}function Lf(o,c=!1){el=!0,Ra=c,o(s),gu(),c&&Bi.length>0&&queueMicrotask(Of)}s.batch=Lf;function gu(){if(fa&&(xf(),fa=!1),kr&&(vf(),kr=!1),Ko){if(Le(E,ri,Re),Le(E,"top",Je),Le(E,bo,oe),Le(E,go,H),Le(A,ri,Re),Le(A,"top",Je),Le(A,bo,oe),Le(A,go,H),Le(v,bo,Ws),Le(v,go,Mn),y.width=et(Ws*ve),y.height=et(Mn*ve),U.forEach(({_el:o,_show:c,_size:p,_pos:h,side:g})=>{if(o!=null)if(c){let w=g===3||g===0?p:0,_=g%2==1;Le(o,_?"left":"top",h-w),Le(o,_?"width":"height",p),Le(o,_?"top":"left",_?Je:Re),Le(o,_?"height":"width",_?H:oe),fc(o,Xn)}else Wt(o,Xn)}),Qo=Er=ya=wa=$a=ka=Ta=Sa=va=null,Et=1,ji(!0),Re!=$r||Je!=Nn||oe!=$s||H!=Pn){Rr(!1);let o=oe/$s,c=H/Pn;if(gt&&!Cn&&j.left>=0){j.left*=o,j.top*=c,Mr&&Os(Mr,et(j.left),0,oe,H),Nr&&Os(Nr,0,et(j.top),oe,H);for(let p=0;p<qt.length;p++){let h=qt[p];h!=null&&(_r[p]*=o,xr[p]*=c,Os(h,Xt(_r[p]),Xt(xr[p]),oe,H))}}if(Ne.show&&!Go&&Ne.left>=0&&Ne.width>0){Ne.left*=o,Ne.width*=o,Ne.top*=c,Ne.height*=c;for(let p in Oa)Le(Or,p,Ne[p])}$r=Re,Nn=Je,$s=oe,Pn=H}lt("setSize"),Ko=!1}Ws>0&&Mn>0&&(b.clearRect(0,0,y.width,y.height),lt("drawClear"),X.forEach(o=>o()),lt("draw")),Ne.show&&Go&&(tl(Ne),Go=!1),gt&&Cn&&(In(null,!0,!1),Cn=!1),ce.show&&ce.live&&Ft&&(Pa(),Ft=!1),d||(d=!0,s.status=1,lt("ready")),Yi=!1,el=!1}s.redraw=(o,c)=>{kr=c||!1,o!==!1?tn(N,L.min,L.max):Ar()};function Aa(o,c){let p=P[o];if(p.from==null){if(pt==0){let h=p.range(s,c.min,c.max,o);c.min=h[0],c.max=h[1]}if(c.min>c.max){let h=c.min;c.min=c.max,c.max=h}if(pt>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)return;o==N&&p.distr==2&&pt>0&&(c.min=fs(c.min,r[0]),c.max=fs(c.max,r[0]),c.min==c.max&&c.max++),G[o]=c,fa=!0,Ar()}}s.setScale=Aa;let Ma,Na,Mr,Nr,yu,vu,Pr,Cr,wu,$u,Me,Ve,en=!1,ht=j.drag,it=ht.x,ot=ht.y;gt&&(j.x&&(Ma=Zt(Yb,A)),j.y&&(Na=Zt(Bb,A)),L.ori==0?(Mr=Ma,Nr=Na):(Mr=Na,Nr=Ma),Me=j.left,Ve=j.top);let Ne=s.select=ze({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),Or=Ne.show?Zt(Ub,Ne.over?A:E):null;function tl(o,c){if(Ne.show){for(let p in o)Ne[p]=o[p],p in Oa&&Le(Or,p,o[p]);c!==!1&&lt("setSelect")}}s.setSelect=tl;function Df(o){if(R[o].show)Ge&&fc(He[o],Xn);else if(Ge&&Wt(He[o],Xn),gt){let p=Sr?qt[0]:qt[o];p!=null&&Os(p,-10,-10,oe,H)}}function tn(o,c,p){Aa(o,{min:c,max:p})}function Ts(o,c,p,h){c.focus!=null&&Uf(o),c.show!=null&&R.forEach((g,w)=>{w>0&&(o==w||o==null)&&(g.show=c.show,Df(w),n==2?(tn(g.facets[0].scale,null,null),tn(g.facets[1].scale,null,null)):tn(g.scale,null,null),Ar())}),p!==!1&&lt("setSeries",o,c),h&&zi("setSeries",s,o,c)}s.setSeries=Ts;function If(o,c){ze(J[o],c)}function Vf(o,c){o.fill=pe(o.fill||null),o.dir=ge(o.dir,-1),c=c??J.length,J.splice(c,0,o)}function Wf(o){o==null?J.length=0:J.splice(o,1)}s.addBand=Vf,s.setBand=If,s.delBand=Wf;function Hf(o,c){R[o].alpha=c,gt&&qt[o]!=null&&(qt[o].style.opacity=c),Ge&&He[o]&&(He[o].style.opacity=c)}let Hs,sn,Dn,Lr={focus:!0};function Uf(o){if(o!=Dn){let c=o==null,p=ks.alpha!=1;R.forEach((h,g)=>{if(n==1||g>0){let w=c||g==0||g==o;h._focus=c?null:w,p&&Hf(g,w?1:ks.alpha)}}),Dn=o,p&&Ar()}}Ge&&Tr&&yt(Tp,we,o=>{j._lock||(On(o),Dn!=null&&Ts(null,Lr,!0,qe.setSeries))});function Ss(o,c,p){let h=P[c];p&&(o=o/ve-(h.ori==1?Je:Re));let g=oe;h.ori==1&&(g=H,o=g-o),h.dir==-1&&(o=g-o);let w=h._min,_=h._max,M=o/g,C=w+(_-w)*M,D=h.distr;return D==3?li(10,C):D==4?og(C,h.asinh):D==100?h.bwd(C):C}function Yf(o,c){let p=Ss(o,N,c);return fs(p,r[0],nt,rt)}s.valToIdx=o=>fs(o,r[0]),s.posToIdx=Yf,s.posToVal=Ss,s.valToPos=(o,c,p)=>P[c].ori==0?i(o,P[c],p?xt:oe,p?Ot:0):l(o,P[c],p?rs:H,p?Bt:0),s.setCursor=(o,c,p)=>{Me=o.left,Ve=o.top,In(null,c,p)};function ku(o,c){Le(Or,ri,Ne.left=o),Le(Or,bo,Ne.width=c)}function Tu(o,c){Le(Or,"top",Ne.top=o),Le(Or,go,Ne.height=c)}let Fi=L.ori==0?ku:Tu,qi=L.ori==1?ku:Tu;function Bf(){if(Ge&&ce.live)for(let o=n==2?1:0;o<R.length;o++){if(o==0&&Yt)continue;let c=ce.values[o],p=0;for(let h in c)ws[o][p++].firstChild.nodeValue=c[h]}}function Pa(o,c){if(o!=null&&(o.idxs?o.idxs.forEach((p,h)=>{ke[h]=p}):ug(o.idx)||ke.fill(o.idx),ce.idx=ke[0]),Ge&&ce.live){for(let p=0;p<R.length;p++)(p>0||n==1&&!Yt)&&Ff(p,ke[p]);Bf()}Ft=!1,c!==!1&&lt("setLegend")}s.setLegend=Pa;function Ff(o,c){let p=R[o],h=o==0&&le==2?is:r[o],g;Yt?g=p.values(s,o,c)??Zs:(g=p.value(s,c==null?null:h[c],o,c),g=g==null?Zs:{_:g}),ce.values[o]=g}function In(o,c,p){wu=Me,$u=Ve,[Me,Ve]=j.move(s,Me,Ve),j.left=Me,j.top=Ve,gt&&(Mr&&Os(Mr,et(Me),0,oe,H),Nr&&Os(Nr,0,et(Ve),oe,H));let h,g=nt>rt;Hs=xe,sn=null;let w=L.ori==0?oe:H,_=L.ori==1?oe:H;if(Me<0||pt==0||g){h=j.idx=null;for(let M=0;M<R.length;M++){let C=qt[M];C!=null&&Os(C,-10,-10,oe,H)}Tr&&Ts(null,Lr,!0,o==null&&qe.setSeries),ce.live&&(ke.fill(h),Ft=!0)}else{let M,C,D;n==1&&(M=L.ori==0?Me:Ve,C=Ss(M,N),h=j.idx=fs(C,r[0],nt,rt),D=q(r[0][h],L,w,0));let V=-10,Y=-10,ne=0,ye=0,fe=!0,ue="",Z="";for(let z=n==2?1:0;z<R.length;z++){let Pe=R[z],Ue=ke[z],at=Ue==null?null:n==1?r[z][Ue]:r[z][1][Ue],Te=j.dataIdx(s,z,h,C),Ye=Te==null?null:n==1?r[z][Te]:r[z][1][Te];if(Ft=Ft||Ye!=at||Te!=Ue,ke[z]=Te,z>0&&Pe.show){let Lt=Te==null?-10:Te==h?D:q(n==1?r[0][Te]:r[z][0][Te],L,w,0),vt=Ye==null?-10:se(Ye,n==1?P[Pe.scale]:P[Pe.facets[1].scale],_,0);if(Tr&&Ye!=null){let jt=L.ori==1?Me:Ve,os=tt(ks.dist(s,z,Te,vt,jt));if(os<Hs){let _s=ks.bias;if(_s!=0){let Dt=Ss(jt,Pe.scale),zt=Ye>=0?1:-1,ls=Dt>=0?1:-1;ls==zt&&(ls==1?_s==1?Ye>=Dt:Ye<=Dt:_s==1?Ye<=Dt:Ye>=Dt)&&(Hs=os,sn=z)}else Hs=os,sn=z}}if(Ft||Sr){let jt,os;L.ori==0?(jt=Lt,os=vt):(jt=vt,os=Lt);let _s,Dt,zt,ls,xs,wt,It=!0,Vn=ft.bbox;if(Vn!=null){It=!1;let $t=Vn(s,z);zt=$t.left,ls=$t.top,_s=$t.width,Dt=$t.height}else zt=jt,ls=os,_s=Dt=ft.size(s,z);if(wt=ft.fill(s,z),xs=ft.stroke(s,z),Sr)z==sn&&Hs<=ks.prox&&(V=zt,Y=ls,ne=_s,ye=Dt,fe=It,ue=wt,Z=xs);else{let $t=qt[z];$t!=null&&(_r[z]=zt,xr[z]=ls,Mp($t,_s,Dt,It),Rp($t,wt,xs),Os($t,Xt(zt),Xt(ls),oe,H))}}}}if(Sr){let z=ks.prox,Pe=Dn==null?Hs<=z:Hs>z||sn!=Dn;if(Ft||Pe){let Ue=qt[0];Ue!=null&&(_r[0]=V,xr[0]=Y,Mp(Ue,ne,ye,fe),Rp(Ue,ue,Z),Os(Ue,Xt(V),Xt(Y),oe,H))}}}if(Ne.show&&en)if(o!=null){let[M,C]=qe.scales,[D,V]=qe.match,[Y,ne]=o.cursor.sync.scales,ye=o.cursor.drag;if(it=ye._x,ot=ye._y,it||ot){let{left:fe,top:ue,width:Z,height:z}=o.select,Pe=o.scales[Y].ori,Ue=o.posToVal,at,Te,Ye,Lt,vt,jt=M!=null&&D(M,Y),os=C!=null&&V(C,ne);jt&&it?(Pe==0?(at=fe,Te=Z):(at=ue,Te=z),Ye=P[M],Lt=q(Ue(at,Y),Ye,w,0),vt=q(Ue(at+Te,Y),Ye,w,0),Fi(bs(Lt,vt),tt(vt-Lt))):Fi(0,w),os&&ot?(Pe==1?(at=fe,Te=Z):(at=ue,Te=z),Ye=P[C],Lt=se(Ue(at,ne),Ye,_,0),vt=se(Ue(at+Te,ne),Ye,_,0),qi(bs(Lt,vt),tt(vt-Lt))):qi(0,_)}else La()}else{let M=tt(wu-yu),C=tt($u-vu);if(L.ori==1){let ne=M;M=C,C=ne}it=ht.x&&M>=ht.dist,ot=ht.y&&C>=ht.dist;let D=ht.uni;D!=null?it&&ot&&(it=M>=D,ot=C>=D,!it&&!ot&&(C>M?ot=!0:it=!0)):ht.x&&ht.y&&(it||ot)&&(it=ot=!0);let V,Y;it&&(L.ori==0?(V=Pr,Y=Me):(V=Cr,Y=Ve),Fi(bs(V,Y),tt(Y-V)),ot||qi(0,_)),ot&&(L.ori==1?(V=Pr,Y=Me):(V=Cr,Y=Ve),qi(bs(V,Y),tt(Y-V)),it||Fi(0,w)),!it&&!ot&&(Fi(0,0),qi(0,0))}if(ht._x=it,ht._y=ot,o==null){if(p){if(Ou!=null){let[M,C]=qe.scales;qe.values[0]=M!=null?Ss(L.ori==0?Me:Ve,M):null,qe.values[1]=C!=null?Ss(L.ori==1?Me:Ve,C):null}zi(lc,s,Me,Ve,oe,H,h)}if(Tr){let M=p&&qe.setSeries,C=ks.prox;Dn==null?Hs<=C&&Ts(sn,Lr,!0,M):Hs>C?Ts(null,Lr,!0,M):sn!=Dn&&Ts(sn,Lr,!0,M)}}Ft&&(ce.idx=h,Pa()),c!==!1&&lt("setCursor")}let nn=null;Object.defineProperty(s,"rect",{get(){return nn==null&&ji(!1),nn}});function ji(o=!1){o?nn=null:(nn=A.getBoundingClientRect(),lt("syncRect",nn))}function Su(o,c,p,h,g,w,_){j._lock||en&&o!=null&&o.movementX==0&&o.movementY==0||(Ca(o,c,p,h,g,w,_,!1,o!=null),o!=null?In(null,!0,!0):In(c,!0,!1))}function Ca(o,c,p,h,g,w,_,M,C){if(nn==null&&ji(!1),On(o),o!=null)p=o.clientX-nn.left,h=o.clientY-nn.top;else{if(p<0||h<0){Me=-10,Ve=-10;return}let[D,V]=qe.scales,Y=c.cursor.sync,[ne,ye]=Y.values,[fe,ue]=Y.scales,[Z,z]=qe.match,Pe=c.axes[0].side%2==1,Ue=L.ori==0?oe:H,at=L.ori==1?oe:H,Te=Pe?w:g,Ye=Pe?g:w,Lt=Pe?h:p,vt=Pe?p:h;if(fe!=null?p=Z(D,fe)?a(ne,P[D],Ue,0):-10:p=Ue*(Lt/Te),ue!=null?h=z(V,ue)?a(ye,P[V],at,0):-10:h=at*(vt/Ye),L.ori==1){let jt=p;p=h,h=jt}}C&&(c==null||c.cursor.event.type==lc)&&((p<=1||p>=oe-1)&&(p=Qn(p,oe)),(h<=1||h>=H-1)&&(h=Qn(h,H))),M?(yu=p,vu=h,[Pr,Cr]=j.move(s,p,h)):(Me=p,Ve=h)}let Oa={width:0,height:0,left:0,top:0};function La(){tl(Oa,!1)}let _u,xu,Eu,Ru;function Au(o,c,p,h,g,w,_){en=!0,it=ot=ht._x=ht._y=!1,Ca(o,c,p,h,g,w,_,!0,!1),o!=null&&(yt(ac,hc,Mu,!1),zi($p,s,Pr,Cr,oe,H,null));let{left:M,top:C,width:D,height:V}=Ne;_u=M,xu=C,Eu=D,Ru=V}function Mu(o,c,p,h,g,w,_){en=ht._x=ht._y=!1,Ca(o,c,p,h,g,w,_,!1,!0);let{left:M,top:C,width:D,height:V}=Ne,Y=D>0||V>0,ne=_u!=M||xu!=C||Eu!=D||Ru!=V;if(Y&&ne&&tl(Ne),ht.setScale&&Y&&ne){let ye=M,fe=D,ue=C,Z=V;if(L.ori==1&&(ye=C,fe=V,ue=M,Z=D),it&&tn(N,Ss(ye,N),Ss(ye+fe,N)),ot)for(let z in P){let Pe=P[z];z!=N&&Pe.from==null&&Pe.min!=xe&&tn(z,Ss(ue+Z,z),Ss(ue,z))}La()}else j.lock&&(j._lock=!j._lock,In(c,!0,o!=null));o!=null&&(wr(ac,hc),zi(ac,s,Me,Ve,oe,H,null))}function qf(o,c,p,h,g,w,_){if(j._lock)return;On(o);let M=en;if(en){let C=!0,D=!0,V=10,Y,ne;L.ori==0?(Y=it,ne=ot):(Y=ot,ne=it),Y&&ne&&(C=Me<=V||Me>=oe-V,D=Ve<=V||Ve>=H-V),Y&&C&&(Me=Me<Pr?0:oe),ne&&D&&(Ve=Ve<Cr?0:H),In(null,!0,!0),en=!1}Me=-10,Ve=-10,ke.fill(null),In(null,!0,!0),M&&(en=M)}function Nu(o,c,p,h,g,w,_){j._lock||(On(o),ga(),La(),o!=null&&zi(Sp,s,Me,Ve,oe,H,null))}function Pu(){U.forEach(xy),ba(s.width,s.height,!0)}er(Hl,oi,Pu);let Dr={};Dr.mousedown=Au,Dr.mousemove=Su,Dr.mouseup=Mu,Dr.dblclick=Nu,Dr.setSeries=(o,c,p,h)=>{let g=qe.match[2];p=g(s,c,p),p!=-1&&Ts(p,h,!0,!1)},gt&&(yt($p,A,Au),yt(lc,A,Su),yt(kp,A,o=>{On(o),ji(!1)}),yt(Tp,A,qf),yt(Sp,A,Nu),$c.add(s),s.syncRect=ji);let sl=s.hooks=t.hooks||{};function lt(o,c,p){Ra?Bi.push([o,c,p]):o in sl&&sl[o].forEach(h=>{h.call(null,s,c,p)})}(t.plugins||[]).forEach(o=>{for(let c in o.hooks)sl[c]=(sl[c]||[]).concat(o.hooks[c])});let Cu=(o,c,p)=>p,qe=ze({key:null,setSeries:!1,filters:{pub:Lp,sub:Lp},scales:[N,R[1]?R[1].scale:null],match:[Dp,Dp,Cu],values:[null,null]},j.sync);qe.match.length==2&&qe.match.push(Cu),j.sync=qe;let Ou=qe.key,Da=Ph(Ou);function zi(o,c,p,h,g,w,_){qe.filters.pub(o,c,p,h,g,w,_)&&Da.pub(o,c,p,h,g,w,_)}Da.sub(s);function jf(o,c,p,h,g,w,_){qe.filters.sub(o,c,p,h,g,w,_)&&Dr[o](null,c,p,h,g,w,_)}s.pub=jf;function zf(){Da.unsub(s),$c.delete(s),An.clear(),bc(Hl,oi,Pu),f.remove(),we?.remove(),lt("destroy")}s.destroy=zf;function Ia(){lt("init",t,r),uu(r||t.data,!1),G[N]?Aa(N,G[N]):ga(),Go=Ne.show&&(Ne.width>0||Ne.height>0),Cn=Ft=!0,ba(t.width,t.height)}return R.forEach(au),U.forEach(_f),e?e instanceof HTMLElement?(e.appendChild(f),Ia()):e(s,Ia):Ia(),s}st.assign=ze;st.fmtNum=Rc;st.rangeNum=Ul;st.rangeLog=Fl;st.rangeAsinh=xc;st.orient=sr;st.pxRatio=ve;st.join=gg;st.fmtDate=Mc,st.tzDate=Rg;st.sync=Ph;{st.addGap=uy,st.clipGaps=zl;let t=st.paths={points:Vh};t.linear=Hh,t.stepped=hy,t.bars=my,t.spline=by}var Ey={write:Vr,limits:My,line:"yes",area:"yes-tint",labelRoom:48},Gh={write:t=>mt(t,Be).text,limits:(t,r)=>st.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},Fh={tall:260,low:200},qh={wide:140,narrow:100},jh=16,Wc=60,Jh=60*Wc,Ic=24*Jh,Ry=[1,2,5,10,30,...[1,5,10,30].map(t=>t*Wc),...[1,2,4,6,12].map(t=>t*Jh),...[1,2,3,7,14,30,90,180,365].map(t=>t*Ic)],zh="13px system-ui, sans-serif",Ay="600 13px system-ui, sans-serif",gs,fi,ko,To,St,Vc,Qh,Zh,Xh,em,tm,mi=class extends te{constructor(){super(...arguments);S(this,St);this.lines=[];this.scale=Ey;S(this,gs);S(this,fi,"");S(this,ko,"");S(this,To,new ResizeObserver(()=>m(this,gs)?.setSize($(this,St,Vc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),m(this,To).disconnect(),m(this,gs)?.destroy(),O(this,gs,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:i})=>{let[l,a]=[i[0],i.at(-1)];return l&&a?`${n}: from ${e(l[1])} on ${us(l[0])} to ${e(a[1])} now.`:""});return u`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=$(this,St,Qh).call(this),i=JSON.stringify([n,this.lines.map(({name:d,chosen:f})=>[d,f])]),l=JSON.stringify(this.lines.map(({points:d})=>[d.length,d[0],d.at(-1)]));if(i===m(this,fi)&&l===m(this,ko)&&m(this,gs))return;let a=st.join(this.lines.map(({points:d})=>[d.map(([f])=>f/1e3),d.map(([,f])=>f)]));i===m(this,fi)&&m(this,gs)?m(this,gs).setData(a):(m(this,gs)?.destroy(),O(this,gs,new st($(this,St,Zh).call(this,n),a,s)),m(this,To).observe(s)),O(this,fi,i),O(this,ko,l)}};gs=new WeakMap,fi=new WeakMap,ko=new WeakMap,To=new WeakMap,St=new WeakSet,Vc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?Fh.low:Fh.tall}},Qh=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={ofLines:this.lines.map((n,i)=>e(this.lines.length>1?`answer-${i+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",s},Zh=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:zh,ticks:{show:!1}};return{...$(this,St,Vc).call(this),padding:[8,s?0:Kh(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(i,l,a)=>this.scale.limits(l,a)}},axes:[{...n,grid:{show:!1},space:100,incrs:Ry,size:28,values:(i,l,a,d,f)=>l.map(y=>Ny(i,y)?"":Cy(y*1e3,f))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(i,l,a,d)=>[a,(a+d)/2,d],values:(i,l)=>l.map(a=>s&&!$(this,St,Xh).call(this,i,a)?this.scale.write(a):"")}],series:[{},...this.lines.map(({chosen:i,name:l},a)=>({label:l,stroke:e.ofLines[a],width:i?s?2.5:3:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[i=>$(this,St,em).call(this,i,e,s)],setCursor:[i=>$(this,St,tm).call(this,i)]}}},Xh=function({scales:e,height:s},n){let{min:i=0,max:l=1}=e.y,a=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-a)/(l-i)<jh},em=function(e,s,n){let{ctx:i,bbox:l}=e,a=devicePixelRatio,d=this.lines.flatMap(({name:y,points:b,chosen:v},E)=>{let A=b.at(-1);return A?[{text:`${n?"":`${y} `}${this.scale.write(A[1])}`,y:e.valToPos(A[1],"y",!0),chosen:v,color:s.ofLines[E]}]:[]}).sort((y,b)=>y.y-b.y);i.save(),i.textBaseline="middle",i.textAlign="left";let f=-1/0;for(let{text:y,y:b,chosen:v,color:E}of d){let A=Math.max(b,f);f=A+jh*a,i.font=(v?Ay:zh).replace("13px",`${13*a}px`);let T=l.left+l.width+8*a;i.fillStyle=E,i.fillText(Oy(i,y,(Kh()-8)*a),T,A)}i.restore()},tm=function(e){let{idx:s,left:n}=e.cursor,i=this.lines.findIndex(f=>f.chosen)+1,l=s==null?null:e.data[i]?.[s],a=e.over.querySelector(".hint");if(a||(a=document.createElement("span"),a.className="hint",e.over.append(a)),a.hidden=l==null,l==null||s==null)return;a.textContent=`${this.scale.write(l)} \xB7 ${us(e.data[0][s]*1e3)}`;let d=e.over.clientWidth-a.offsetWidth;a.style.left=`${Math.max(0,Math.min(d,(n??0)-a.offsetWidth/2))}px`},x([Ce({attribute:!1})],mi.prototype,"lines",2),x([Ce({attribute:!1})],mi.prototype,"scale",2),mi=x([ee("price-chart")],mi);function My(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let i=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=i+2*n&&i+2*n<=100)return[i/100,(i+2*n)/100]}return[0,1]}var Kh=()=>innerWidth<760?qh.narrow:qh.wide,Ny=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),Py={second:Ji({timeStyle:"medium"}),hour:Ji({timeStyle:"short"}),day:Ji({day:"numeric",month:"short"}),month:Ji({month:"short",year:"numeric"})},Cy=(t,r)=>Py[r<Wc?"second":r<Ic?"hour":r<28*Ic?"day":"month"].format(t);function Oy(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var Bc=6e4,Ql=1440*Bc,Zl={Hour:60*Bc,Day:Ql,Week:7*Ql,Month:30*Ql,All:3650*Ql},sm={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},Ly=750,Dy=5,Hc=1e3,nm={step:Bc,loadedAt:0,data:{}},bi,So,Uc,yn=class extends te{constructor(){super(...arguments);S(this,So);this.markets=[];this.candles=nm;S(this,bi,"")}willUpdate(e){let s=m(this,So,Uc).map(({id:l})=>l).sort((l,a)=>l-a),n=`${s} ${this.range}`;if(n===m(this,bi))return;O(this,bi,n);let i=Yc(this.chosen);rm(s,i-Zl[this.range??"All"],i,We(this.chosen)&&i===this.chosen.closes_at).catch(()=>nm).then(l=>n===m(this,bi)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=Es(e),i=We(e)?u`<p class="now"><b>${ds(e)}</b></p>`:n?u`<p class="now">
            <b class="live">${Vr(n)}</b> chance of ${be(e,"yes")}
            ${e.series?"":ul(e)}
          </p>`:u`<p class="now">No price yet</p>`,l=m(this,So,Uc).sort((y,b)=>y.id-b.id).map(y=>({name:y.name,chosen:y===e,points:Iy(y,this.candles,Zl[this.range??"All"])})),a={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},d=Yc(e)-Math.min(...l.map(({points:y})=>y[0]?.[0]??1/0)),f=Object.keys(Zl).find(y=>d<=Zl[y])??"All";return u`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?u`<h2>Chances</h2>`:i}
        ${ut("range","Time shown",a,this.range??f,y=>this.range=y)}
      </div>
      ${l.some(({points:y})=>y.length)?u`<price-chart .lines=${l}></price-chart>`:u`<p class="empty">No trades yet</p>`}
    </section>`}};bi=new WeakMap,So=new WeakSet,Uc=function(){let e=[...this.markets].sort((s,n)=>Number(Es(n))-Number(Es(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,Dy)},x([Ce({attribute:!1})],yn.prototype,"markets",2),x([Ce({attribute:!1})],yn.prototype,"chosen",2),x([I()],yn.prototype,"range",2),x([I()],yn.prototype,"candles",2),yn=x([ee("event-chart")],yn);function Yc(t){let{stream:r}=k,e=r.now()-(Date.now()-r.heard);return Math.min(We(t)&&t.closes_at||1/0,Math.ceil(e/Hc)*Hc)}async function rm(t,r,e,s,n){let i=([,E])=>e-r<=Ly*E*1e3,[l,a]=Object.entries(sm).find(i)??["1d",sm["1d"]],d=a*1e3;if(n&&d>=n.step)return n;let f=`markets=${t}&interval=${l}&from=${r-r%d}${s?`&to=${e}`:""}`,{data:y}=await kt(`/v1/candles?${f}`,Math.min(30,a)),b=Math.min(...Object.values(y).map(E=>E[0]?.[0]??1/0)),v={step:d,loadedAt:e,data:y};return b===1/0?v:rm(t,Math.max(r,b),e,s,v)}function Iy(t,{data:r,step:e,loadedAt:s},n){let[i,l]=[r[t.id]??[],Yc(t)],a=k.trades.get(t.id)?.toReversed()??[],d=i[0]?[[i[0][0],Number(i[0][1])],...i.map(([T,,,,W])=>[Math.min(T+e,s),Number(W)])]:a.map(({time:T,price:W})=>[T,Number(W)]),f=k.tickers.trail(t.id),y=[...d.filter(([T])=>T<(f[0]?.[0]??1/0)),...f],b=[],v=(T,W)=>{let B=b.at(-1);B&&T-B[0]>1.5*Hc&&(T-B[0]>1.5*e||T>s)&&b.push([T-1,B[1]]),b.push([Math.max(T,(B?.[0]??0)+1),W])},E=Math.max(0,y.findLastIndex(([T])=>T<=l-n));for(let[T,W]of y.slice(E))T<=l&&v(Math.max(T,l-n),W);let A=We(t)?t.last_price:Es(t);return b.length&&v(l,A===null?b.at(-1)[1]:Number(A)),b}var Vy={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",outcome:"Outcome",source:"Source",match:"Its number for the match",rule:"Rule",result:"A YES share pays"};function Wy(t){try{let r=JSON.parse(t,Hu);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function Hy(t,r){return t==="result"?Q(r):t==="value"||t==="price_to_beat"?Hr(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function im({evidence:t,up_or_down:r,sides:e}){if(!t)return"";let s=new Map(Wy(t.text)),n=e?.length?`A share of ${e[0]}`:r?"An Up share":"A YES share",i=Object.entries(Vy).filter(([l])=>s.has(l));return u`<section>
    <h2>Evidence</h2>
    ${i.length?u`<dl class="facts">
            ${i.map(([l,a])=>u`<dt>${a.replace("A YES share",()=>n)}</dt>
                  <dd>${Hy(l,s.get(l))}</dd>`)}
          </dl>`:u`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}function Uy(t,r,e,s){let n=a=>k.orders.filter(d=>d.market===t.id&&d.side==="buy"==(d.outcome===e)).filter(d=>Math.abs(Number(d.price)-(d.side==="buy"?a:1-a))<1e-9).reduce((d,{remaining:f})=>d+Number(f),0),[i,l]=[0,0];for(let[a,d]of r.levels(e).bids){if(i>=s)break;let f=Math.min(s-i,Math.max(0,d-n(a)));i+=f,l+=f*(a-wd(t,a,t.fee.taker_bps))}return{sold:i,total:l}}function Yy(t,r,e,s){let n=k.books.get(t.id);if(!n)return"";let{sold:i,total:l}=Uy(t,n,r,e);if(i<Ya/2)return u`<small>Nobody buys at the moment</small>`;let a=s?mt(l-i*Number(s)):void 0,d=e-i<Ya/2?"if you sell now":`for the ${Oe(i)} that you can sell now`;return u`<b class="live">${Q(l)}</b>
    ${a&&u`<span class=${a.tone}>${a.text}</span>`}<br />
    <small>${d}${t.fee.taker_bps?", after the fee":""}</small>`}function om(t,r){let e=k.position(t.id);return["yes","no"].filter(s=>Number(e?.[s])).map(s=>{let[n,i]=[be(t,s),Number(e[s])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return u`<section class="panel bar ${s}">
        <p>
          <b>You hold ${Oe(i)} ${n}</b><br /><small
            >${l?`bought at ${Ir(l)} \xB7 `:""}pays ${Q(i)} if ${n}</small
          >
        </p>
        ${We(t)?"":u`<p>${Yy(t,s,i,l)}</p>
                <button @click=${()=>r(s)}>Sell</button>`}
      </section>`})}var vi=(t,r,e)=>u`<b class=${r}>${Oe(e)} ${be(t,r)}</b>`,vn=t=>t?u`<a href="/events/${t.event}?market=${t.id}">${t.name}</a>
        <small>${Un(t)}</small>`:"",yi,nr,lm,Fc,gi=class extends te{constructor(){super(...arguments);S(this,nr);this.trouble="";S(this,yi,new Set)}render(){let{markets:e}=this,s=k.orders.filter(({market:n})=>e?.some(({id:i})=>i===n)??!0);return s.length?u`<section>
      ${e?u`<h2>Your open orders</h2>`:""}
      ${this.trouble?u`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${s.length>1&&!e?u`<button @click=${()=>$(this,nr,Fc).call(this,"",s)}>Cancel all</button>`:u`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${s.map(n=>$(this,nr,lm).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":u`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};yi=new WeakMap,nr=new WeakSet,lm=function(e){let{markets:s}=this,n=s?.find(({id:l})=>l===e.market)??k.markets.get(e.market),i=s?s.length>1?u`<small>${n?.name}</small>`:"":vn(n);return u`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${vi(n,e.outcome,e.shares)} at
        ${cs(e.price)} ${i}
      </td>
      <td class="far">${Oe(e.filled)} of ${Oe(e.shares)}</td>
      <td>
        ${e.side==="buy"?Q(Number(e.remaining)*Number(e.price)):`${Oe(e.remaining)} ${be(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${m(this,yi).has(e.order_id)}
          @click=${()=>$(this,nr,Fc).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},Fc=async function(e,s){this.trouble="";for(let{order_id:n}of s)m(this,yi).add(n);this.requestUpdate(),await on(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${Ze(n)}`);for(let{order_id:n}of s)m(this,yi).delete(n);this.requestUpdate()},x([Ce({attribute:!1})],gi.prototype,"markets",2),x([I()],gi.prototype,"trouble",2),gi=x([ee("open-orders")],gi);var wn=6,By=34,wi=class extends te{constructor(){super(...arguments);this.outcome="yes"}render(){let e=k.books.get(this.market.id);if(!e)return Xi(wn);let{bids:s,asks:n}=e.levels(this.outcome),i=[...Array(wn).keys()].filter(T=>s[T]||n[T]);if(!i.length)return u`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,wn),...n.slice(0,wn)],a=Wa(l.map(([T])=>T)),d=Va(l.map(([,T])=>T)),f=([T,W],B)=>{let R=(U,P)=>U.slice(0,P).reduce((J,[,N])=>J+N,0);return`${By*R(T,B+1)/Math.max(R(T,wn),R(W,wn))}%`},[y,b]=this.outcome==="yes"?["yes","no"]:["no","yes"],v=T=>`--tint0: var(--${y}-tint); --depth0: ${f([s,n],T)}; --tint1: var(--${b}-tint); --depth1: ${f([n,s],T)}`,E=T=>T&&cs(T[0],a),A=T=>T&&d(T[1]);return u`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${i.map(T=>u`<tr .style=${v(T)}>
              <td>${A(s[T])}</td>
              <td class=${y}>${E(s[T])}</td>
              <td class=${b}>${E(n[T])}</td>
              <td>${A(n[T])}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ce({attribute:!1})],wi.prototype,"market",2),x([Ce({attribute:!1})],wi.prototype,"outcome",2),wi=x([ee("order-book")],wi);var _o=class extends te{render(){let r=k.trades.get(this.market.id);if(!r)return Xi(wn);if(!r.length)return u`<p class="empty">No trades yet</p>`;let e=r.slice(0,wn),s=Wa(e.map(({price:i})=>i)),n=Va(e.map(({shares:i})=>i));return u`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>${be(this.market,"yes")}</th>
          <th>${be(this.market,"no")}</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:i,price:l,shares:a})=>u`<tr>
              <td>${us(i)}</td>
              <td>${cs(l,s)}</td>
              <td>${cs(1-Number(l),s)}</td>
              <td>${n(a)}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ce({attribute:!1})],_o.prototype,"market",2),_o=x([ee("recent-trades")],_o);var Fy=({target:t})=>t.dispatchEvent(new Event("connect",{bubbles:!0})),am=()=>u`<button class="main" @click=${Fy}>Join</button>`,cm=()=>"",um=()=>"",dm={};var qy=6e4,jy=2e3,zy=7,Ky=10,Xl=new URL(location.href);Xl.searchParams.has("ref")&&(At.referrer=Xl.searchParams.get("ref"),Xl.searchParams.delete("ref"),history.replaceState(null,"",Xl));var pm;function Ro(){return!At.referrer||!k.session?.account?Promise.resolve():pm??=rn("/v1/rewards/referrer",{code:At.referrer}).then(()=>{delete At.referrer},t=>{t instanceof rl&&t.status==="rejected"?delete At.referrer:setTimeout(()=>pm=void 0,jy)})}var hm=t=>`${t/100}%`,Eo,rr,ea,mm,ta,xo=class extends te{constructor(){super(...arguments);S(this,ea);this.isCopied=!1;S(this,Eo);S(this,rr,new Fe(async()=>(await Ro(),Promise.all([Ae("/v1/rewards"),Ae("/v1/rewards/me")]))));S(this,ta,async()=>{let e=this.querySelector("input");try{await navigator.clipboard.writeText(e.value),this.isCopied=!0}catch{e.select()}})}connectedCallback(){super.connectedCallback(),m(this,rr).start(),O(this,Eo,setInterval(()=>document.hidden||m(this,rr).start(),qy))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,Eo))}render(){if(!m(this,rr).value)return Kt;let[{pools:e,referrals:s},n]=m(this,rr).value;if(!e.length&&!s&&!Number(n.earned))return Kt;let i=n.days.filter(a=>!a.is_final).reduce((a,d)=>a+Number(d.liquidity)+Number(d.referral)+Number(d.refund),0),l=(a,d)=>u`<div>
        <dt>${a}</dt>
        <dd>${Be(d)}</dd>
      </div>`;return u`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">Rewards</h2>
      <dl class="totals">
        ${l("Today so far",i)} ${l("To be paid",Math.max(0,Number(n.earned)-Number(n.paid)))}
        ${l("Paid to you",n.paid)}
      </dl>
      <small>Rewards are added to your cash after midnight UTC, once they reach ${Q(1)}.</small>
      ${n.days.length?Gy(n):""} ${s&&n.referral_link?$(this,ea,mm).call(this,s,n):""}
      ${e.length?Jy(e):""}
    </section>`}};Eo=new WeakMap,rr=new WeakMap,ea=new WeakSet,mm=function(e,s){let n=`${hm(e.refund_bps)} back for ${e.refund_days} days`;return u`<h3>Invite friends</h3>
      <p>
        You get ${hm(e.share_bps)} of a friend’s fees for ${e.share_days}
        days${e.refund_bps?`, and they get ${n}`:""}. Trades among you and your friends do not count.
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label="Your referral link" .value=${s.referral_link} />
        <button @click=${m(this,ta)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </div>
      <small
        >Friends who have joined: ${as(s.friends)}.${s.is_referred?" A friend has invited you.":""}</small
      >`},ta=new WeakMap,x([I()],xo.prototype,"isCopied",2),xo=x([ee("rewards-panel")],xo);function Gy({days:t}){return u`<table class="wide">
    <thead>
      <tr>
        <th>Day (UTC)</th>
        <th>Orders</th>
        <th>Friends</th>
        <th>Fees back</th>
      </tr>
    </thead>
    <tbody>
      ${t.slice(0,zy).map(r=>u`<tr>
            <td>${r.day}${r.is_final?"":u`<small>so far</small>`}</td>
            ${[r.liquidity,r.referral,r.refund].map(e=>u`<td>${Number(e)?Be(e):"\u2013"}</td>`)}
          </tr>`)}
    </tbody>
  </table>`}function Jy(t){let r=t.toSorted((e,s)=>Number(s.daily)-Number(e.daily)).slice(0,Ky);return k.learn(r.map(({market:e})=>e)).catch(()=>{}),u`<h3>Markets that pay for open orders</h3>
    <table class="wide">
      <thead>
        <tr>
          <th>Market</th>
          <th>Shared each day</th>
        </tr>
      </thead>
      <tbody>
        ${r.map(e=>u`<tr>
              <td>
                ${vn(k.markets.get(e.market))}
                <small>${Oe(e.min_shares)} shares or more, within ${cs(e.max_spread)} of the middle</small>
              </td>
              <td>${Be(e.daily)}</td>
            </tr>`)}
      </tbody>
    </table>`}var Qy=1e3,Zy=3e4,Xy=2e3,na=["approval_missing","approval_ended"],gm=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],sa="sent-order",Ao=t=>[...na,...gm,eo].includes(t?.code??""),fm=t=>JSON.stringify([t,k.session?.account??null]),bm=()=>As()?.expires_at,Gs,ys,Ti,lr,es,$n,Mo,F,ir,or,qc,jc,$i,ym,ra,vm,wm,$m,km,Tm,Sm,_m,xm,Em,Rm,ki,zc,Nt=class extends te{constructor(){super(...arguments);S(this,F);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.sending="";this.isSheet=!1;S(this,Gs,!1);S(this,ys);S(this,Ti,!1);S(this,lr,"");S(this,es,{order:"",state:"",time:0,waits:!1});S(this,$n);S(this,Mo,()=>{O(this,Ti,!0),Ur()&&qn().catch(()=>{}),this.requestUpdate()})}open(e="buy"){m(this,Mo).call(this),$(this,F,jc).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let s of["focusin","pointerdown"])this.addEventListener(s,m(this,Mo));let e=JSON.parse(sessionStorage.getItem(sa)??"null");e&&e.order.market===this.market.id&&$(this,F,ki).call(this,e.order,e.key)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,$n)),$(this,F,zc).call(this,!1)}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(this.sending||(this.answer=void 0),O(this,Gs,!1),this.side==="sell"&&(this.amount=m(this,F,qc))),m(this,Gs)||(this.price=$d(m(this,F,ir)))}updated(){$(this,F,ym).call(this)}render(){let{market:e,outcome:s,side:n}=this,i=be(e,s),l=fl(m(this,F,ir)),a=typeof l=="string"?void 0:$(this,F,ra).call(this,l),d=typeof l=="string"||!a?void 0:kd(e,l,a),f=$(this,F,Tm).call(this,l,a),y=b=>{b.preventDefault(),so()||Ur()?$(this,F,Rm).call(this):k.session?.address?k.session.account?Ao(a)?$(this,F,xm).call(this,a):typeof l!="string"&&$(this,F,ki).call(this,$(this,F,vm).call(this,l)):zn("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0}))};return u`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${y}
      @toggle=${({newState:b})=>$(this,F,zc).call(this,b==="open")}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[e.taker_delay_ms&&`${bl(e)} delay`,Un(e)].filter(Boolean).join(" \xB7 ")}</small
          >
          <h2 aria-level=${this.isSheet?1:Kt}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?Zr(e,e):""}
      <div class="bar">
        ${ut("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,b=>$(this,F,jc).call(this,b))}
        ${ut("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,b=>{this.kind=b,$(this,F,$i).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(b=>u`<label class=${b}
              ><input
                type="radio"
                name="outcome"
                .checked=${b===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:b}))}
              /><span>${be(e,b)}</span><b class="live">${Yn(e,b,n)}</b></label
            >`)}
      </fieldset>
      ${$(this,F,wm).call(this,i)} ${$(this,F,$m).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${Td(n,i,d,k.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${$(this,F,Sm).call(this,l,a)}</p>
          <button class="send" ?disabled=${!!f||!!this.sending}>
            ${this.sending||f||$(this,F,km).call(this,a,`${n==="buy"?"Buy":"Sell"} ${i} for ${Q(d?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">
          ${this.answer&&u`<h3 aria-level=${this.isSheet?2:Kt}>${this.answer.title}</h3>
              <p>${this.answer.text}</p>
              ${this.answer.title.startsWith("\u2713")?um():""}
              <button type="button" class="main" @click=${this.answer.act}>${this.answer.next}</button>`}
        </div>
      </div>
    </form>`}};Gs=new WeakMap,ys=new WeakMap,Ti=new WeakMap,lr=new WeakMap,es=new WeakMap,$n=new WeakMap,Mo=new WeakMap,F=new WeakSet,ir=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},or=function(){let e=k.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},qc=function(){return m(this,F,or)?Ys(m(this,F,or)):""},jc=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":m(this,F,qc)),this.side=e,$(this,F,$i).call(this)},$i=function(){this.answer=void 0,O(this,Gs,!1),this.requestUpdate()},ym=function(){let e=fl(m(this,F,ir));if(typeof e=="string"||m(this,es).waits||this.answer)return;let s={order:fm(e),approval:bm(),price:e.price},n=JSON.stringify(s),i=`${k.books.get(this.market.id)?.version} ${k.balances?.cash} ${this.market.state}`;if(n===m(this,es).order&&i===m(this,es).state)return;let a=!m(this,Ti)&&!k.session?.address&&$(this,F,ra).call(this,e)?Zy:n===m(this,es).order?Qy:0,d=a&&m(this,es).time+a-Date.now();if(d>0){clearTimeout(m(this,$n)),O(this,$n,setTimeout(()=>this.requestUpdate(),d));return}O(this,es,{order:n,state:i,time:Date.now(),waits:!0}),Qe("/v1/orders/preview",e).then(f=>{O(this,ys,{...s,value:f}),O(this,lr,"")}).catch(f=>{O(this,lr,Ze(f)),m(this,Ti)&&m(this,ys)?.price!==e.price&&O(this,ys,void 0),f.status!=="rejected"&&(m(this,es).state="")}).finally(()=>{m(this,es).waits=!1,this.requestUpdate()})},ra=function(e){let s=m(this,ys);if(!s||Ao(s.value)&&s.approval!==bm())return;let n=this.kind==="market"&&!m(this,Gs)?s.price:e.price;return s.order===fm({...e,price:n})?s.value:void 0},vm=function(e){return e.shares&&$(this,F,ra).call(this,e)?{...e,price:m(this,ys).price}:e},wm=function(e){let s=this.side==="buy",n=k.balances?.cash,i=a=>{this.amount=a,this.kind==="limit"&&O(this,Gs,!0)},l=()=>{this.unit=s?"money":"shares",i(Ys(s?Math.floor(Number(n??0)*100)/100:m(this,F,or)))};return u`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${Q(n)}`:`You hold ${Oe(m(this,F,or))} ${e}`}</small>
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
        ${s?ut("unit","Amount in",{money:_e||"$",shares:"Shares"},this.unit,a=>this.unit=a):u`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(a=>u`<button type="button" @click=${()=>i(a)}>${a}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},$m=function(){let e=s=>{this.price=s,O(this,Gs,!0)};return u`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(Ba(m(this,F,ir),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(Ba(m(this,F,ir),1))}>+</button>
    </div>`},km=function(e,s){return e?.code===eo?"Read the terms to trade":Ao(e)?na.includes(e.code)?"Set a limit to trade":"Raise your limit":so()||Ur()?`Buy ${be(this.market,this.outcome)} with play money`:k.session?.address?k.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"},Tm=function(e,s){let{state:n}=this.market;return k.stream.state!=="live"?"Waiting for live prices":We(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:k.session?.account?this.side==="sell"&&Number(e.shares)>m(this,F,or)?`You hold ${Oe(m(this,F,or))} ${be(this.market,this.outcome)}`:s?s.code==="insufficient_funds"?"Not enough cash":Ao(s)?"":sd(s.code)?"You can only sell":s.code!=="ok"?"Not possible now":Number(s.filled)||Number(s.rests)?"":"Nothing at this price":m(this,lr)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},Sm=function(e,s){if(k.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(this.sending.startsWith("Waiting"))return"Orders wait briefly here, so that speed gives nobody an advantage.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!s)return m(this,lr);if(Ur()&&["ok","insufficient_funds","account_missing"].includes(s.code))return $(this,F,_m).call(this);if(s.code==="insufficient_funds"&&k.session?.address)return _e?"Buy less, or sell some shares.":u`<a href="/portfolio">Deposit</a> first, or buy less.`;if(s.code===eo)return"Accept the exchange\u2019s terms before you buy.";if(na.includes(s.code))return"Your wallet signs once. After that, orders need no signature.";if(gm.includes(s.code))return"This order and your open ones are above your trading limit.";if(s.code!=="ok")return Vu[s.code]??Jt(s.message);if(so())return`You get a test wallet with ${Q(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,i]=[Number(s.filled),Number(s.rests)],l=e.spend?Number(s.total)<Number(e.spend)-.01:n<Number(e.shares);if(n&&this.market.taker_delay_ms){let a=i?" The rest waits in the book.":l?" The rest is dropped.":"";return`Fills after ${bl(this.market)} if still on offer. You cannot cancel meanwhile.${a}`}return i?`${n?`${Oe(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`:n&&l?`Only this much fills at ${this.price} or better. The rest is dropped.`:n?"Fills now, from the best price on.":""},_m=function(){return u`You join with free ${_e}, and this order is placed.
      <button type="button" class="plain link" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`},xm=async function({code:e}){try{await ct(),e===eo?await nd():na.includes(e)?As()||await Jr():await lo()}catch(s){this.answer={title:"\u2715 Not approved",text:Jt(Ze(s)),next:"Try again",act:()=>$(this,F,$i).call(this)}}Ao(m(this,ys)?.value)&&O(this,ys,void 0),m(this,es).order="",this.requestUpdate()},Em=async function(){let e=this.isSheet,s=await(await qn()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),s},Rm=async function(){let e=this.market.id;this.sending="Getting play money\u2026";try{let n=(Ur()?await $(this,F,Em).call(this):await Qa(so()).then(()=>!0))?fl(m(this,F,ir)):"";typeof n!="string"&&n.market===e&&this.isConnected&&await $(this,F,ki).call(this,n)}catch(s){this.answer={title:"\u2715 Not placed",text:Vt(s),next:"Try again",act:()=>$(this,F,$i).call(this)}}this.sending=""},ki=async function(e,s){let n=s??Wu(),i=e.time_in_force!=="gtc"||Number(m(this,ys)?.value.filled);this.sending=i&&this.market.taker_delay_ms?`Waiting ${bl(this.market)}\u2026`:"Sending\u2026",sessionStorage.setItem(sa,JSON.stringify({order:e,key:n}));let l={next:"New order",act:()=>$(this,F,$i).call(this)};try{await Ro();let a=await Qe("/v1/orders",e,n);this.answer={...l,...Sd(e,a,this.market)},sessionStorage.removeItem(sa)}catch(a){let d=a;if(d.status==="unknown"||s&&d.status==="refused")clearTimeout(m(this,$n)),O(this,$n,setTimeout(()=>$(this,F,ki).call(this,e,n),Xy)),this.answer={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through, so don\u2019t send it again. We keep asking until we know.",next:"Ask now",act:()=>{$(this,F,ki).call(this,e,n)}};else{sessionStorage.removeItem(sa);let f=`${Jt(Ze(a))} Nothing was traded and no money moved.`;this.answer={...l,title:"\u2715 Not placed",text:f,next:d.status==="refused"?"Try again":"Change the order"}}}this.sending=""},zc=function(e){this.isSheet=e,document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},x([Ce({attribute:!1})],Nt.prototype,"market",2),x([Ce({attribute:!1})],Nt.prototype,"outcome",2),x([I()],Nt.prototype,"side",2),x([I()],Nt.prototype,"kind",2),x([I()],Nt.prototype,"unit",2),x([I()],Nt.prototype,"amount",2),x([I()],Nt.prototype,"price",2),x([I()],Nt.prototype,"sending",2),x([I()],Nt.prototype,"answer",2),x([I()],Nt.prototype,"isSheet",2),Nt=x([ee("order-ticket")],Nt);var Am={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function Mm(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>Am[n]));return r.rules_changed&&s.add("rules"),s.size?u`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:i,changed_at:l})=>u`<small>The ${Am[n]} at first, last changed ${Gt(l)}:</small>
          <p class="text">${i||"None."}</p>`)}
    ${e.length?"":u`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function Nm(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:i})=>i==="rules").map(({before:i})=>i),n=[...new Set([t.rules,r.rules])].filter(i=>i&&!s.includes(i));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var kn,Js,Tn,No,Po,ts,Co,Se,Pm,Kc,Cm,Om,ar,Lm,ia,Dm,Im,Si=class extends te{constructor(){super(...arguments);S(this,Se);this.slug="";this.follows=!1;S(this,kn,0);S(this,Js,"yes");S(this,Tn);S(this,No);S(this,Po,!1);S(this,ts,new Fe(()=>$(this,Se,Om).call(this)));S(this,Co,()=>{O(this,Po,!0),m(this,ts).start()})}connectedCallback(){super.connectedCallback(),O(this,No,setInterval(()=>$(this,Se,Cm).call(this),td))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(m(this,No)),(e=m(this,Tn))==null||e.call(this),O(this,Tn,void 0)}willUpdate(e){if(!e.has("slug"))return $(this,Se,Pm).call(this);m(this,ts).value=void 0,O(this,Js,je("side")==="no"?"no":"yes"),m(this,ts).start()}render(){return m(this,ts).show(e=>$(this,Se,Lm).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!je("side"))return;let s=je("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};kn=new WeakMap,Js=new WeakMap,Tn=new WeakMap,No=new WeakMap,Po=new WeakMap,ts=new WeakMap,Co=new WeakMap,Se=new WeakSet,Pm=function(){let e=m(this,ts).value,s=e&&this.follows&&uo(this.slug)?.current;if(!s||(m(this,ts).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:i})=>i===m(this,kn))]??s.markets[0];n&&$(this,Se,ar).call(this,n.id)},Kc=async function(){let e=m(this,Po)||k.session?.scopes.includes("operator");if(this.follows)return(await ec(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await kt(s,e?0:2),i=Number(je("market"));return i&&!n.markets.some(({id:l})=>l===i)?kt(s,0):n},Cm=async function(){let e=m(this,ts).value;if(this.follows||!e?.markets.some(n=>Zu(n,k.fresh(n))))return;let s=await $(this,Se,Kc).call(this).catch(()=>e);m(this,ts).value===e&&(m(this,ts).value=s),this.requestUpdate()},Om=async function(){let e=await $(this,Se,Kc).call(this),s=e.markets.find(({id:n})=>n===Number(je("market")))??al(e.markets)[0];return s&&$(this,Se,ar).call(this,s.id),e},ar=function(e,s=m(this,Js)){var n;O(this,Js,s),(e!==m(this,kn)||!m(this,Tn))&&((n=m(this,Tn))==null||n.call(this),O(this,Tn,k.follow(e)),O(this,kn,e)),this.requestUpdate()},Lm=function(e){Mt(Qi(e));let s=e.markets.map(T=>k.fresh(T)),n=s.find(({id:T})=>T===m(this,kn));if(!n)return u`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[i,l]=[be(n,"yes"),be(n,"no")],a=s.length>1,d=[Ku(e),il(e,s,Gt),Gu(s)],f=k.session?.scopes.includes("operator"),y=n.sides?.length?`A share of the winning team pays ${Q(1)}. In a draw, both pay ${Q(.5)}.`:"",b=(a?e:n).description||e.description||y,v=e.series?uo(e.series.name):void 0,E=We(n)&&!(this.follows&&n.result===null),A=n.source||n.source_url?n:e;return u`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${ll(e)}
              <div>
                <small
                  >${e.category?u`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${d.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Qi(e)}</h1>
              </div>
            </header>
            <p>
              ${b||(e.kind==="independent"?`${i} pays ${Q(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${l} pays ${Q(1)}.`:`Exactly one answer wins. Its YES pays ${Q(1)}, and so does NO of every other answer.`)}
              <a href="#rules">Full rules</a>
            </p>
            ${a&&n.description&&n.description!==b?u`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            ${Mm(e,n)} ${pp(e,n,m(this,Co))}
          </section>
          ${e.series?u`<section class="panel bar">
                  ${Zr(e,n)}
                  ${v&&v.current.id!==e.id?u`<a class="button main" href=${_l(v.name)}>Go to the present period</a>`:u`<p class="soft">${i} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${a?u`<ul class="outcomes">
                  ${s.map(T=>$(this,Se,Dm).call(this,T))}
                </ul>`:""}
          ${om(n,T=>$(this,Se,ia).call(this,n.id,T,"sell"))}
          <open-orders .markets=${s}></open-orders>
          ${this.follows&&v?[ev(v),rp(v.past,n)]:""}
          ${im(n)}
          <div class="pair">
            <section ?hidden=${E}>
              <div class="bar">
                <h2>Order book${a?` of ${n.name}`:""}</h2>
                ${ut("book","Show prices of",{yes:i,no:l},m(this,Js),T=>$(this,Se,ar).call(this,n.id,T))}
              </div>
              <order-book .market=${n} .outcome=${m(this,Js)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${tv({...n,rules:Nm(e,n),source:A.source,source_url:A.source_url},n)}
        </div>
        ${f?u`<catalogue-editor .about=${e} .market=${n} @saved=${m(this,Co)}></catalogue-editor>`:E?$(this,Se,Im).call(this,n):u` <order-ticket
                  .market=${n}
                  .outcome=${m(this,Js)}
                  @outcome=${({detail:T})=>$(this,Se,ar).call(this,n.id,T)}
                ></order-ticket>`}
      </div>
      ${E||f?"":u`<div class="buy">
              ${a?u`<p>${n.name}</p>`:""}
              ${["yes","no"].map(T=>u` <button class="button ${T}" @click=${()=>$(this,Se,ia).call(this,n.id,T,"buy")}>
                    Buy ${be(n,T)} <b class="live">${Yn(n,T)}</b>
                  </button>`)}
            </div>`}`},ia=function(e,s,n){$(this,Se,ar).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},Dm=function(e){let s=e.id===m(this,kn);return u`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>$(this,Se,ar).call(this,e.id)}>${e.name}</button>
      </h2>
      ${Xu(e)}
      ${We(e)?"":["yes","no"].map(n=>u`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>$(this,Se,ia).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Yn(e,n)}</b>
                </button>`)}
    </li>`},Im=function(e){let{proposal:s}=e,n=k.position(e.id),i=e.state==="resolved"?"Shares of the right answer were paid out into the cash of their owners.":e.state==="voided"?"There is no right answer. Both sides were paid out.":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`Proposed${s.final_at?`, final at ${Gt(s.final_at)}`:""} unless it is disputed.`:"Trading is over. The answer has not been proposed yet.",l=e.state==="closed"&&s?ds({...e,result:s.price}):ds(e);return u`<section class="panel answer outcome" aria-label="Answer">
      <small>${ol(e)}</small>
      <h2>${l}</h2>
      <p>${i}</p>
      ${n&&(Number(n.yes)||Number(n.no))?u`<p>
              You hold
              ${[[be(e,"yes"),n.yes],[be(e,"no"),n.no]].filter(([,a])=>Number(a)).map(([a,d])=>`${Oe(d)} ${a}`).join(" and ")}.
            </p>`:""}
      ${e.source?u`<small>Source: ${Vm(e)}</small>`:""}
      <a class="button" href="/portfolio">Your portfolio</a>
    </section>`},x([Ce({attribute:!1})],Si.prototype,"slug",2),x([Ce({type:Boolean})],Si.prototype,"follows",2),Si=x([ee("event-page")],Si);function ev({past:t}){return k.learn(k.positions.map(({market:r})=>r)).catch(()=>{}),k.positions.flatMap(r=>{let e=t.find(({event:i})=>i===k.markets.get(r.market)?.event),s=["yes","no"].filter(i=>Number(r[i]));if(!e||!s.length)return[];let n=s.map(i=>`${Oe(r[i])} ${be(k.markets.get(r.market),i)}`).join(" and ");return u`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${Wr(e.ends_at)} wait for the answer.
    </p>`})}var Vm=({source:t,source_url:r})=>/^https?:/i.test(r)?u`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function tv(t,r){let e=We(r)?"The market is closed.":"when the operator closes the market.";return u`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?u`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?u`<dt>Source</dt>
              <dd>${Vm(t)}</dd>`:""}
      ${r.starts_at&&!r.series?u`<dt>Start</dt>
              <dd>${Gt(r.starts_at)}.</dd>`:""}
      <dt>${We(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${Gt(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${Q(1)} into your cash.</dd>
    </dl>
  </section>`}var Wm={profit:"Profit",volume:"Money traded"},sv=100,nv=1e4,Gc="/v1/leaderboard/me",Oo,cr,Lo,ur,dr,Ls,Sn,ss,Hm,Um,Ym,oa,_i=class extends te{constructor(){super(...arguments);S(this,ss);this.sort="profit";this.trouble="";S(this,Oo,!1);S(this,cr);S(this,Lo);S(this,ur,[]);S(this,dr);S(this,Ls,new Fe(async()=>{_e&&O(this,ur,(await kt("/v1/play",5)).seasons);let e=m(this,dr)??O(this,dr,m(this,ur).find(({ended_at:n})=>!n)?.id),s=`sort=${this.sort}&limit=${sv}${e?`&season=${e}`:""}`;return kt(`/v1/leaderboard?${s}`,m(this,Oo)?0:5)}));S(this,Sn,new Fe(()=>Ae(Gc)))}connectedCallback(){super.connectedCallback(),m(this,Ls).start(),O(this,Lo,setInterval(()=>document.hidden||m(this,Ls).start(),nv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,Lo))}willUpdate(){let e=k.session?.account;e!==m(this,cr)&&(O(this,cr,e),m(this,Sn).value=void 0,e&&m(this,Sn).start())}render(){return Mt("Leaderboard"),u`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${ut("sort","Rank by",Wm,this.sort,e=>{this.sort=e,m(this,Ls).start()})}
          </div>
          ${m(this,ur).length?$(this,ss,Hm).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${_e&&`Amounts are in ${_e}.`}
          </p>
          ${m(this,Ls).show(({data:e})=>$(this,ss,Um).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${m(this,cr)?m(this,Sn).show(({name:e})=>$(this,ss,Ym).call(this,e),2):u`<p>Only traders who choose to appear are listed. <a href="/portfolio">${_e?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};Oo=new WeakMap,cr=new WeakMap,Lo=new WeakMap,ur=new WeakMap,dr=new WeakMap,Ls=new WeakMap,Sn=new WeakMap,ss=new WeakSet,Hm=function(){return u`<select class="seasons" aria-label="Season" @change=${({target:s})=>{O(this,dr,Number(s.value)),m(this,Ls).value=void 0,m(this,Ls).start(),this.requestUpdate()}}>
      ${m(this,ur).map(({id:s,name:n,began_at:i,ended_at:l})=>u`<option value=${s} .selected=${s===m(this,dr)}>
            ${n}, ${l?`${an(i)} to ${an(l)}`:`since ${an(i)}`}
          </option>`)}
      <option value="0" .selected=${!m(this,dr)}>All time</option>
    </select>`},Um=function(e){if(!e.length)return u`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=k.session?.scopes.includes("operator");return u`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${_e?"Traded":Wm.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:i,profit:l,volume:a})=>{let{text:d,tone:f}=mt(l,Be),y=()=>$(this,ss,oa).call(this,Qe("/v1/operator/leaderboard/remove",{name:i}));return u`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${i}</bdi></b> ${i===m(this,Sn).value?.name?u`<span class="soft">(you)</span>`:""}
              ${s?u`<button class="plain link" @click=${y}>Remove</button>`:""}
            </td>
            <td class=${f}>${d}</td>
            <td>${Be(a)}</td>
          </tr>`})}
      </tbody>
    </table>`},Ym=function(e){let s=n=>{n.preventDefault(),$(this,ss,oa).call(this,rn(Gc,{name:this.querySelector("#name").value}))};return u`<p>
        ${e?u`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${s}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?u`<button @click=${()=>$(this,ss,oa).call(this,on(Gc))}>Leave the leaderboard</button>`:""}`},oa=async function(e){this.trouble="",await e.catch(s=>this.trouble=Jt(Ze(s))),O(this,Oo,!0),await Promise.all([m(this,Ls).start(),m(this,cr)&&m(this,Sn).start()])},x([I()],_i.prototype,"sort",2),x([I()],_i.prototype,"trouble",2),_i=x([ee("leaderboard-page")],_i);var rv=6e4,iv={1:"Today",7:"7 days",30:"30 days",365:"Year"},Io,pr,Do=class extends te{constructor(){super(...arguments);this.days="7";S(this,Io);S(this,pr,new Fe(()=>Ae(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),m(this,pr).start(),O(this,Io,setInterval(()=>m(this,pr).start(),rv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,Io))}render(){let e=s=>{this.days=s,m(this,pr).start()};return u`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${ut("revenue-days","Period",iv,this.days,e)}
      </div>
      ${m(this,pr).show(ov)}
    </section>`}};Io=new WeakMap,pr=new WeakMap,x([I()],Do.prototype,"days",2),Do=x([ee("operator-revenue")],Do);function ov({total:t,days:r,markets:e,rewards:s}){if(!r.length&&!Number(s))return u`<p class="empty">Nothing was traded in this period.</p>`;let n=t.maker!==null,i=(d,f)=>u`<div>
      <dt>${d}</dt>
      <dd>${f}</dd>
    </div>`,l=e.map(({name:d,event_name:f,figures:y})=>[u`${d}${f===d?"":u`<small>${f}</small>`}`,y]),a=r.map(({day:d,figures:f})=>[d,f]);return u`<dl class="totals">
      ${i("Fees after rebates",ln(t.net))} ${i("Rebates",ln(t.rebates))}
      ${s===null?"":i("Cost of rewards",ln(s))}
      ${n?i("Market maker, realized",Fm(t.maker)):""}
      ${i("Shares traded",Oe(t.shares))} ${i("Active users",as(t.users))}
    </dl>
    ${Bm("By day","Day (UTC)",a,n)} ${Bm("Top markets","Market",l,n)}`}var Fm=t=>u`<span class=${mt(t).tone}>${mt(t).text}</span>`;function Bm(t,r,e,s){return u`<h3>${t}</h3>
    <div class="revenue-table" role="region" aria-label=${t} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            <th>${r}</th>
            <th>Net</th>
            ${s?u`<th>Maker</th>`:""}
            <th>Shares</th>
            <th>Users</th>
            <th>Fees</th>
            <th>Rebates</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(([n,i])=>u`<tr>
                <td>${n}</td>
                <td><b>${Q(i.net)}</b></td>
                ${i.maker===null?"":u`<td>${Fm(i.maker)}</td>`}
                <td>${Oe(i.shares)}</td>
                <td>${as(i.users)}</td>
                <td>${Q(i.fees)}</td>
                <td>${Q(i.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var lv=5e3,av=1e3,cv={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},uv={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},Ei,Ri,hr,Ai,Ke,Jc,qm,Qc,jm,la,zm,Km,xi=class extends te{constructor(){super(...arguments);S(this,Ke);this.trouble="";this.copied="";S(this,Ei);S(this,Ri,new Fe(()=>Ae("/v1/operator")));S(this,hr,new Fe(dv));S(this,Ai,()=>{$(this,Ke,qm).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",m(this,Ai)),m(this,Ai).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,Ei)),removeEventListener("hashchange",m(this,Ai))}render(){return Mt("Operator"),k.session?m(this,Ke,Jc)?m(this,Ri).show(e=>$(this,Ke,jm).call(this,e)):u`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`:u`<h1>Operator</h1>`}};Ei=new WeakMap,Ri=new WeakMap,hr=new WeakMap,Ai=new WeakMap,Ke=new WeakSet,Jc=function(){return!!k.session?.scopes.includes("operator")},qm=async function(){await k.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(null,"",location.pathname),await Qe("/v1/operator/login",{token:e}).then(s=>k.enter(s)).catch(s=>this.trouble=Ze(s))),await $(this,Ke,Qc).call(this)},Qc=async function(){clearTimeout(m(this,Ei)),m(this,Ke,Jc)&&await Promise.all([m(this,Ri).start(),m(this,hr).start()]),this.isConnected&&O(this,Ei,setTimeout(()=>$(this,Ke,Qc).call(this),lv))},jm=function({is_up:e,nodes:s,batches:n,pauses:i,alerts:l,findings:a,challenge_seconds:d,...f}){let y=pv(m(this,hr).value??[]),b=y.filter(({proposal:N})=>!N||N.disputed).length,v=s.filter(({node:N})=>N===null).length,E=[...a,...l??[]],A=b+v+i.length+E.length,T=!m(this,Ri).isKnown&&"This page is out of date."||!m(this,hr).isKnown&&"The markets to decide are unknown."||!l&&"Alerts are not connected.",W=e?T||"Nothing needs you.":"",B=i.some(({what:N})=>N==="exchange"),R=N=>N===null?"\u2013":`${Bu(N,1)} ms`,U=f.latency_seconds,P=f.p50_ms===null?"":U?`in the last ${as(U)} s`:"since the leader started",J=(N,ie,X="")=>u`<div>
        <dt>${N}</dt>
        <dd class="live">${ie}</dd>
        ${X&&u`<dd class="note">${X}</dd>`}
      </div>`;return u`<h1>
        Trading is ${e?B?"paused":"up":"down"}.
        ${A?`${A} ${A===1?"thing needs":"things need"} you.`:W}
      </h1>
      ${l?"":u`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${J("Commands a second",as(f.commands_per_second))} ${J("Typical answer",R(f.p50_ms),P)}
        ${J("Slowest 1%",R(f.p99_ms),P)} ${J("Open orders",as(f.open_orders))}
      </dl>
      ${E.length||i.length?u`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${E.map(hv)} ${i.map(N=>$(this,Ke,zm).call(this,N))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${y.length?u`<ul>
                ${y.map(N=>$(this,Ke,Km).call(this,N,!!(N.challenge_seconds??d)))}
              </ul>`:u`<p class="empty">${m(this,hr).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${s.map(N=>u`<tr>
                    <td><b>${N.node??N.address}</b></td>
                    <td>${N.role??u`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(N.behind??0)>av?"down":""}>
                      ${N.behind===null?"\u2013":as(N.behind)}
                    </td>
                    <td class="far">${R(N.sync_ms)}</td>
                    <td class="far">${N.disk_free===null?"\u2013":Fu(N.disk_free)}</td>
                  </tr>`)}
            </tbody>
          </table>
        </section>
        <section>
          <h2>Settlement batches</h2>
          ${n.length?u`<table class="wide named">
                  <thead>
                    <tr>
                      <th>Batch</th>
                      <th>State</th>
                      <th>Signatures</th>
                      <th>Sealed</th>
                    </tr>
                  </thead>
                  <tbody>
                    ${n.map(({number:N,signatures:ie,state:X,time:ae})=>u`<tr>
                          <td><b>${as(N)}</b></td>
                          <td>${uv[X]}</td>
                          <td>${ie}</td>
                          <td>${us(ae)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:u`<p class="empty">${d===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${k.status?.history?u`<operator-revenue></operator-revenue>`:""}`},la=function(e,s){let n=async({currentTarget:l})=>{getSelection()?.selectAllChildren(l.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},i=window.isSecureContext?"Copied":"Selected";return u`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?i:s}</button>
    </p>`},zm=function(e){let{what:s,name:n,level:i,command:l}=e,a={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},d=Un(e);return u`<li class="alarm">
      <b class="down">▲ ${i==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${d&&`${d}: `}${a[s]} ${cv[i]} ${$(this,Ke,la).call(this,l,"Copy, to end this")}
      </div>
    </li>`},Km=function({id:e,name:s,proposal:n,stake:i,...l},a){let d=n?"resolution decide":a?"resolution propose":"market resolve",f=n&&ds({...l,id:e,name:s,result:n.price}),y=n?n.disputed?u`<b class="down">▲ Disputed</b>`:u`<span>○ Proposed</span>`:u`<b>● No answer</b>`,b=Un({...l,name:s}),v=[l.closes_at&&`closed ${Gt(l.closes_at)}`,f&&`proposed ${f}`,n?.final_at&&!n.disputed&&`final at ${Gt(n.final_at)}, unless disputed`,Zc({...l,proposal:n})&&"this also decides the other answers of the event"],E=(T,W)=>$(this,Ke,la).call(this,`quorumbook ${d} ${e} ${W}`,`Copy, if ${be(l,T)} is right`),A=n&&!n.disputed;return u`<li class="alarm">
      ${y}
      <div>
        ${b&&`${b}: `}<a href="/events/${l.event}?market=${e}">${s}</a><br />
        <b>${Q(i)} at stake</b><br />
        <small>${v.filter(Boolean).join(" \xB7 ")}</small>
        ${A?$(this,Ke,la).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[E("yes",1),E("no",0)]}
      </div>
    </li>`},x([I()],xi.prototype,"trouble",2),x([I()],xi.prototype,"copied",2),xi=x([ee("operator-page")],xi);async function dv(){let t=[];for(let r="";r!==null;){let e=await Ae(`/v1/markets?state=closed&limit=500${r&&`&cursor=${r}`}`);t.push(...e.data),r=e.next_cursor}return t}var Zc=({event_kind:t,proposal:r})=>t!=="independent"&&Number(r?.price)===1;function pv(t){let r=new Map(t.filter(Zc).map(({event:e})=>[e,0]));for(let{event:e,open_interest:s}of t)r.has(e)&&r.set(e,Math.max(r.get(e),Number(s)));return t.filter(({event:e,proposal:s})=>s||!r.has(e)).map(e=>({...e,stake:Zc(e)?r.get(e.event):Number(e.open_interest)})).sort((e,s)=>s.stake-e.stake)}var hv=({name:t,severity:r,summary:e})=>u`<li class="alarm">
    ${r==="critical"?u`<b class="down">▲ Critical</b>`:u`<b>● Warning</b>`}
    <div>${e}<br /><small>${t}</small></div>
  </li>`;var mv=2e4,fv=3,Wo,Xc,Vo=class extends te{constructor(){super(...arguments);S(this,Wo);this.payouts=[]}connectedCallback(){super.connectedCallback(),k.listeners.add(e=>{if(e.kind!=="payout")return;let s=e;this.payouts=[...this.payouts,s].slice(-fv),k.learn([s.market]).catch(()=>{}),setTimeout(()=>$(this,Wo,Xc).call(this,s),mv)})}render(){return u`<div class="notices" role="status">
      ${Ed()}
      ${this.payouts.map(e=>{let s=k.markets.get(e.market);return u`<div class="panel">
          <p>
            <b
              >${Number(e.amount)?`${Q(e.amount)} was paid into your cash`:"Your shares did not win"}</b
            >
            ${s?u`<a href="/events/${s.event}?market=${s.id}">${ol(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>$(this,Wo,Xc).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};Wo=new WeakSet,Xc=function(e){this.payouts=this.payouts.filter(s=>s!==e)},x([I()],Vo.prototype,"payouts",2),Vo=x([ee("payout-notices")],Vo);var Gm=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],bv=["below_relay_minimum","contract_wallet_unsupported","relay_budget_used","relay_limit_reached","relayer_unavailable"],gv=3,yv=2e3,vv=15e3,wv=1e4;async function $v(t,r,e,s){let{available:n}=await ct();return n&&!As()?.may_withdraw&&!await Jr()?!1:(await s(),await(n?Qe("/v1/withdrawals",{amount:e}):Dd(t,r,e)),!0)}var aa=()=>bt()===un;function kv(t){let{claimed_from:r,withdrawal_seconds:e}=k.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,i=`wallet ${Bs(k.session.address)}`;return r===null?`It can be paid to ${i} about ${n} later.`:t&&t<Number(r)?`Below ${Q(r)}, you come back after about ${n} and have it paid to ${i}.`:`It arrives in ${i} by itself, about ${n} later.`}var Is,mr,Mi,Ni,Pt,Pi,Ho,Uo,Ci,vs,fr,_n,Oi,de,ca,Jm,eu,Qm,tu,Zm,Xm,su,ef,tf,sf,ua,nf,rf,of,lf,Ds=class extends te{constructor(){super(...arguments);S(this,de);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";S(this,Is);S(this,mr,!1);S(this,Mi,!1);S(this,Ni);S(this,Pt);S(this,Pi);S(this,Ho,0);S(this,Uo,0);S(this,Ci,"");S(this,vs);S(this,fr,[]);S(this,_n,[]);S(this,Oi);S(this,ua,async e=>{e.preventDefault();let[s,n]=[bt(),Rt(this.amount)],{session:i,status:l}=k;if(!(!s||!n||!i?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{if(this.tab==="withdraw"){let a=m(this,Pt);await $v(s,i.address,Hn(n),()=>$(this,de,Zm).call(this,a))&&(this.amount="",O(this,Ni,void 0),await $(this,de,su).call(this),this.done=`${Q(n-Number(m(this,Pt)?.fee??0))} will be paid out.`)}else await $(this,de,Xm).call(this,s,Hn(n))||(await hl(s,Hn(n),a=>this.step=a),await $(this,de,eu).call(this),this.done=`${Q(n)} is in your cash.`)}catch(a){this.trouble=Vt(a)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),$(this,de,ca).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,Oi))}render(){let{session:e,status:s}=k;if(!s||!e?.address)return u`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;if(!s.vault)return u`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;let n={deposit:"Deposit",withdraw:"Withdraw",...s.vault.relays&&{send:"Send"}};return u`<section class="panel money" aria-label="Deposit and withdraw">
      ${jr("money","Direction",n,this.tab,i=>{this.tab=i,i==="withdraw"&&$(this,de,tu).call(this),this.trouble=this.done="",m(this,vs)?.forgetNews()})}
      ${s.vault.relays?u`<relay-progress></relay-progress>`:""}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${$(this,de,ef).call(this)}</div>
      ${m(this,mr)?u`<small>Your wallet is on another network. This exchange uses ${id(s.vault.chain_id)}.</small>`:""}
      ${m(this,Pi)&&Qt()?.available===!1?u`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}. Never send USDC to that address: it would be lost.</p>`:""}
      ${m(this,Mi)?u`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${$(this,de,rf).call(this)} ${$(this,de,of).call(this)} ${$(this,de,nf).call(this)}
    </section>`}};Is=new WeakMap,mr=new WeakMap,Mi=new WeakMap,Ni=new WeakMap,Pt=new WeakMap,Pi=new WeakMap,Ho=new WeakMap,Uo=new WeakMap,Ci=new WeakMap,vs=new WeakMap,fr=new WeakMap,_n=new WeakMap,Oi=new WeakMap,de=new WeakSet,ca=async function(){await Promise.all([$(this,de,eu).call(this),$(this,de,su).call(this),$(this,de,Qm).call(this),$(this,de,Jm).call(this),(!m(this,Pt)||this.tab==="withdraw"&&Ki()>=m(this,Uo))&&$(this,de,tu).call(this)]),clearTimeout(m(this,Oi)),this.isConnected&&O(this,Oi,setTimeout(()=>$(this,de,ca).call(this),yv))},Jm=async function(){let e=k.status?.vault;m(this,vs)||!e||!(e.relays||aa())||(O(this,vs,await xd(import("./relay-forms-ICKIOVOM.js")).catch(s=>{O(this,Ci,Vt(s))})),this.requestUpdate())},eu=async function(){let[e,s]=[bt(),k.session?.address];if(!(!e||aa()||!s||!k.status?.vault)){try{O(this,Is,await ud(e,s)),O(this,mr,m(this,Is)===void 0)}catch{O(this,Is,void 0),O(this,mr,!1)}m(this,mr)||(m(this,Pi)??O(this,Pi,await ml(e,s).catch(()=>{}))),this.requestUpdate()}},Qm=async function(){!k.session?.account||Ki()<m(this,Ho)||(O(this,Ho,Ki()+vv),await ct().catch(()=>{}))},tu=async function(){!k.session?.account||!k.status?.vault||(O(this,Uo,Ki()+wv),O(this,Pt,await Ae("/v1/withdrawal-terms").catch(()=>m(this,Pt))),this.requestUpdate())},Zm=async function(e){if(O(this,Pt,await Ae("/v1/withdrawal-terms")),Number(m(this,Pt).fee)>Number(e.fee))throw new Error(`The fee has just risen to ${ln(m(this,Pt).fee)}. Nothing was withdrawn.`)},Xm=async function(e,s){if(!m(this,vs)||!k.status?.vault?.relays||m(this,Pi)||Fn(e))return!1;try{return await m(this,vs).pay(e,s),!0}catch(n){if(bv.includes(String(dl(n))))return!1;throw n}},su=async function(){if(!k.session?.account||!k.status?.vault)return;let e=`${k.session.account} ${k.balances?.cash}`;if(!m(this,fr).length&&!m(this,Mi)&&e===m(this,Ni))return;let s=await Ae("/v1/withdrawals").catch(()=>{});O(this,fr,s?.data??m(this,fr)),this.tab==="withdraw"&&s?.paid[0]&&s.paid[0].id!==m(this,_n)[0]?.id&&(this.done=""),O(this,_n,s?.paid??m(this,_n)),O(this,Mi,!s),O(this,Ni,e),this.requestUpdate()},ef=function(){return this.tab==="send"||this.tab==="deposit"&&aa()?!m(this,vs)&&m(this,Ci)?u`<p role="alert">${m(this,Ci)}</p>`:m(this,vs)?this.tab==="send"?u`<wallet-transfer></wallet-transfer>`:u`<passkey-deposit></passkey-deposit>`:u`<div class="bars"><span></span><span></span></div>`:u`<form @submit=${m(this,ua)}>
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.amount}
        ?disabled=${this.works}
        @input=${({target:e})=>this.amount=e.value}
      />
      ${this.tab==="deposit"?$(this,de,tf).call(this):$(this,de,sf).call(this)}
      <p class="note" role="status">${this.trouble||this.done}</p>
    </form>`},tf=function(){let e=k.session.address,s=Rt(this.amount),n=s&&m(this,Is)!==void 0&&s>m(this,Is),i=bt()?n?"Your wallet holds less":s?`Deposit ${Q(s)}`:"Enter an amount":"Open the wallet first";return u` <small
        >Wallet ${Bs(e)}${m(this,Is)===void 0?"":` holds ${Oe(m(this,Is))}`}</small
      >
      ${this.step?Ha([...Gm.slice(0,-1),cd()],this.step):""}
      <button
        class="main"
        ?disabled=${this.works||m(this,vs)?.isPaying()||!s||!!n||!bt()}
      >
        ${this.works?Gm[this.step||1]:i}
      </button>`},sf=function(){let e=Number(k.balances?.cash??0),[s,n]=[Number(m(this,Pt)?.minimum??0),Number(m(this,Pt)?.fee??0)],i=Rt(this.amount)??0,l=i>=e&&!Number(k.balances?.locked),d=[[!i,"Enter an amount"],[i>e,"More than your cash"],[i<s&&!l,"Less than the minimum"],[i<=n,"Not more than the fee"],[aa()&&i-n<Number(k.status.vault.claimed_from),"Too little to arrive by itself"],[!bt(),"Open the wallet first"]].find(([f])=>f)?.[1];return u` <small>
        You can withdraw up to ${Q(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${ln(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${Ys(e)}. Your agents must have none.`:""}
        ${kv(Math.max(0,i-n))}
      </small>
      ${n?u`<p>The fee is ${ln(n)}.${d?"":u` You receive <b>${Q(i-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!m(this,Pt)||!!d}>
        ${this.works?"Confirm in your wallet":d??`Withdraw ${Q(i)}`}
      </button>`},ua=new WeakMap,nf=function(){let[e,s]=[As(),Qt()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/wl,i=()=>{$l(0).catch(l=>this.trouble=Vt(l))};return u`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${Q(e.budget)} ${n===1?"a day":`in ${Oe(n*24)} hours`}, until ${an(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${Q(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${lo}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&u`<button @click=${i}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},rf=function(){let e=m(this,fr);return e.length?u`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],i=["In the next payout",s.payable_at?`Safety wait until ${ju(s.payable_at)}`:"Safety wait","Paid to your wallet"];return u`<p><b>${Q(s.amount)}</b></p>
          ${Ha(i,n)}
          ${s.automatic?u`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?u`<button class="main" ?disabled=${this.works||!bt()} @click=${()=>$(this,de,lf).call(this,s)}>Have ${Q(s.amount)} paid</button>`:""}`})}
    </div>`:""},of=function(){return m(this,_n).length?u`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${m(this,_n).slice(0,gv).map(({amount:e,transaction:s})=>u`<p>
              <b>${Q(e)}</b> <small title=${s}>Transaction ${Bs(s)}</small>
            </p>`)}
    </div>`:""},lf=async function({id:e}){this.trouble=this.done="",this.works=!0,await ld(bt(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=Vt(s)),this.works=!1,await $(this,de,ca).call(this)},x([I()],Ds.prototype,"tab",2),x([I()],Ds.prototype,"amount",2),x([I()],Ds.prototype,"step",2),x([I()],Ds.prototype,"works",2),x([I()],Ds.prototype,"trouble",2),x([I()],Ds.prototype,"done",2),Ds=x([ee("money-panel")],Ds);var nu=864e5,Tv={Day:nu,Week:7*nu,Month:30*nu,All:1/0},Sv={Day:"Day",Week:"Week",Month:"Month",All:"All"},br,gr,Li,da,af,Yo=class extends te{constructor(){super(...arguments);S(this,da);this.range="All";S(this,br,[]);S(this,gr,new Fe(async()=>{let e=k.stream.now();return{now:e,...await Ae(`/v1/profit?from=${Math.max(0,e-Tv[this.range])}`)}}));S(this,Li,({kind:e})=>{if(e!=="fill"&&e!=="payout"||m(this,br).length>1)return;let s=()=>{m(this,br).shift(),m(this,gr).start()};m(this,br).push(setTimeout(s,Zi),setTimeout(s,5*Zi))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,Li)),m(this,gr).start(),m(this,Li).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,Li)),m(this,br).splice(0).forEach(clearTimeout)}render(){return u`<section class="panel profit" aria-label="Realized profit">
      ${m(this,gr).show(e=>$(this,da,af).call(this,e),2)}
    </section>`}};br=new WeakMap,gr=new WeakMap,Li=new WeakMap,da=new WeakSet,af=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),i=[],l=(f,y)=>i.push([Math.max(f,(i.at(-1)?.[0]??0)+1),y]);for(let[f,y]of e)i.length&&l(f-1,i.at(-1)[1]),l(f,Number(y)-n);let{text:a,tone:d}=mt(i.at(-1)?.[1]??0);return i.length&&l(s,i.at(-1)[1]),u`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${d}>${a}</dd>
          </div>
        </dl>
        ${ut("profit-range","Time shown",Sv,this.range,f=>{this.range=f,m(this,gr).start()})}
      </div>
      ${e.length>1?u`<price-chart .scale=${Gh} .lines=${[{name:"Profit",chosen:!0,points:i}]}></price-chart>`:u`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},x([I()],Yo.prototype,"range",2),Yo=x([ee("profit-chart")],Yo);var cf=Yr(class extends dn{constructor(t){if(super(t),t.type!==Fs.PROPERTY&&t.type!==Fs.ATTRIBUTE&&t.type!==Fs.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!Md(t))throw Error("`live` bindings can only contain a single expression")}render(t){return t}update(t,[r]){if(r===Wn||r===Kt)return r;let e=t.element,s=t.name;if(t.type===Fs.PROPERTY){if(r===e[s])return Wn}else if(t.type===Fs.BOOLEAN_ATTRIBUTE){if(!!r===e.hasAttribute(s))return Wn}else if(t.type===Fs.ATTRIBUTE&&e.getAttribute(s)===r+"")return Wn;return Fr(t),r}});var uf="/v1/privacy",Bo,xn,pa,df,Di=class extends te{constructor(){super(...arguments);S(this,pa);this.trouble="";S(this,Bo);S(this,xn,new Fe(()=>Ae(uf)))}willUpdate(){let e=k.session?.account;e!==m(this,Bo)&&(O(this,Bo,e),m(this,xn).value=void 0,e&&m(this,xn).start())}render(){let e=m(this,xn).value;if(!e)return"";let s=this.asked??e.public_positions;return u`<label class="option"
        ><input
          type="checkbox"
          .checked=${cf(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>$(this,pa,df).call(this,!s)}
        /><span
          ><b>Make my positions public</b><br /><small
            >Anybody who knows your wallet’s address can then see your shares, their cost and their profit. Bots written
            for Polymarket need this.</small
          ></span
        ></label
      >
      ${this.trouble&&u`<p class="down" role="alert">${this.trouble}</p>`}`}};Bo=new WeakMap,xn=new WeakMap,pa=new WeakSet,df=async function(e){this.trouble="",this.asked=e;try{m(this,xn).value=await rn(uf,{public_positions:e})}catch(s){this.trouble=Jt(Ze(s)),await m(this,xn).start()}this.asked=void 0},x([I()],Di.prototype,"trouble",2),x([I()],Di.prototype,"asked",2),Di=x([ee("public-positions")],Di);var _v=1e4,pf=({subaccount:t})=>Number(t.cash)+Number(t.positions_value),ru=()=>{ct().catch(()=>{})},qo,En,Ii,Vi,Wi,jo,Qs,iu,hf,mf,Fo=class extends te{constructor(){super(...arguments);S(this,Qs);this.tab="positions";S(this,qo);S(this,En,[]);S(this,Ii,null);S(this,Vi,new Fe(()=>$(this,Qs,iu).call(this,null)));S(this,Wi);S(this,jo,({kind:e})=>{e==="transfer"&&ru(),!(this.tab!=="history"||m(this,Wi))&&O(this,Wi,setTimeout(()=>{O(this,Wi,void 0),m(this,Vi).start()},Zi))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,jo)),Qt()&&ru(),O(this,qo,setInterval(()=>document.hidden||!Ms()?.some(pf)||ru(),_v))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,jo)),clearInterval(m(this,qo))}render(){Mt("Portfolio");let{session:e,balances:s,positions:n,orders:i}=k;if(e&&!e.address)return u`<h1>Portfolio</h1>
        <p class="empty">
          ${_e?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${_e?"Join":"Connect wallet"}
          </button>
        </p>`;_e&&qn().catch(()=>{});let l=[...n,...i,...m(this,En)].flatMap(({market:R})=>R??[]);k.learn(l).catch(()=>{});let a=n.flatMap(xv),d=a.reduce((R,{held:U,now:P,paid:J})=>R+U*(P??J??0),0),f=a.reduce((R,{held:U,now:P,paid:J})=>R+(P!==null&&J!==null?U*(P-J):0),0),y=(Ms()??[]).reduce((R,U)=>R+pf(U),0),b=a.some(({paid:R})=>R!==null),{text:v,tone:E}=mt(f,Be),[A,T,W]=[s?.cash,s?.locked,s?.withdrawing].map(Number),B=(R,U,P="")=>u`<div>
        <dt>${R}</dt>
        <dd class=${P}>${s||!e?.account?U:"\u2013"}</dd>
      </div>`;return u`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?u`<small>Wallet ${Bs(e.address)} · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>k.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${B("All together",Be((A||0)+(T||0)+(W||0)+d+y),"live")}
            ${B("Cash to trade with",Be(A||0))} ${B("Set aside in orders",Be(T||0))}
            ${y?B("With your agents",Be(y)):""}
            ${b?B("Profit on your shares",v,`${E} live`):""}
          </dl>
          ${e?.account&&k.status?.history?u`<profit-chart></profit-chart>`:""}
          ${jr("portfolio","Portfolio",{positions:`Positions ${a.length||""}`,orders:`Open orders ${i.length||""}`,history:"History"},this.tab,R=>$(this,Qs,hf).call(this,R))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>Ev(a),orders:()=>u`<open-orders></open-orders>`,history:()=>k.status?.history?m(this,Vi).show(()=>$(this,Qs,mf).call(this)):u`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
          ${this.tab==="positions"&&!_e?u`<public-positions></public-positions>`:""}
        </section>
      </div>
      ${_e?u`<play-panel></play-panel>`:u`<money-panel></money-panel>`}
      ${e?.account?qr(e.account,u`<rewards-panel></rewards-panel>`):""}
    </div>`}};qo=new WeakMap,En=new WeakMap,Ii=new WeakMap,Vi=new WeakMap,Wi=new WeakMap,jo=new WeakMap,Qs=new WeakSet,iu=async function(e){let{data:s,next_cursor:n}=await Ae(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return O(this,En,e?[...m(this,En),...s]:s),O(this,Ii,n),this.requestUpdate(),!0},hf=function(e){this.tab=e,e==="history"&&m(this,Vi).start()},mf=function(){return m(this,En).length?u`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${m(this,En).map(e=>u`<tr>
                <td>${Av(e)}<small>${us(e.time)}</small></td>
                <td>${mt(e.amount,Be).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${m(this,Ii)?u`<p class="empty"><button @click=${()=>$(this,Qs,iu).call(this,m(this,Ii))}>Show more</button></p>`:""}`:u`<p class="empty">
        Nothing yet. Every trade, payout${_e?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},x([I()],Fo.prototype,"tab",2),Fo=x([ee("portfolio-page")],Fo);function xv(t){let r=k.markets.get(t.market),e=r&&k.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let i=(e&&Qu(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:i?Number(i):null}})}function Ev(t){return t.length?u`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:i})=>{let l=n!==null&&i!==null?mt(s*(i-n),Be):void 0,a=k.markets.get(r),d=a&&k.fresh(a),f=d&&We(d),y=d&&!f&&Ju(d,e),b=[f&&ds(d),n!==null&&`bought at ${Ir(n)}`,i!==null&&y&&`now ${Ir(i)}`,i!==null&&!y&&d?.last_price&&!d.result&&`last traded at ${Ir(i)}`,d&&!f&&!y&&"nobody buys at the moment"];return u`<tr>
          <td>
            ${vi(a,e,s)} ${vn(a)}<small>${b.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${Be(s)}</td>
          <td>
            <b class="live">${i===null?"\u2013":Be(s*i)}</b
            >${l&&u`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${f?"":u`<a class="button" href=${`/events/${a?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:u`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var Rv={get deposit(){return _e?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function Av({kind:t,side:r,outcome:e,shares:s,price:n,market:i,amount:l}){let a=i?k.markets.get(i):void 0;return t==="withdrawal"?Number(l)>0?"Withdrawal came back":k.session?.address?`Withdrawal to ${Bs(k.session.address)}`:"Withdrawal":t==="redeem"?u`${Mv(a,n,s,l)} ${vn(a)}`:t==="fill"&&e&&s&&n?u`${r==="buy"?"Bought":"Sold"} ${vi(a,e,s)} at ${cs(n)}
    ${vn(a)}`:u`${Rv[t]??(Number(l)<0?"Paid":"Received")} ${vn(a)}`}function Mv(t,r,e,s){let n=cl(r);return!n||!e?r?`Paid out at ${cs(r)} for ${be(t,"yes")}`:"Paid out":Number(s)?u`Paid out ${vi(t,n,s)}`:u`Lost ${vi(t,n==="yes"?"no":"yes",e)}`}var Nv=7,ma=document.documentElement;At.theme&&(ma.dataset.theme=At.theme);function Pv(){ma.dataset.theme=At.theme=pd()?"light":"dark",Bn()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",cn);var Rn,ff,bf,gf,ha=class extends te{constructor(){super(...arguments);S(this,Rn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",Fd),this.addEventListener("connect",()=>{_e?qn().then(({openDialog:e})=>e()):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",Bn),k.start().catch(()=>setTimeout(()=>location.reload(),3e3))}render(){let[e="events"]=Ka();Ro();let s=k.session?.scopes.includes("operator"),n=(i,l,a)=>u`<a href=${l} aria-current=${a?"page":Kt}>${i}</a>`;return u` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${Rs.name}, all events">${hd()}<span>${Rs.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${k.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":u`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
          ${up()}
        </nav>
        ${$(this,Rn,ff).call(this)} ${$(this,Rn,bf).call(this)}
        <button class="theme" aria-label="Change theme" @click=${Pv}></button>
      </header>
      <main id="main" tabindex="-1">
        ${_d()}${cm()}<access-notice></access-notice>${$(this,Rn,gf).call(this,e)}
      </main>
      ${md()}
      <connect-dialog></connect-dialog>
      <payout-notices></payout-notices>`}};Rn=new WeakSet,ff=function(){let{state:e,heard:s}=k.stream;e==="live"?delete ma.dataset.connection:ma.dataset.connection=e;let i={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Date.now()-s)/1e3)} s old`}[e];return u`<span class="connection" role="status">${i}</span>`},bf=function(){let{session:e,balances:s}=k;if(!e)return"";if(e.scopes.includes("operator"))return u`<button class="plain link" @click=${()=>k.leave()}>Log out</button>`;if(_e&&!e.account)return am();if(!e.address)return u`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`;let n=_e&&_e.length<=Nv?_e:"Cash";return u`<a class="cash" href="/portfolio"
      >${s?u`${n} <b>${Be(s.cash)}</b>`:Bs(e.address)}</a
    >`},gf=function(e){let[,s]=Ka();if(e==="events"&&s)return u`<event-page .slug=${s}></event-page>`;if(e==="series"&&s)return u`<event-page follows .slug=${s}></event-page>`;if(e==="leaderboard")return u`<leaderboard-page></leaderboard-page>`;if(e==="portfolio")return u`<portfolio-page></portfolio-page>`;if(e==="agents")return u`<agents-page></agents-page>`;if(e==="operator")return u`<operator-page></operator-page>`;if(e==="events")return u`<event-list></event-list>`;let n={...dm,...hp};return Object.hasOwn(n,e)?n[e]():(Mt("Not found"),u`<h1>There is no such page</h1>
      <p><button @click=${()=>zn("/")}>All events</button></p>`)},ha=x([ee("quorumbook-page")],ha);export{ha as Page};

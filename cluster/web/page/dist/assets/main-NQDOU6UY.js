import{a as Ia,b as fd,c as gd,d as Va,e as ul,f as bd,g as yd,h as vd,i as dl,j as Gt,k as Wi,m as Fn,n as wd}from"./chunk-N4TZ36YT.js";import{a as td,b as sd,c as nd,d as La,e as id,f as al,g as rd}from"./chunk-LMEG7R2S.js";import{a as ee,b as Ce,c as I,d as Iu,e as Jr,f as Be,g as Qr,h as Qu,i as Zu,j as Xu}from"./chunk-6WO765ZF.js";import{a as Es,b as od,c as ld,d as ad,e as cd}from"./chunk-SWBCF52C.js";import{$ as ge,A as _e,Aa as ed,B as zr,C as Q,Ca as ol,D as Fe,E as ls,Ea as ll,F as Wu,Fa as an,G as rn,Ga as ud,H as mt,I as Hu,Ia as Zr,J as Oe,Ja as dd,K as Ca,Ka as pd,L as as,La as gt,M as Oa,Ma as Xr,N as Li,Na as Yn,O as Di,Oa as Da,P as Vn,Pa as hd,Q as Rt,Qa as md,Ra as cl,S as jr,Sa as It,T as cs,U as on,V as Kt,W as Uu,X as Ii,Y as Yu,Z as Vi,_ as Us,a as x,aa as Kr,b as m,ba as Wn,c as T,ca as Fu,d as O,da as Bu,e as $,ea as el,f as Nu,fa as tl,ga as sl,ha as nl,i as u,j as Zo,ja as qu,k as In,ka as zu,l as jt,la as Hn,m as Pu,ma as xs,n as Cu,na as We,o as Xo,oa as ju,p as Ou,pa as il,q as Lu,qa as us,r as Ae,ra as Ku,s as kt,sa as rl,t as Du,ta as Un,u as Qe,ua as ln,v as sn,va as Gu,w as nn,wa as te,x as Ze,xa as Gr,y as Hs,ya as Ju,z as Vu,za as k}from"./chunk-3LNQOOEA.js";var Ys={ATTRIBUTE:1,CHILD:2,PROPERTY:3,BOOLEAN_ATTRIBUTE:4,EVENT:5,ELEMENT:6},Hi=s=>(...i)=>({_$litDirective$:s,values:i}),cn=class{constructor(i){}get _$AU(){return this._$AM._$AU}_$AT(i,e,t){this._$Ct=i,this._$AM=e,this._$Ci=t}_$AS(i,e){return this.update(i,e)}update(i,e){return this.render(...e)}};var{I:Cf}=Pu,$d=s=>s;var Sd=s=>s.strings===void 0,kd=()=>document.createComment(""),Ui=(s,i,e)=>{let t=s._$AA.parentNode,n=i===void 0?s._$AB:i._$AA;if(e===void 0){let r=t.insertBefore(kd(),n),l=t.insertBefore(kd(),n);e=new Cf(r,l,s,s.options)}else{let r=e._$AB.nextSibling,l=e._$AM,a=l!==s;if(a){let d;e._$AQ?.(s),e._$AM=s,e._$AP!==void 0&&(d=s._$AU)!==l._$AU&&e._$AP(d)}if(r!==n||a){let d=e._$AA;for(;d!==r;){let f=$d(d).nextSibling;$d(t).insertBefore(d,n),d=f}}}return e},un=(s,i,e=s)=>(s._$AI(i,e),s),Of={},Yi=(s,i=Of)=>s._$AH=i,Td=s=>s._$AH,pl=s=>{s._$AR(),s._$AA.remove()};var Fi=Hi(class extends cn{constructor(){super(...arguments),this.key=jt}render(s,i){return this.key=s,i}update(s,[i,e]){return i!==this.key&&(Yi(s),this.key=i),e}});var _d=(s,i,e)=>{let t=new Map;for(let n=i;n<=e;n++)t.set(s[n],n);return t},hl=Hi(class extends cn{constructor(s){if(super(s),s.type!==Ys.CHILD)throw Error("repeat() can only be used in text expressions")}dt(s,i,e){let t;e===void 0?e=i:i!==void 0&&(t=i);let n=[],r=[],l=0;for(let a of s)n[l]=t?t(a,l):l,r[l]=e(a,l),l++;return{values:r,keys:n}}render(s,i,e){return this.dt(s,i,e).values}update(s,[i,e,t]){let n=Td(s),{values:r,keys:l}=this.dt(i,e,t);if(!Array.isArray(n))return this.ut=l,r;let a=this.ut??=[],d=[],f,y,g=0,v=n.length-1,E=0,A=r.length-1;for(;g<=v&&E<=A;)if(n[g]===null)g++;else if(n[v]===null)v--;else if(a[g]===l[E])d[E]=un(n[g],r[E]),g++,E++;else if(a[v]===l[A])d[A]=un(n[v],r[A]),v--,A--;else if(a[g]===l[A])d[A]=un(n[g],r[A]),Ui(s,d[A+1],n[g]),g++,A--;else if(a[v]===l[E])d[E]=un(n[v],r[E]),Ui(s,n[g],n[v]),v--,E++;else if(f===void 0&&(f=_d(l,E,A),y=_d(a,g,v)),f.has(a[g]))if(f.has(a[v])){let S=y.get(l[E]),W=S!==void 0?n[S]:null;if(W===null){let F=Ui(s,n[g]);un(F,r[E]),d[E]=F}else d[E]=un(W,r[E]),Ui(s,n[g],W),n[S]=null;E++}else pl(n[v]),v--;else pl(n[g]),g++;for(;E<=A;){let S=Ui(s,d[A+1]);un(S,r[E]),d[E++]=S}for(;g<=v;){let S=n[g++];S!==null&&pl(S)}return this.ut=l,Yi(s,d),In}});var Ed="quorumbook",Rd=()=>{globalThis.indexedDB?.deleteDatabase(Ed)},xd=(s,i)=>new Promise((e,t)=>{let n=indexedDB.open(Ed,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>t(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let r=i(n.result.transaction("keys",s).objectStore("keys"));r.onsuccess=()=>e(r.result),r.onerror=()=>t(r.error)}});async function Lf(s,i){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await xd("readonly",l=>l.get(i));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await xd("readwrite",a=>a.put(l,i))}let t=Da(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Ae("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===t&&(l.expires_at??1/0)>Date.now())){await ll(s,i,k.status.vault.chain_id);let l=await Qe("/v1/withdrawal-keys/prepare",{public_key:t}),a=JSON.stringify(l.typed_data),d=await s.request({method:"eth_signTypedData_v4",params:[i,a]});await Qe("/v1/withdrawal-keys",{registration:l.registration,signature:d})}return{key:e.privateKey,publicKey:t}}async function Ad(s,i,e){let{key:t,publicKey:n}=await Lf(s,i),{id:r,challenge:l}=await Qe("/v1/withdrawals/prepare",{amount:e,public_key:n}),a=hd(l),d=Da(new Uint8Array(await crypto.subtle.sign("Ed25519",t,a)));await Qe("/v1/withdrawals",{id:r,signature:d})}var eo={budget:500,days:90},fl=864e5,Df=3e4,If=36e5,ml,Vf=0,Jt=()=>ml?.account===k.session?.account?ml?.value:void 0,Rs=()=>Jt()?.data.find(s=>s.slot===0&&s.state==="active"&&s.expires_at>Date.now());async function ct(){let s=k.session.account,i=++Vf,e=await Ae("/v1/approvals");return i>(ml?.request??0)&&(ml={account:s,value:e,request:i}),e.available&&Rd(),Un(),e}function Wf(s,i){if(!(s.account===0&&(i.slot==="new"?Number(s.slot)>0:s.slot===(i.slot??0))&&s.ownSubaccount===(i.deposit!==void 0)&&Number(s.moveToSubaccountUsdc)===Number(i.deposit??0)&&Number(s.budgetUsdc)===Number(i.budget)&&Number(s.periodSeconds)*1e3>=fl&&Math.abs(Number(s.expiry)/1e6-Number(i.expires_at))<1e3))throw new Error("The server has prepared another approval than yours. Nothing was signed.")}async function to(s,i,e){let t=k.session.address,n=await Qe("/v1/approvals/prepare",i),{approval:r,chain_id:l,transaction:a}=n;s===an&&Wf(n.typed_data.message,i),l&&await ll(s,t,l);let d;l&&a&&await cl(s,t)?await nd(s,l,[a],e):d=await s.request({method:"eth_signTypedData_v4",params:[t,JSON.stringify(n.typed_data)]});let f=Date.now()+(d?Df:If);for(;;)try{let y=await Qe("/v1/approvals",{approval:r,signature:d});return await ct(),y}catch(y){if(!(y instanceof Xo)||y.status==="rejected"||Date.now()>f)throw y;await td()}}var Wa=(s,i)=>({budget:s.toFixed(2),expires_at:Date.now()+Math.round(i*fl)});async function gl(s){await nn(`/v1/approvals/${s}`),await ct()}var Hf=36e5,Ha="agent-name",ds=s=>s.state!=="ended",As=()=>Jt()?.data?.filter(s=>s.subaccount).sort((s,i)=>Number(ds(i))-Number(ds(s))||i.expires_at-s.expires_at),Bn=s=>s.keys[0]?.label||ds(s)&&localStorage.getItem(Ha)||`Agent ${s.slot}`;async function bl(s,i){let{slot:e}=s,t=await Qe("/v1/api-keys",{label:i,scopes:["read","trade"],slot:e});localStorage.removeItem(Ha);for(let{id:n}of s.keys)await nn(`/v1/api-keys/${n}`);return await ct().catch(()=>{}),{name:i,slot:e,key:`${t.key.id}:${t.secret}`}}async function Md(s,{name:i,amount:e,hours:t,budget:n},r,l){let a=r&&await bl(r,i);r||localStorage.setItem(Ha,i);let d=()=>({slot:r?.slot??"new",deposit:Vn(e),budget:Vn(n),expires_at:Date.now()+Math.round(t*Hf)}),f=await Xu(()=>to(s,d(),l));return a&&f.account===r.account?a:bl(f,i)}var Uf=5,Nd=24*366,Yf=64,dn,Ua,Ya,yl,ps=class extends te{constructor(){super(...arguments);T(this,dn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";T(this,yl,async e=>{e.preventDefault();let t=$(this,dn,Ya).call(this);if(!(typeof t=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=As()?.find(a=>a.slot===this.ended?.slot),r=()=>{this.waits="The network confirms, as for a deposit"},l=await Md(gt(),t,n,r);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ct().catch(()=>{});let l=As()?.some(a=>ds(a)&&Bn(a)===t.name)?` ${t.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=It(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?Bn(this.ended):"")}render(){let e=$(this,dn,Ya).call(this),t=(n,r,l)=>u`<div>
        <label for="agent-${n}"><b>${r}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${Yf}
          autocomplete="off"
          .value=${n==="budget"?m(this,dn,Ua):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:a})=>this[n]=a.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return u`<form class="panel money" aria-labelledby="agent-form" @submit=${m(this,yl)}>
      <h2 id="agent-form">${this.ended?`Start ${Bn(this.ended)} again`:"New agent"}</h2>
      ${t("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${t("amount",`Amount in ${zr()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${t("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${t("budget",`Budget in ${zr()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${Q(e.amount)}`)}
        </button>
        ${this.ended?u`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};dn=new WeakSet,Ua=function(){let e=Rt(this.amount);return this.budget??(e?Hs(Uf*e):"")},Ya=function(){let[e,t,n,r]=[this.name.trim(),Rt(this.amount),Rt(this.hours),Rt(m(this,dn,Ua))];return gt()?e?/^\d+$/.test(e)?"Use a letter in the name":As()?.some(l=>ds(l)&&Bn(l)===e)?"An agent has this name":t?t>Number(k.balances?.cash??1/0)?"Not enough cash":!n||n>Nd?`Enter up to ${Nd} hours`:r?{name:e,amount:t,hours:n,budget:r}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},yl=new WeakMap,x([Ce({attribute:!1})],ps.prototype,"ended",2),x([I()],ps.prototype,"name",2),x([I()],ps.prototype,"amount",2),x([I()],ps.prototype,"hours",2),x([I()],ps.prototype,"budget",2),x([I()],ps.prototype,"waits",2),x([I()],ps.prototype,"trouble",2),ps=x([ee("agent-form")],ps);function Bi(s,i,e,t,n){let r=Object.keys(e);return u`<div class="choice" role="tablist" aria-label=${i} @keydown=${a=>{let d={ArrowRight:1,ArrowLeft:r.length-1}[a.key];if(!d)return;let f=(r.indexOf(t)+d)%r.length;n(r[f]),a.currentTarget.children[f].focus()}}>
    ${r.map(a=>u`<button
          type="button"
          role="tab"
          id="${s}-${a}"
          aria-selected=${a===t}
          aria-controls="${s}-panel"
          tabindex=${a===t?0:-1}
          @click=${()=>n(a)}
        >
          ${e[a]}
        </button>`)}
  </div>`}function ut(s,i,e,t,n){return u`<fieldset class="choice">
    <legend class="hidden">${i}</legend>
    ${Object.entries(e).map(([r,l])=>u`<label
          ><input
            type="radio"
            name=${s}
            value=${r}
            .checked=${r===t}
            @change=${()=>n(r)}
          />${l}</label
        >`)}
  </fieldset>`}var Pd=["-P","-m","quorumbook.client.agent"],Ff={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},Bf={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},Cd=s=>/^[\w@%+=:,./-]+$/.test(s)?s:`'${s.replaceAll("'",`'"'"'`)}'`,qi,Od,Ld,Ms=class extends te{constructor(){super(...arguments);T(this,qi);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=$(this,qi,Od).call(this),t=(r,l,a)=>u`<label class="option"
        ><input type="checkbox" .checked=${this[r]} @change=${()=>this[r]=!this[r]} /><span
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
          @input=${({target:r})=>this.python=r.value}
        />
        <small id="agent-python-hint">
          Version 3.11 or later, after <code>pip install './quorumbook-client[agent]'</code> in Quorumbook’s source
          folder. For a virtual environment, give the full path of its Python.
        </small>
      </div>
      ${t("realMoney","Allow orders with real money",n)}
      ${t("confirms","Ask me before each order","If the client cannot ask, such as OpenClaw, every order fails.")}
      <div class="scroll">${Bi("client","Client",Ff,this.client,r=>this.client=r)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Bf[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>$(this,qi,Ld).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};qi=new WeakSet,Od=function(){let e=this.python.trim()||"python3",t=[...Pd,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},r={quorumbook:{command:e,args:t,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:r},null,2):this.client==="shell"?Object.entries(n).map(([l,a])=>`export ${l}=${Cd(a)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:r}}),"END",`openclaw skills install "$(${Cd(e)} ${Pd.join(" ")} --skill)" --force`].join(`
`)},Ld=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},x([Ce({attribute:!1})],Ms.prototype,"made",2),x([I()],Ms.prototype,"client",2),x([I()],Ms.prototype,"python",2),x([I()],Ms.prototype,"realMoney",2),x([I()],Ms.prototype,"confirms",2),x([I()],Ms.prototype,"copied",2),Ms=x([ee("agent-setup")],Ms);var Fa=()=>location.pathname.split("/").filter(Boolean).map(decodeURIComponent),ze=s=>new URLSearchParams(location.search).get(s)??"";function Dd(s,i,e={}){let t=new URLSearchParams(Object.entries(e).map(([n,r])=>[n,String(r)])).toString();return`/${s}/${encodeURIComponent(i)}${t&&`?${t}`}`}var vl=(s,i)=>Dd("events",s,i),wl=(s,i)=>Dd("series",s,i);function qn(s,i=!1){history[i?"replaceState":"pushState"](null,"",s),dispatchEvent(new Event("routed")),Un()}var At=(s="")=>{document.title=s?`${s} \xB7 ${Es.name}`:Es.name},qf=/^\/(docs|v1)\b/;function Id(s){let i=s.target.closest("a"),e=s.button||s.metaKey||s.ctrlKey||s.shiftKey||s.altKey||s.defaultPrevented;!i||e||i.target||i.origin!==location.origin||qf.test(i.pathname)||i.hash&&i.pathname===location.pathname||(s.preventDefault(),qn(i.pathname+i.search),scrollTo(0,0),document.querySelector("main")?.focus())}var zf=3e3,jf={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},zn,zi,ji,dt,Ba,Vd,Wd,Hd,Ud,Yd,qa,Fs=class extends te{constructor(){super(...arguments);T(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";T(this,zn,new Map);T(this,zi);T(this,ji)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,ji))}willUpdate(){At("Agents"),k.session?.account!==m(this,zi)&&(O(this,zi,k.session?.account),this.made=this.ended=void 0,m(this,zn).clear(),$(this,dt,Ba).call(this))}render(){return u`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${$(this,dt,Vd).call(this)}`}};zn=new WeakMap,zi=new WeakMap,ji=new WeakMap,dt=new WeakSet,Ba=async function(){if(m(this,zi)){try{await ct();for(let e of As()??[])!ds(e)&&m(this,zn).has(e.slot)||m(this,zn).set(e.slot,(await Ae(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${Gt(Ze(e))}`}this.requestUpdate(),clearTimeout(m(this,ji)),this.isConnected&&O(this,ji,setTimeout(()=>$(this,dt,Ba).call(this),zf))}},Vd=function(){let[{session:e},t,{made:n}]=[k,As(),this],r=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?u`<p class="empty">
        <button class="main" @click=${r}>${_e?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?u`<p class="empty">
        <a href="/portfolio">${_e?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:t?Jt().available?u`<div class="split agents">
      <div>
        ${n&&Fi(n,u`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${t.length?"":u`<p class="panel empty">You have no agents yet.</p>`}
        ${hl(t,l=>l.slot,l=>$(this,dt,Wd).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:u`<p class="empty">This exchange does not offer agents yet.</p>`:Jr(4)},Wd=function(e){let{slot:t,subaccount:n}=e,[r,l,a]=[Bn(e),mt(n.result),ds(e)],d=(f,y,g="")=>u`<div>
        <dt>${f}</dt>
        <dd class=${g}>${y}</dd>
      </div>`;return u`<article class="panel agent" aria-labelledby="agent-${t}">
      <div class="bar">
        <div>
          <h2 id="agent-${t}">${r}</h2>
          <small>${a?`Runs until ${Kt(e.expires_at)}`:"Ended"} · got ${Q(n.deposited)}</small>
        </div>
        <div class="actions">${$(this,dt,Hd).call(this,e,r)}</div>
      </div>
      <dl class="totals">
        ${d("Result",l.text,l.tone)}
        ${a?d("Cash",Q(n.cash)):d("Returned to you",Q(n.returned))}
        ${d("In shares",Q(n.positions_value))}
        ${a?d("Budget left",Q(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?u`<p>Nobody else bids for ${Oe(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${$(this,dt,Ud).call(this,e)} ${$(this,dt,Yd).call(this,m(this,zn).get(t))}
      ${this.trouble.slot===t?u`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},Hd=function(e,t){let{slot:n}=e,r=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${t} has now will stop working.`)||(this.made=await bl(e,t))},a=async()=>{await gl(n),this.made?.slot===n&&(this.made=void 0)};return ds(e)?u`<button ?disabled=${this.busy===n} @click=${()=>$(this,dt,qa).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>$(this,dt,qa).call(this,n,a)}>Stop</button>`:u`<button @click=${r}>Start again</button>`},Ud=function(e){return e.state==="other_broker"?u`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:ds(e)?e.keys.length?"":u`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?u`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},Yd=function(e){return e?e.length?u`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:t,action:n,code:r,message:l})=>u`<li>
              <small>${cs(t)}</small><br />Tried to ${n}. <b>${jf[r]??Gt(l)}</b>
            </li>`)}
      </ul>
    </details>`:u`<small>No refused attempts.</small>`:""},qa=async function(e,t){this.busy=e,this.trouble={slot:0,text:""},await t().catch(n=>this.trouble={slot:e,text:`${Gt(Ze(n))} Try again.`}),this.busy=0},x([I()],Fs.prototype,"made",2),x([I()],Fs.prototype,"ended",2),x([I()],Fs.prototype,"busy",2),x([I()],Fs.prototype,"trouble",2),x([I()],Fs.prototype,"outdated",2),Fs=x([ee("agents-page")],Fs);var Fd=3650,so,no,$l,kl,Bs=class extends te{constructor(){super(...arguments);this.budget=Hs(Rs()?.budget??eo.budget);this.days=String(eo.days);this.waits="";this.trouble="";this.closed=()=>{};T(this,so,!1);T(this,no,()=>this.querySelector("dialog").close());T(this,$l,()=>{this.remove(),this.closed(m(this,so))});T(this,kl,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let t=Wa(Rt(this.budget),Rt(this.days));await to(gt(),t,()=>this.waits="The network confirms, as for a deposit"),O(this,so,!0),m(this,no).call(this)}catch(t){this.trouble=It(t)}this.waits=""})}firstUpdated(){Iu(this.querySelector("dialog"))}render(){let[e,t]=[Rt(this.budget),Rt(this.days)],n=gt()?e?!t||t>Fd?`Enter up to ${Fd} days`:"":"Enter an amount":"Open the wallet first",r=(l,a)=>u`<label for="approval-${l}"><b>${a}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:d})=>this[l]=d.value}
        />`;return u`<dialog class="panel" aria-labelledby="approval" @close=${m(this,$l)}>
      <form class="money" @submit=${m(this,kl)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${m(this,no)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${r("budget",`Limit in ${zr()} a day`)} ${r("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};so=new WeakMap,no=new WeakMap,$l=new WeakMap,kl=new WeakMap,x([I()],Bs.prototype,"budget",2),x([I()],Bs.prototype,"days",2),x([I()],Bs.prototype,"waits",2),x([I()],Bs.prototype,"trouble",2),Bs=x([ee("approval-dialog")],Bs);var io=()=>new Promise(s=>{let i=new Bs;i.closed=s,document.body.append(i)});async function Ki(){let s=gt();return!s||s===an||Jt()?.required&&!Yn(s)?io():(await to(s,Wa(eo.budget,eo.days)),!0)}var Kf="1000";async function za(s){await md(s),Yn(s)&&(k.session?.account||await al(s,Kf,()=>{}),(await ct()).required&&!Rs()&&await Ki())}function Gf(){let s=encodeURIComponent(location.href),i={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${s}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${s}`};return u`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(i).map(([e,t])=>u`<a class="button" href=${t} rel="noreferrer">Open in ${e}</a>`)}`}function Jf(){let s=new URL(location.href);return s.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?u`<p>Passkeys do not work at this address. <a href=${s.href}>Open the page on localhost</a> for them.</p>`:u`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var ro,Ns,Bd,Sl,Gi,Tl,qd,jn=class extends te{constructor(){super(...arguments);T(this,Ns);this.waits="";this.isUnsupported=!1;this.trouble="";T(this,ro);T(this,Gi,()=>this.querySelector("dialog")?.close());T(this,Tl,e=>{e.target===e.currentTarget&&m(this,Gi).call(this)})}updated(){let e=k.session?.account;e&&e!==m(this,ro)&&ct().catch(()=>{}),O(this,ro,e)}open(){this.trouble="",Zr()&&import("./passkey-VTX357G6.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=pd();return u`<dialog class="panel connect" aria-labelledby="connect" @click=${m(this,Tl)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${m(this,Gi)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${Zr()?$(this,Ns,Bd).call(this):k.status?.passkeys?Jf():""}
      ${e.map(t=>$(this,Ns,Sl).call(this,t.name,Yn(t)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>t,!Zr()))}
      ${k.status?.test_wallet?u`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||Zr())?Gf():""}
    </dialog>`}};ro=new WeakMap,Ns=new WeakSet,Bd=function(){let[e,t]=["Waiting for the passkey\u2026",dd()],n=$(this,Ns,Sl).call(this,"Sign up with a passkey",e,ud,!t),r=$(this,Ns,Sl).call(this,"Log in with your passkey",e,()=>an,t);return u`${t?[r,n]:[n,r]}
      <small>
        ${t?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},Sl=function(e,t,n,r){return u`<button
      class=${r?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>$(this,Ns,qd).call(this,e,n)}
    >
      ${this.waits===e?t:e}
    </button>`},Gi=new WeakMap,Tl=new WeakMap,qd=async function(e,t){this.waits=e,this.trouble="";try{await za(await t()),m(this,Gi).call(this)}catch(n){this.trouble=It(n),this.isUnsupported||=ol(n)==="passkey_unsupported"}this.waits=""},x([I()],jn.prototype,"waits",2),x([I()],jn.prototype,"isUnsupported",2),x([I()],jn.prototype,"trouble",2),jn=x([ee("connect-dialog")],jn);var Qf=1e4,zd=new Map,ja,jd;function Kd(s){return ja??=k.stream.subscribe("live_prices",void 0,({data:i})=>{for(let e of i)zd.set(e.series,e);ln()}),clearTimeout(jd),jd=setTimeout(()=>{ja?.(),ja=void 0},Qf),zd.get(s)}var oo=1e3,Zf=6e4,Xf=15e3,Ka=new Map;async function Ga(s,i=1){let e=Ka.get(s)??{askedAt:0,waits:!1};Ka.set(s,Object.assign(e,{askedAt:k.stream.now(),waits:!0}));try{return e.series=await kt(`/v1/series/${encodeURIComponent(s)}`,i)}finally{e.waits=!1,ln()}}function lo(s){let{series:i,askedAt:e=0,waits:t=!1}=Ka.get(s)??{},n=k.stream.now(),r=i?Math.min(Zf,Math.max(oo,(n-eg(i,n))/10)):3*oo;return!t&&n-e>=r&&Ga(s).catch(()=>{}),Gu(oo-n%oo),i}function eg({current:s,past:i},e){let{starts_at:t,ends_at:n}=s.series;return e>=n?n:s.markets.every(r=>We(k.fresh(r)))?e-10*oo:e>=t&&s.markets.some(r=>r.price_to_beat===null)?t:i.find(({results:r})=>r.includes(null))?.ends_at??0}function Ji({series:s},i){let[e,{starts_at:t,ends_at:n}]=[k.stream.now(),s],[r,l]=e<t?["Starts in",t-e]:["Ends in",n-e],a=l>0&&!We(i);return u`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${i.price_to_beat?Vi(i.price_to_beat):e<t?"At the start":"\u2013"}</dd>
    </div>
    ${a?tg(Kd(s.name),i.price_to_beat,t):""}
    <div>
      <dt>${a?r:"Ended"}</dt>
      <dd><span role="timer">${a?Yu(l):Ii(n)}</span></dd>
    </div>
  </dl>`}function tg(s,i,e){if(!s)return"";let t=k.stream.now()-s.time,n=Math.max(...[s.value,i??""].map(d=>d.split(".")[1]?.length??0)),r=i&&s.time>=e?Number(s.value)-Number(i):void 0,[l,a]=r?r>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return u`<div>
    <dt>${t<Xf?"Price now":`At ${Ii(s.time)}`}</dt>
    <dd class="live ${a}">
      ${Vi(s.value)}
      <small
        >${r===void 0?"\xA0":`${l} ${Vi(Math.abs(r).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function Gd({results:s},i){if(!s.length||s.includes(null))return["\u2026","Answer to come",""];let e=s.filter(t=>Number(t)===1).length;return s.length>1?[String(e),`${e} of ${s.length} YES`,e?"yes":"no"]:e?["\u25B2",ge(i,"yes"),"yes"]:Number(s[0])?["=","Both paid",""]:["\u25BC",ge(i,"no"),"no"]}var Jd=(s,i,e)=>{let t=s.slice(0,i).reverse().map(r=>Gd(r,e)),n=`Last results: ${t.map(([,r])=>r).join(", ")||"none yet"}`;return u`<span class="signs" role="img" aria-label=${n}
    >${t.map(([r,,l])=>u`<i class=${l}>${r}</i>`)}</span
  >`},Qd=(s,i)=>s.length?u`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${s.map(e=>{let[t,n,r]=Gd(e,i);return u`<li>
              <a class=${r} href=${vl(e.slug)}
                ><small>${Ii(e.ends_at)}</small>
                <b
                  >${r&&e.results.length===1?u`<span aria-hidden="true">${t}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var sg=200,_l=6e4,ng=.1,[Zd,Ja]=[100,40],ao=new Map,Qa=[],xl=_l;function ig(s){let i=ao.get(s.id)??{prices:[],askedAt:-1/0},e=s.series?s.series.ends_at-s.series.starts_at:1/0,t=Math.min(_l,e/20);k.status?.history&&performance.now()-i.askedAt>t&&(i.askedAt>-1/0&&(xl=Math.min(xl,t)),ao.set(s.id,Object.assign(i,{askedAt:performance.now()})),Qa.push(s.id)===1&&setTimeout(Xd));let n=We(s)?s.result:xs(s),r=n===null?i.prices:[...i.prices,Number(n)];return r.length===1?[...r,...r]:r}async function Xd(){for(let[t,{askedAt:n}]of ao)performance.now()-n>10*_l&&ao.delete(t);let s=Du(Qa.splice(0,sg)),i=Math.ceil(xl/2e3);xl=_l,Qa.length&&setTimeout(Xd);let{data:e}=await kt(`/v1/sparklines?markets=${s}`,i).catch(()=>({data:{}}));for(let[t,n]of Object.entries(e))ao.set(Number(t),{prices:n.map(Number),askedAt:performance.now()});ln()}function El(s){let i=s.map(ig),[e,t]=[Math.min(...i.flat()),Math.max(...i.flat())],[n,r]=[(e+t)/2,Math.max(ng,t-e)],l=f=>f.map((y,g)=>[Zd*g/(f.length-1),Ja*(.5-.9*(y-n)/r)]).map(([y,g],v)=>`${v?"L":"M"}${y.toFixed(1)} ${g.toFixed(1)}`).join(""),[a=[],...d]=i;return u`<svg class="spark" viewBox="0 0 ${Zd} ${Ja}" preserveAspectRatio="none" aria-hidden="true">
    ${a.length&&!d.length?Zo`<path class="area" d="${l(a)}V${Ja}H0z"/>`:""}
    ${d.map(f=>Zo`<path class="other" d="${l(f)}"/>`)} ${Zo`<path d="${l(a)}"/>`}
  </svg>`}var rg=2,og=6;function ep(s,i){let e=i?s.series?.name:void 0,t=e?lo(e):void 0,n=t?.current??s,r=f=>e?wl(e,f):vl(n.slug,f),l=nl(n.markets).slice(0,rg).map(f=>k.fresh(!e&&k.markets.get(f.id)||f));e||k.learnResults(l);let a=(n.market_count??n.markets.length)-l.length,d=n.markets.length===1?l[0].volume:n.volume;return u`<li class="card">
    <header>
      ${sl(n)}
      <h2><a href=${r()}>${Kr(n)}</a></h2>
    </header>
    ${e&&l[0]?Ji(n,l[0]):""}
    ${n.markets.length===1?lg(l[0],r):ag(l,r)}
    <footer>
      <span>${Hu(d)} traded${a?` \xB7 ${a} more`:""}</span>
      ${e?Jd(t?.past??[],og,l[0]):u`<span>${el(n,l,on)}</span>`}
    </footer>
  </li>`}var tp=s=>{let i=xs(s);return i?Di(i):"\u2013"};function lg(s,i){if(We(s))return u`${El([s])}${sp(s,"Result: ")}`;let e=r=>u`<a class="button ${r}" href=${i({side:r})}
      >${ge(s,r)} <b class="live">${Hn(s,r)}</b></a
    >`,t=s.up_or_down||s.sides?.length,n=xs(s)?t?`chance of ${ge(s,"yes")}`:!s.series&&rl(s)||"chance":"No price yet";return u`<div class="trend">
      <p><b class="live">${tp(s)}</b><small>${n}</small></p>
      ${El([s])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function ag(s,i){let e=(t,n)=>u`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${t.name}"
      href=${i({market:t.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return u`${El(s)}
    <ul class="leading">
      ${s.map(t=>u`<li>
            <span>${t.name}</span>
            ${We(t)?sp(t):u`<b class="live">${tp(t)}</b>${e(t,"yes")}${e(t,"no")}`}
          </li>`)}
    </ul>`}function sp(s,i=""){let e=us(s),t=s.state==="voided"?void 0:il(s.result);return u`<p class="result ${t??""}">${t?i:""}${e}</p>`}var cg={"":"Open",closed:"Awaiting answer",over:"Resolved"},ug={"":"Most traded",closing:"Closing soon",new:"New"},dg=24,pg=10,hg=200,mg=5e3,fg=6,pn=()=>ze("state")||"open",Xa=()=>pn()==="open"||pn()==="over"&&!ze("search")&&!ze("periods"),Qi=({id:s,series:i})=>i&&pn()==="open"?i.name:s;async function Za(s){let i=ze("sort")||(pn()==="open"?"volume":"new"),e=new URLSearchParams({state:pn(),sort:i,periods:Xa()?"current":"all"});for(let n of["search","category"])ze(n)&&e.set(n,ze(n));let t={data:[],next_cursor:s};for(let n=0;n<pg;n++){t.next_cursor&&e.set("cursor",t.next_cursor);let r=await kt(`/v1/cards?${e}&limit=${dg}`,5);if(Object.assign(t,r),r.data.length||!r.next_cursor)break}return t}var Xi,co,Al,er,tr,Kn,uo,Ps,Xe,np,ip,Zi,ec,rp,op,Rl=class extends te{constructor(){super(...arguments);T(this,Xe);T(this,Xi);T(this,co);T(this,Al,0);T(this,er,!1);T(this,tr,"");T(this,Kn,new Be(async()=>({state:pn(),...await Za(null)})));T(this,uo,new Be(async()=>(await kt("/v1/categories",30)).data));T(this,Ps,()=>{O(this,er,!1),m(this,Kn).start(),m(this,uo).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",m(this,Ps)),addEventListener("popstate",m(this,Ps)),O(this,co,setInterval(()=>$(this,Xe,np).call(this),mg)),m(this,Ps).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",m(this,Ps)),removeEventListener("popstate",m(this,Ps)),clearInterval(m(this,co)),clearTimeout(m(this,Xi))}render(){At();let e=[...(m(this,uo).value??[]).map(({name:r})=>r),ze("category")].filter(Boolean),t={"":"All",...Object.fromEntries(e.map(r=>[r,r]))},n=({target:r})=>{clearTimeout(m(this,Xi)),O(this,Xi,setTimeout(()=>$(this,Xe,Zi).call(this,{search:r.value.trim()}),hg))};return u`<form class="find" role="search" @submit=${r=>r.preventDefault()}>
        <div class="intro">
          ${od?u`<b class="site-name">${Es.name}</b>`:""}
          <h1>${Es.headline||"What will happen?"}</h1>
          <p>
            ${Es.description||`Buy shares in the answer you believe. Each pays ${Q(1)} if you are right.`}
          </p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${ze("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?ut("category","Category",t,ze("category"),r=>$(this,Xe,Zi).call(this,{category:r})):""}
        </div>
        <div class="selects">
          ${$(this,Xe,ec).call(this,"state","Which events",cg)}
          ${pn()==="open"?$(this,Xe,ec).call(this,"sort","Order of the events",ug):""}
        </div>
      </form>
      ${pn()==="over"&&!ze("search")?u`<p class="periods">
              <button class="plain link" @click=${()=>$(this,Xe,Zi).call(this,{periods:Xa()?"all":""})}>
                ${Xa()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${m(this,Kn).show(r=>$(this,Xe,rp).call(this,r,r.state==="open"),8)}`}};Xi=new WeakMap,co=new WeakMap,Al=new WeakMap,er=new WeakMap,tr=new WeakMap,Kn=new WeakMap,uo=new WeakMap,Ps=new WeakMap,Xe=new WeakSet,np=async function(){let e=m(this,Kn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++Nu(this,Al)._%fg)return;let{data:t}=await Za(null).catch(()=>e);if(e!==m(this,Kn).value)return;if(t.length&&!e.data.length)return m(this,Ps).call(this);let n=new Map(t.map(r=>[Qi(r),r]));for(let r of e.data)r.volume=n.get(Qi(r))?.volume??r.volume,n.delete(Qi(r));O(this,er,n.size>0),this.requestUpdate()},ip=async function(e){O(this,tr,"");try{let{data:t,...n}=await Za(e.next_cursor),r=new Set(e.data.map(Qi));e.data.push(...t.filter(l=>!r.has(Qi(l)))),Object.assign(e,n)}catch(t){O(this,tr,Ze(t))}this.requestUpdate()},Zi=function(e){let t=new URLSearchParams(location.search);for(let[n,r]of Object.entries(e))r?t.set(n,r):t.delete(n);qn(`/${t.size?`?${t}`:""}`,!0)},ec=function(e,t,n){return u`<select
      aria-label=${t}
      @change=${({target:r})=>$(this,Xe,Zi).call(this,{[e]:r.value})}
    >
      ${Object.entries(n).map(([r,l])=>u`<option value=${r} .selected=${r===ze(e)}>${l}</option>`)}
    </select>`},rp=function(e,t){return!e.data.length&&!e.next_cursor?$(this,Xe,op).call(this,t):u`${m(this,er)?u`<p class="news"><button class="main" @click=${m(this,Ps)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${hl(e.data,Qi,n=>ep(n,t))}
      </ul>
      ${e.next_cursor?u`<p class="empty">
              <button @click=${()=>$(this,Xe,ip).call(this,e)}>Show more events</button>
              <small role="alert">${m(this,tr)}</small>
            </p>`:""}`},op=function(e){let[t,n]=ze("search")||ze("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return u`<div class="empty panel">
      <h2>${t}</h2>
      <p>${n}</p>
      ${e?u`<p><button @click=${()=>$(this,Xe,Zi).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},Rl=x([ee("event-list")],Rl);var gg={category:"Category",source:"Source",source_url:"Address of the source"},bg={description:"Description",rules:"Rules"},Ml,hn=class extends te{constructor(){super(...arguments);this.kind="event";this.note="";T(this,Ml,async e=>{e.preventDefault();let t=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await sn(`/v1/operator/catalogue/${this.kind}/${t.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(r){this.note=Ze(r)}})}render(){let{kind:e,about:t,market:n}=this,r=e==="event"?t:n;return u`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${ut("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${r.name}</small>
      ${Fi(`${e} ${r.id}`,u`<form @submit=${m(this,Ml)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${r.name} /></label>
          ${Object.entries(bg).map(([l,a])=>u`<label>${a}<textarea name=${l} rows="4" .value=${r[l]}></textarea></label>`)}
          ${Object.entries(gg).map(([l,a])=>u`<label>${a}<input type="text" name=${l} .value=${r[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};Ml=new WeakMap,x([Ce({attribute:!1})],hn.prototype,"about",2),x([Ce({attribute:!1})],hn.prototype,"market",2),x([I()],hn.prototype,"kind",2),x([I()],hn.prototype,"note",2),hn=x([ee("catalogue-editor")],hn);var yg="uplot",vg="u-hz",wg="u-vt",$g="u-title",kg="u-wrap",Sg="u-under",Tg="u-over",_g="u-axis",Qn="u-off",xg="u-select",Eg="u-cursor-x",Rg="u-cursor-y",Ag="u-cursor-pt",Mg="u-legend",Ng="u-live",Pg="u-inline",Cg="u-series",Og="u-marker",lp="u-label",Lg="u-value",ho="width",mo="height";var ap="bottom",sr="left",tc="right",yc="#000",cp=yc+"0",sc="mousemove",up="mousedown",nc="mouseup",dp="mouseenter",pp="mouseleave",hp="dblclick",Dg="resize",Ig="scroll",mp="change",Ll="dppxchange",vc="--",cr=typeof window<"u",ac=cr?document:null,ir=cr?window:null,Vg=cr?navigator:null,ve,Nl;function cc(){let s=devicePixelRatio;ve!=s&&(ve=s,Nl&&dc(mp,Nl,cc),Nl=matchMedia(`(min-resolution: ${ve-.001}dppx) and (max-resolution: ${ve+.001}dppx)`),Zn(mp,Nl,cc),ir.dispatchEvent(new CustomEvent(Ll)))}function Vt(s,i){if(i!=null){let e=s.classList;!e.contains(i)&&e.add(i)}}function uc(s,i){let e=s.classList;e.contains(i)&&e.remove(i)}function Le(s,i,e){s.style[i]=e+"px"}function hs(s,i,e,t){let n=ac.createElement(s);return i!=null&&Vt(n,i),e?.insertBefore(n,t),n}function Qt(s,i){return hs("div",s,i)}var fp=new WeakMap;function Cs(s,i,e,t,n){let r="translate("+i+"px,"+e+"px)",l=fp.get(s);r!=l&&(s.style.transform=r,fp.set(s,r),i<0||e<0||i>t||e>n?Vt(s,Qn):uc(s,Qn))}var gp=new WeakMap;function bp(s,i,e){let t=i+e,n=gp.get(s);t!=n&&(gp.set(s,t),s.style.background=i,s.style.borderColor=e)}var yp=new WeakMap;function vp(s,i,e,t){let n=i+""+e,r=yp.get(s);n!=r&&(yp.set(s,n),s.style.height=e+"px",s.style.width=i+"px",s.style.marginLeft=t?-i/2+"px":0,s.style.marginTop=t?-e/2+"px":0)}var wc={passive:!0},Wg={...wc,capture:!0};function Zn(s,i,e,t){i.addEventListener(s,e,t?Wg:wc)}function dc(s,i,e,t){i.removeEventListener(s,e,wc)}cr&&cc();function ms(s,i,e,t){let n;e=e||0,t=t||i.length-1;let r=t<=2147483647;for(;t-e>1;)n=r?e+t>>1:Wt((e+t)/2),i[n]<s?e=n:t=n;return s-i[e]<=i[t]-s?e:t}function jp(s){return(e,t,n)=>{let r=-1,l=-1;for(let a=t;a<=n;a++)if(s(e[a])){r=a;break}for(let a=n;a>=t;a--)if(s(e[a])){l=a;break}return[r,l]}}var Kp=s=>s!=null,Gp=s=>s!=null&&s>0,Vl=jp(Kp),Hg=jp(Gp);function Ug(s,i,e,t=0,n=!1){let r=n?Hg:Vl,l=n?Gp:Kp;[i,e]=r(s,i,e);let a=s[i],d=s[i];if(i>-1)if(t==1)a=s[i],d=s[e];else if(t==-1)a=s[e],d=s[i];else for(let f=i;f<=e;f++){let y=s[f];l(y)&&(y<a?a=y:y>d&&(d=y))}return[a??xe,d??-xe]}function Wl(s,i,e,t){let n=kp(s),r=kp(i);s==i&&(n==-1?(s*=e,i/=e):(s/=e,i*=e));let l=e==10?qs:Jp,a=n==1?Wt:Zt,d=r==1?Zt:Wt,f=a(l(tt(s))),y=d(l(tt(i))),g=rr(e,f),v=rr(e,y);return e==10&&(f<0&&(g=Ee(g,-f)),y<0&&(v=Ee(v,-y))),t||e==2?(s=g*n,i=v*r):(s=eh(s,g),i=Hl(i,v)),[s,i]}function $c(s,i,e,t){let n=Wl(s,i,e,t);return s==0&&(n[0]=0),i==0&&(n[1]=0),n}var kc=.1,wp={mode:3,pad:kc},go={pad:0,soft:null,mode:0},Yg={min:go,max:go};function Dl(s,i,e,t){return Ul(e)?$p(s,i,e):(go.pad=e,go.soft=t?0:null,go.mode=t?3:0,$p(s,i,Yg))}function be(s,i){return s??i}function Fg(s,i,e){for(i=be(i,0),e=be(e,s.length-1);i<=e;){if(s[i]!=null)return!0;i++}return!1}function $p(s,i,e){let t=e.min,n=e.max,r=be(t.pad,0),l=be(n.pad,0),a=be(t.hard,-xe),d=be(n.hard,xe),f=be(t.soft,xe),y=be(n.soft,-xe),g=be(t.mode,0),v=be(n.mode,0),E=i-s,A=qs(E),S=St(tt(s),tt(i)),W=qs(S),F=tt(W-A);(E<1e-24||F>10)&&(E=0,(s==0||i==0)&&(E=1e-24,g==2&&f!=xe&&(r=0),v==2&&y!=-xe&&(l=0)));let R=E||S||1e3,U=qs(R),P=rr(10,Wt(U)),J=R*(E==0?s==0?.1:1:r),N=Ee(eh(s-J,P/10),24),re=s>=f&&(g==1||g==3&&N<=f||g==2&&N>=f)?f:xe,X=St(a,N<re&&s>=re?re:fs(re,N)),ae=R*(E==0?i==0?.1:1:l),ie=Ee(Hl(i+ae,P/10),24),L=i<=y&&(v==1||v==3&&ie>=y||v==2&&ie<=y)?y:-xe,le=fs(d,ie>L&&i<=L?L:St(L,ie));return X==le&&X==0&&(le=100),[X,le]}var Bg=new Intl.NumberFormat(cr?Vg.language:"en-US"),Sc=s=>Bg.format(s),Ht=Math,Ol=Ht.PI,tt=Ht.abs,Wt=Ht.floor,et=Ht.round,Zt=Ht.ceil,fs=Ht.min,St=Ht.max,rr=Ht.pow,kp=Ht.sign,qs=Ht.log10,Jp=Ht.log2,qg=(s,i=1)=>Ht.sinh(s)*i,ic=(s,i=1)=>Ht.asinh(s/i),xe=1/0;function Sp(s){return(qs((s^s>>31)-(s>>31))|0)+1}function pc(s,i,e){return fs(St(s,i),e)}function Qp(s){return typeof s=="function"}function pe(s){return Qp(s)?s:()=>s}var zg=()=>{},Zp=s=>s,Xp=(s,i)=>i,jg=s=>null,Tp=s=>!0,_p=(s,i)=>s==i,Kg=/\.\d*?(?=9{6,}|0{6,})/gm,Xn=s=>{if(sh(s)||fn.has(s))return s;let i=`${s}`,e=i.match(Kg);if(e==null)return s;let t=e[0].length-1;if(i.indexOf("e-")!=-1){let[n,r]=i.split("e");return+`${Xn(n)}e${r}`}return Ee(s,t)};function Gn(s,i){return Xn(Ee(Xn(s/i))*i)}function Hl(s,i){return Xn(Zt(Xn(s/i))*i)}function eh(s,i){return Xn(Wt(Xn(s/i))*i)}function Ee(s,i=0){if(sh(s))return s;let e=10**i,t=s*e*(1+Number.EPSILON);return et(t)/e}var fn=new Map;function th(s){return((""+s).split(".")[1]||"").length}function yo(s,i,e,t){let n=[],r=t.map(th);for(let l=i;l<e;l++){let a=tt(l),d=Ee(rr(s,l),a);for(let f=0;f<t.length;f++){let y=s==10?+`${t[f]}e${l}`:t[f]*d,g=(l>=0?0:a)+(l>=r[f]?0:r[f]),v=s==10?y:Ee(y,g);n.push(v),fn.set(v,g)}}return n}var bo={},Tc=[],or=[null,null],mn=Array.isArray,sh=Number.isInteger,Gg=s=>s===void 0;function xp(s){return typeof s=="string"}function Ul(s){let i=!1;if(s!=null){let e=s.constructor;i=e==null||e==Object}return i}function Jg(s){return s!=null&&typeof s=="object"}var Qg=Object.getPrototypeOf(Uint8Array),nh="__proto__";function lr(s,i=Ul){let e;if(mn(s)){let t=s.find(n=>n!=null);if(mn(t)||i(t)){e=Array(s.length);for(let n=0;n<s.length;n++)e[n]=lr(s[n],i)}else e=s.slice()}else if(s instanceof Qg)e=s.slice();else if(i(s)){e={};for(let t in s)t!=nh&&(e[t]=lr(s[t],i))}else e=s;return e}function je(s){let i=arguments;for(let e=1;e<i.length;e++){let t=i[e];for(let n in t)n!=nh&&(Ul(s[n])?je(s[n],lr(t[n])):s[n]=lr(t[n]))}return s}var Zg=0,Xg=1,eb=2;function tb(s,i,e){for(let t=0,n,r=-1;t<i.length;t++){let l=i[t];if(l>r){for(n=l-1;n>=0&&s[n]==null;)s[n--]=null;for(n=l+1;n<e&&s[n]==null;)s[r=n++]=null}}}function sb(s,i){if(rb(s)){let l=s[0].slice();for(let a=1;a<s.length;a++)l.push(...s[a].slice(1));return ob(l[0])||(l=ib(l)),l}let e=new Set;for(let l=0;l<s.length;l++){let d=s[l][0],f=d.length;for(let y=0;y<f;y++)e.add(d[y])}let t=[Array.from(e).sort((l,a)=>l-a)],n=t[0].length,r=new Map;for(let l=0;l<n;l++)r.set(t[0][l],l);for(let l=0;l<s.length;l++){let a=s[l],d=a[0];for(let f=1;f<a.length;f++){let y=a[f],g=Array(n).fill(void 0),v=i?i[l][f]:Xg,E=[];for(let A=0;A<y.length;A++){let S=y[A],W=r.get(d[A]);S===null?v!=Zg&&(g[W]=S,v==eb&&E.push(W)):g[W]=S}tb(g,E,n),t.push(g)}}return t}var nb=typeof queueMicrotask>"u"?s=>Promise.resolve().then(s):queueMicrotask;function ib(s){let i=s[0],e=i.length,t=Array(e);for(let r=0;r<t.length;r++)t[r]=r;t.sort((r,l)=>i[r]-i[l]);let n=[];for(let r=0;r<s.length;r++){let l=s[r],a=Array(e);for(let d=0;d<e;d++)a[d]=l[t[d]];n.push(a)}return n}function rb(s){let i=s[0][0],e=i.length;for(let t=1;t<s.length;t++){let n=s[t][0];if(n.length!=e)return!1;if(n!=i){for(let r=0;r<e;r++)if(n[r]!=i[r])return!1}}return!0}function ob(s,i=100){let e=s.length;if(e<=1)return!0;let t=0,n=e-1;for(;t<=n&&s[t]==null;)t++;for(;n>=t&&s[n]==null;)n--;if(n<=t)return!0;let r=St(1,Wt((n-t+1)/i));for(let l=s[t],a=t+r;a<=n;a+=r){let d=s[a];if(d!=null){if(d<=l)return!1;l=d}}return!0}var ih=["January","February","March","April","May","June","July","August","September","October","November","December"],rh=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function oh(s){return s.slice(0,3)}var lb=rh.map(oh),ab=ih.map(oh),cb={MMMM:ih,MMM:ab,WWWW:rh,WWW:lb};function po(s){return(s<10?"0":"")+s}function ub(s){return(s<10?"00":s<100?"0":"")+s}var db={YYYY:s=>s.getFullYear(),YY:s=>(s.getFullYear()+"").slice(2),MMMM:(s,i)=>i.MMMM[s.getMonth()],MMM:(s,i)=>i.MMM[s.getMonth()],MM:s=>po(s.getMonth()+1),M:s=>s.getMonth()+1,DD:s=>po(s.getDate()),D:s=>s.getDate(),WWWW:(s,i)=>i.WWWW[s.getDay()],WWW:(s,i)=>i.WWW[s.getDay()],HH:s=>po(s.getHours()),H:s=>s.getHours(),h:s=>{let i=s.getHours();return i==0?12:i>12?i-12:i},AA:s=>s.getHours()>=12?"PM":"AM",aa:s=>s.getHours()>=12?"pm":"am",a:s=>s.getHours()>=12?"p":"a",mm:s=>po(s.getMinutes()),m:s=>s.getMinutes(),ss:s=>po(s.getSeconds()),s:s=>s.getSeconds(),fff:s=>ub(s.getMilliseconds())};function _c(s,i){i=i||cb;let e=[],t=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=t.exec(s);)e.push(n[0][0]=="{"?db[n[1]]:n[0]);return r=>{let l="";for(let a=0;a<e.length;a++)l+=typeof e[a]=="string"?e[a]:e[a](r,i);return l}}var pb=new Intl.DateTimeFormat().resolvedOptions().timeZone;function hb(s,i){let e;return i=="UTC"||i=="Etc/UTC"?e=new Date(+s+s.getTimezoneOffset()*6e4):i==pb?e=s:(e=new Date(s.toLocaleString("en-US",{timeZone:i})),e.setMilliseconds(s.getMilliseconds())),e}var lh=s=>s%1==0,Il=[1,2,2.5,5],mb=yo(10,-32,0,Il),ah=yo(10,0,32,Il),fb=ah.filter(lh),Jn=mb.concat(ah),xc=`
`,ch="{YYYY}",Ep=xc+ch,uh="{M}/{D}",fo=xc+uh,Pl=fo+"/{YY}",dh="{aa}",gb="{h}:{mm}",nr=gb+dh,Rp=xc+nr,Ap=":{ss}",$e=null;function ph(s){let i=s*1e3,e=i*60,t=e*60,n=t*24,r=n*30,l=n*365,d=(s==1?yo(10,0,3,Il).filter(lh):yo(10,-3,0,Il)).concat([i,i*5,i*10,i*15,i*30,e,e*5,e*10,e*15,e*30,t,t*2,t*3,t*4,t*6,t*8,t*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,r,r*2,r*3,r*4,r*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),f=[[l,ch,$e,$e,$e,$e,$e,$e,1],[n*28,"{MMM}",Ep,$e,$e,$e,$e,$e,1],[n,uh,Ep,$e,$e,$e,$e,$e,1],[t,"{h}"+dh,Pl,$e,fo,$e,$e,$e,1],[e,nr,Pl,$e,fo,$e,$e,$e,1],[i,Ap,Pl+" "+nr,$e,fo+" "+nr,$e,Rp,$e,1],[s,Ap+".{fff}",Pl+" "+nr,$e,fo+" "+nr,$e,Rp,$e,1]];function y(g){return(v,E,A,S,W,F)=>{let R=[],U=W>=l,P=W>=r&&W<l,J=g(A),N=Ee(J*s,3),re=rc(J.getFullYear(),U?0:J.getMonth(),P||U?1:J.getDate()),X=Ee(re*s,3);if(P||U){let ae=P?W/r:0,ie=U?W/l:0,L=N==X?N:Ee(rc(re.getFullYear()+ie,re.getMonth()+ae,1)*s,3),le=new Date(et(L/s)),q=le.getFullYear(),se=le.getMonth();for(let G=0;L<=S;G++){let he=rc(q+ie*G,se+ae*G,1),K=he-g(Ee(he*s,3));L=Ee((+he+K)*s,3),L<=S&&R.push(L)}}else{let ae=W>=n?n:W,ie=Wt(A)-Wt(N),L=X+ie+Hl(N-X,ae);R.push(L);let le=g(L),q=le.getHours()+le.getMinutes()/e+le.getSeconds()/t,se=W/t,G=v.axes[E]._space,he=F/G;for(;L=Ee(L+W,s==1?0:3),!(L>S);)if(se>1){let K=Wt(Ee(q+se,6))%24,me=g(L).getHours()-K;me>1&&(me=-1),L-=me*t,q=(q+se)%24;let ke=R[R.length-1];Ee((L-ke)/W,3)*he>=.7&&R.push(L)}else R.push(L)}return R}}return[d,f,y]}var[bb,yb,vb]=ph(1),[wb,$b,kb]=ph(.001);yo(2,-53,53,[1]);function Mp(s,i){return s.map(e=>e.map((t,n)=>n==0||n==8||t==null?t:i(n==1||e[8]==0?t:e[1]+t)))}function Np(s,i){return(e,t,n,r,l)=>{let a=i.find(A=>l>=A[0])||i[i.length-1],d,f,y,g,v,E;return t.map(A=>{let S=s(A),W=S.getFullYear(),F=S.getMonth(),R=S.getDate(),U=S.getHours(),P=S.getMinutes(),J=S.getSeconds(),N=W!=d&&a[2]||F!=f&&a[3]||R!=y&&a[4]||U!=g&&a[5]||P!=v&&a[6]||J!=E&&a[7]||a[1];return d=W,f=F,y=R,g=U,v=P,E=J,N(S)})}}function Sb(s,i){let e=_c(i);return(t,n,r,l,a)=>n.map(d=>e(s(d)))}function rc(s,i,e){return new Date(s,i,e)}function Pp(s,i){return i(s)}var Tb="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Cp(s,i){return(e,t,n,r)=>r==null?vc:i(s(t))}function _b(s,i){let e=s.series[i];return e.width?e.stroke(s,i):e.points.width?e.points.stroke(s,i):null}function xb(s,i){return s.series[i].fill(s,i)}var Eb={show:!0,live:!0,isolate:!1,mount:zg,markers:{show:!0,width:2,stroke:_b,fill:xb,dash:"solid"},idx:null,idxs:null,values:[]};function Rb(s,i){let e=s.cursor.points,t=Qt(),n=e.size(s,i);Le(t,ho,n),Le(t,mo,n);let r=n/-2;Le(t,"marginLeft",r),Le(t,"marginTop",r);let l=e.width(s,i,n);return l&&Le(t,"borderWidth",l),t}function Ab(s,i){let e=s.series[i].points;return e._fill||e._stroke}function Mb(s,i){let e=s.series[i].points;return e._stroke||e._fill}function Nb(s,i){return s.series[i].points.size}var oc=[0,0];function Pb(s,i,e){return oc[0]=i,oc[1]=e,oc}function Cl(s,i,e,t=!0){return n=>{n.button==0&&(!t||n.target==i)&&e(n)}}function lc(s,i,e,t=!0){return n=>{(!t||n.target==i)&&e(n)}}var Cb={show:!0,x:!0,y:!0,lock:!1,move:Pb,points:{one:!1,show:Rb,size:Nb,width:0,stroke:Mb,fill:Ab},bind:{mousedown:Cl,mouseup:Cl,click:Cl,dblclick:Cl,mousemove:lc,mouseleave:lc,mouseenter:lc},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(s,i)=>{i.stopPropagation(),i.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(s,i,e,t,n)=>t-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},hh={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Ec=je({},hh,{filter:Xp}),mh=je({},Ec,{size:10}),fh=je({},hh,{show:!1}),Rc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',gh="bold "+Rc,bh=1.5,Op={show:!0,scale:"x",stroke:yc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:gh,side:2,grid:Ec,ticks:mh,border:fh,font:Rc,lineGap:bh,rotate:0},Ob="Value",Lb="Time",Lp={show:!0,scale:"x",auto:!1,sorted:1,min:xe,max:-xe,idxs:[]};function Db(s,i,e,t,n){return i.map(r=>r==null?"":Sc(r))}function Ib(s,i,e,t,n,r,l){let a=[],d=fn.get(n)||0;e=l?e:Ee(Hl(e,n),d);for(let f=e;f<=t;f=Ee(f+n,d))a.push(Object.is(f,-0)?0:f);return a}function hc(s,i,e,t,n,r,l){let a=[],d=s.scales[s.axes[i].scale].log,f=d==10?qs:Jp,y=Wt(f(e));n=rr(d,y),d==10&&(n=Jn[ms(n,Jn)]);let g=e,v=n*d;d==10&&(v=Jn[ms(v,Jn)]);do a.push(g),g=g+n,d==10&&!fn.has(g)&&(g=Ee(g,fn.get(n))),g>=v&&(n=g,v=n*d,d==10&&(v=Jn[ms(v,Jn)]));while(g<=t);return a}function Vb(s,i,e,t,n,r,l){let d=s.scales[s.axes[i].scale].asinh,f=t>d?hc(s,i,St(d,e),t,n):[d],y=t>=0&&e<=0?[0]:[];return(e<-d?hc(s,i,St(d,-t),-e,n):[d]).reverse().map(v=>-v).concat(y,f)}var yh=/./,Wb=/[12357]/,Hb=/[125]/,Dp=/1/,mc=(s,i,e,t)=>s.map((n,r)=>i==4&&n==0||r%t==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function Ub(s,i,e,t,n){let r=s.axes[e],l=r.scale,a=s.scales[l],d=s.valToPos,f=r._space,y=d(10,l),g=d(9,l)-y>=f?yh:d(7,l)-y>=f?Wb:d(5,l)-y>=f?Hb:Dp;if(g==Dp){let v=tt(d(1,l)-y);if(v<f)return mc(i.slice().reverse(),a.distr,g,Zt(f/v)).reverse()}return mc(i,a.distr,g,1)}function Yb(s,i,e,t,n){let r=s.axes[e],l=r.scale,a=r._space,d=s.valToPos,f=tt(d(1,l)-d(2,l));return f<a?mc(i.slice().reverse(),3,yh,Zt(a/f)).reverse():i}function Fb(s,i,e,t){return t==null?vc:i==null?"":Sc(i)}var Ip={show:!0,scale:"y",stroke:yc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:gh,side:3,grid:Ec,ticks:mh,border:fh,font:Rc,lineGap:bh,rotate:0};function Bb(s,i){let e=3+(s||1)*2;return Ee(e*i,3)}function qb(s,i){let{scale:e,idxs:t}=s.series[0],n=s._data[0],r=s.valToPos(n[t[0]],e,!0),l=s.valToPos(n[t[1]],e,!0),a=tt(l-r),d=s.series[i],f=a/(d.points.space*ve);return t[1]-t[0]<=f}var Vp={scale:null,auto:!0,sorted:0,min:xe,max:-xe},vh=(s,i,e,t,n)=>n,Wp={show:!0,auto:!0,sorted:0,gaps:vh,alpha:1,facets:[je({},Vp,{scale:"x"}),je({},Vp,{scale:"y"})]},Hp={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:vh,alpha:1,points:{show:qb,filter:null},values:null,min:xe,max:-xe,idxs:[],path:null,clip:null};function zb(s,i,e,t,n){return e/10}var wh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},jb=je({},wh,{time:!1,ori:1}),Up={};function $h(s,i){let e=Up[s];return e||(e={key:s,plots:[],sub(t){e.plots.push(t)},unsub(t){e.plots=e.plots.filter(n=>n!=t)},pub(t,n,r,l,a,d,f){for(let y=0;y<e.plots.length;y++)e.plots[y]!=n&&e.plots[y].pub(t,n,r,l,a,d,f)}},s!=null&&(Up[s]=e)),e}var ar=1,fc=2;function ei(s,i,e){let t=s.mode,n=s.series[i],r=t==2?s._data[i]:s._data,l=s.scales,a=s.bbox,d=r[0],f=t==2?r[1]:r[i],y=t==2?l[n.facets[0].scale]:l[s.series[0].scale],g=t==2?l[n.facets[1].scale]:l[n.scale],v=a.left,E=a.top,A=a.width,S=a.height,W=s.valToPosH,F=s.valToPosV;return y.ori==0?e(n,d,f,y,g,W,F,v,E,A,S,Fl,ur,ql,Sh,_h):e(n,d,f,y,g,F,W,E,v,S,A,Bl,dr,Nc,Th,xh)}function Ac(s,i){let e=0,t=0,n=be(s.bands,Tc);for(let r=0;r<n.length;r++){let l=n[r];l.series[0]==i?e=l.dir:l.series[1]==i&&(l.dir==1?t|=1:t|=2)}return[e,t==1?-1:t==2?1:t==3?2:0]}function Kb(s,i,e,t,n){let r=s.mode,l=s.series[i],a=r==2?l.facets[1].scale:l.scale,d=s.scales[a];return n==-1?d.min:n==1?d.max:d.distr==3?d.dir==1?d.min:d.max:0}function zs(s,i,e,t,n,r){return ei(s,i,(l,a,d,f,y,g,v,E,A,S,W)=>{let F=l.pxRound,R=f.dir*(f.ori==0?1:-1),U=f.ori==0?ur:dr,P,J;R==1?(P=e,J=t):(P=t,J=e);let N=F(g(a[P],f,S,E)),re=F(v(d[P],y,W,A)),X=F(g(a[J],f,S,E)),ae=F(v(r==1?y.max:y.min,y,W,A)),ie=new Path2D(n);return U(ie,X,ae),U(ie,N,ae),U(ie,N,re),ie})}function Yl(s,i,e,t,n,r){let l=null;if(s.length>0){l=new Path2D;let a=i==0?ql:Nc,d=e;for(let g=0;g<s.length;g++){let v=s[g];if(v[1]>v[0]){let E=v[0]-d;E>0&&a(l,d,t,E,t+r),d=v[1]}}let f=e+n-d,y=10;f>0&&a(l,d,t-y/2,f,t+r+y)}return l}function Gb(s,i,e){let t=s[s.length-1];t&&t[0]==i?t[1]=e:s.push([i,e])}function Mc(s,i,e,t,n,r,l){let a=[],d=s.length;for(let f=n==1?e:t;f>=e&&f<=t;f+=n)if(i[f]===null){let g=f,v=f;if(n==1)for(;++f<=t&&i[f]===null;)v=f;else for(;--f>=e&&i[f]===null;)v=f;let E=r(s[g]),A=v==g?E:r(s[v]),S=g-n;E=l<=0&&S>=0&&S<d?r(s[S]):E;let F=v+n;A=l>=0&&F>=0&&F<d?r(s[F]):A,A>=E&&a.push([E,A])}return a}function Yp(s){return s==0?Zp:s==1?et:i=>Gn(i,s)}function kh(s){let i=s==0?Fl:Bl,e=s==0?(n,r,l,a,d,f)=>{n.arcTo(r,l,a,d,f)}:(n,r,l,a,d,f)=>{n.arcTo(l,r,d,a,f)},t=s==0?(n,r,l,a,d)=>{n.rect(r,l,a,d)}:(n,r,l,a,d)=>{n.rect(l,r,d,a)};return(n,r,l,a,d,f=0,y=0)=>{f==0&&y==0?t(n,r,l,a,d):(f=fs(f,a/2,d/2),y=fs(y,a/2,d/2),i(n,r+f,l),e(n,r+a,l,r+a,l+d,f),e(n,r+a,l+d,r,l+d,y),e(n,r,l+d,r,l,y),e(n,r,l,r+a,l,f),n.closePath())}}var Fl=(s,i,e)=>{s.moveTo(i,e)},Bl=(s,i,e)=>{s.moveTo(e,i)},ur=(s,i,e)=>{s.lineTo(i,e)},dr=(s,i,e)=>{s.lineTo(e,i)},ql=kh(0),Nc=kh(1),Sh=(s,i,e,t,n,r)=>{s.arc(i,e,t,n,r)},Th=(s,i,e,t,n,r)=>{s.arc(e,i,t,n,r)},_h=(s,i,e,t,n,r,l)=>{s.bezierCurveTo(i,e,t,n,r,l)},xh=(s,i,e,t,n,r,l)=>{s.bezierCurveTo(e,i,n,t,l,r)};function Eh(s){return(i,e,t,n,r)=>ei(i,e,(l,a,d,f,y,g,v,E,A,S,W)=>{let{pxRound:F,points:R}=l,U,P;f.ori==0?(U=Fl,P=Sh):(U=Bl,P=Th);let J=Ee(R.width*ve,3),N=(R.size-R.width)/2*ve,re=Ee(N*2,3),X=new Path2D,ae=new Path2D,{left:ie,top:L,width:le,height:q}=i.bbox;ql(ae,ie-re,L-re,le+re*2,q+re*2);let se=G=>{if(d[G]!=null){let he=F(g(a[G],f,S,E)),K=F(v(d[G],y,W,A));U(X,he+N,K),P(X,he,K,N,0,Ol*2)}};if(r)r.forEach(se);else for(let G=t;G<=n;G++)se(G);return{stroke:J>0?X:null,fill:X,clip:ae,flags:ar|fc}})}function Rh(s){return(i,e,t,n,r,l)=>{t!=n&&(r!=t&&l!=t&&s(i,e,t),r!=n&&l!=n&&s(i,e,n),s(i,e,l))}}var Jb=Rh(ur),Qb=Rh(dr);function Ah(s){let i=be(s?.alignGaps,0);return(e,t,n,r)=>ei(e,t,(l,a,d,f,y,g,v,E,A,S,W)=>{[n,r]=Vl(d,n,r);let F=l.pxRound,R=q=>F(g(q,f,S,E)),U=q=>F(v(q,y,W,A)),P,J;f.ori==0?(P=ur,J=Jb):(P=dr,J=Qb);let N=f.dir*(f.ori==0?1:-1),re={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ar},X=re.stroke,ae=!1;if(r-n>=S*4){let q=z=>e.posToVal(z,f.key,!0),se=null,G=null,he,K,_t,De=R(a[N==1?n:r]),me=R(a[n]),ke=R(a[r]),ce=q(N==1?me+1:ke-1);for(let z=N==1?n:r;z>=n&&z<=r;z+=N){let Ge=a[z],Ie=(N==1?Ge<ce:Ge>ce)?De:R(Ge),we=d[z];Ie==De?we!=null?(K=we,se==null?(P(X,Ie,U(K)),he=se=G=K):K<se?se=K:K>G&&(G=K)):we===null&&(ae=!0):(se!=null&&J(X,De,U(se),U(G),U(he),U(K)),we!=null?(K=we,P(X,Ie,U(K)),se=G=he=K):(se=G=null,we===null&&(ae=!0)),De=Ie,ce=q(De+N))}se!=null&&se!=G&&_t!=De&&J(X,De,U(se),U(G),U(he),U(K))}else for(let q=N==1?n:r;q>=n&&q<=r;q+=N){let se=d[q];se===null?ae=!0:se!=null&&P(X,R(a[q]),U(se))}let[L,le]=Ac(e,t);if(l.fill!=null||L!=0){let q=re.fill=new Path2D(X),se=l.fillTo(e,t,l.min,l.max,L),G=U(se),he=R(a[n]),K=R(a[r]);N==-1&&([K,he]=[he,K]),P(q,K,G),P(q,he,G)}if(!l.spanGaps){let q=[];ae&&q.push(...Mc(a,d,n,r,N,R,i)),re.gaps=q=l.gaps(e,t,n,r,q),re.clip=Yl(q,f.ori,E,A,S,W)}return le!=0&&(re.band=le==2?[zs(e,t,n,r,X,-1),zs(e,t,n,r,X,1)]:zs(e,t,n,r,X,le)),re})}function Zb(s){let i=be(s.align,1),e=be(s.ascDesc,!1),t=be(s.alignGaps,0),n=be(s.extend,!1);return(r,l,a,d)=>ei(r,l,(f,y,g,v,E,A,S,W,F,R,U)=>{[a,d]=Vl(g,a,d);let P=f.pxRound,{left:J,width:N}=r.bbox,re=me=>P(A(me,v,R,W)),X=me=>P(S(me,E,U,F)),ae=v.ori==0?ur:dr,ie={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ar},L=ie.stroke,le=v.dir*(v.ori==0?1:-1),q=X(g[le==1?a:d]),se=re(y[le==1?a:d]),G=se,he=se;n&&i==-1&&(he=J,ae(L,he,q)),ae(L,se,q);for(let me=le==1?a:d;me>=a&&me<=d;me+=le){let ke=g[me];if(ke==null)continue;let ce=re(y[me]),z=X(ke);i==1?ae(L,ce,q):ae(L,G,z),ae(L,ce,z),q=z,G=ce}let K=G;n&&i==1&&(K=J+N,ae(L,K,q));let[_t,De]=Ac(r,l);if(f.fill!=null||_t!=0){let me=ie.fill=new Path2D(L),ke=f.fillTo(r,l,f.min,f.max,_t),ce=X(ke);ae(me,K,ce),ae(me,he,ce)}if(!f.spanGaps){let me=[];me.push(...Mc(y,g,a,d,le,re,t));let ke=f.width*ve/2,ce=e||i==1?ke:-ke,z=e||i==-1?-ke:ke;me.forEach(Ge=>{Ge[0]+=ce,Ge[1]+=z}),ie.gaps=me=f.gaps(r,l,a,d,me),ie.clip=Yl(me,v.ori,W,F,R,U)}return De!=0&&(ie.band=De==2?[zs(r,l,a,d,L,-1),zs(r,l,a,d,L,1)]:zs(r,l,a,d,L,De)),ie})}function Fp(s,i,e,t,n,r,l=xe){if(s.length>1){let a=null;for(let d=0,f=1/0;d<s.length;d++)if(i[d]!==void 0){if(a!=null){let y=tt(s[d]-s[a]);y<f&&(f=y,l=tt(e(s[d],t,n,r)-e(s[a],t,n,r)))}a=d}}return l}function Xb(s){s=s||bo;let i=be(s.size,[.6,xe,1]),e=s.align||0,t=s.gap||0,n=s.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let r=pe(n),l=1-i[0],a=be(i[1],xe),d=be(i[2],1),f=be(s.disp,bo),y=be(s.each,E=>{}),{fill:g,stroke:v}=f;return(E,A,S,W)=>ei(E,A,(F,R,U,P,J,N,re,X,ae,ie,L)=>{let le=F.pxRound,q=e,se=t*ve,G=a*ve,he=d*ve,K,_t;P.ori==0?[K,_t]=r(E,A):[_t,K]=r(E,A);let De=P.dir*(P.ori==0?1:-1),me=P.ori==0?ql:Nc,ke=P.ori==0?y:(H,Re,Je,vi,An,ws,Mn)=>{y(H,Re,Je,An,vi,Mn,ws)},ce=be(E.bands,Tc).find(H=>H.series[0]==A),z=ce!=null?ce.dir:0,Ge=F.fillTo(E,A,F.min,F.max,z),bt=le(re(Ge,J,L,ae)),Ie,we,ss,Pt=ie,He=le(F.width*ve),vs=!1,Is=null,Ut=null,Js=null,gi=null;g!=null&&(He==0||v!=null)&&(vs=!0,Is=g.values(E,A,S,W),Ut=new Map,new Set(Is).forEach(H=>{H!=null&&Ut.set(H,new Path2D)}),He>0&&(Js=v.values(E,A,S,W),gi=new Map,new Set(Js).forEach(H=>{H!=null&&gi.set(H,new Path2D)})));let{x0:bi,size:Vr}=f;if(bi!=null&&Vr!=null){q=1,R=bi.values(E,A,S,W),bi.unit==2&&(R=R.map(Je=>E.posToVal(X+Je*ie,P.key,!0)));let H=Vr.values(E,A,S,W);Vr.unit==2?we=H[0]*ie:we=N(H[0],P,ie,X)-N(0,P,ie,X),Pt=Fp(R,U,N,P,ie,X,Pt),ss=Pt-we+se}else Pt=Fp(R,U,N,P,ie,X,Pt),ss=Pt*l+se,we=Pt-ss;ss<1&&(ss=0),He>=we/2&&(He=0),ss<5&&(le=Zp);let Yo=ss>0,En=Pt-ss-(Yo?He:0);we=le(pc(En,he,G)),Ie=(q==0?we/2:q==De?0:we)-q*De*((q==0?se/2:0)+(Yo?He/2:0));let yt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},yi=vs?null:new Path2D,Vs=null;if(ce!=null)Vs=E.data[ce.series[1]];else{let{y0:H,y1:Re}=f;H!=null&&Re!=null&&(U=Re.values(E,A,S,W),Vs=H.values(E,A,S,W))}let Rn=K*we,oe=_t*we;for(let H=De==1?S:W;H>=S&&H<=W;H+=De){let Re=U[H];if(Re==null)continue;if(Vs!=null){let xt=Vs[H]??0;if(Re-xt==0)continue;bt=re(xt,J,L,ae)}let Je=P.distr!=2||f!=null?R[H]:H,vi=N(Je,P,ie,X),An=re(be(Re,Ge),J,L,ae),ws=le(vi-Ie),Mn=le(St(An,bt)),Ct=le(fs(An,bt)),Yt=Mn-Ct;if(Re!=null){let xt=Re<0?oe:Rn,ns=Re<0?Rn:oe;vs?(He>0&&Js[H]!=null&&me(gi.get(Js[H]),ws,Ct+Wt(He/2),we,St(0,Yt-He),xt,ns),Is[H]!=null&&me(Ut.get(Is[H]),ws,Ct+Wt(He/2),we,St(0,Yt-He),xt,ns)):me(yi,ws,Ct+Wt(He/2),we,St(0,Yt-He),xt,ns),ke(E,A,H,ws-He/2,Ct,we+He,Yt)}}return He>0?yt.stroke=vs?gi:yi:vs||(yt._fill=F.width==0?F._fill:F._stroke??F._fill,yt.width=0),yt.fill=vs?Ut:yi,yt})}function ey(s,i){let e=be(i?.alignGaps,0);return(t,n,r,l)=>ei(t,n,(a,d,f,y,g,v,E,A,S,W,F)=>{[r,l]=Vl(f,r,l);let R=a.pxRound,U=K=>R(v(K,y,W,A)),P=K=>R(E(K,g,F,S)),J,N,re;y.ori==0?(J=Fl,re=ur,N=_h):(J=Bl,re=dr,N=xh);let X=y.dir*(y.ori==0?1:-1),ae=U(d[X==1?r:l]),ie=ae,L=[],le=[];for(let K=X==1?r:l;K>=r&&K<=l;K+=X)if(f[K]!=null){let De=d[K],me=U(De);L.push(ie=me),le.push(P(f[K]))}let q={stroke:s(L,le,J,re,N,R),fill:null,clip:null,band:null,gaps:null,flags:ar},se=q.stroke,[G,he]=Ac(t,n);if(a.fill!=null||G!=0){let K=q.fill=new Path2D(se),_t=a.fillTo(t,n,a.min,a.max,G),De=P(_t);re(K,ie,De),re(K,ae,De)}if(!a.spanGaps){let K=[];K.push(...Mc(d,f,r,l,X,U,e)),q.gaps=K=a.gaps(t,n,r,l,K),q.clip=Yl(K,y.ori,A,S,W,F)}return he!=0&&(q.band=he==2?[zs(t,n,r,l,se,-1),zs(t,n,r,l,se,1)]:zs(t,n,r,l,se,he)),q})}function ty(s){return ey(sy,s)}function sy(s,i,e,t,n,r){let l=s.length;if(l<2)return null;let a=new Path2D;if(e(a,s[0],i[0]),l==2)t(a,s[1],i[1]);else{let d=Array(l),f=Array(l-1),y=Array(l-1),g=Array(l-1);for(let v=0;v<l-1;v++)y[v]=i[v+1]-i[v],g[v]=s[v+1]-s[v],f[v]=y[v]/g[v];d[0]=f[0];for(let v=1;v<l-1;v++)f[v]===0||f[v-1]===0||f[v-1]>0!=f[v]>0?d[v]=0:(d[v]=3*(g[v-1]+g[v])/((2*g[v]+g[v-1])/f[v-1]+(g[v]+2*g[v-1])/f[v]),isFinite(d[v])||(d[v]=0));d[l-1]=f[l-2];for(let v=0;v<l-1;v++)n(a,s[v]+g[v]/3,i[v]+d[v]*g[v]/3,s[v+1]-g[v]/3,i[v+1]-d[v+1]*g[v]/3,s[v+1],i[v+1])}return a}var gc=new Set;function Bp(){for(let s of gc)s.syncRect(!0)}cr&&(Zn(Dg,ir,Bp),Zn(Ig,ir,Bp,!0),Zn(Ll,ir,()=>{st.pxRatio=ve}));var ny=Ah(),iy=Eh();function qp(s,i,e,t){return(t?[s[0],s[1]].concat(s.slice(2)):[s[0]].concat(s.slice(1))).map((r,l)=>bc(r,l,i,e))}function ry(s,i){return s.map((e,t)=>t==0?{}:je({},i,e))}function bc(s,i,e,t){return je({},i==0?e:t,s)}function Mh(s,i,e){return i==null?or:[i,e]}var oy=Mh;function ly(s,i,e){return i==null?or:Dl(i,e,kc,!0)}function Nh(s,i,e,t){return i==null?or:Wl(i,e,s.scales[t].log,!1)}var ay=Nh;function Ph(s,i,e,t){return i==null?or:$c(i,e,s.scales[t].log,!1)}var cy=Ph;function uy(s,i,e,t,n){let r=St(Sp(s),Sp(i)),l=i-s,a=ms(n/t*l,e);do{let d=e[a],f=t*d/l;if(f>=n&&r+(d<5?fn.get(d):0)<=17)return[d,f]}while(++a<e.length);return[0,0]}function zp(s){let i,e;return s=s.replace(/(\d+)px/,(t,n)=>(i=et((e=+n)*ve))+"px"),[s,i,e]}function dy(s){s.show&&[s.font,s.labelFont].forEach(i=>{let e=Ee(i[2]*ve,1);i[0]=i[0].replace(/[0-9.]+px/,e+"px"),i[1]=e})}function st(s,i,e){let t={mode:be(s.mode,1)},n=t.mode;function r(o,c,p,h){let b=c.valToPct(o);return h+p*(c.dir==-1?1-b:b)}function l(o,c,p,h){let b=c.valToPct(o);return h+p*(c.dir==-1?b:1-b)}function a(o,c,p,h){return c.ori==0?r(o,c,p,h):l(o,c,p,h)}t.valToPosH=r,t.valToPosV=l;let d=!1;t.status=0;let f=t.root=Qt(yg);if(s.id!=null&&(f.id=s.id),Vt(f,s.class),s.title){let o=Qt($g,f);o.textContent=s.title}let y=hs("canvas"),g=t.ctx=y.getContext("2d"),v=Qt(kg,f);Zn("click",v,o=>{o.target===A&&(Me!=Mi||Ve!=Ni)&&ht.click(t,o)},!0);let E=t.under=Qt(Sg,v);v.appendChild(y);let A=t.over=Qt(Tg,v);s=lr(s);let S=+be(s.pxAlign,1),W=Yp(S);(s.plugins||[]).forEach(o=>{o.opts&&(s=o.opts(t,s)||s)});let F=s.ms||.001,R=t.series=n==1?qp(s.series||[],Lp,Hp,!1):ry(s.series||[null],Wp),U=t.axes=qp(s.axes||[],Op,Ip,!0),P=t.scales={},J=t.bands=s.bands||[];J.forEach(o=>{o.fill=pe(o.fill||null),o.dir=be(o.dir,-1)});let N=n==2?R[1].facets[0].scale:R[0].scale,re={axes:yf,series:hf},X=(s.drawOrder||["axes","series"]).map(o=>re[o]);function ae(o){let c=o.distr==3?p=>qs(p>0?p:o.clamp(t,p,o.min,o.max,o.key)):o.distr==4?p=>ic(p,o.asinh):o.distr==100?p=>o.fwd(p):p=>p;return p=>{let h=c(p),{_min:b,_max:w}=o,_=w-b;return(h-b)/_}}function ie(o){let c=P[o];if(c==null){let p=(s.scales||bo)[o]||bo;if(p.from!=null){ie(p.from);let h=je({},P[p.from],p,{key:o});h.valToPct=ae(h),P[o]=h}else{c=P[o]=je({},o==N?wh:jb,p),c.key=o;let h=c.time,b=c.range,w=mn(b);if((o!=N||n==2&&!h)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?wp:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?wp:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&Ul(b))){let _=b;b=(M,C,D)=>C==null?or:Dl(C,D,_)}c.range=pe(b||(h?oy:o==N?c.distr==3?ay:c.distr==4?cy:Mh:c.distr==3?Nh:c.distr==4?Ph:ly)),c.auto=pe(w?!1:c.auto),c.clamp=pe(c.clamp||zb),c._min=c._max=null,c.valToPct=ae(c)}}}ie("x"),ie("y"),n==1&&R.forEach(o=>{ie(o.scale)}),U.forEach(o=>{ie(o.scale)});for(let o in s.scales)ie(o);let L=P[N],le=L.distr,q,se;L.ori==0?(Vt(f,vg),q=r,se=l):(Vt(f,wg),q=l,se=r);let G={};for(let o in P){let c=P[o];(c.min!=null||c.max!=null)&&(G[o]={min:c.min,max:c.max},c.min=c.max=null)}let he=s.tzDate||(o=>new Date(et(o/F))),K=s.fmtDate||_c,_t=F==1?vb(he):kb(he),De=Np(he,Mp(F==1?yb:$b,K)),me=Cp(he,Pp(Tb,K)),ke=[],ce=t.legend=je({},Eb,s.legend),z=t.cursor=je({},Cb,{drag:{y:n==2}},s.cursor),Ge=ce.show,bt=z.show,Ie=ce.markers;ce.idxs=ke,Ie.width=pe(Ie.width),Ie.dash=pe(Ie.dash),Ie.stroke=pe(Ie.stroke),Ie.fill=pe(Ie.fill);let we,ss,Pt,He=[],vs=[],Is,Ut=!1,Js={};if(ce.live){let o=R[1]?R[1].values:null;Ut=o!=null,Is=Ut?o(t,1,0):{_:0};for(let c in Is)Js[c]=vc}if(Ge)if(we=hs("table",Mg,f),Pt=hs("tbody",null,we),ce.mount(t,we),Ut){ss=hs("thead",null,we,Pt);let o=hs("tr",null,ss);hs("th",null,o);for(var gi in Is)hs("th",lp,o).textContent=gi}else Vt(we,Pg),ce.live&&Vt(we,Ng);let bi={show:!0},Vr={show:!1};function Yo(o,c){if(c==0&&(Ut||!ce.live||n==2))return or;let p=[],h=hs("tr",Cg,Pt,Pt.childNodes[c]);Vt(h,o.class),o.show||Vt(h,Qn);let b=hs("th",null,h);if(Ie.show){let M=Qt(Og,b);if(c>0){let C=Ie.width(t,c);C&&(M.style.border=C+"px "+Ie.dash(t,c)+" "+Ie.stroke(t,c)),M.style.background=Ie.fill(t,c)}}let w=Qt(lp,b);o.label instanceof HTMLElement?w.appendChild(o.label):w.textContent=o.label,c>0&&(Ie.show||(w.style.color=o.width>0?Ie.stroke(t,c):Ie.fill(t,c)),yt("click",b,M=>{if(z._lock)return;Pn(M);let C=R.indexOf(o);if((M.ctrlKey||M.metaKey)!=ce.isolate){let D=R.some((V,Y)=>Y>0&&Y!=C&&V.show);R.forEach((V,Y)=>{Y>0&&ks(Y,D?Y==C?bi:Vr:bi,!0,qe.setSeries)})}else ks(C,{show:!o.show},!0,qe.setSeries)},!1),$i&&yt(dp,b,M=>{z._lock||(Pn(M),ks(R.indexOf(o),Ci,!0,qe.setSeries))},!1));for(var _ in Is){let M=hs("td",Lg,h);M.textContent="--",p.push(M)}return[h,p]}let En=new Map;function yt(o,c,p,h=!0){let b=En.get(c)||{},w=z.bind[o](t,c,p,h);w&&(Zn(o,c,b[o]=w),En.set(c,b))}function yi(o,c,p){let h=En.get(c)||{};for(let b in h)(o==null||b==o)&&(dc(b,c,h[b]),delete h[b]);o==null&&En.delete(c)}let Vs=0,Rn=0,oe=0,H=0,Re=0,Je=0,vi=Re,An=Je,ws=oe,Mn=H,Ct=0,Yt=0,xt=0,ns=0;t.bbox={};let ua=!1,Fo=!1,wi=!1,Nn=!1,Bo=!1,Ft=!1;function da(o,c,p){(p||o!=t.width||c!=t.height)&&tu(o,c),xi(!1),wi=!0,Fo=!0,Ei()}function tu(o,c){t.width=Vs=oe=o,t.height=Rn=H=c,Re=Je=0,of(),lf();let p=t.bbox;Ct=p.left=Gn(Re*ve,.5),Yt=p.top=Gn(Je*ve,.5),xt=p.width=Gn(oe*ve,.5),ns=p.height=Gn(H*ve,.5)}let sf=3;function nf(){let o=!1,c=0;for(;!o;){c++;let p=gf(c),h=bf(c);o=c==sf||p&&h,o||(tu(t.width,t.height),Fo=!0)}}function rf({width:o,height:c}){da(o,c)}t.setSize=rf;function of(){let o=!1,c=!1,p=!1,h=!1;U.forEach((b,w)=>{if(b.show&&b._show){let{side:_,_size:M}=b,C=_%2,D=b.label!=null?b.labelSize:0,V=M+D;V>0&&(C?(oe-=V,_==3?(Re+=V,h=!0):p=!0):(H-=V,_==0?(Je+=V,o=!0):c=!0))}}),Cn[0]=o,Cn[1]=p,Cn[2]=c,Cn[3]=h,oe-=Qs[1]+Qs[3],Re+=Qs[3],H-=Qs[2]+Qs[0],Je+=Qs[0]}function lf(){let o=Re+oe,c=Je+H,p=Re,h=Je;function b(w,_){switch(w){case 1:return o+=_,o-_;case 2:return c+=_,c-_;case 3:return p-=_,p+_;case 0:return h-=_,h+_}}U.forEach((w,_)=>{if(w.show&&w._show){let M=w.side;w._pos=b(M,w._size),w.label!=null&&(w._lpos=b(M,w.labelSize))}})}if(z.dataIdx==null){let o=z.hover,c=o.skip=new Set(o.skip??[]);c.add(void 0);let p=o.prox=pe(o.prox),h=o.bias??=0;z.dataIdx=(b,w,_,M)=>{if(w==0)return _;let C=_,D=p(b,w,_,M)??xe,V=D>=0&&D<xe,Y=L.ori==0?oe:H,ne=z.left,ye=i[0],fe=i[w];if(c.has(fe[_])){C=null;let ue=null,Z=null,j;if(h==0||h==-1)for(j=_;ue==null&&j-- >0;)c.has(fe[j])||(ue=j);if(h==0||h==1)for(j=_;Z==null&&j++<fe.length;)c.has(fe[j])||(Z=j);if(ue!=null||Z!=null)if(V){let Pe=ue==null?-1/0:q(ye[ue],L,Y,0),Ue=Z==null?1/0:q(ye[Z],L,Y,0),at=ne-Pe,Se=Ue-ne;at<=Se?at<=D&&(C=ue):Se<=D&&(C=Z)}else C=Z==null?ue:ue==null?Z:_-ue<=Z-_?ue:Z}else V&&tt(ne-q(ye[_],L,Y,0))>D&&(C=null);return C}}let Pn=o=>{z.event=o};z.idxs=ke,z._lock=!1;let ft=z.points;ft.show=pe(ft.show),ft.size=pe(ft.size),ft.stroke=pe(ft.stroke),ft.width=pe(ft.width),ft.fill=pe(ft.fill);let $s=t.focus=je({},s.focus||{alpha:.3},z.focus),$i=$s.prox>=0,ki=$i&&ft.one,Bt=[],Si=[],Ti=[];function su(o,c){let p=ft.show(t,c);if(p instanceof HTMLElement)return Vt(p,Ag),Vt(p,o.class),Cs(p,-10,-10,oe,H),A.insertBefore(p,Bt[c]),p}function nu(o,c){if(n==1||c>0){let p=n==1&&P[o.scale].time,h=o.value;o.value=p?xp(h)?Cp(he,Pp(h,K)):h||me:h||Fb,o.label=o.label||(p?Lb:Ob)}if(ki||c>0){o.width=o.width==null?1:o.width,o.paths=o.paths||ny||jg,o.fillTo=pe(o.fillTo||Kb),o.pxAlign=+be(o.pxAlign,S),o.pxRound=Yp(o.pxAlign),o.stroke=pe(o.stroke||null),o.fill=pe(o.fill||null),o._stroke=o._fill=o._paths=o._focus=null;let p=Bb(St(1,o.width),1),h=o.points=je({},{size:p,width:St(1,p*.2),stroke:o.stroke,space:p*2,paths:iy,_stroke:null,_fill:null},o.points);h.show=pe(h.show),h.filter=pe(h.filter),h.fill=pe(h.fill),h.stroke=pe(h.stroke),h.paths=pe(h.paths),h.pxAlign=o.pxAlign}if(Ge){let p=Yo(o,c);He.splice(c,0,p[0]),vs.splice(c,0,p[1]),ce.values.push(null)}if(bt){ke.splice(c,0,null);let p=null;ki?c==0&&(p=su(o,c)):c>0&&(p=su(o,c)),Bt.splice(c,0,p),Si.splice(c,0,0),Ti.splice(c,0,0)}lt("addSeries",c)}function af(o,c){c=c??R.length,o=n==1?bc(o,c,Lp,Hp):bc(o,c,{},Wp),R.splice(c,0,o),nu(R[c],c)}t.addSeries=af;function cf(o){if(R.splice(o,1),Ge){ce.values.splice(o,1),vs.splice(o,1);let c=He.splice(o,1)[0];yi(null,c.firstChild),c.remove()}bt&&(ke.splice(o,1),Bt.splice(o,1)[0].remove(),Si.splice(o,1),Ti.splice(o,1)),lt("delSeries",o)}t.delSeries=cf;let Cn=[!1,!1,!1,!1];function uf(o,c){if(o._show=o.show,o.show){let p=o.side%2,h=P[o.scale];h==null&&(o.scale=p?R[1].scale:N,h=P[o.scale]);let b=h.time;o.size=pe(o.size),o.space=pe(o.space),o.rotate=pe(o.rotate),mn(o.incrs)&&o.incrs.forEach(_=>{!fn.has(_)&&fn.set(_,th(_))}),o.incrs=pe(o.incrs||(h.distr==2?fb:b?F==1?bb:wb:Jn)),o.splits=pe(o.splits||(b&&h.distr==1?_t:h.distr==3?hc:h.distr==4?Vb:Ib)),o.stroke=pe(o.stroke),o.grid.stroke=pe(o.grid.stroke),o.ticks.stroke=pe(o.ticks.stroke),o.border.stroke=pe(o.border.stroke);let w=o.values;o.values=mn(w)&&!mn(w[0])?pe(w):b?mn(w)?Np(he,Mp(w,K)):xp(w)?Sb(he,w):w||De:w||Db,o.filter=pe(o.filter||(h.distr>=3&&h.log==10?Ub:h.distr==3&&h.log==2?Yb:Xp)),o.font=zp(o.font),o.labelFont=zp(o.labelFont),o._size=o.size(t,null,c,0),o._space=o._rotate=o._incrs=o._found=o._splits=o._values=null,o._size>0&&(Cn[c]=!0,o._el=Qt(_g,v))}}function Wr(o,c,p,h){let[b,w,_,M]=p,C=c%2,D=0;return C==0&&(M||w)&&(D=c==0&&!b||c==2&&!_?et(Op.size/3):0),C==1&&(b||_)&&(D=c==1&&!w||c==3&&!M?et(Ip.size/2):0),D}let iu=t.padding=(s.padding||[Wr,Wr,Wr,Wr]).map(o=>pe(be(o,Wr))),Qs=t._padding=iu.map((o,c)=>o(t,c,Cn,0)),pt,nt=null,it=null,qo=n==1?R[0].idxs:null,is=null,Hr=!1;function ru(o,c){if(i=o??[],t.data=t._data=i,n==2){pt=0;for(let p=1;p<R.length;p++)pt+=i[p][0].length}else{i.length==0&&(t.data=t._data=i=[[]]),is=i[0],pt=is.length;let p=i;if(le==2){p=i.slice();let h=p[0]=Array(pt);for(let b=0;b<pt;b++)h[b]=b}t._data=i=p}if(xi(!0),lt("setData"),le==2&&(wi=!0),c!==!1){let p=L;p.auto(t,Hr)?pa():Xs(N,p.min,p.max),Nn=Nn||z.left>=0,Ft=!0,Ei()}}t.setData=ru;function pa(){Hr=!0;let o,c;n==1&&(pt>0?(nt=qo[0]=0,it=qo[1]=pt-1,o=i[0][nt],c=i[0][it],le==2?(o=nt,c=it):o==c&&(le==3?[o,c]=Wl(o,o,L.log,!1):le==4?[o,c]=$c(o,o,L.log,!1):L.time?c=o+et(86400/F):[o,c]=Dl(o,c,kc,!0))):(nt=qo[0]=o=null,it=qo[1]=c=null)),Xs(N,o,c)}let zo,_i,ha,ma,fa,ga,ba,ya,va,Et;function ou(o,c,p,h,b,w){o??=cp,p??=Tc,h??="butt",b??=cp,w??="round",o!=zo&&(g.strokeStyle=zo=o),b!=_i&&(g.fillStyle=_i=b),c!=ha&&(g.lineWidth=ha=c),w!=fa&&(g.lineJoin=fa=w),h!=ga&&(g.lineCap=ga=h),p!=ma&&g.setLineDash(ma=p)}function lu(o,c,p,h){c!=_i&&(g.fillStyle=_i=c),o!=ba&&(g.font=ba=o),p!=ya&&(g.textAlign=ya=p),h!=va&&(g.textBaseline=va=h)}function wa(o,c,p,h,b=0){if(h.length>0&&o.auto(t,Hr)&&(c==null||c.min==null)){let w=be(nt,0),_=be(it,h.length-1),M=p.min==null?Ug(h,w,_,b,o.distr==3):[p.min,p.max];o.min=fs(o.min,p.min=M[0]),o.max=St(o.max,p.max=M[1])}}let au={min:null,max:null};function df(){for(let h in P){let b=P[h];G[h]==null&&(b.min==null||G[N]!=null&&b.auto(t,Hr))&&(G[h]=au)}for(let h in P){let b=P[h];G[h]==null&&b.from!=null&&G[b.from]!=null&&(G[h]=au)}G[N]!=null&&xi(!0);let o={};for(let h in G){let b=G[h];if(b!=null){let w=o[h]=lr(P[h],Jg);if(b.min!=null)je(w,b);else if(h!=N||n==2)if(pt==0&&w.from==null){let _=w.range(t,null,null,h);w.min=_[0],w.max=_[1]}else w.min=xe,w.max=-xe}}if(pt>0){R.forEach((h,b)=>{if(n==1){let w=h.scale,_=G[w];if(_==null)return;let M=o[w];if(b==0){let C=M.range(t,M.min,M.max,w);M.min=C[0],M.max=C[1],nt=ms(M.min,i[0]),it=ms(M.max,i[0]),it-nt>1&&(i[0][nt]<M.min&&nt++,i[0][it]>M.max&&it--),h.min=is[nt],h.max=is[it]}else h.show&&h.auto&&wa(M,_,h,i[b],h.sorted);h.idxs[0]=nt,h.idxs[1]=it}else if(b>0&&h.show&&h.auto){let[w,_]=h.facets,M=w.scale,C=_.scale,[D,V]=i[b],Y=o[M],ne=o[C];Y!=null&&wa(Y,G[M],w,D,w.sorted),ne!=null&&wa(ne,G[C],_,V,_.sorted),h.min=_.min,h.max=_.max}});for(let h in o){let b=o[h],w=G[h];if(b.from==null&&(w==null||w.min==null)){let _=b.range(t,b.min==xe?null:b.min,b.max==-xe?null:b.max,h);b.min=_[0],b.max=_[1]}}}for(let h in o){let b=o[h];if(b.from!=null){let w=o[b.from];if(w.min==null)b.min=b.max=null;else{let _=b.range(t,w.min,w.max,h);b.min=_[0],b.max=_[1]}}}let c={},p=!1;for(let h in o){let b=o[h],w=P[h];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let _=w.distr;w._min=_==3?qs(w.min):_==4?ic(w.min,w.asinh):_==100?w.fwd(w.min):w.min,w._max=_==3?qs(w.max):_==4?ic(w.max,w.asinh):_==100?w.fwd(w.max):w.max,c[h]=p=!0}}if(p){R.forEach((h,b)=>{n==2?b>0&&c.y&&(h._paths=null):c[h.scale]&&(h._paths=null)});for(let h in c)wi=!0,lt("setScale",h);bt&&z.left>=0&&(Nn=Ft=!0)}for(let h in G)G[h]=null}function pf(o){let c=pc(nt-1,0,pt-1),p=pc(it+1,0,pt-1);for(;o[c]==null&&c>0;)c--;for(;o[p]==null&&p<pt-1;)p++;return[c,p]}function hf(){if(pt>0){let o=R.some(c=>c._focus)&&Et!=$s.alpha;o&&(g.globalAlpha=Et=$s.alpha),R.forEach((c,p)=>{if(p>0&&c.show&&(cu(p,!1),cu(p,!0),c._paths==null)){let h=Et;Et!=c.alpha&&(g.globalAlpha=Et=c.alpha);let b=n==2?[0,i[p][0].length-1]:pf(i[p]);c._paths=c.paths(t,p,b[0],b[1]),Et!=h&&(g.globalAlpha=Et=h)}}),R.forEach((c,p)=>{if(p>0&&c.show){let h=Et;Et!=c.alpha&&(g.globalAlpha=Et=c.alpha),c._paths!=null&&uu(p,!1);{let b=c._paths!=null?c._paths.gaps:null,w=c.points.show(t,p,nt,it,b),_=c.points.filter(t,p,w,b);(w||_)&&(c.points._paths=c.points.paths(t,p,nt,it,_),uu(p,!0))}Et!=h&&(g.globalAlpha=Et=h),lt("drawSeries",p)}}),o&&(g.globalAlpha=Et=1)}}function cu(o,c){let p=c?R[o].points:R[o];p._stroke=p.stroke(t,o),p._fill=p.fill(t,o)}function uu(o,c){let p=c?R[o].points:R[o],{stroke:h,fill:b,clip:w,flags:_,_stroke:M=p._stroke,_fill:C=p._fill,_width:D=p.width}=p._paths;D=Ee(D*ve,3);let V=null,Y=D%2/2;c&&C==null&&(C=D>0?"#fff":M);let ne=p.pxAlign==1&&Y>0;if(ne&&g.translate(Y,Y),!c){let ye=Ct-D/2,fe=Yt-D/2,ue=xt+D,Z=ns+D;V=new Path2D,V.rect(ye,fe,ue,Z)}c?$a(M,D,p.dash,p.cap,C,h,b,_,w):mf(o,M,D,p.dash,p.cap,C,h,b,_,V,w),ne&&g.translate(-Y,-Y)}function mf(o,c,p,h,b,w,_,M,C,D,V){let Y=!1;C!=0&&J.forEach((ne,ye)=>{if(ne.series[0]==o){let fe=R[ne.series[1]],ue=i[ne.series[1]],Z=(fe._paths||bo).band;mn(Z)&&(Z=ne.dir==1?Z[0]:Z[1]);let j,Pe=null;fe.show&&Z&&Fg(ue,nt,it)?(Pe=ne.fill(t,ye)||w,j=fe._paths.clip):Z=null,$a(c,p,h,b,Pe,_,M,C,D,V,j,Z),Y=!0}}),Y||$a(c,p,h,b,w,_,M,C,D,V)}let du=ar|fc;function $a(o,c,p,h,b,w,_,M,C,D,V,Y){ou(o,c,p,h,b),(C||D||Y)&&(g.save(),C&&g.clip(C),D&&g.clip(D)),Y?(M&du)==du?(g.clip(Y),V&&g.clip(V),Ko(b,_),jo(o,w,c)):M&fc?(Ko(b,_),g.clip(Y),jo(o,w,c)):M&ar&&(g.save(),g.clip(Y),V&&g.clip(V),Ko(b,_),g.restore(),jo(o,w,c)):(Ko(b,_),jo(o,w,c)),(C||D||Y)&&g.restore()}function jo(o,c,p){p>0&&(c instanceof Map?c.forEach((h,b)=>{g.strokeStyle=zo=b,g.stroke(h)}):c!=null&&o&&g.stroke(c))}function Ko(o,c){c instanceof Map?c.forEach((p,h)=>{g.fillStyle=_i=h,g.fill(p)}):c!=null&&o&&g.fill(c)}function ff(o,c,p,h){let b=U[o],w;if(h<=0)w=[0,0];else{let _=b._space=b.space(t,o,c,p,h),M=b._incrs=b.incrs(t,o,c,p,h,_);w=uy(c,p,M,h,_)}return b._found=w}function ka(o,c,p,h,b,w,_,M,C,D){let V=_%2/2;S==1&&g.translate(V,V),ou(M,_,C,D,M),g.beginPath();let Y,ne,ye,fe,ue=b+(h==0||h==3?-w:w);p==0?(ne=b,fe=ue):(Y=b,ye=ue);for(let Z=0;Z<o.length;Z++)c[Z]!=null&&(p==0?Y=ye=o[Z]:ne=fe=o[Z],g.moveTo(Y,ne),g.lineTo(ye,fe));g.stroke(),S==1&&g.translate(-V,-V)}function gf(o){let c=!0;return U.forEach((p,h)=>{if(!p.show)return;let b=P[p.scale];if(b.min==null){p._show&&(c=!1,p._show=!1,xi(!1));return}else p._show||(c=!1,p._show=!0,xi(!1));let w=p.side,_=w%2,{min:M,max:C}=b,[D,V]=ff(h,M,C,_==0?oe:H);if(V==0)return;let Y=b.distr==2,ne=p._splits=p.splits(t,h,M,C,D,V,Y),ye=b.distr==2?ne.map(j=>is[j]):ne,fe=b.distr==2?is[ne[1]]-is[ne[0]]:D,ue=p._values=p.values(t,p.filter(t,ye,h,V,fe),h,V,fe);p._rotate=w==2?p.rotate(t,ue,h,V):0;let Z=p._size;p._size=Zt(p.size(t,ue,h,o)),Z!=null&&p._size!=Z&&(c=!1)}),c}function bf(o){let c=!0;return iu.forEach((p,h)=>{let b=p(t,h,Cn,o);b!=Qs[h]&&(c=!1),Qs[h]=b}),c}function yf(){for(let o=0;o<U.length;o++){let c=U[o];if(!c.show||!c._show)continue;let p=c.side,h=p%2,b,w,_=c.stroke(t,o),M=p==0||p==3?-1:1,[C,D]=c._found;if(c.label!=null){let wt=c.labelGap*M,Dt=et((c._lpos+wt)*ve);lu(c.labelFont[0],_,"center",p==2?"top":ap),g.save(),h==1?(b=w=0,g.translate(Dt,et(Yt+ns/2)),g.rotate((p==3?-Ol:Ol)/2)):(b=et(Ct+xt/2),w=Dt);let Dn=Qp(c.label)?c.label(t,o,C,D):c.label;g.fillText(Dn,b,w),g.restore()}if(D==0)continue;let V=P[c.scale],Y=h==0?xt:ns,ne=h==0?Ct:Yt,ye=c._splits,fe=V.distr==2?ye.map(wt=>is[wt]):ye,ue=V.distr==2?is[ye[1]]-is[ye[0]]:C,Z=c.ticks,j=c.border,Pe=Z.show?Z.size:0,Ue=et(Pe*ve),at=et((c.alignTo==2?c._size-Pe-c.gap:c.gap)*ve),Se=c._rotate*-Ol/180,Ye=W(c._pos*ve),Ot=(Ue+at)*M,vt=Ye+Ot;w=h==0?vt:0,b=h==1?vt:0;let qt=c.font[0],rs=c.align==1?sr:c.align==2?tc:Se>0?sr:Se<0?tc:h==0?"center":p==3?tc:sr,Ts=Se||h==1?"middle":p==2?"top":ap;lu(qt,_,rs,Ts);let Lt=c.font[1]*c.lineGap,zt=ye.map(wt=>W(a(wt,V,Y,ne))),os=c._values;for(let wt=0;wt<os.length;wt++){let Dt=os[wt];if(Dt!=null){h==0?b=zt[wt]:w=zt[wt],Dt=""+Dt;let Dn=Dt.indexOf(`
`)==-1?[Dt]:Dt.split(/\n/gm);for(let $t=0;$t<Dn.length;$t++){let Mu=Dn[$t];Se?(g.save(),g.translate(b,w+$t*Lt),g.rotate(Se),g.fillText(Mu,0,0),g.restore()):g.fillText(Mu,b,w+$t*Lt)}}}Z.show&&ka(zt,Z.filter(t,fe,o,D,ue),h,p,Ye,Ue,Ee(Z.width*ve,3),Z.stroke(t,o),Z.dash,Z.cap);let _s=c.grid;_s.show&&ka(zt,_s.filter(t,fe,o,D,ue),h,h==0?2:1,h==0?Yt:Ct,h==0?ns:xt,Ee(_s.width*ve,3),_s.stroke(t,o),_s.dash,_s.cap),j.show&&ka([Ye],[1],h==0?1:0,h==0?1:2,h==1?Yt:Ct,h==1?ns:xt,Ee(j.width*ve,3),j.stroke(t,o),j.dash,j.cap)}lt("drawAxes")}function xi(o){R.forEach((c,p)=>{p>0&&(c._paths=null,o&&(n==1?(c.min=null,c.max=null):c.facets.forEach(h=>{h.min=null,h.max=null})))})}let Go=!1,Sa=!1,Ur=[];function vf(){Sa=!1;for(let o=0;o<Ur.length;o++)lt(...Ur[o]);Ur.length=0}function Ei(){Go||(nb(pu),Go=!0)}function wf(o,c=!1){Go=!0,Sa=c,o(t),pu(),c&&Ur.length>0&&queueMicrotask(vf)}t.batch=wf;function pu(){if(ua&&(df(),ua=!1),wi&&(nf(),wi=!1),Fo){if(Le(E,sr,Re),Le(E,"top",Je),Le(E,ho,oe),Le(E,mo,H),Le(A,sr,Re),Le(A,"top",Je),Le(A,ho,oe),Le(A,mo,H),Le(v,ho,Vs),Le(v,mo,Rn),y.width=et(Vs*ve),y.height=et(Rn*ve),U.forEach(({_el:o,_show:c,_size:p,_pos:h,side:b})=>{if(o!=null)if(c){let w=b===3||b===0?p:0,_=b%2==1;Le(o,_?"left":"top",h-w),Le(o,_?"width":"height",p),Le(o,_?"top":"left",_?Je:Re),Le(o,_?"height":"width",_?H:oe),uc(o,Qn)}else Vt(o,Qn)}),zo=_i=ha=fa=ga=ba=ya=va=ma=null,Et=1,Br(!0),Re!=vi||Je!=An||oe!=ws||H!=Mn){xi(!1);let o=oe/ws,c=H/Mn;if(bt&&!Nn&&z.left>=0){z.left*=o,z.top*=c,Ri&&Cs(Ri,et(z.left),0,oe,H),Ai&&Cs(Ai,0,et(z.top),oe,H);for(let p=0;p<Bt.length;p++){let h=Bt[p];h!=null&&(Si[p]*=o,Ti[p]*=c,Cs(h,Zt(Si[p]),Zt(Ti[p]),oe,H))}}if(Ne.show&&!Bo&&Ne.left>=0&&Ne.width>0){Ne.left*=o,Ne.width*=o,Ne.top*=c,Ne.height*=c;for(let p in Aa)Le(Pi,p,Ne[p])}vi=Re,An=Je,ws=oe,Mn=H}lt("setSize"),Fo=!1}Vs>0&&Rn>0&&(g.clearRect(0,0,y.width,y.height),lt("drawClear"),X.forEach(o=>o()),lt("draw")),Ne.show&&Bo&&(Jo(Ne),Bo=!1),bt&&Nn&&(Ln(null,!0,!1),Nn=!1),ce.show&&ce.live&&Ft&&(Ea(),Ft=!1),d||(d=!0,t.status=1,lt("ready")),Hr=!1,Go=!1}t.redraw=(o,c)=>{wi=c||!1,o!==!1?Xs(N,L.min,L.max):Ei()};function Ta(o,c){let p=P[o];if(p.from==null){if(pt==0){let h=p.range(t,c.min,c.max,o);c.min=h[0],c.max=h[1]}if(c.min>c.max){let h=c.min;c.min=c.max,c.max=h}if(pt>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)return;o==N&&p.distr==2&&pt>0&&(c.min=ms(c.min,i[0]),c.max=ms(c.max,i[0]),c.min==c.max&&c.max++),G[o]=c,ua=!0,Ei()}}t.setScale=Ta;let _a,xa,Ri,Ai,hu,mu,Mi,Ni,fu,gu,Me,Ve,Zs=!1,ht=z.drag,rt=ht.x,ot=ht.y;bt&&(z.x&&(_a=Qt(Eg,A)),z.y&&(xa=Qt(Rg,A)),L.ori==0?(Ri=_a,Ai=xa):(Ri=xa,Ai=_a),Me=z.left,Ve=z.top);let Ne=t.select=je({show:!0,over:!0,left:0,width:0,top:0,height:0},s.select),Pi=Ne.show?Qt(xg,Ne.over?A:E):null;function Jo(o,c){if(Ne.show){for(let p in o)Ne[p]=o[p],p in Aa&&Le(Pi,p,o[p]);c!==!1&&lt("setSelect")}}t.setSelect=Jo;function $f(o){if(R[o].show)Ge&&uc(He[o],Qn);else if(Ge&&Vt(He[o],Qn),bt){let p=ki?Bt[0]:Bt[o];p!=null&&Cs(p,-10,-10,oe,H)}}function Xs(o,c,p){Ta(o,{min:c,max:p})}function ks(o,c,p,h){c.focus!=null&&xf(o),c.show!=null&&R.forEach((b,w)=>{w>0&&(o==w||o==null)&&(b.show=c.show,$f(w),n==2?(Xs(b.facets[0].scale,null,null),Xs(b.facets[1].scale,null,null)):Xs(b.scale,null,null),Ei())}),p!==!1&&lt("setSeries",o,c),h&&qr("setSeries",t,o,c)}t.setSeries=ks;function kf(o,c){je(J[o],c)}function Sf(o,c){o.fill=pe(o.fill||null),o.dir=be(o.dir,-1),c=c??J.length,J.splice(c,0,o)}function Tf(o){o==null?J.length=0:J.splice(o,1)}t.addBand=Sf,t.setBand=kf,t.delBand=Tf;function _f(o,c){R[o].alpha=c,bt&&Bt[o]!=null&&(Bt[o].style.opacity=c),Ge&&He[o]&&(He[o].style.opacity=c)}let Ws,en,On,Ci={focus:!0};function xf(o){if(o!=On){let c=o==null,p=$s.alpha!=1;R.forEach((h,b)=>{if(n==1||b>0){let w=c||b==0||b==o;h._focus=c?null:w,p&&_f(b,w?1:$s.alpha)}}),On=o,p&&Ei()}}Ge&&$i&&yt(pp,we,o=>{z._lock||(Pn(o),On!=null&&ks(null,Ci,!0,qe.setSeries))});function Ss(o,c,p){let h=P[c];p&&(o=o/ve-(h.ori==1?Je:Re));let b=oe;h.ori==1&&(b=H,o=b-o),h.dir==-1&&(o=b-o);let w=h._min,_=h._max,M=o/b,C=w+(_-w)*M,D=h.distr;return D==3?rr(10,C):D==4?qg(C,h.asinh):D==100?h.bwd(C):C}function Ef(o,c){let p=Ss(o,N,c);return ms(p,i[0],nt,it)}t.valToIdx=o=>ms(o,i[0]),t.posToIdx=Ef,t.posToVal=Ss,t.valToPos=(o,c,p)=>P[c].ori==0?r(o,P[c],p?xt:oe,p?Ct:0):l(o,P[c],p?ns:H,p?Yt:0),t.setCursor=(o,c,p)=>{Me=o.left,Ve=o.top,Ln(null,c,p)};function bu(o,c){Le(Pi,sr,Ne.left=o),Le(Pi,ho,Ne.width=c)}function yu(o,c){Le(Pi,"top",Ne.top=o),Le(Pi,mo,Ne.height=c)}let Yr=L.ori==0?bu:yu,Fr=L.ori==1?bu:yu;function Rf(){if(Ge&&ce.live)for(let o=n==2?1:0;o<R.length;o++){if(o==0&&Ut)continue;let c=ce.values[o],p=0;for(let h in c)vs[o][p++].firstChild.nodeValue=c[h]}}function Ea(o,c){if(o!=null&&(o.idxs?o.idxs.forEach((p,h)=>{ke[h]=p}):Gg(o.idx)||ke.fill(o.idx),ce.idx=ke[0]),Ge&&ce.live){for(let p=0;p<R.length;p++)(p>0||n==1&&!Ut)&&Af(p,ke[p]);Rf()}Ft=!1,c!==!1&&lt("setLegend")}t.setLegend=Ea;function Af(o,c){let p=R[o],h=o==0&&le==2?is:i[o],b;Ut?b=p.values(t,o,c)??Js:(b=p.value(t,c==null?null:h[c],o,c),b=b==null?Js:{_:b}),ce.values[o]=b}function Ln(o,c,p){fu=Me,gu=Ve,[Me,Ve]=z.move(t,Me,Ve),z.left=Me,z.top=Ve,bt&&(Ri&&Cs(Ri,et(Me),0,oe,H),Ai&&Cs(Ai,0,et(Ve),oe,H));let h,b=nt>it;Ws=xe,en=null;let w=L.ori==0?oe:H,_=L.ori==1?oe:H;if(Me<0||pt==0||b){h=z.idx=null;for(let M=0;M<R.length;M++){let C=Bt[M];C!=null&&Cs(C,-10,-10,oe,H)}$i&&ks(null,Ci,!0,o==null&&qe.setSeries),ce.live&&(ke.fill(h),Ft=!0)}else{let M,C,D;n==1&&(M=L.ori==0?Me:Ve,C=Ss(M,N),h=z.idx=ms(C,i[0],nt,it),D=q(i[0][h],L,w,0));let V=-10,Y=-10,ne=0,ye=0,fe=!0,ue="",Z="";for(let j=n==2?1:0;j<R.length;j++){let Pe=R[j],Ue=ke[j],at=Ue==null?null:n==1?i[j][Ue]:i[j][1][Ue],Se=z.dataIdx(t,j,h,C),Ye=Se==null?null:n==1?i[j][Se]:i[j][1][Se];if(Ft=Ft||Ye!=at||Se!=Ue,ke[j]=Se,j>0&&Pe.show){let Ot=Se==null?-10:Se==h?D:q(n==1?i[0][Se]:i[j][0][Se],L,w,0),vt=Ye==null?-10:se(Ye,n==1?P[Pe.scale]:P[Pe.facets[1].scale],_,0);if($i&&Ye!=null){let qt=L.ori==1?Me:Ve,rs=tt($s.dist(t,j,Se,vt,qt));if(rs<Ws){let Ts=$s.bias;if(Ts!=0){let Lt=Ss(qt,Pe.scale),zt=Ye>=0?1:-1,os=Lt>=0?1:-1;os==zt&&(os==1?Ts==1?Ye>=Lt:Ye<=Lt:Ts==1?Ye<=Lt:Ye>=Lt)&&(Ws=rs,en=j)}else Ws=rs,en=j}}if(Ft||ki){let qt,rs;L.ori==0?(qt=Ot,rs=vt):(qt=vt,rs=Ot);let Ts,Lt,zt,os,_s,wt,Dt=!0,Dn=ft.bbox;if(Dn!=null){Dt=!1;let $t=Dn(t,j);zt=$t.left,os=$t.top,Ts=$t.width,Lt=$t.height}else zt=qt,os=rs,Ts=Lt=ft.size(t,j);if(wt=ft.fill(t,j),_s=ft.stroke(t,j),ki)j==en&&Ws<=$s.prox&&(V=zt,Y=os,ne=Ts,ye=Lt,fe=Dt,ue=wt,Z=_s);else{let $t=Bt[j];$t!=null&&(Si[j]=zt,Ti[j]=os,vp($t,Ts,Lt,Dt),bp($t,wt,_s),Cs($t,Zt(zt),Zt(os),oe,H))}}}}if(ki){let j=$s.prox,Pe=On==null?Ws<=j:Ws>j||en!=On;if(Ft||Pe){let Ue=Bt[0];Ue!=null&&(Si[0]=V,Ti[0]=Y,vp(Ue,ne,ye,fe),bp(Ue,ue,Z),Cs(Ue,Zt(V),Zt(Y),oe,H))}}}if(Ne.show&&Zs)if(o!=null){let[M,C]=qe.scales,[D,V]=qe.match,[Y,ne]=o.cursor.sync.scales,ye=o.cursor.drag;if(rt=ye._x,ot=ye._y,rt||ot){let{left:fe,top:ue,width:Z,height:j}=o.select,Pe=o.scales[Y].ori,Ue=o.posToVal,at,Se,Ye,Ot,vt,qt=M!=null&&D(M,Y),rs=C!=null&&V(C,ne);qt&&rt?(Pe==0?(at=fe,Se=Z):(at=ue,Se=j),Ye=P[M],Ot=q(Ue(at,Y),Ye,w,0),vt=q(Ue(at+Se,Y),Ye,w,0),Yr(fs(Ot,vt),tt(vt-Ot))):Yr(0,w),rs&&ot?(Pe==1?(at=fe,Se=Z):(at=ue,Se=j),Ye=P[C],Ot=se(Ue(at,ne),Ye,_,0),vt=se(Ue(at+Se,ne),Ye,_,0),Fr(fs(Ot,vt),tt(vt-Ot))):Fr(0,_)}else Ma()}else{let M=tt(fu-hu),C=tt(gu-mu);if(L.ori==1){let ne=M;M=C,C=ne}rt=ht.x&&M>=ht.dist,ot=ht.y&&C>=ht.dist;let D=ht.uni;D!=null?rt&&ot&&(rt=M>=D,ot=C>=D,!rt&&!ot&&(C>M?ot=!0:rt=!0)):ht.x&&ht.y&&(rt||ot)&&(rt=ot=!0);let V,Y;rt&&(L.ori==0?(V=Mi,Y=Me):(V=Ni,Y=Ve),Yr(fs(V,Y),tt(Y-V)),ot||Fr(0,_)),ot&&(L.ori==1?(V=Mi,Y=Me):(V=Ni,Y=Ve),Fr(fs(V,Y),tt(Y-V)),rt||Yr(0,w)),!rt&&!ot&&(Yr(0,0),Fr(0,0))}if(ht._x=rt,ht._y=ot,o==null){if(p){if(Au!=null){let[M,C]=qe.scales;qe.values[0]=M!=null?Ss(L.ori==0?Me:Ve,M):null,qe.values[1]=C!=null?Ss(L.ori==1?Me:Ve,C):null}qr(sc,t,Me,Ve,oe,H,h)}if($i){let M=p&&qe.setSeries,C=$s.prox;On==null?Ws<=C&&ks(en,Ci,!0,M):Ws>C?ks(null,Ci,!0,M):en!=On&&ks(en,Ci,!0,M)}}Ft&&(ce.idx=h,Ea()),c!==!1&&lt("setCursor")}let tn=null;Object.defineProperty(t,"rect",{get(){return tn==null&&Br(!1),tn}});function Br(o=!1){o?tn=null:(tn=A.getBoundingClientRect(),lt("syncRect",tn))}function vu(o,c,p,h,b,w,_){z._lock||Zs&&o!=null&&o.movementX==0&&o.movementY==0||(Ra(o,c,p,h,b,w,_,!1,o!=null),o!=null?Ln(null,!0,!0):Ln(c,!0,!1))}function Ra(o,c,p,h,b,w,_,M,C){if(tn==null&&Br(!1),Pn(o),o!=null)p=o.clientX-tn.left,h=o.clientY-tn.top;else{if(p<0||h<0){Me=-10,Ve=-10;return}let[D,V]=qe.scales,Y=c.cursor.sync,[ne,ye]=Y.values,[fe,ue]=Y.scales,[Z,j]=qe.match,Pe=c.axes[0].side%2==1,Ue=L.ori==0?oe:H,at=L.ori==1?oe:H,Se=Pe?w:b,Ye=Pe?b:w,Ot=Pe?h:p,vt=Pe?p:h;if(fe!=null?p=Z(D,fe)?a(ne,P[D],Ue,0):-10:p=Ue*(Ot/Se),ue!=null?h=j(V,ue)?a(ye,P[V],at,0):-10:h=at*(vt/Ye),L.ori==1){let qt=p;p=h,h=qt}}C&&(c==null||c.cursor.event.type==sc)&&((p<=1||p>=oe-1)&&(p=Gn(p,oe)),(h<=1||h>=H-1)&&(h=Gn(h,H))),M?(hu=p,mu=h,[Mi,Ni]=z.move(t,p,h)):(Me=p,Ve=h)}let Aa={width:0,height:0,left:0,top:0};function Ma(){Jo(Aa,!1)}let wu,$u,ku,Su;function Tu(o,c,p,h,b,w,_){Zs=!0,rt=ot=ht._x=ht._y=!1,Ra(o,c,p,h,b,w,_,!0,!1),o!=null&&(yt(nc,ac,_u,!1),qr(up,t,Mi,Ni,oe,H,null));let{left:M,top:C,width:D,height:V}=Ne;wu=M,$u=C,ku=D,Su=V}function _u(o,c,p,h,b,w,_){Zs=ht._x=ht._y=!1,Ra(o,c,p,h,b,w,_,!1,!0);let{left:M,top:C,width:D,height:V}=Ne,Y=D>0||V>0,ne=wu!=M||$u!=C||ku!=D||Su!=V;if(Y&&ne&&Jo(Ne),ht.setScale&&Y&&ne){let ye=M,fe=D,ue=C,Z=V;if(L.ori==1&&(ye=C,fe=V,ue=M,Z=D),rt&&Xs(N,Ss(ye,N),Ss(ye+fe,N)),ot)for(let j in P){let Pe=P[j];j!=N&&Pe.from==null&&Pe.min!=xe&&Xs(j,Ss(ue+Z,j),Ss(ue,j))}Ma()}else z.lock&&(z._lock=!z._lock,Ln(c,!0,o!=null));o!=null&&(yi(nc,ac),qr(nc,t,Me,Ve,oe,H,null))}function Mf(o,c,p,h,b,w,_){if(z._lock)return;Pn(o);let M=Zs;if(Zs){let C=!0,D=!0,V=10,Y,ne;L.ori==0?(Y=rt,ne=ot):(Y=ot,ne=rt),Y&&ne&&(C=Me<=V||Me>=oe-V,D=Ve<=V||Ve>=H-V),Y&&C&&(Me=Me<Mi?0:oe),ne&&D&&(Ve=Ve<Ni?0:H),Ln(null,!0,!0),Zs=!1}Me=-10,Ve=-10,ke.fill(null),Ln(null,!0,!0),M&&(Zs=M)}function xu(o,c,p,h,b,w,_){z._lock||(Pn(o),pa(),Ma(),o!=null&&qr(hp,t,Me,Ve,oe,H,null))}function Eu(){U.forEach(dy),da(t.width,t.height,!0)}Zn(Ll,ir,Eu);let Oi={};Oi.mousedown=Tu,Oi.mousemove=vu,Oi.mouseup=_u,Oi.dblclick=xu,Oi.setSeries=(o,c,p,h)=>{let b=qe.match[2];p=b(t,c,p),p!=-1&&ks(p,h,!0,!1)},bt&&(yt(up,A,Tu),yt(sc,A,vu),yt(dp,A,o=>{Pn(o),Br(!1)}),yt(pp,A,Mf),yt(hp,A,xu),gc.add(t),t.syncRect=Br);let Qo=t.hooks=s.hooks||{};function lt(o,c,p){Sa?Ur.push([o,c,p]):o in Qo&&Qo[o].forEach(h=>{h.call(null,t,c,p)})}(s.plugins||[]).forEach(o=>{for(let c in o.hooks)Qo[c]=(Qo[c]||[]).concat(o.hooks[c])});let Ru=(o,c,p)=>p,qe=je({key:null,setSeries:!1,filters:{pub:Tp,sub:Tp},scales:[N,R[1]?R[1].scale:null],match:[_p,_p,Ru],values:[null,null]},z.sync);qe.match.length==2&&qe.match.push(Ru),z.sync=qe;let Au=qe.key,Na=$h(Au);function qr(o,c,p,h,b,w,_){qe.filters.pub(o,c,p,h,b,w,_)&&Na.pub(o,c,p,h,b,w,_)}Na.sub(t);function Nf(o,c,p,h,b,w,_){qe.filters.sub(o,c,p,h,b,w,_)&&Oi[o](null,c,p,h,b,w,_)}t.pub=Nf;function Pf(){Na.unsub(t),gc.delete(t),En.clear(),dc(Ll,ir,Eu),f.remove(),we?.remove(),lt("destroy")}t.destroy=Pf;function Pa(){lt("init",s,i),ru(i||s.data,!1),G[N]?Ta(N,G[N]):pa(),Bo=Ne.show&&(Ne.width>0||Ne.height>0),Nn=Ft=!0,da(s.width,s.height)}return R.forEach(nu),U.forEach(uf),e?e instanceof HTMLElement?(e.appendChild(f),Pa()):e(t,Pa):Pa(),t}st.assign=je;st.fmtNum=Sc;st.rangeNum=Dl;st.rangeLog=Wl;st.rangeAsinh=$c;st.orient=ei;st.pxRatio=ve;st.join=sb;st.fmtDate=_c,st.tzDate=hb;st.sync=$h;{st.addGap=Gb,st.clipGaps=Yl;let s=st.paths={points:Eh};s.linear=Ah,s.stepped=Zb,s.bars=Xb,s.spline=ty}var py={write:Di,limits:fy,line:"yes",area:"yes-tint",labelRoom:48},Vh={write:s=>mt(s,Fe).text,limits:(s,i)=>st.rangeNum(Math.min(0,s),Math.max(.01,i),.1,!0),line:"ink",area:"raised",labelRoom:96},Ch={tall:260,low:200},Oh={wide:140,narrow:100},Lh=16,Oc=60,Wh=60*Oc,Pc=24*Wh,hy=[1,2,5,10,30,...[1,5,10,30].map(s=>s*Oc),...[1,2,4,6,12].map(s=>s*Wh),...[1,2,3,7,14,30,90,180,365].map(s=>s*Pc)],Dh="13px system-ui, sans-serif",my="600 13px system-ui, sans-serif",gs,hr,vo,wo,Tt,Cc,Hh,Uh,Yh,Fh,Bh,pr=class extends te{constructor(){super(...arguments);T(this,Tt);this.lines=[];this.scale=py;T(this,gs);T(this,hr,"");T(this,vo,"");T(this,wo,new ResizeObserver(()=>m(this,gs)?.setSize($(this,Tt,Cc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),m(this,wo).disconnect(),m(this,gs)?.destroy(),O(this,gs,void 0)}render(){let{write:e}=this.scale,t=this.lines.map(({name:n,points:r})=>{let[l,a]=[r[0],r.at(-1)];return l&&a?`${n}: from ${e(l[1])} on ${cs(l[0])} to ${e(a[1])} now.`:""});return u`<div class="chart" role="img" aria-label=${t.join(" ")||"No trades yet"}></div>`}updated(e){let t=this.querySelector(".chart"),n=$(this,Tt,Hh).call(this),r=JSON.stringify([n,this.lines.map(({name:d,chosen:f})=>[d,f])]),l=JSON.stringify(this.lines.map(({points:d})=>[d.length,d[0],d.at(-1)]));if(r===m(this,hr)&&l===m(this,vo)&&m(this,gs))return;let a=st.join(this.lines.map(({points:d})=>[d.map(([f])=>f/1e3),d.map(([,f])=>f)]));r===m(this,hr)&&m(this,gs)?m(this,gs).setData(a):(m(this,gs)?.destroy(),O(this,gs,new st($(this,Tt,Uh).call(this,n),a,t)),m(this,wo).observe(t)),O(this,hr,r),O(this,vo,l)}};gs=new WeakMap,hr=new WeakMap,vo=new WeakMap,wo=new WeakMap,Tt=new WeakSet,Cc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?Ch.low:Ch.tall}},Hh=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),t={ofLines:this.lines.map((n,r)=>e(this.lines.length>1?`answer-${r+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",t},Uh=function(e){let t=this.lines.length===1,n={stroke:e.soft,font:Dh,ticks:{show:!1}};return{...$(this,Tt,Cc).call(this),padding:[8,t?0:Ih(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(r,l,a)=>this.scale.limits(l,a)}},axes:[{...n,grid:{show:!1},space:100,incrs:hy,size:28,values:(r,l,a,d,f)=>l.map(y=>gy(r,y)?"":yy(y*1e3,f))},{...n,side:1,size:t?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(r,l,a,d)=>[a,(a+d)/2,d],values:(r,l)=>l.map(a=>t&&!$(this,Tt,Yh).call(this,r,a)?this.scale.write(a):"")}],series:[{},...this.lines.map(({chosen:r,name:l},a)=>({label:l,stroke:e.ofLines[a],width:r?t?2.5:3:1.5,fill:t?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[r=>$(this,Tt,Fh).call(this,r,e,t)],setCursor:[r=>$(this,Tt,Bh).call(this,r)]}}},Yh=function({scales:e,height:t},n){let{min:r=0,max:l=1}=e.y,a=this.lines[0]?.points.at(-1)?.[1]??NaN;return t*Math.abs(n-a)/(l-r)<Lh},Fh=function(e,t,n){let{ctx:r,bbox:l}=e,a=devicePixelRatio,d=this.lines.flatMap(({name:y,points:g,chosen:v},E)=>{let A=g.at(-1);return A?[{text:`${n?"":`${y} `}${this.scale.write(A[1])}`,y:e.valToPos(A[1],"y",!0),chosen:v,color:t.ofLines[E]}]:[]}).sort((y,g)=>y.y-g.y);r.save(),r.textBaseline="middle",r.textAlign="left";let f=-1/0;for(let{text:y,y:g,chosen:v,color:E}of d){let A=Math.max(g,f);f=A+Lh*a,r.font=(v?my:Dh).replace("13px",`${13*a}px`);let S=l.left+l.width+8*a;r.fillStyle=E,r.fillText(vy(r,y,(Ih()-8)*a),S,A)}r.restore()},Bh=function(e){let{idx:t,left:n}=e.cursor,r=this.lines.findIndex(f=>f.chosen)+1,l=t==null?null:e.data[r]?.[t],a=e.over.querySelector(".hint");if(a||(a=document.createElement("span"),a.className="hint",e.over.append(a)),a.hidden=l==null,l==null||t==null)return;a.textContent=`${this.scale.write(l)} \xB7 ${cs(e.data[0][t]*1e3)}`;let d=e.over.clientWidth-a.offsetWidth;a.style.left=`${Math.max(0,Math.min(d,(n??0)-a.offsetWidth/2))}px`},x([Ce({attribute:!1})],pr.prototype,"lines",2),x([Ce({attribute:!1})],pr.prototype,"scale",2),pr=x([ee("price-chart")],pr);function fy(s,i){let[e,t]=[100*s,100*i];for(let n of[5,10,25]){let r=Math.max(0,n*(Math.ceil(e/n)-1));if(t<=r+2*n&&r+2*n<=100)return[r/100,(r+2*n)/100]}return[0,1]}var Ih=()=>innerWidth<760?Oh.narrow:Oh.wide,gy=({scales:s},i)=>i-s.x.min<.04*(s.x.max-s.x.min),by={second:jr({timeStyle:"medium"}),hour:jr({timeStyle:"short"}),day:jr({day:"numeric",month:"short"}),month:jr({month:"short",year:"numeric"})},yy=(s,i)=>by[i<Oc?"second":i<Pc?"hour":i<28*Pc?"day":"month"].format(s);function vy(s,i,e){if(s.measureText(i).width<=e)return i;let t=i.slice(i.lastIndexOf(" ")),n=i.slice(0,-t.length);for(;n&&s.measureText(`${n}\u2026${t}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${t}`}var Vc=6e4,zl=1440*Vc,jl={Hour:60*Vc,Day:zl,Week:7*zl,Month:30*zl,All:3650*zl},qh={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},wy=750,$y=5,Lc=1e3,zh={step:Vc,loadedAt:0,data:{}},mr,$o,Dc,gn=class extends te{constructor(){super(...arguments);T(this,$o);this.markets=[];this.candles=zh;T(this,mr,"")}willUpdate(e){let t=m(this,$o,Dc).map(({id:l})=>l).sort((l,a)=>l-a),n=`${t} ${this.range}`;if(n===m(this,mr))return;O(this,mr,n);let r=Ic(this.chosen);jh(t,r-jl[this.range??"All"],r,We(this.chosen)&&r===this.chosen.closes_at).catch(()=>zh).then(l=>n===m(this,mr)&&(this.candles=l))}render(){let{chosen:e,markets:t}=this,n=xs(e),r=We(e)?u`<p class="now"><b>${us(e)}</b></p>`:n?u`<p class="now">
            <b class="live">${Di(n)}</b> chance of ${ge(e,"yes")}
            ${e.series?"":rl(e)}
          </p>`:u`<p class="now">No price yet</p>`,l=m(this,$o,Dc).sort((y,g)=>y.id-g.id).map(y=>({name:y.name,chosen:y===e,points:ky(y,this.candles,jl[this.range??"All"])})),a={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},d=Ic(e)-Math.min(...l.map(({points:y})=>y[0]?.[0]??1/0)),f=Object.keys(jl).find(y=>d<=jl[y])??"All";return u`<section aria-label="Chance over time">
      <div class="bar">
        ${t.length>1?u`<h2>Chances</h2>`:r}
        ${ut("range","Time shown",a,this.range??f,y=>this.range=y)}
      </div>
      ${l.some(({points:y})=>y.length)?u`<price-chart .lines=${l}></price-chart>`:u`<p class="empty">No trades yet</p>`}
    </section>`}};mr=new WeakMap,$o=new WeakSet,Dc=function(){let e=[...this.markets].sort((t,n)=>Number(xs(n))-Number(xs(t)));return[this.chosen,...e.filter(({id:t})=>t!==this.chosen.id)].slice(0,$y)},x([Ce({attribute:!1})],gn.prototype,"markets",2),x([Ce({attribute:!1})],gn.prototype,"chosen",2),x([I()],gn.prototype,"range",2),x([I()],gn.prototype,"candles",2),gn=x([ee("event-chart")],gn);function Ic(s){let{stream:i}=k,e=i.now()-(Date.now()-i.heard);return Math.min(We(s)&&s.closes_at||1/0,Math.ceil(e/Lc)*Lc)}async function jh(s,i,e,t,n){let r=([,E])=>e-i<=wy*E*1e3,[l,a]=Object.entries(qh).find(r)??["1d",qh["1d"]],d=a*1e3;if(n&&d>=n.step)return n;let f=`markets=${s}&interval=${l}&from=${i-i%d}${t?`&to=${e}`:""}`,{data:y}=await kt(`/v1/candles?${f}`,Math.min(30,a)),g=Math.min(...Object.values(y).map(E=>E[0]?.[0]??1/0)),v={step:d,loadedAt:e,data:y};return g===1/0?v:jh(s,Math.max(i,g),e,t,v)}function ky(s,{data:i,step:e,loadedAt:t},n){let[r,l]=[i[s.id]??[],Ic(s)],a=k.trades.get(s.id)?.toReversed()??[],d=r[0]?[[r[0][0],Number(r[0][1])],...r.map(([S,,,,W])=>[Math.min(S+e,t),Number(W)])]:a.map(({time:S,price:W})=>[S,Number(W)]),f=k.tickers.trail(s.id),y=[...d.filter(([S])=>S<(f[0]?.[0]??1/0)),...f],g=[],v=(S,W)=>{let F=g.at(-1);F&&S-F[0]>1.5*Lc&&(S-F[0]>1.5*e||S>t)&&g.push([S-1,F[1]]),g.push([Math.max(S,(F?.[0]??0)+1),W])},E=Math.max(0,y.findLastIndex(([S])=>S<=l-n));for(let[S,W]of y.slice(E))S<=l&&v(Math.max(S,l-n),W);let A=We(s)?s.last_price:xs(s);return g.length&&v(l,A===null?g.at(-1)[1]:Number(A)),g}var Sy={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",outcome:"Outcome",source:"Source",match:"Its number for the match",rule:"Rule",result:"A YES share pays"};function Ty(s){try{let i=JSON.parse(s,Lu);if(!i||typeof i!="object"||Array.isArray(i))return[];let e=Object.entries(i);return e.every(([,t])=>typeof t=="string")?e:[]}catch{return[]}}function _y(s,i){return s==="result"?Q(i):s==="value"||s==="price_to_beat"?Vi(i):s.endsWith("time")?i.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):i}function Kh({evidence:s,up_or_down:i,sides:e}){if(!s)return"";let t=new Map(Ty(s.text)),n=e?.length?`A share of ${e[0]}`:i?"An Up share":"A YES share",r=Object.entries(Sy).filter(([l])=>t.has(l));return u`<section>
    <h2>Evidence</h2>
    ${r.length?u`<dl class="facts">
            ${r.map(([l,a])=>u`<dt>${a.replace("A YES share",()=>n)}</dt>
                  <dd>${_y(l,t.get(l))}</dd>`)}
          </dl>`:u`<p class="text">${s.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${s.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${s.hash}</code></p>
    </details>
  </section>`}function xy(s,i,e,t){let n=a=>k.orders.filter(d=>d.market===s.id&&d.side==="buy"==(d.outcome===e)).filter(d=>Math.abs(Number(d.price)-(d.side==="buy"?a:1-a))<1e-9).reduce((d,{remaining:f})=>d+Number(f),0),[r,l]=[0,0];for(let[a,d]of i.levels(e).bids){if(r>=t)break;let f=Math.min(t-r,Math.max(0,d-n(a)));r+=f,l+=f*(a-fd(s,a,s.fee.taker_bps))}return{sold:r,total:l}}function Ey(s,i,e,t){let n=k.books.get(s.id);if(!n)return"";let{sold:r,total:l}=xy(s,n,i,e);if(r<Ia/2)return u`<small>Nobody buys at the moment</small>`;let a=t?mt(l-r*Number(t)):void 0,d=e-r<Ia/2?"if you sell now":`for the ${Oe(r)} that you can sell now`;return u`<b class="live">${Q(l)}</b>
    ${a&&u`<span class=${a.tone}>${a.text}</span>`}<br />
    <small>${d}${s.fee.taker_bps?", after the fee":""}</small>`}function Gh(s,i){let e=k.position(s.id);return["yes","no"].filter(t=>Number(e?.[t])).map(t=>{let[n,r]=[ge(s,t),Number(e[t])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return u`<section class="panel bar ${t}">
        <p>
          <b>You hold ${Oe(r)} ${n}</b><br /><small
            >${l?`bought at ${Li(l)} \xB7 `:""}pays ${Q(r)} if ${n}</small
          >
        </p>
        ${We(s)?"":u`<p>${Ey(s,t,r,l)}</p>
                <button @click=${()=>i(t)}>Sell</button>`}
      </section>`})}var br=(s,i,e)=>u`<b class=${i}>${Oe(e)} ${ge(s,i)}</b>`,bn=s=>s?u`<a href="/events/${s.event}?market=${s.id}">${s.name}</a>
        <small>${Wn(s)}</small>`:"",gr,ti,Jh,Wc,fr=class extends te{constructor(){super(...arguments);T(this,ti);this.trouble="";T(this,gr,new Set)}render(){let{markets:e}=this,t=k.orders.filter(({market:n})=>e?.some(({id:r})=>r===n)??!0);return t.length?u`<section>
      ${e?u`<h2>Your open orders</h2>`:""}
      ${this.trouble?u`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${t.length>1&&!e?u`<button @click=${()=>$(this,ti,Wc).call(this,"",t)}>Cancel all</button>`:u`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${t.map(n=>$(this,ti,Jh).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":u`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};gr=new WeakMap,ti=new WeakSet,Jh=function(e){let{markets:t}=this,n=t?.find(({id:l})=>l===e.market)??k.markets.get(e.market),r=t?t.length>1?u`<small>${n?.name}</small>`:"":bn(n);return u`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${br(n,e.outcome,e.shares)} at
        ${as(e.price)} ${r}
      </td>
      <td class="far">${Oe(e.filled)} of ${Oe(e.shares)}</td>
      <td>
        ${e.side==="buy"?Q(Number(e.remaining)*Number(e.price)):`${Oe(e.remaining)} ${ge(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${m(this,gr).has(e.order_id)}
          @click=${()=>$(this,ti,Wc).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},Wc=async function(e,t){this.trouble="";for(let{order_id:n}of t)m(this,gr).add(n);this.requestUpdate(),await nn(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${Ze(n)}`);for(let{order_id:n}of t)m(this,gr).delete(n);this.requestUpdate()},x([Ce({attribute:!1})],fr.prototype,"markets",2),x([I()],fr.prototype,"trouble",2),fr=x([ee("open-orders")],fr);var yn=6,Ry=34,yr=class extends te{constructor(){super(...arguments);this.outcome="yes"}render(){let e=k.books.get(this.market.id);if(!e)return Jr(yn);let{bids:t,asks:n}=e.levels(this.outcome),r=[...Array(yn).keys()].filter(S=>t[S]||n[S]);if(!r.length)return u`<p class="empty">No offers yet. Set a price.</p>`;let l=[...t.slice(0,yn),...n.slice(0,yn)],a=Oa(l.map(([S])=>S)),d=Ca(l.map(([,S])=>S)),f=([S,W],F)=>{let R=(U,P)=>U.slice(0,P).reduce((J,[,N])=>J+N,0);return`${Ry*R(S,F+1)/Math.max(R(S,yn),R(W,yn))}%`},[y,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],v=S=>`--tint0: var(--${y}-tint); --depth0: ${f([t,n],S)}; --tint1: var(--${g}-tint); --depth1: ${f([n,t],S)}`,E=S=>S&&as(S[0],a),A=S=>S&&d(S[1]);return u`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${r.map(S=>u`<tr .style=${v(S)}>
              <td>${A(t[S])}</td>
              <td class=${y}>${E(t[S])}</td>
              <td class=${g}>${E(n[S])}</td>
              <td>${A(n[S])}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ce({attribute:!1})],yr.prototype,"market",2),x([Ce({attribute:!1})],yr.prototype,"outcome",2),yr=x([ee("order-book")],yr);var ko=class extends te{render(){let i=k.trades.get(this.market.id);if(!i)return Jr(yn);if(!i.length)return u`<p class="empty">No trades yet</p>`;let e=i.slice(0,yn),t=Oa(e.map(({price:r})=>r)),n=Ca(e.map(({shares:r})=>r));return u`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>${ge(this.market,"yes")}</th>
          <th>${ge(this.market,"no")}</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:r,price:l,shares:a})=>u`<tr>
              <td>${cs(r)}</td>
              <td>${as(l,t)}</td>
              <td>${as(1-Number(l),t)}</td>
              <td>${n(a)}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ce({attribute:!1})],ko.prototype,"market",2),ko=x([ee("recent-trades")],ko);var Ay=6e4,My=2e3,Ny=7,Py=10,Kl=new URL(location.href);Kl.searchParams.has("ref")&&(localStorage.referrer=Kl.searchParams.get("ref"),Kl.searchParams.delete("ref"),history.replaceState(null,"",Kl));var Qh;function _o(){return!localStorage.referrer||!k.session?.account?Promise.resolve():Qh??=sn("/v1/rewards/referrer",{code:localStorage.referrer}).then(()=>localStorage.removeItem("referrer"),s=>{s instanceof Xo&&s.status==="rejected"?localStorage.removeItem("referrer"):setTimeout(()=>Qh=void 0,My)})}var Zh=s=>`${s/100}%`,To,si,Gl,Xh,Jl,So=class extends te{constructor(){super(...arguments);T(this,Gl);this.isCopied=!1;T(this,To);T(this,si,new Be(async()=>(await _o(),Promise.all([Ae("/v1/rewards"),Ae("/v1/rewards/me")]))));T(this,Jl,async()=>{let e=this.querySelector("input");try{await navigator.clipboard.writeText(e.value),this.isCopied=!0}catch{e.select()}})}connectedCallback(){super.connectedCallback(),m(this,si).start(),O(this,To,setInterval(()=>document.hidden||m(this,si).start(),Ay))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,To))}render(){if(!m(this,si).value)return jt;let[{pools:e,referrals:t},n]=m(this,si).value;if(!e.length&&!t&&!Number(n.earned))return jt;let r=n.days.filter(a=>!a.is_final).reduce((a,d)=>a+Number(d.liquidity)+Number(d.referral)+Number(d.refund),0),l=(a,d)=>u`<div>
        <dt>${a}</dt>
        <dd>${Fe(d)}</dd>
      </div>`;return u`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">Rewards</h2>
      <dl class="totals">
        ${l("Today so far",r)} ${l("To be paid",Math.max(0,Number(n.earned)-Number(n.paid)))}
        ${l("Paid to you",n.paid)}
      </dl>
      <small>Rewards are added to your cash after midnight UTC, once they reach ${Q(1)}.</small>
      ${n.days.length?Cy(n):""} ${t&&n.referral_link?$(this,Gl,Xh).call(this,t,n):""}
      ${e.length?Oy(e):""}
    </section>`}};To=new WeakMap,si=new WeakMap,Gl=new WeakSet,Xh=function(e,t){let n=`${Zh(e.refund_bps)} back for ${e.refund_days} days`;return u`<h3>Invite friends</h3>
      <p>
        You get ${Zh(e.share_bps)} of a friend’s fees for ${e.share_days}
        days${e.refund_bps?`, and they get ${n}`:""}. Trades among you and your friends do not count.
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label="Your referral link" .value=${t.referral_link} />
        <button @click=${m(this,Jl)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </div>
      <small
        >Friends who have joined: ${ls(t.friends)}.${t.is_referred?" A friend has invited you.":""}</small
      >`},Jl=new WeakMap,x([I()],So.prototype,"isCopied",2),So=x([ee("rewards-panel")],So);function Cy({days:s}){return u`<table class="wide">
    <thead>
      <tr>
        <th>Day (UTC)</th>
        <th>Orders</th>
        <th>Friends</th>
        <th>Fees back</th>
      </tr>
    </thead>
    <tbody>
      ${s.slice(0,Ny).map(i=>u`<tr>
            <td>${i.day}${i.is_final?"":u`<small>so far</small>`}</td>
            ${[i.liquidity,i.referral,i.refund].map(e=>u`<td>${Number(e)?Fe(e):"\u2013"}</td>`)}
          </tr>`)}
    </tbody>
  </table>`}function Oy(s){let i=s.toSorted((e,t)=>Number(t.daily)-Number(e.daily)).slice(0,Py);return k.learn(i.map(({market:e})=>e)).catch(()=>{}),u`<h3>Markets that pay for open orders</h3>
    <table class="wide">
      <thead>
        <tr>
          <th>Market</th>
          <th>Shared each day</th>
        </tr>
      </thead>
      <tbody>
        ${i.map(e=>u`<tr>
              <td>
                ${bn(k.markets.get(e.market))}
                <small>${Oe(e.min_shares)} shares or more, within ${as(e.max_spread)} of the middle</small>
              </td>
              <td>${Fe(e.daily)}</td>
            </tr>`)}
      </tbody>
    </table>`}var Ly=1e3,Dy=3e4,Iy=2e3,Zl=["approval_missing","approval_ended"],sm=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Ql="sent-order",xo=s=>[...Zl,...sm,Qr].includes(s?.code??""),em=s=>JSON.stringify([s,k.session?.account??null]),tm=()=>Rs()?.expires_at,js,bs,$r,ri,Xt,vn,Eo,B,ni,ii,Hc,Uc,vr,nm,Xl,im,rm,om,lm,am,cm,um,dm,pm,hm,wr,Yc,Mt=class extends te{constructor(){super(...arguments);T(this,B);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.sending="";this.isSheet=!1;T(this,js,!1);T(this,bs);T(this,$r,!1);T(this,ri,"");T(this,Xt,{order:"",state:"",time:0,waits:!1});T(this,vn);T(this,Eo,()=>{O(this,$r,!0),Wi()&&Fn().catch(()=>{}),this.requestUpdate()})}open(e="buy"){m(this,Eo).call(this),$(this,B,Uc).call(this,e);let t=this.querySelector("form");getComputedStyle(t).display==="none"?t.showPopover():t.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let t of["focusin","pointerdown"])this.addEventListener(t,m(this,Eo));let e=JSON.parse(sessionStorage.getItem(Ql)??"null");e&&e.order.market===this.market.id&&$(this,B,wr).call(this,e.order,e.key)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,vn)),$(this,B,Yc).call(this,!1)}willUpdate(e){let t=e.get("market");(t&&t.id!==this.market.id||e.has("outcome"))&&(this.sending||(this.answer=void 0),O(this,js,!1),this.side==="sell"&&(this.amount=m(this,B,Hc))),m(this,js)||(this.price=gd(m(this,B,ni)))}updated(){$(this,B,nm).call(this)}render(){let{market:e,outcome:t,side:n}=this,r=ge(e,t),l=ul(m(this,B,ni)),a=typeof l=="string"?void 0:$(this,B,Xl).call(this,l),d=typeof l=="string"||!a?void 0:bd(e,l,a),f=$(this,B,am).call(this,l,a),y=g=>{g.preventDefault(),Xr()||Wi()?$(this,B,hm).call(this):k.session?.address?k.session.account?xo(a)?$(this,B,dm).call(this,a):typeof l!="string"&&$(this,B,wr).call(this,$(this,B,im).call(this,l)):qn("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0}))};return u`<form
      class="ticket ${t}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${y}
      @toggle=${({newState:g})=>$(this,B,Yc).call(this,g==="open")}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[e.taker_delay_ms&&`${dl(e)} delay`,Wn(e)].filter(Boolean).join(" \xB7 ")}</small
          >
          <h2 aria-level=${this.isSheet?1:jt}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?Ji(e,e):""}
      <div class="bar">
        ${ut("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,g=>$(this,B,Uc).call(this,g))}
        ${ut("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,g=>{this.kind=g,$(this,B,vr).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(g=>u`<label class=${g}
              ><input
                type="radio"
                name="outcome"
                .checked=${g===t}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:g}))}
              /><span>${ge(e,g)}</span><b class="live">${Hn(e,g,n)}</b></label
            >`)}
      </fieldset>
      ${$(this,B,rm).call(this,r)} ${$(this,B,om).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${yd(n,r,d,k.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${$(this,B,cm).call(this,l,a)}</p>
          <button class="send" ?disabled=${!!f||!!this.sending}>
            ${this.sending||f||$(this,B,lm).call(this,a,`${n==="buy"?"Buy":"Sell"} ${r} for ${Q(d?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">
          ${this.answer&&u`<h3 aria-level=${this.isSheet?2:jt}>${this.answer.title}</h3>
              <p>${this.answer.text}</p>
              <button type="button" class="main" @click=${this.answer.act}>${this.answer.next}</button>`}
        </div>
      </div>
    </form>`}};js=new WeakMap,bs=new WeakMap,$r=new WeakMap,ri=new WeakMap,Xt=new WeakMap,vn=new WeakMap,Eo=new WeakMap,B=new WeakSet,ni=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},ii=function(){let e=k.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},Hc=function(){return m(this,B,ii)?Hs(m(this,B,ii)):""},Uc=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":m(this,B,Hc)),this.side=e,$(this,B,vr).call(this)},vr=function(){this.answer=void 0,O(this,js,!1),this.requestUpdate()},nm=function(){let e=ul(m(this,B,ni));if(typeof e=="string"||m(this,Xt).waits||this.answer)return;let t={order:em(e),approval:tm(),price:e.price},n=JSON.stringify(t),r=`${k.books.get(this.market.id)?.version} ${k.balances?.cash} ${this.market.state}`;if(n===m(this,Xt).order&&r===m(this,Xt).state)return;let a=!m(this,$r)&&!k.session?.address&&$(this,B,Xl).call(this,e)?Dy:n===m(this,Xt).order?Ly:0,d=a&&m(this,Xt).time+a-Date.now();if(d>0){clearTimeout(m(this,vn)),O(this,vn,setTimeout(()=>this.requestUpdate(),d));return}O(this,Xt,{order:n,state:r,time:Date.now(),waits:!0}),Qe("/v1/orders/preview",e).then(f=>{O(this,bs,{...t,value:f}),O(this,ri,"")}).catch(f=>{O(this,ri,Ze(f)),m(this,$r)&&m(this,bs)?.price!==e.price&&O(this,bs,void 0),f.status!=="rejected"&&(m(this,Xt).state="")}).finally(()=>{m(this,Xt).waits=!1,this.requestUpdate()})},Xl=function(e){let t=m(this,bs);if(!t||xo(t.value)&&t.approval!==tm())return;let n=this.kind==="market"&&!m(this,js)?t.price:e.price;return t.order===em({...e,price:n})?t.value:void 0},im=function(e){return e.shares&&$(this,B,Xl).call(this,e)?{...e,price:m(this,bs).price}:e},rm=function(e){let t=this.side==="buy",n=k.balances?.cash,r=a=>{this.amount=a,this.kind==="limit"&&O(this,js,!0)},l=()=>{this.unit=t?"money":"shares",r(Hs(t?Math.floor(Number(n??0)*100)/100:m(this,B,ii)))};return u`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${t?n&&`Cash ${Q(n)}`:`You hold ${Oe(m(this,B,ii))} ${e}`}</small>
      </div>
      <div class="amount">
        <input
          type="text"
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          .value=${this.amount}
          @input=${({target:a})=>r(a.value)}
        />
        ${t?ut("unit","Amount in",{money:_e||"$",shares:"Shares"},this.unit,a=>this.unit=a):u`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(a=>u`<button type="button" @click=${()=>r(a)}>${a}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},om=function(){let e=t=>{this.price=t,O(this,js,!0)};return u`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(Va(m(this,B,ni),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:t})=>e(t.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(Va(m(this,B,ni),1))}>+</button>
    </div>`},lm=function(e,t){return e?.code===Qr?"Read the terms to trade":xo(e)?Zl.includes(e.code)?"Set a limit to trade":"Raise your limit":Xr()||Wi()?`Buy ${ge(this.market,this.outcome)} with play money`:k.session?.address?k.session.account?t:"Deposit cash to trade":"Connect a wallet to trade"},am=function(e,t){let{state:n}=this.market;return k.stream.state!=="live"?"Waiting for live prices":We(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:k.session?.account?this.side==="sell"&&Number(e.shares)>m(this,B,ii)?`You hold ${Oe(m(this,B,ii))} ${ge(this.market,this.outcome)}`:t?t.code==="insufficient_funds"?"Not enough cash":xo(t)?"":Qu(t.code)?"You can only sell":t.code!=="ok"?"Not possible now":Number(t.filled)||Number(t.rests)?"":"Nothing at this price":m(this,ri)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},cm=function(e,t){if(k.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(this.sending.startsWith("Waiting"))return"Orders wait briefly here, so that speed gives nobody an advantage.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!t)return m(this,ri);if(Wi()&&["ok","insufficient_funds","account_missing"].includes(t.code))return $(this,B,um).call(this);if(t.code==="insufficient_funds"&&k.session?.address)return _e?"Buy less, or sell some shares.":u`<a href="/portfolio">Deposit</a> first, or buy less.`;if(t.code===Qr)return"Accept the exchange\u2019s terms before you buy.";if(Zl.includes(t.code))return"Your wallet signs once. After that, orders need no signature.";if(sm.includes(t.code))return"This order and your open ones are above your trading limit.";if(t.code!=="ok")return Cu[t.code]??Gt(t.message);if(Xr())return`You get a test wallet with ${Q(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,r]=[Number(t.filled),Number(t.rests)],l=e.spend?Number(t.total)<Number(e.spend)-.01:n<Number(e.shares);if(n&&this.market.taker_delay_ms){let a=r?" The rest waits in the book.":l?" The rest is dropped.":"";return`Fills after ${dl(this.market)} if still on offer. You cannot cancel meanwhile.${a}`}return r?`${n?`${Oe(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`:n&&l?`Only this much fills at ${this.price} or better. The rest is dropped.`:n?"Fills now, from the best price on.":""},um=function(){return u`You join with free ${_e}, and this order is placed.
      <button type="button" class="plain link" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`},dm=async function({code:e}){try{await ct(),e===Qr?await Zu():Zl.includes(e)?Rs()||await Ki():await io()}catch(t){this.answer={title:"\u2715 Not approved",text:Gt(Ze(t)),next:"Try again",act:()=>$(this,B,vr).call(this)}}xo(m(this,bs)?.value)&&O(this,bs,void 0),m(this,Xt).order="",this.requestUpdate()},pm=async function(){let e=this.isSheet,t=await(await Fn()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),t},hm=async function(){let e=this.market.id;this.sending="Getting play money\u2026";try{let n=(Wi()?await $(this,B,pm).call(this):await za(Xr()).then(()=>!0))?ul(m(this,B,ni)):"";typeof n!="string"&&n.market===e&&this.isConnected&&await $(this,B,wr).call(this,n)}catch(t){this.answer={title:"\u2715 Not placed",text:It(t),next:"Try again",act:()=>$(this,B,vr).call(this)}}this.sending=""},wr=async function(e,t){let n=t??Ou(),r=e.time_in_force!=="gtc"||Number(m(this,bs)?.value.filled);this.sending=r&&this.market.taker_delay_ms?`Waiting ${dl(this.market)}\u2026`:"Sending\u2026",sessionStorage.setItem(Ql,JSON.stringify({order:e,key:n}));let l={next:"New order",act:()=>$(this,B,vr).call(this)};try{await _o();let a=await Qe("/v1/orders",e,n);this.answer={...l,...vd(e,a,this.market)},sessionStorage.removeItem(Ql)}catch(a){let d=a;if(d.status==="unknown"||t&&d.status==="refused")clearTimeout(m(this,vn)),O(this,vn,setTimeout(()=>$(this,B,wr).call(this,e,n),Iy)),this.answer={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through, so don\u2019t send it again. We keep asking until we know.",next:"Ask now",act:()=>{$(this,B,wr).call(this,e,n)}};else{sessionStorage.removeItem(Ql);let f=`${Gt(Ze(a))} Nothing was traded and no money moved.`;this.answer={...l,title:"\u2715 Not placed",text:f,next:d.status==="refused"?"Try again":"Change the order"}}}this.sending=""},Yc=function(e){this.isSheet=e,document.querySelectorAll(".top, .split > div, .buy").forEach(t=>t.toggleAttribute("inert",e))},x([Ce({attribute:!1})],Mt.prototype,"market",2),x([Ce({attribute:!1})],Mt.prototype,"outcome",2),x([I()],Mt.prototype,"side",2),x([I()],Mt.prototype,"kind",2),x([I()],Mt.prototype,"unit",2),x([I()],Mt.prototype,"amount",2),x([I()],Mt.prototype,"price",2),x([I()],Mt.prototype,"sending",2),x([I()],Mt.prototype,"answer",2),x([I()],Mt.prototype,"isSheet",2),Mt=x([ee("order-ticket")],Mt);var mm={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function fm(s,i){let e=[...s.text_changes,...i.text_changes],t=new Set(e.map(({field:n})=>mm[n]));return i.rules_changed&&t.add("rules"),t.size?u`<details class="changes">
    <summary>Changed since trading began: ${[...t].join(", ")}</summary>
    ${e.map(({field:n,before:r,changed_at:l})=>u`<small>The ${mm[n]} at first, last changed ${Kt(l)}:</small>
          <p class="text">${r||"None."}</p>`)}
    ${e.length?"":u`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function gm(s,i){let t=[...s.text_changes,...i.text_changes].filter(({field:r})=>r==="rules").map(({before:r})=>r),n=[...new Set([s.rules,i.rules])].filter(r=>r&&!t.includes(r));return(s.markets.length>1?n.join(`

`):n.at(-1))||i.rules||s.rules}var wn,Ks,$n,Ro,es,Te,bm,Fc,ym,vm,oi,wm,ea,$m,km,kr=class extends te{constructor(){super(...arguments);T(this,Te);this.slug="";this.follows=!1;T(this,wn,0);T(this,Ks,"yes");T(this,$n);T(this,Ro);T(this,es,new Be(()=>$(this,Te,vm).call(this)))}connectedCallback(){super.connectedCallback(),O(this,Ro,setInterval(()=>$(this,Te,ym).call(this),Ju))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(m(this,Ro)),(e=m(this,$n))==null||e.call(this),O(this,$n,void 0)}willUpdate(e){if(!e.has("slug"))return $(this,Te,bm).call(this);m(this,es).value=void 0,O(this,Ks,ze("side")==="no"?"no":"yes"),m(this,es).start()}render(){return m(this,es).show(e=>$(this,Te,wm).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!ze("side"))return;let t=ze("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(t))}};wn=new WeakMap,Ks=new WeakMap,$n=new WeakMap,Ro=new WeakMap,es=new WeakMap,Te=new WeakSet,bm=function(){let e=m(this,es).value,t=e&&this.follows&&lo(this.slug)?.current;if(!t||(m(this,es).value=t,t.id===e.id))return;let n=t.markets[e.markets.findIndex(({id:r})=>r===m(this,wn))]??t.markets[0];n&&$(this,Te,oi).call(this,n.id)},Fc=async function(){let e=k.session?.scopes.includes("operator");if(this.follows)return(await Ga(this.slug,e?0:1)).current;let t=`/v1/events/${encodeURIComponent(this.slug)}`,n=await kt(t,e?0:2),r=Number(ze("market"));return r&&!n.markets.some(({id:l})=>l===r)?kt(t,0):n},ym=async function(){let e=m(this,es).value;if(this.follows||!e?.markets.some(n=>ju(n,k.fresh(n))))return;let t=await $(this,Te,Fc).call(this).catch(()=>e);m(this,es).value===e&&(m(this,es).value=t),this.requestUpdate()},vm=async function(){let e=await $(this,Te,Fc).call(this),t=e.markets.find(({id:n})=>n===Number(ze("market")))??nl(e.markets)[0];return t&&$(this,Te,oi).call(this,t.id),e},oi=function(e,t=m(this,Ks)){var n;O(this,Ks,t),(e!==m(this,wn)||!m(this,$n))&&((n=m(this,$n))==null||n.call(this),O(this,$n,k.follow(e)),O(this,wn,e)),this.requestUpdate()},wm=function(e){At(Kr(e));let t=e.markets.map(S=>k.fresh(S)),n=t.find(({id:S})=>S===m(this,wn));if(!n)return u`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[r,l]=[ge(n,"yes"),ge(n,"no")],a=t.length>1,d=[Fu(e),el(e,t,Kt),Bu(t)],f=k.session?.scopes.includes("operator"),y=n.sides?.length?`A share of the winning team pays ${Q(1)}. In a draw, both pay ${Q(.5)}.`:"",g=(a?e:n).description||e.description||y,v=e.series?lo(e.series.name):void 0,E=We(n)&&!(this.follows&&n.result===null),A=n.source||n.source_url?n:e;return u`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${sl(e)}
              <div>
                <small
                  >${e.category?u`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${d.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Kr(e)}</h1>
              </div>
            </header>
            <p>
              ${g||(e.kind==="independent"?`${r} pays ${Q(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${l} pays ${Q(1)}.`:`Exactly one answer wins. Its YES pays ${Q(1)}, and so does NO of every other answer.`)}
              <a href="#rules">Full rules</a>
            </p>
            ${a&&n.description&&n.description!==g?u`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            ${fm(e,n)}
          </section>
          ${e.series?u`<section class="panel bar">
                  ${Ji(e,n)}
                  ${v&&v.current.id!==e.id?u`<a class="button main" href=${wl(v.name)}>Go to the present period</a>`:u`<p class="soft">${r} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${t} .chosen=${n}></event-chart>
          ${a?u`<ul class="outcomes">
                  ${t.map(S=>$(this,Te,$m).call(this,S))}
                </ul>`:""}
          ${Gh(n,S=>$(this,Te,ea).call(this,n.id,S,"sell"))}
          <open-orders .markets=${t}></open-orders>
          ${this.follows&&v?[Vy(v),Qd(v.past,n)]:""}
          ${Kh(n)}
          <div class="pair">
            <section ?hidden=${E}>
              <div class="bar">
                <h2>Order book${a?` of ${n.name}`:""}</h2>
                ${ut("book","Show prices of",{yes:r,no:l},m(this,Ks),S=>$(this,Te,oi).call(this,n.id,S))}
              </div>
              <order-book .market=${n} .outcome=${m(this,Ks)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${Wy({...n,rules:gm(e,n),source:A.source,source_url:A.source_url},n)}
        </div>
        ${f?u`<catalogue-editor
                .about=${e}
                .market=${n}
                @saved=${()=>m(this,es).start()}
              ></catalogue-editor>`:E?$(this,Te,km).call(this,n):u` <order-ticket
                  .market=${n}
                  .outcome=${m(this,Ks)}
                  @outcome=${({detail:S})=>$(this,Te,oi).call(this,n.id,S)}
                ></order-ticket>`}
      </div>
      ${E||f?"":u`<div class="buy">
              ${a?u`<p>${n.name}</p>`:""}
              ${["yes","no"].map(S=>u` <button class="button ${S}" @click=${()=>$(this,Te,ea).call(this,n.id,S,"buy")}>
                    Buy ${ge(n,S)} <b class="live">${Hn(n,S)}</b>
                  </button>`)}
            </div>`}`},ea=function(e,t,n){$(this,Te,oi).call(this,e,t),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},$m=function(e){let t=e.id===m(this,wn);return u`<li class="event" ?data-chosen=${t}>
      <h2>
        <button class="plain" aria-pressed=${t} @click=${()=>$(this,Te,oi).call(this,e.id)}>${e.name}</button>
      </h2>
      ${Ku(e)}
      ${We(e)?"":["yes","no"].map(n=>u`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>$(this,Te,ea).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Hn(e,n)}</b>
                </button>`)}
    </li>`},km=function(e){let{proposal:t}=e,n=k.position(e.id),r=e.state==="resolved"?"Shares of the right answer were paid out into the cash of their owners.":e.state==="voided"?"There is no right answer. Both sides were paid out.":t?t.disputed?"The proposed answer is disputed. Somebody else decides.":`Proposed${t.final_at?`, final at ${Kt(t.final_at)}`:""} unless it is disputed.`:"Trading is over. The answer has not been proposed yet.",l=e.state==="closed"&&t?us({...e,result:t.price}):us(e);return u`<section class="panel answer outcome" aria-label="Answer">
      <small>${tl(e)}</small>
      <h2>${l}</h2>
      <p>${r}</p>
      ${n&&(Number(n.yes)||Number(n.no))?u`<p>
              You hold
              ${[[ge(e,"yes"),n.yes],[ge(e,"no"),n.no]].filter(([,a])=>Number(a)).map(([a,d])=>`${Oe(d)} ${a}`).join(" and ")}.
            </p>`:""}
      ${e.source?u`<small>Source: ${Sm(e)}</small>`:""}
      <a class="button" href="/portfolio">Your portfolio</a>
    </section>`},x([Ce({attribute:!1})],kr.prototype,"slug",2),x([Ce({type:Boolean})],kr.prototype,"follows",2),kr=x([ee("event-page")],kr);function Vy({past:s}){return k.learn(k.positions.map(({market:i})=>i)).catch(()=>{}),k.positions.flatMap(i=>{let e=s.find(({event:r})=>r===k.markets.get(i.market)?.event),t=["yes","no"].filter(r=>Number(i[r]));if(!e||!t.length)return[];let n=t.map(r=>`${Oe(i[r])} ${ge(k.markets.get(i.market),r)}`).join(" and ");return u`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${Ii(e.ends_at)} wait for the answer.
    </p>`})}var Sm=({source:s,source_url:i})=>/^https?:/i.test(i)?u`<a href=${i} rel="noreferrer nofollow" target="_blank">${s||i}</a>`:s;function Wy(s,i){let e=We(i)?"The market is closed.":"when the operator closes the market.";return u`<section id="rules">
    <h2>Rules</h2>
    ${s.rules?u`<p class="text">${s.rules}</p>`:""}
    <dl class="facts">
      ${s.source||s.source_url?u`<dt>Source</dt>
              <dd>${Sm(s)}</dd>`:""}
      ${i.starts_at&&!i.series?u`<dt>Start</dt>
              <dd>${Kt(i.starts_at)}.</dd>`:""}
      <dt>${We(i)?"Trading ended":"Trading ends"}</dt>
      <dd>${i.closes_at?`${Kt(i.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${Q(1)} into your cash.</dd>
    </dl>
  </section>`}var Tm={profit:"Profit",volume:"Money traded"},Hy=100,Uy=1e4,Bc="/v1/leaderboard/me",Ao,li,Mo,ai,ci,Os,kn,ts,_m,xm,Em,ta,Sr=class extends te{constructor(){super(...arguments);T(this,ts);this.sort="profit";this.trouble="";T(this,Ao,!1);T(this,li);T(this,Mo);T(this,ai,[]);T(this,ci);T(this,Os,new Be(async()=>{_e&&O(this,ai,(await kt("/v1/play",5)).seasons);let e=m(this,ci)??O(this,ci,m(this,ai).find(({ended_at:n})=>!n)?.id),t=`sort=${this.sort}&limit=${Hy}${e?`&season=${e}`:""}`;return kt(`/v1/leaderboard?${t}`,m(this,Ao)?0:5)}));T(this,kn,new Be(()=>Ae(Bc)))}connectedCallback(){super.connectedCallback(),m(this,Os).start(),O(this,Mo,setInterval(()=>document.hidden||m(this,Os).start(),Uy))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,Mo))}willUpdate(){let e=k.session?.account;e!==m(this,li)&&(O(this,li,e),m(this,kn).value=void 0,e&&m(this,kn).start())}render(){return At("Leaderboard"),u`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${ut("sort","Rank by",Tm,this.sort,e=>{this.sort=e,m(this,Os).start()})}
          </div>
          ${m(this,ai).length?$(this,ts,_m).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${_e&&`Amounts are in ${_e}.`}
          </p>
          ${m(this,Os).show(({data:e})=>$(this,ts,xm).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${m(this,li)?m(this,kn).show(({name:e})=>$(this,ts,Em).call(this,e),2):u`<p>Only traders who choose to appear are listed. <a href="/portfolio">${_e?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};Ao=new WeakMap,li=new WeakMap,Mo=new WeakMap,ai=new WeakMap,ci=new WeakMap,Os=new WeakMap,kn=new WeakMap,ts=new WeakSet,_m=function(){return u`<select class="seasons" aria-label="Season" @change=${({target:t})=>{O(this,ci,Number(t.value)),m(this,Os).value=void 0,m(this,Os).start(),this.requestUpdate()}}>
      ${m(this,ai).map(({id:t,name:n,began_at:r,ended_at:l})=>u`<option value=${t} .selected=${t===m(this,ci)}>
            ${n}, ${l?`${on(r)} to ${on(l)}`:`since ${on(r)}`}
          </option>`)}
      <option value="0" .selected=${!m(this,ci)}>All time</option>
    </select>`},xm=function(e){if(!e.length)return u`<p class="empty">Nobody has chosen to appear yet.</p>`;let t=k.session?.scopes.includes("operator");return u`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${_e?"Traded":Tm.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:r,profit:l,volume:a})=>{let{text:d,tone:f}=mt(l,Fe),y=()=>$(this,ts,ta).call(this,Qe("/v1/operator/leaderboard/remove",{name:r}));return u`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${r}</bdi></b> ${r===m(this,kn).value?.name?u`<span class="soft">(you)</span>`:""}
              ${t?u`<button class="plain link" @click=${y}>Remove</button>`:""}
            </td>
            <td class=${f}>${d}</td>
            <td>${Fe(a)}</td>
          </tr>`})}
      </tbody>
    </table>`},Em=function(e){let t=n=>{n.preventDefault(),$(this,ts,ta).call(this,sn(Bc,{name:this.querySelector("#name").value}))};return u`<p>
        ${e?u`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${t}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?u`<button @click=${()=>$(this,ts,ta).call(this,nn(Bc))}>Leave the leaderboard</button>`:""}`},ta=async function(e){this.trouble="",await e.catch(t=>this.trouble=Gt(Ze(t))),O(this,Ao,!0),await Promise.all([m(this,Os).start(),m(this,li)&&m(this,kn).start()])},x([I()],Sr.prototype,"sort",2),x([I()],Sr.prototype,"trouble",2),Sr=x([ee("leaderboard-page")],Sr);var Yy=6e4,Fy={1:"Today",7:"7 days",30:"30 days",365:"Year"},Po,ui,No=class extends te{constructor(){super(...arguments);this.days="7";T(this,Po);T(this,ui,new Be(()=>Ae(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),m(this,ui).start(),O(this,Po,setInterval(()=>m(this,ui).start(),Yy))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,Po))}render(){let e=t=>{this.days=t,m(this,ui).start()};return u`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${ut("revenue-days","Period",Fy,this.days,e)}
      </div>
      ${m(this,ui).show(By)}
    </section>`}};Po=new WeakMap,ui=new WeakMap,x([I()],No.prototype,"days",2),No=x([ee("operator-revenue")],No);function By({total:s,days:i,markets:e,rewards:t}){if(!i.length&&!Number(t))return u`<p class="empty">Nothing was traded in this period.</p>`;let n=s.maker!==null,r=(d,f)=>u`<div>
      <dt>${d}</dt>
      <dd>${f}</dd>
    </div>`,l=e.map(({name:d,event_name:f,figures:y})=>[u`${d}${f===d?"":u`<small>${f}</small>`}`,y]),a=i.map(({day:d,figures:f})=>[d,f]);return u`<dl class="totals">
      ${r("Fees after rebates",rn(s.net))} ${r("Rebates",rn(s.rebates))}
      ${t===null?"":r("Cost of rewards",rn(t))}
      ${n?r("Market maker, realized",Am(s.maker)):""}
      ${r("Shares traded",Oe(s.shares))} ${r("Active users",ls(s.users))}
    </dl>
    ${Rm("By day","Day (UTC)",a,n)} ${Rm("Top markets","Market",l,n)}`}var Am=s=>u`<span class=${mt(s).tone}>${mt(s).text}</span>`;function Rm(s,i,e,t){return u`<h3>${s}</h3>
    <div class="revenue-table" role="region" aria-label=${s} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            <th>${i}</th>
            <th>Net</th>
            ${t?u`<th>Maker</th>`:""}
            <th>Shares</th>
            <th>Users</th>
            <th>Fees</th>
            <th>Rebates</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(([n,r])=>u`<tr>
                <td>${n}</td>
                <td><b>${Q(r.net)}</b></td>
                ${r.maker===null?"":u`<td>${Am(r.maker)}</td>`}
                <td>${Oe(r.shares)}</td>
                <td>${ls(r.users)}</td>
                <td>${Q(r.fees)}</td>
                <td>${Q(r.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var qy=5e3,zy=1e3,jy={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},Ky={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},_r,xr,di,Er,Ke,qc,Mm,zc,Nm,sa,Pm,Cm,Tr=class extends te{constructor(){super(...arguments);T(this,Ke);this.trouble="";this.copied="";T(this,_r);T(this,xr,new Be(()=>Ae("/v1/operator")));T(this,di,new Be(Gy));T(this,Er,()=>{$(this,Ke,Mm).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",m(this,Er)),m(this,Er).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,_r)),removeEventListener("hashchange",m(this,Er))}render(){return At("Operator"),k.session?m(this,Ke,qc)?m(this,xr).show(e=>$(this,Ke,Nm).call(this,e)):u`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`:u`<h1>Operator</h1>`}};_r=new WeakMap,xr=new WeakMap,di=new WeakMap,Er=new WeakMap,Ke=new WeakSet,qc=function(){return!!k.session?.scopes.includes("operator")},Mm=async function(){await k.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(null,"",location.pathname),await Qe("/v1/operator/login",{token:e}).then(t=>k.enter(t)).catch(t=>this.trouble=Ze(t))),await $(this,Ke,zc).call(this)},zc=async function(){clearTimeout(m(this,_r)),m(this,Ke,qc)&&await Promise.all([m(this,xr).start(),m(this,di).start()]),this.isConnected&&O(this,_r,setTimeout(()=>$(this,Ke,zc).call(this),qy))},Nm=function({is_up:e,nodes:t,batches:n,pauses:r,alerts:l,findings:a,challenge_seconds:d,...f}){let y=Jy(m(this,di).value??[]),g=y.filter(({proposal:N})=>!N||N.disputed).length,v=t.filter(({node:N})=>N===null).length,E=[...a,...l??[]],A=g+v+r.length+E.length,S=!m(this,xr).isKnown&&"This page is out of date."||!m(this,di).isKnown&&"The markets to decide are unknown."||!l&&"Alerts are not connected.",W=e?S||"Nothing needs you.":"",F=r.some(({what:N})=>N==="exchange"),R=N=>N===null?"\u2013":`${Vu(N,1)} ms`,U=f.latency_seconds,P=f.p50_ms===null?"":U?`in the last ${ls(U)} s`:"since the leader started",J=(N,re,X="")=>u`<div>
        <dt>${N}</dt>
        <dd class="live">${re}</dd>
        ${X&&u`<dd class="note">${X}</dd>`}
      </div>`;return u`<h1>
        Trading is ${e?F?"paused":"up":"down"}.
        ${A?`${A} ${A===1?"thing needs":"things need"} you.`:W}
      </h1>
      ${l?"":u`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${J("Commands a second",ls(f.commands_per_second))} ${J("Typical answer",R(f.p50_ms),P)}
        ${J("Slowest 1%",R(f.p99_ms),P)} ${J("Open orders",ls(f.open_orders))}
      </dl>
      ${E.length||r.length?u`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${E.map(Qy)} ${r.map(N=>$(this,Ke,Pm).call(this,N))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${y.length?u`<ul>
                ${y.map(N=>$(this,Ke,Cm).call(this,N,!!(N.challenge_seconds??d)))}
              </ul>`:u`<p class="empty">${m(this,di).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${t.map(N=>u`<tr>
                    <td><b>${N.node??N.address}</b></td>
                    <td>${N.role??u`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(N.behind??0)>zy?"down":""}>
                      ${N.behind===null?"\u2013":ls(N.behind)}
                    </td>
                    <td class="far">${R(N.sync_ms)}</td>
                    <td class="far">${N.disk_free===null?"\u2013":Wu(N.disk_free)}</td>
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
                    ${n.map(({number:N,signatures:re,state:X,time:ae})=>u`<tr>
                          <td><b>${ls(N)}</b></td>
                          <td>${Ky[X]}</td>
                          <td>${re}</td>
                          <td>${cs(ae)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:u`<p class="empty">${d===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${k.status?.history?u`<operator-revenue></operator-revenue>`:""}`},sa=function(e,t){let n=async({currentTarget:l})=>{getSelection()?.selectAllChildren(l.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},r=window.isSecureContext?"Copied":"Selected";return u`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?r:t}</button>
    </p>`},Pm=function(e){let{what:t,name:n,level:r,command:l}=e,a={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},d=Wn(e);return u`<li class="alarm">
      <b class="down">▲ ${r==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${d&&`${d}: `}${a[t]} ${jy[r]} ${$(this,Ke,sa).call(this,l,"Copy, to end this")}
      </div>
    </li>`},Cm=function({id:e,name:t,proposal:n,stake:r,...l},a){let d=n?"resolution decide":a?"resolution propose":"market resolve",f=n&&us({...l,id:e,name:t,result:n.price}),y=n?n.disputed?u`<b class="down">▲ Disputed</b>`:u`<span>○ Proposed</span>`:u`<b>● No answer</b>`,g=Wn({...l,name:t}),v=[l.closes_at&&`closed ${Kt(l.closes_at)}`,f&&`proposed ${f}`,n?.final_at&&!n.disputed&&`final at ${Kt(n.final_at)}, unless disputed`,jc({...l,proposal:n})&&"this also decides the other answers of the event"],E=(S,W)=>$(this,Ke,sa).call(this,`quorumbook ${d} ${e} ${W}`,`Copy, if ${ge(l,S)} is right`),A=n&&!n.disputed;return u`<li class="alarm">
      ${y}
      <div>
        ${g&&`${g}: `}<a href="/events/${l.event}?market=${e}">${t}</a><br />
        <b>${Q(r)} at stake</b><br />
        <small>${v.filter(Boolean).join(" \xB7 ")}</small>
        ${A?$(this,Ke,sa).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[E("yes",1),E("no",0)]}
      </div>
    </li>`},x([I()],Tr.prototype,"trouble",2),x([I()],Tr.prototype,"copied",2),Tr=x([ee("operator-page")],Tr);async function Gy(){let s=[];for(let i="";i!==null;){let e=await Ae(`/v1/markets?state=closed&limit=500${i&&`&cursor=${i}`}`);s.push(...e.data),i=e.next_cursor}return s}var jc=({event_kind:s,proposal:i})=>s!=="independent"&&Number(i?.price)===1;function Jy(s){let i=new Map(s.filter(jc).map(({event:e})=>[e,0]));for(let{event:e,open_interest:t}of s)i.has(e)&&i.set(e,Math.max(i.get(e),Number(t)));return s.filter(({event:e,proposal:t})=>t||!i.has(e)).map(e=>({...e,stake:jc(e)?i.get(e.event):Number(e.open_interest)})).sort((e,t)=>t.stake-e.stake)}var Qy=({name:s,severity:i,summary:e})=>u`<li class="alarm">
    ${i==="critical"?u`<b class="down">▲ Critical</b>`:u`<b>● Warning</b>`}
    <div>${e}<br /><small>${s}</small></div>
  </li>`;var Zy=2e4,Xy=3,Oo,Kc,Co=class extends te{constructor(){super(...arguments);T(this,Oo);this.payouts=[]}connectedCallback(){super.connectedCallback(),k.listeners.add(e=>{if(e.kind!=="payout")return;let t=e;this.payouts=[...this.payouts,t].slice(-Xy),k.learn([t.market]).catch(()=>{}),setTimeout(()=>$(this,Oo,Kc).call(this,t),Zy)})}render(){return u`<div class="notices" role="status">
      ${this.payouts.map(e=>{let t=k.markets.get(e.market);return u`<div class="panel">
          <p>
            <b
              >${Number(e.amount)?`${Q(e.amount)} was paid into your cash`:"Your shares did not win"}</b
            >
            ${t?u`<a href="/events/${t.event}?market=${t.id}">${tl(t)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>$(this,Oo,Kc).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};Oo=new WeakSet,Kc=function(e){this.payouts=this.payouts.filter(t=>t!==e)},x([I()],Co.prototype,"payouts",2),Co=x([ee("payout-notices")],Co);var Om=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],ev=["below_relay_minimum","contract_wallet_unsupported","relay_budget_used","relay_limit_reached","relayer_unavailable"],tv=3,sv=2e3,nv=15e3,iv=1e4;async function rv(s,i,e,t){let{available:n}=await ct();return n&&!Rs()?.may_withdraw&&!await Ki()?!1:(await t(),await(n?Qe("/v1/withdrawals",{amount:e}):Ad(s,i,e)),!0)}var na=()=>gt()===an;function ov(s){let{claimed_from:i,withdrawal_seconds:e}=k.status.vault,t=Math.round((e??600)/60)+2,n=t<3?"a minute":t<120?`${t} minutes`:`${Math.round(t/60)} hours`,r=`wallet ${Us(k.session.address)}`;return i===null?`It can be paid to ${r} about ${n} later.`:s&&s<Number(i)?`Below ${Q(i)}, you come back after about ${n} and have it paid to ${r}.`:`It arrives in ${r} by itself, about ${n} later.`}var Ds,pi,Rr,Ar,Nt,Mr,Lo,Do,Nr,ys,hi,Sn,Pr,de,ia,Lm,Gc,Dm,Jc,Im,Vm,Qc,Wm,Hm,Um,ra,Ym,Fm,Bm,qm,Ls=class extends te{constructor(){super(...arguments);T(this,de);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";T(this,Ds);T(this,pi,!1);T(this,Rr,!1);T(this,Ar);T(this,Nt);T(this,Mr);T(this,Lo,0);T(this,Do,0);T(this,Nr,"");T(this,ys);T(this,hi,[]);T(this,Sn,[]);T(this,Pr);T(this,ra,async e=>{e.preventDefault();let[t,n]=[gt(),Rt(this.amount)],{session:r,status:l}=k;if(!(!t||!n||!r?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{if(this.tab==="withdraw"){let a=m(this,Nt);await rv(t,r.address,Vn(n),()=>$(this,de,Im).call(this,a))&&(this.amount="",O(this,Ar,void 0),await $(this,de,Qc).call(this),this.done=`${Q(n-Number(m(this,Nt)?.fee??0))} will be paid out.`)}else await $(this,de,Vm).call(this,t,Vn(n))||(await al(t,Vn(n),a=>this.step=a),await $(this,de,Gc).call(this),this.done=`${Q(n)} is in your cash.`)}catch(a){this.trouble=It(a)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),$(this,de,ia).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,Pr))}render(){let{session:e,status:t}=k;if(!t||!e?.address)return u`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;if(!t.vault)return u`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;let n={deposit:"Deposit",withdraw:"Withdraw",...t.vault.relays&&{send:"Send"}};return u`<section class="panel money" aria-label="Deposit and withdraw">
      ${Bi("money","Direction",n,this.tab,r=>{this.tab=r,r==="withdraw"&&$(this,de,Jc).call(this),this.trouble=this.done="",m(this,ys)?.forgetNews()})}
      ${t.vault.relays?u`<relay-progress></relay-progress>`:""}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${$(this,de,Wm).call(this)}</div>
      ${m(this,pi)?u`<small>Your wallet is on another network. This exchange uses ${ed(t.vault.chain_id)}.</small>`:""}
      ${m(this,Mr)&&Jt()?.available===!1?u`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${t.vault.address}. Never send USDC to that address: it would be lost.</p>`:""}
      ${m(this,Rr)?u`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${$(this,de,Fm).call(this)} ${$(this,de,Bm).call(this)} ${$(this,de,Ym).call(this)}
    </section>`}};Ds=new WeakMap,pi=new WeakMap,Rr=new WeakMap,Ar=new WeakMap,Nt=new WeakMap,Mr=new WeakMap,Lo=new WeakMap,Do=new WeakMap,Nr=new WeakMap,ys=new WeakMap,hi=new WeakMap,Sn=new WeakMap,Pr=new WeakMap,de=new WeakSet,ia=async function(){await Promise.all([$(this,de,Gc).call(this),$(this,de,Qc).call(this),$(this,de,Dm).call(this),$(this,de,Lm).call(this),(!m(this,Nt)||this.tab==="withdraw"&&Date.now()>=m(this,Do))&&$(this,de,Jc).call(this)]),clearTimeout(m(this,Pr)),this.isConnected&&O(this,Pr,setTimeout(()=>$(this,de,ia).call(this),sv))},Lm=async function(){let e=k.status?.vault;m(this,ys)||!e||!(e.relays||na())||(O(this,ys,await import("./relay-forms-4WW65GKS.js").catch(t=>{O(this,Nr,It(t))})),this.requestUpdate())},Gc=async function(){let[e,t]=[gt(),k.session?.address];if(!(!e||na()||!t||!k.status?.vault)){try{O(this,Ds,await rd(e,t)),O(this,pi,m(this,Ds)===void 0)}catch{O(this,Ds,void 0),O(this,pi,!1)}m(this,pi)||(m(this,Mr)??O(this,Mr,await cl(e,t).catch(()=>{}))),this.requestUpdate()}},Dm=async function(){!k.session?.account||Date.now()<m(this,Lo)||(O(this,Lo,Date.now()+nv),await ct().catch(()=>{}))},Jc=async function(){!k.session?.account||!k.status?.vault||(O(this,Do,Date.now()+iv),O(this,Nt,await Ae("/v1/withdrawal-terms").catch(()=>m(this,Nt))),this.requestUpdate())},Im=async function(e){if(O(this,Nt,await Ae("/v1/withdrawal-terms")),Number(m(this,Nt).fee)>Number(e.fee))throw new Error(`The fee has just risen to ${rn(m(this,Nt).fee)}. Nothing was withdrawn.`)},Vm=async function(e,t){if(!m(this,ys)||!k.status?.vault?.relays||m(this,Mr)||Yn(e))return!1;try{return await m(this,ys).pay(e,t),!0}catch(n){if(ev.includes(String(ol(n))))return!1;throw n}},Qc=async function(){if(!k.session?.account||!k.status?.vault)return;let e=`${k.session.account} ${k.balances?.cash}`;if(!m(this,hi).length&&!m(this,Rr)&&e===m(this,Ar))return;let t=await Ae("/v1/withdrawals").catch(()=>{});O(this,hi,t?.data??m(this,hi)),this.tab==="withdraw"&&t?.paid[0]&&t.paid[0].id!==m(this,Sn)[0]?.id&&(this.done=""),O(this,Sn,t?.paid??m(this,Sn)),O(this,Rr,!t),O(this,Ar,e),this.requestUpdate()},Wm=function(){return this.tab==="send"||this.tab==="deposit"&&na()?!m(this,ys)&&m(this,Nr)?u`<p role="alert">${m(this,Nr)}</p>`:m(this,ys)?this.tab==="send"?u`<wallet-transfer></wallet-transfer>`:u`<passkey-deposit></passkey-deposit>`:u`<div class="bars"><span></span><span></span></div>`:u`<form @submit=${m(this,ra)}>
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
      ${this.tab==="deposit"?$(this,de,Hm).call(this):$(this,de,Um).call(this)}
      <p class="note" role="status">${this.trouble||this.done}</p>
    </form>`},Hm=function(){let e=k.session.address,t=Rt(this.amount),n=t&&m(this,Ds)!==void 0&&t>m(this,Ds),r=gt()?n?"Your wallet holds less":t?`Deposit ${Q(t)}`:"Enter an amount":"Open the wallet first";return u` <small
        >Wallet ${Us(e)}${m(this,Ds)===void 0?"":` holds ${Oe(m(this,Ds))}`}</small
      >
      ${this.step?La([...Om.slice(0,-1),id()],this.step):""}
      <button
        class="main"
        ?disabled=${this.works||m(this,ys)?.isPaying()||!t||!!n||!gt()}
      >
        ${this.works?Om[this.step||1]:r}
      </button>`},Um=function(){let e=Number(k.balances?.cash??0),[t,n]=[Number(m(this,Nt)?.minimum??0),Number(m(this,Nt)?.fee??0)],r=Rt(this.amount)??0,l=r>=e&&!Number(k.balances?.locked),d=[[!r,"Enter an amount"],[r>e,"More than your cash"],[r<t&&!l,"Less than the minimum"],[r<=n,"Not more than the fee"],[na()&&r-n<Number(k.status.vault.claimed_from),"Too little to arrive by itself"],[!gt(),"Open the wallet first"]].find(([f])=>f)?.[1];return u` <small>
        You can withdraw up to ${Q(Math.floor(e*100)/100)}.
        ${t?`The minimum is ${rn(t)}, or all of your cash.`:""}
        ${e>0&&e<t?`For all of it, enter ${Hs(e)}. Your agents must have none.`:""}
        ${ov(Math.max(0,r-n))}
      </small>
      ${n?u`<p>The fee is ${rn(n)}.${d?"":u` You receive <b>${Q(r-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!m(this,Nt)||!!d}>
        ${this.works?"Confirm in your wallet":d??`Withdraw ${Q(r)}`}
      </button>`},ra=new WeakMap,Ym=function(){let[e,t]=[Rs(),Jt()?.required];if(!e&&!t)return"";let n=(e?.period_seconds??0)*1e3/fl,r=()=>{gl(0).catch(l=>this.trouble=It(l))};return u`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${Q(e.budget)} ${n===1?"a day":`in ${Oe(n*24)} hours`}, until ${on(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(t?`${Q(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${io}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&u`<button @click=${r}>${t?"End it and cancel its orders":"End it"}</button>`}
    </div>`},Fm=function(){let e=m(this,hi);return e.length?u`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(t=>{let n={requested:0,batched:0,queued:1,payable:2}[t.state],r=["In the next payout",t.payable_at?`Safety wait until ${Uu(t.payable_at)}`:"Safety wait","Paid to your wallet"];return u`<p><b>${Q(t.amount)}</b></p>
          ${La(r,n)}
          ${t.automatic?u`<small>It arrives by itself. You can close this page.</small>`:""}
          ${t.state==="payable"&&!t.automatic?u`<button class="main" ?disabled=${this.works||!gt()} @click=${()=>$(this,de,qm).call(this,t)}>Have ${Q(t.amount)} paid</button>`:""}`})}
    </div>`:""},Bm=function(){return m(this,Sn).length?u`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${m(this,Sn).slice(0,tv).map(({amount:e,transaction:t})=>u`<p>
              <b>${Q(e)}</b> <small title=${t}>Transaction ${Us(t)}</small>
            </p>`)}
    </div>`:""},qm=async function({id:e}){this.trouble=this.done="",this.works=!0,await sd(gt(),`/v1/withdrawals/${e}/claim`,{}).catch(t=>this.trouble=It(t)),this.works=!1,await $(this,de,ia).call(this)},x([I()],Ls.prototype,"tab",2),x([I()],Ls.prototype,"amount",2),x([I()],Ls.prototype,"step",2),x([I()],Ls.prototype,"works",2),x([I()],Ls.prototype,"trouble",2),x([I()],Ls.prototype,"done",2),Ls=x([ee("money-panel")],Ls);var Zc=864e5,lv={Day:Zc,Week:7*Zc,Month:30*Zc,All:1/0},av={Day:"Day",Week:"Week",Month:"Month",All:"All"},mi,fi,Cr,oa,zm,Io=class extends te{constructor(){super(...arguments);T(this,oa);this.range="All";T(this,mi,[]);T(this,fi,new Be(async()=>{let e=k.stream.now();return{now:e,...await Ae(`/v1/profit?from=${Math.max(0,e-lv[this.range])}`)}}));T(this,Cr,({kind:e})=>{if(e!=="fill"&&e!=="payout"||m(this,mi).length>1)return;let t=()=>{m(this,mi).shift(),m(this,fi).start()};m(this,mi).push(setTimeout(t,Gr),setTimeout(t,5*Gr))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,Cr)),m(this,fi).start(),m(this,Cr).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,Cr)),m(this,mi).splice(0).forEach(clearTimeout)}render(){return u`<section class="panel profit" aria-label="Realized profit">
      ${m(this,fi).show(e=>$(this,oa,zm).call(this,e),2)}
    </section>`}};mi=new WeakMap,fi=new WeakMap,Cr=new WeakMap,oa=new WeakSet,zm=function({data:e,now:t}){let n=Number(e[0]?.[1]??0),r=[],l=(f,y)=>r.push([Math.max(f,(r.at(-1)?.[0]??0)+1),y]);for(let[f,y]of e)r.length&&l(f-1,r.at(-1)[1]),l(f,Number(y)-n);let{text:a,tone:d}=mt(r.at(-1)?.[1]??0);return r.length&&l(t,r.at(-1)[1]),u`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${d}>${a}</dd>
          </div>
        </dl>
        ${ut("profit-range","Time shown",av,this.range,f=>{this.range=f,m(this,fi).start()})}
      </div>
      ${e.length>1?u`<price-chart .scale=${Vh} .lines=${[{name:"Profit",chosen:!0,points:r}]}></price-chart>`:u`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},x([I()],Io.prototype,"range",2),Io=x([ee("profit-chart")],Io);var jm=Hi(class extends cn{constructor(s){if(super(s),s.type!==Ys.PROPERTY&&s.type!==Ys.ATTRIBUTE&&s.type!==Ys.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!Sd(s))throw Error("`live` bindings can only contain a single expression")}render(s){return s}update(s,[i]){if(i===In||i===jt)return i;let e=s.element,t=s.name;if(s.type===Ys.PROPERTY){if(i===e[t])return In}else if(s.type===Ys.BOOLEAN_ATTRIBUTE){if(!!i===e.hasAttribute(t))return In}else if(s.type===Ys.ATTRIBUTE&&e.getAttribute(t)===i+"")return In;return Yi(s),i}});var Km="/v1/privacy",Vo,Tn,la,Gm,Or=class extends te{constructor(){super(...arguments);T(this,la);this.trouble="";T(this,Vo);T(this,Tn,new Be(()=>Ae(Km)))}willUpdate(){let e=k.session?.account;e!==m(this,Vo)&&(O(this,Vo,e),m(this,Tn).value=void 0,e&&m(this,Tn).start())}render(){let e=m(this,Tn).value;if(!e)return"";let t=this.asked??e.public_positions;return u`<label class="option"
        ><input
          type="checkbox"
          .checked=${jm(t)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>$(this,la,Gm).call(this,!t)}
        /><span
          ><b>Make my positions public</b><br /><small
            >Anybody who knows your wallet’s address can then see your shares, their cost and their profit. Bots written
            for Polymarket need this.</small
          ></span
        ></label
      >
      ${this.trouble&&u`<p class="down" role="alert">${this.trouble}</p>`}`}};Vo=new WeakMap,Tn=new WeakMap,la=new WeakSet,Gm=async function(e){this.trouble="",this.asked=e;try{m(this,Tn).value=await sn(Km,{public_positions:e})}catch(t){this.trouble=Gt(Ze(t)),await m(this,Tn).start()}this.asked=void 0},x([I()],Or.prototype,"trouble",2),x([I()],Or.prototype,"asked",2),Or=x([ee("public-positions")],Or);var cv=1e4,Jm=({subaccount:s})=>Number(s.cash)+Number(s.positions_value),Xc=()=>{ct().catch(()=>{})},Ho,_n,Lr,Dr,Ir,Uo,Gs,eu,Qm,Zm,Wo=class extends te{constructor(){super(...arguments);T(this,Gs);this.tab="positions";T(this,Ho);T(this,_n,[]);T(this,Lr,null);T(this,Dr,new Be(()=>$(this,Gs,eu).call(this,null)));T(this,Ir);T(this,Uo,({kind:e})=>{e==="transfer"&&Xc(),!(this.tab!=="history"||m(this,Ir))&&O(this,Ir,setTimeout(()=>{O(this,Ir,void 0),m(this,Dr).start()},Gr))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,Uo)),Jt()&&Xc(),O(this,Ho,setInterval(()=>document.hidden||!As()?.some(Jm)||Xc(),cv))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,Uo)),clearInterval(m(this,Ho))}render(){At("Portfolio");let{session:e,balances:t,positions:n,orders:r}=k;if(e&&!e.address)return u`<h1>Portfolio</h1>
        <p class="empty">
          ${_e?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${_e?"Join":"Connect wallet"}
          </button>
        </p>`;_e&&Fn().catch(()=>{});let l=[...n,...r,...m(this,_n)].flatMap(({market:R})=>R??[]);k.learn(l).catch(()=>{});let a=n.flatMap(uv),d=a.reduce((R,{held:U,now:P,paid:J})=>R+U*(P??J??0),0),f=a.reduce((R,{held:U,now:P,paid:J})=>R+(P!==null&&J!==null?U*(P-J):0),0),y=(As()??[]).reduce((R,U)=>R+Jm(U),0),g=a.some(({paid:R})=>R!==null),{text:v,tone:E}=mt(f,Fe),[A,S,W]=[t?.cash,t?.locked,t?.withdrawing].map(Number),F=(R,U,P="")=>u`<div>
        <dt>${R}</dt>
        <dd class=${P}>${t||!e?.account?U:"\u2013"}</dd>
      </div>`;return u`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?u`<small>Wallet ${Us(e.address)} · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>k.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${F("All together",Fe((A||0)+(S||0)+(W||0)+d+y),"live")}
            ${F("Cash to trade with",Fe(A||0))} ${F("Set aside in orders",Fe(S||0))}
            ${y?F("With your agents",Fe(y)):""}
            ${g?F("Profit on your shares",v,`${E} live`):""}
          </dl>
          ${e?.account&&k.status?.history?u`<profit-chart></profit-chart>`:""}
          ${Bi("portfolio","Portfolio",{positions:`Positions ${a.length||""}`,orders:`Open orders ${r.length||""}`,history:"History"},this.tab,R=>$(this,Gs,Qm).call(this,R))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>dv(a),orders:()=>u`<open-orders></open-orders>`,history:()=>k.status?.history?m(this,Dr).show(()=>$(this,Gs,Zm).call(this)):u`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
          ${this.tab==="positions"&&!_e?u`<public-positions></public-positions>`:""}
        </section>
      </div>
      ${_e?u`<play-panel></play-panel>`:u`<money-panel></money-panel>`}
      ${e?.account?Fi(e.account,u`<rewards-panel></rewards-panel>`):""}
    </div>`}};Ho=new WeakMap,_n=new WeakMap,Lr=new WeakMap,Dr=new WeakMap,Ir=new WeakMap,Uo=new WeakMap,Gs=new WeakSet,eu=async function(e){let{data:t,next_cursor:n}=await Ae(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return O(this,_n,e?[...m(this,_n),...t]:t),O(this,Lr,n),this.requestUpdate(),!0},Qm=function(e){this.tab=e,e==="history"&&m(this,Dr).start()},Zm=function(){return m(this,_n).length?u`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${m(this,_n).map(e=>u`<tr>
                <td>${hv(e)}<small>${cs(e.time)}</small></td>
                <td>${mt(e.amount,Fe).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${m(this,Lr)?u`<p class="empty"><button @click=${()=>$(this,Gs,eu).call(this,m(this,Lr))}>Show more</button></p>`:""}`:u`<p class="empty">
        Nothing yet. Every trade, payout${_e?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},x([I()],Wo.prototype,"tab",2),Wo=x([ee("portfolio-page")],Wo);function uv(s){let i=k.markets.get(s.market),e=i&&k.fresh(i),t=Number(s.yes)&&Number(s.no);return["yes","no"].filter(n=>Number(s[n])).map(n=>{let r=(e&&zu(e,n))??(t?"0.5":null);return{market:s.market,outcome:n,held:Number(s[n]),paid:t||!s.average_price?null:Number(s.average_price),now:r?Number(r):null}})}function dv(s){return s.length?u`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${s.map(({market:i,outcome:e,held:t,paid:n,now:r})=>{let l=n!==null&&r!==null?mt(t*(r-n),Fe):void 0,a=k.markets.get(i),d=a&&k.fresh(a),f=d&&We(d),y=d&&!f&&qu(d,e),g=[f&&us(d),n!==null&&`bought at ${Li(n)}`,r!==null&&y&&`now ${Li(r)}`,r!==null&&!y&&d?.last_price&&!d.result&&`last traded at ${Li(r)}`,d&&!f&&!y&&"nobody buys at the moment"];return u`<tr>
          <td>
            ${br(a,e,t)} ${bn(a)}<small>${g.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${Fe(t)}</td>
          <td>
            <b class="live">${r===null?"\u2013":Fe(t*r)}</b
            >${l&&u`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${f?"":u`<a class="button" href=${`/events/${a?.event??""}?market=${i}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:u`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var pv={get deposit(){return _e?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function hv({kind:s,side:i,outcome:e,shares:t,price:n,market:r,amount:l}){let a=r?k.markets.get(r):void 0;return s==="withdrawal"?Number(l)>0?"Withdrawal came back":k.session?.address?`Withdrawal to ${Us(k.session.address)}`:"Withdrawal":s==="redeem"?u`${mv(a,n,t,l)} ${bn(a)}`:s==="fill"&&e&&t&&n?u`${i==="buy"?"Bought":"Sold"} ${br(a,e,t)} at ${as(n)}
    ${bn(a)}`:u`${pv[s]??(Number(l)<0?"Paid":"Received")} ${bn(a)}`}function mv(s,i,e,t){let n=il(i);return!n||!e?i?`Paid out at ${as(i)} for ${ge(s,"yes")}`:"Paid out":Number(t)?u`Paid out ${br(s,n,t)}`:u`Lost ${br(s,n==="yes"?"no":"yes",e)}`}var fv=7,ca=document.documentElement;localStorage.theme&&(ca.dataset.theme=localStorage.theme);function gv(){ca.dataset.theme=localStorage.theme=ld()?"light":"dark",Un()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",ln);var xn,Xm,ef,tf,aa=class extends te{constructor(){super(...arguments);T(this,xn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",Id),this.addEventListener("connect",()=>{_e?Fn().then(({openDialog:e})=>e()):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",Un),k.start().catch(()=>setTimeout(()=>location.reload(),3e3))}render(){let[e="events"]=Fa();_o();let t=k.session?.scopes.includes("operator"),n=(r,l,a)=>u`<a href=${l} aria-current=${a?"page":jt}>${r}</a>`;return u` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${Es.name}, all events">${ad()}<span>${Es.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${k.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${t?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${t?"":u`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
        </nav>
        ${$(this,xn,Xm).call(this)} ${$(this,xn,ef).call(this)}
        <button class="theme" aria-label="Change theme" @click=${gv}></button>
      </header>
      <main id="main" tabindex="-1">${wd()}<access-notice></access-notice>${$(this,xn,tf).call(this,e)}</main>
      ${cd()}
      <connect-dialog></connect-dialog>
      <payout-notices></payout-notices>`}};xn=new WeakSet,Xm=function(){let{state:e,heard:t}=k.stream;e==="live"?delete ca.dataset.connection:ca.dataset.connection=e;let r={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Date.now()-t)/1e3)} s old`}[e];return u`<span class="connection" role="status">${r}</span>`},ef=function(){let{session:e,balances:t}=k;if(!e)return"";if(e.scopes.includes("operator"))return u`<button class="plain link" @click=${()=>k.leave()}>Log out</button>`;if(_e&&!e.account)return u`<button class="main" @click=${()=>this.dispatchEvent(new Event("connect"))}>Join</button>`;if(!e.address)return u`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`;let n=_e&&_e.length<=fv?_e:"Cash";return u`<a class="cash" href="/portfolio"
      >${t?u`${n} <b>${Fe(t.cash)}</b>`:Us(e.address)}</a
    >`},tf=function(e){let[,t]=Fa();return e==="events"&&t?u`<event-page .slug=${t}></event-page>`:e==="series"&&t?u`<event-page follows .slug=${t}></event-page>`:e==="leaderboard"?u`<leaderboard-page></leaderboard-page>`:e==="portfolio"?u`<portfolio-page></portfolio-page>`:e==="agents"?u`<agents-page></agents-page>`:e==="operator"?u`<operator-page></operator-page>`:e==="events"?u`<event-list></event-list>`:(At("Not found"),u`<h1>There is no such page</h1>
      <p><button @click=${()=>qn("/")}>All events</button></p>`)},aa=x([ee("quorumbook-page")],aa);export{aa as Page};

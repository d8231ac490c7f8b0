import{A as td,a as ne,b as Ne,c as Y,d as Io,e as ht,f as Vo,g as Ou,h as Lu,i as Br,j as ga,k as zu,l as ju,m as ba,n as zr,o as Ku,p as Gu,q as Ju,r as $s,s as ks,t as Qu,u as Zu,v as Xu,w as ed,x as Ai,z as Cn}from"./chunk-QH7KUH3K.js";import{$ as be,A as Pe,Aa as Du,B as Co,Ba as Iu,C as J,Ca as Vu,D as Lt,Da as Wu,E as Ds,Ea as Mi,F as ku,Fa as Hu,G as Si,Ga as Uu,H as pt,I as _u,Ia as Wo,J as We,Ja as Yu,K as ha,Ka as Fu,L as Is,La as $t,M as fa,Ma as Ho,N as Ti,Na as Uo,O as xi,Oa as ma,P as Mn,Pa as Bu,Q as Et,Qa as qu,Ra as qr,S as Oo,Sa as zt,T as is,U as Xs,V as qt,W as Su,X as Ei,Y as Tu,Z as Ri,_ as Vs,a as x,aa as Lo,b as m,ba as An,c as E,ca as xu,d as D,da as Eu,e as $,ea as Vr,f as hu,fa as Wr,ga as Hr,ha as Ur,i as p,j as Dr,ja as Ru,k as fu,ka as Mu,l as ys,la as Nn,m as mu,ma as ws,n as gu,na as Ie,o as bu,oa as Au,p as vu,pa as Yr,q as yu,qa as os,r as Be,ra as Nu,s as wt,sa as Fr,t as wu,ta as Pn,u as Ye,ua as en,v as Ir,va as Pu,w as Zs,wa as ie,x as dt,xa as Do,y as Rn,ya as Cu,z as $u,za as k}from"./chunk-JUENU7QI.js";var sd={ATTRIBUTE:1,CHILD:2,PROPERTY:3,BOOLEAN_ATTRIBUTE:4,EVENT:5,ELEMENT:6},jr=s=>(...i)=>({_$litDirective$:s,values:i}),Ni=class{constructor(i){}get _$AU(){return this._$AM._$AU}_$AT(i,e,t){this._$Ct=i,this._$AM=e,this._$Ci=t}_$AS(i,e){return this.update(i,e)}update(i,e){return this.render(...e)}};var{I:om}=mu,nd=s=>s;var id=()=>document.createComment(""),Pi=(s,i,e)=>{let t=s._$AA.parentNode,n=i===void 0?s._$AB:i._$AA;if(e===void 0){let o=t.insertBefore(id(),n),l=t.insertBefore(id(),n);e=new om(o,l,s,s.options)}else{let o=e._$AB.nextSibling,l=e._$AM,a=l!==s;if(a){let u;e._$AQ?.(s),e._$AM=s,e._$AP!==void 0&&(u=s._$AU)!==l._$AU&&e._$AP(u)}if(o!==n||a){let u=e._$AA;for(;u!==o;){let f=nd(u).nextSibling;nd(t).insertBefore(u,n),u=f}}}return e},tn=(s,i,e=s)=>(s._$AI(i,e),s),rm={},Kr=(s,i=rm)=>s._$AH=i,od=s=>s._$AH,Gr=s=>{s._$AR(),s._$AA.remove()};var Jr=jr(class extends Ni{constructor(){super(...arguments),this.key=ys}render(s,i){return this.key=s,i}update(s,[i,e]){return i!==this.key&&(Kr(s),this.key=i),e}});var rd=(s,i,e)=>{let t=new Map;for(let n=i;n<=e;n++)t.set(s[n],n);return t},Qr=jr(class extends Ni{constructor(s){if(super(s),s.type!==sd.CHILD)throw Error("repeat() can only be used in text expressions")}dt(s,i,e){let t;e===void 0?e=i:i!==void 0&&(t=i);let n=[],o=[],l=0;for(let a of s)n[l]=t?t(a,l):l,o[l]=e(a,l),l++;return{values:o,keys:n}}render(s,i,e){return this.dt(s,i,e).values}update(s,[i,e,t]){let n=od(s),{values:o,keys:l}=this.dt(i,e,t);if(!Array.isArray(n))return this.ut=l,o;let a=this.ut??=[],u=[],f,v,g=0,w=n.length-1,M=0,S=o.length-1;for(;g<=w&&M<=S;)if(n[g]===null)g++;else if(n[w]===null)w--;else if(a[g]===l[M])u[M]=tn(n[g],o[M]),g++,M++;else if(a[w]===l[S])u[S]=tn(n[w],o[S]),w--,S--;else if(a[g]===l[S])u[S]=tn(n[g],o[S]),Pi(s,u[S+1],n[g]),g++,S--;else if(a[w]===l[M])u[M]=tn(n[w],o[M]),Pi(s,n[g],n[w]),w--,M++;else if(f===void 0&&(f=rd(l,M,S),v=rd(a,g,w)),f.has(a[g]))if(f.has(a[w])){let T=v.get(l[M]),V=T!==void 0?n[T]:null;if(V===null){let F=Pi(s,n[g]);tn(F,o[M]),u[M]=F}else u[M]=tn(V,o[M]),Pi(s,n[g],V),n[T]=null;M++}else Gr(n[w]),w--;else Gr(n[g]),g++;for(;M<=S;){let T=Pi(s,u[S+1]);tn(T,o[M]),u[M++]=T}for(;g<=w;){let T=n[g++];T!==null&&Gr(T)}return this.ut=l,Kr(s,u),fu}});var Zr=()=>new Promise(s=>setTimeout(s,1e3));async function lm(s,i){for(;;){let e=await s.request({method:"eth_getTransactionReceipt",params:[i]}).catch(()=>null);if(e)return Number(e.status)===1;await Zr()}}async function va(s,i,e,t){let n=await Ye(i,e);await ya(s,n.chain_id,n.transactions,t)}async function ya(s,i,e,t){let[n,o]=[k.session.address,Iu(i)];for(let[l,{to:a,data:u}]of e.entries()){await Mi(s,n,i);let f=await s.request({method:"eth_sendTransaction",params:[{from:n,to:a,data:u,chainId:o}]});if(l===e.length-1&&t?.(),!await lm(s,f))throw new Error("The network refused the transaction. Your money is still in your wallet.")}}async function Xr(s,i,e){e(1);let t=k.session?.account?k.next("deposited"):void 0;if(await Br(()=>va(s,"/v1/deposits/prepare",{amount:i},()=>e(2))),e(3),t)await t;else for(;!(await k.loadSession()).account;)await Zr()}var am="0x70a08231";async function ld(s,i){let{chain_id:e,usdc:t}=k.status.vault;if(!await Wu(s,e))return;if(!t)throw new Error("The address of USDC is not known.");let n=am+i.slice(2).toLowerCase().padStart(64,"0"),o=await s.request({method:"eth_call",params:[{to:t,data:n},"latest"]});return Number(BigInt(o))/1e6}var cd="quorumbook",ud=()=>{globalThis.indexedDB?.deleteDatabase(cd)},ad=(s,i)=>new Promise((e,t)=>{let n=indexedDB.open(cd,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>t(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let o=i(n.result.transaction("keys",s).objectStore("keys"));o.onsuccess=()=>e(o.result),o.onerror=()=>t(o.error)}});async function cm(s,i){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await ad("readonly",l=>l.get(i));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await ad("readwrite",a=>a.put(l,i))}let t=ma(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Be("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===t&&(l.expires_at??1/0)>Date.now())){await Mi(s,i,k.status.vault.chain_id);let l=await Ye("/v1/withdrawal-keys/prepare",{public_key:t}),a=JSON.stringify(l.typed_data),u=await s.request({method:"eth_signTypedData_v4",params:[i,a]});await Ye("/v1/withdrawal-keys",{registration:l.registration,signature:u})}return{key:e.privateKey,publicKey:t}}async function dd(s,i,e){let{key:t,publicKey:n}=await cm(s,i),{id:o,challenge:l}=await Ye("/v1/withdrawals/prepare",{amount:e,public_key:n}),a=Bu(l),u=ma(new Uint8Array(await crypto.subtle.sign("Ed25519",t,a)));await Ye("/v1/withdrawals",{id:o,signature:u})}var Yo={budget:500,days:90},wa=864e5,um=3e4,dm=36e5,el,pm=0,jt=()=>el?.account===k.session?.account?el?.value:void 0,_s=()=>jt()?.data.find(s=>s.slot===0&&s.state==="active"&&s.expires_at>Date.now());async function rt(){let s=k.session.account,i=++pm,e=await Be("/v1/approvals");return i>(el?.request??0)&&(el={account:s,value:e,request:i}),e.available&&ud(),Pn(),e}async function Fo(s,i,e){let t=k.session.address,n=await Ye("/v1/approvals/prepare",i),{approval:o,chain_id:l,transaction:a}=n;l&&await Mi(s,t,l);let u;l&&a&&await qr(s,t)?await ya(s,l,[a],e):u=await s.request({method:"eth_signTypedData_v4",params:[t,JSON.stringify(n.typed_data)]});let f=Date.now()+(u?um:dm);for(;;)try{let v=await Ye("/v1/approvals",{approval:o,signature:u});return await rt(),v}catch(v){if(!(v instanceof bu)||v.status==="rejected"||Date.now()>f)throw v;await Zr()}}var $a=(s,i)=>({budget:s.toFixed(2),expires_at:Date.now()+Math.round(i*wa)});async function tl(s){await Zs(`/v1/approvals/${s}`),await rt()}var hm=36e5,ka="agent-name",rs=s=>s.state!=="ended",Ss=()=>jt()?.data?.filter(s=>s.subaccount).sort((s,i)=>Number(rs(i))-Number(rs(s))||i.expires_at-s.expires_at),On=s=>s.keys[0]?.label||rs(s)&&localStorage.getItem(ka)||`Agent ${s.slot}`;async function sl(s,i){let{slot:e}=s,t=await Ye("/v1/api-keys",{label:i,scopes:["read","trade"],slot:e});localStorage.removeItem(ka);for(let{id:n}of s.keys)await Zs(`/v1/api-keys/${n}`);return await rt().catch(()=>{}),{name:i,slot:e,key:`${t.key.id}:${t.secret}`}}async function pd(s,{name:i,amount:e,hours:t,budget:n},o,l){let a=o&&await sl(o,i);o||localStorage.setItem(ka,i);let u=()=>({slot:o?.slot??"new",deposit:Mn(e),budget:Mn(n),expires_at:Date.now()+Math.round(t*hm)}),f=await Br(()=>Fo(s,u(),l));return a&&f.account===o.account?a:sl(f,i)}var fm=5,hd=24*366,mm=64,sn,_a,Sa,nl,ls=class extends ie{constructor(){super(...arguments);E(this,sn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";E(this,nl,async e=>{e.preventDefault();let t=$(this,sn,Sa).call(this);if(!(typeof t=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=Ss()?.find(a=>a.slot===this.ended?.slot),o=()=>{this.waits="The network confirms, as for a deposit"},l=await pd($t(),t,n,o);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await rt().catch(()=>{});let l=Ss()?.some(a=>rs(a)&&On(a)===t.name)?` ${t.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=zt(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?On(this.ended):"")}render(){let e=$(this,sn,Sa).call(this),t=(n,o,l)=>p`<div>
        <label for="agent-${n}"><b>${o}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${mm}
          autocomplete="off"
          .value=${n==="budget"?m(this,sn,_a):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:a})=>this[n]=a.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return p`<form class="panel money" aria-labelledby="agent-form" @submit=${m(this,nl)}>
      <h2 id="agent-form">${this.ended?`Start ${On(this.ended)} again`:"New agent"}</h2>
      ${t("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${t("amount",`Amount in ${Co()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${t("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${t("budget",`Budget in ${Co()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${J(e.amount)}`)}
        </button>
        ${this.ended?p`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};sn=new WeakSet,_a=function(){let e=Et(this.amount);return this.budget??(e?Rn(fm*e):"")},Sa=function(){let[e,t,n,o]=[this.name.trim(),Et(this.amount),Et(this.hours),Et(m(this,sn,_a))];return $t()?e?/^\d+$/.test(e)?"Use a letter in the name":Ss()?.some(l=>rs(l)&&On(l)===e)?"An agent has this name":t?t>Number(k.balances?.cash??1/0)?"Not enough cash":!n||n>hd?`Enter up to ${hd} hours`:o?{name:e,amount:t,hours:n,budget:o}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},nl=new WeakMap,x([Ne({attribute:!1})],ls.prototype,"ended",2),x([Y()],ls.prototype,"name",2),x([Y()],ls.prototype,"amount",2),x([Y()],ls.prototype,"hours",2),x([Y()],ls.prototype,"budget",2),x([Y()],ls.prototype,"waits",2),x([Y()],ls.prototype,"trouble",2),ls=x([ne("agent-form")],ls);function Ci(s,i,e,t,n){let o=Object.keys(e);return p`<div class="choice" role="tablist" aria-label=${i} @keydown=${a=>{let u={ArrowRight:1,ArrowLeft:o.length-1}[a.key];if(!u)return;let f=(o.indexOf(t)+u)%o.length;n(o[f]),a.currentTarget.children[f].focus()}}>
    ${o.map(a=>p`<button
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
  </div>`}function lt(s,i,e,t,n){return p`<fieldset class="choice">
    <legend class="hidden">${i}</legend>
    ${Object.entries(e).map(([o,l])=>p`<label
          ><input
            type="radio"
            name=${s}
            value=${o}
            .checked=${o===t}
            @change=${()=>n(o)}
          />${l}</label
        >`)}
  </fieldset>`}var fd=["-P","-m","quorumbook.client.agent"],gm={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},bm={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},md=s=>/^[\w@%+=:,./-]+$/.test(s)?s:`'${s.replaceAll("'",`'"'"'`)}'`,Oi,gd,bd,Ts=class extends ie{constructor(){super(...arguments);E(this,Oi);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=$(this,Oi,gd).call(this),t=(o,l,a)=>p`<label class="option"
        ><input type="checkbox" .checked=${this[o]} @change=${()=>this[o]=!this[o]} /><span
          ><b>${l}</b><br /><small>${a}</small></span
        ></label
      >`,n=k.status?.test_wallet||k.status?.play?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return p`<section class="panel agent-setup" aria-labelledby="agent-setup">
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
      ${t("realMoney","Allow orders with real money",n)}
      ${t("confirms","Ask me before each order","If the client cannot ask, such as OpenClaw, every order fails.")}
      <div class="scroll">${Ci("client","Client",gm,this.client,o=>this.client=o)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${bm[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>$(this,Oi,bd).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Oi=new WeakSet,gd=function(){let e=this.python.trim()||"python3",t=[...fd,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},o={quorumbook:{command:e,args:t,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:o},null,2):this.client==="shell"?Object.entries(n).map(([l,a])=>`export ${l}=${md(a)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:o}}),"END",`openclaw skills install "$(${md(e)} ${fd.join(" ")} --skill)" --force`].join(`
`)},bd=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},x([Ne({attribute:!1})],Ts.prototype,"made",2),x([Y()],Ts.prototype,"client",2),x([Y()],Ts.prototype,"python",2),x([Y()],Ts.prototype,"realMoney",2),x([Y()],Ts.prototype,"confirms",2),x([Y()],Ts.prototype,"copied",2),Ts=x([ne("agent-setup")],Ts);var Ta=()=>location.pathname.split("/").filter(Boolean).map(decodeURIComponent),qe=s=>new URLSearchParams(location.search).get(s)??"";function vd(s,i,e={}){let t=new URLSearchParams(Object.entries(e).map(([n,o])=>[n,String(o)])).toString();return`/${s}/${encodeURIComponent(i)}${t&&`?${t}`}`}var il=(s,i)=>vd("events",s,i),ol=(s,i)=>vd("series",s,i);function Ln(s,i=!1){history[i?"replaceState":"pushState"](null,"",s),dispatchEvent(new Event("routed")),Pn()}var Rt=(s="")=>{document.title=s?`${s} \xB7 ${ks.name}`:ks.name},vm=/^\/(docs|v1)\b/;function yd(s){let i=s.target.closest("a"),e=s.button||s.metaKey||s.ctrlKey||s.shiftKey||s.altKey||s.defaultPrevented;!i||e||i.target||i.origin!==location.origin||vm.test(i.pathname)||i.hash&&i.pathname===location.pathname||(s.preventDefault(),Ln(i.pathname+i.search),scrollTo(0,0),document.querySelector("main")?.focus())}var ym=3e3,wm={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Dn,Li,Di,at,xa,wd,$d,kd,_d,Sd,Ea,Ws=class extends ie{constructor(){super(...arguments);E(this,at);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";E(this,Dn,new Map);E(this,Li);E(this,Di)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,Di))}willUpdate(){Rt("Agents"),k.session?.account!==m(this,Li)&&(D(this,Li,k.session?.account),this.made=this.ended=void 0,m(this,Dn).clear(),$(this,at,xa).call(this))}render(){return p`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${$(this,at,wd).call(this)}`}};Dn=new WeakMap,Li=new WeakMap,Di=new WeakMap,at=new WeakSet,xa=async function(){if(m(this,Li)){try{await rt();for(let e of Ss()??[])!rs(e)&&m(this,Dn).has(e.slot)||m(this,Dn).set(e.slot,(await Be(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${$s(dt(e))}`}this.requestUpdate(),clearTimeout(m(this,Di)),this.isConnected&&D(this,Di,setTimeout(()=>$(this,at,xa).call(this),ym))}},wd=function(){let[{session:e},t,{made:n}]=[k,Ss(),this],o=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?p`<p class="empty">
        <button class="main" @click=${o}>${Pe?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?p`<p class="empty">
        <a href="/portfolio">${Pe?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:t?jt().available?p`<div class="split agents">
      <div>
        ${n&&Jr(n,p`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${t.length?"":p`<p class="panel empty">You have no agents yet.</p>`}
        ${Qr(t,l=>l.slot,l=>$(this,at,$d).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:p`<p class="empty">This exchange does not offer agents yet.</p>`:Io(4)},$d=function(e){let{slot:t,subaccount:n}=e,[o,l,a]=[On(e),pt(n.result),rs(e)],u=(f,v,g="")=>p`<div>
        <dt>${f}</dt>
        <dd class=${g}>${v}</dd>
      </div>`;return p`<article class="panel agent" aria-labelledby="agent-${t}">
      <div class="bar">
        <div>
          <h2 id="agent-${t}">${o}</h2>
          <small>${a?`Runs until ${qt(e.expires_at)}`:"Ended"} · got ${J(n.deposited)}</small>
        </div>
        <div class="actions">${$(this,at,kd).call(this,e,o)}</div>
      </div>
      <dl class="totals">
        ${u("Result",l.text,l.tone)}
        ${a?u("Cash",J(n.cash)):u("Returned to you",J(n.returned))}
        ${u("In shares",J(n.positions_value))}
        ${a?u("Budget left",J(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?p`<p>Nobody else bids for ${We(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${$(this,at,_d).call(this,e)} ${$(this,at,Sd).call(this,m(this,Dn).get(t))}
      ${this.trouble.slot===t?p`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},kd=function(e,t){let{slot:n}=e,o=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${t} has now will stop working.`)||(this.made=await sl(e,t))},a=async()=>{await tl(n),this.made?.slot===n&&(this.made=void 0)};return rs(e)?p`<button ?disabled=${this.busy===n} @click=${()=>$(this,at,Ea).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>$(this,at,Ea).call(this,n,a)}>Stop</button>`:p`<button @click=${o}>Start again</button>`},_d=function(e){return e.state==="other_broker"?p`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:rs(e)?e.keys.length?"":p`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?p`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},Sd=function(e){return e?e.length?p`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:t,action:n,code:o,message:l})=>p`<li>
              <small>${is(t)}</small><br />Tried to ${n}. <b>${wm[o]??$s(l)}</b>
            </li>`)}
      </ul>
    </details>`:p`<small>No refused attempts.</small>`:""},Ea=async function(e,t){this.busy=e,this.trouble={slot:0,text:""},await t().catch(n=>this.trouble={slot:e,text:`${$s(dt(n))} Try again.`}),this.busy=0},x([Y()],Ws.prototype,"made",2),x([Y()],Ws.prototype,"ended",2),x([Y()],Ws.prototype,"busy",2),x([Y()],Ws.prototype,"trouble",2),x([Y()],Ws.prototype,"outdated",2),Ws=x([ne("agents-page")],Ws);var Td=3650,Bo,qo,rl,ll,Hs=class extends ie{constructor(){super(...arguments);this.budget=Rn(_s()?.budget??Yo.budget);this.days=String(Yo.days);this.waits="";this.trouble="";this.closed=()=>{};E(this,Bo,!1);E(this,qo,()=>this.querySelector("dialog").close());E(this,rl,()=>{this.remove(),this.closed(m(this,Bo))});E(this,ll,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let t=$a(Et(this.budget),Et(this.days));await Fo($t(),t,()=>this.waits="The network confirms, as for a deposit"),D(this,Bo,!0),m(this,qo).call(this)}catch(t){this.trouble=zt(t)}this.waits=""})}firstUpdated(){this.querySelector("dialog").showModal()}render(){let[e,t]=[Et(this.budget),Et(this.days)],n=$t()?e?!t||t>Td?`Enter up to ${Td} days`:"":"Enter an amount":"Open the wallet first",o=(l,a)=>p`<label for="approval-${l}"><b>${a}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:u})=>this[l]=u.value}
        />`;return p`<dialog class="panel" aria-labelledby="approval" @close=${m(this,rl)}>
      <form class="money" @submit=${m(this,ll)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${m(this,qo)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${o("budget",`Limit in ${Co()} a day`)} ${o("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};Bo=new WeakMap,qo=new WeakMap,rl=new WeakMap,ll=new WeakMap,x([Y()],Hs.prototype,"budget",2),x([Y()],Hs.prototype,"days",2),x([Y()],Hs.prototype,"waits",2),x([Y()],Hs.prototype,"trouble",2),Hs=x([ne("approval-dialog")],Hs);var zo=()=>new Promise(s=>{let i=new Hs;i.closed=s,document.body.append(i)});async function Ii(){let s=$t();return!s||jt()?.required&&!Uo(s)?zo():(await Fo(s,$a(Yo.budget,Yo.days)),!0)}var $m="1000";async function Ra(s){await qu(s),Uo(s)&&(k.session?.account||await Xr(s,$m,()=>{}),(await rt()).required&&!_s()&&await Ii())}function km(){let s=encodeURIComponent(location.href),i={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${s}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${s}`};return p`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(i).map(([e,t])=>p`<a class="button" href=${t} rel="noreferrer">Open in ${e}</a>`)}`}function _m(){let s=new URL(location.href);return s.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?p`<p>Passkeys do not work at this address. <a href=${s.href}>Open the page on localhost</a> for them.</p>`:p`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var jo,xs,xd,al,Vi,cl,Ed,In=class extends ie{constructor(){super(...arguments);E(this,xs);this.waits="";this.isUnsupported=!1;this.trouble="";E(this,jo);E(this,Vi,()=>this.querySelector("dialog")?.close());E(this,cl,e=>{e.target===e.currentTarget&&m(this,Vi).call(this)})}updated(){let e=k.session?.account;e&&e!==m(this,jo)&&rt().catch(()=>{}),D(this,jo,e)}open(){this.trouble="",Wo()&&import("./passkey-ZOEQL3RZ.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=Fu();return p`<dialog class="panel connect" aria-labelledby="connect" @click=${m(this,cl)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${m(this,Vi)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${Wo()?$(this,xs,xd).call(this):k.status?.passkeys?_m():""}
      ${e.map(t=>$(this,xs,al).call(this,t.name,Uo(t)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>t,!Wo()))}
      ${k.status?.test_wallet?p`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||Wo())?km():""}
    </dialog>`}};jo=new WeakMap,xs=new WeakSet,xd=function(){let[e,t]=["Waiting for the passkey\u2026",Yu()],n=$(this,xs,al).call(this,"Sign up with a passkey",e,Uu,!t),o=$(this,xs,al).call(this,"Log in with your passkey",e,()=>Hu,t);return p`${t?[o,n]:[n,o]}
      <small>
        ${t?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},al=function(e,t,n,o){return p`<button
      class=${o?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>$(this,xs,Ed).call(this,e,n)}
    >
      ${this.waits===e?t:e}
    </button>`},Vi=new WeakMap,cl=new WeakMap,Ed=async function(e,t){this.waits=e,this.trouble="";try{await Ra(await t()),m(this,Vi).call(this)}catch(n){this.trouble=zt(n),this.isUnsupported||=Vu(n)==="passkey_unsupported"}this.waits=""},x([Y()],In.prototype,"waits",2),x([Y()],In.prototype,"isUnsupported",2),x([Y()],In.prototype,"trouble",2),In=x([ne("connect-dialog")],In);var Sm=1e4,Rd=new Map,Ma,Md;function Ad(s){return Ma??=k.stream.subscribe("live_prices",void 0,({data:i})=>{for(let e of i)Rd.set(e.series,e);en()}),clearTimeout(Md),Md=setTimeout(()=>{Ma?.(),Ma=void 0},Sm),Rd.get(s)}var Ko=1e3,Tm=6e4,xm=15e3,Aa=new Map;async function Na(s,i=1){let e=Aa.get(s)??{askedAt:0,waits:!1};Aa.set(s,Object.assign(e,{askedAt:k.stream.now(),waits:!0}));try{return e.series=await wt(`/v1/series/${encodeURIComponent(s)}`,i)}finally{e.waits=!1,en()}}function Go(s){let{series:i,askedAt:e=0,waits:t=!1}=Aa.get(s)??{},n=k.stream.now(),o=i?Math.min(Tm,Math.max(Ko,(n-Em(i,n))/10)):3*Ko;return!t&&n-e>=o&&Na(s).catch(()=>{}),Pu(Ko-n%Ko),i}function Em({current:s,past:i},e){let{starts_at:t,ends_at:n}=s.series;return e>=n?n:s.markets.every(o=>Ie(k.fresh(o)))?e-10*Ko:e>=t&&s.markets.some(o=>o.price_to_beat===null)?t:i.find(({results:o})=>o.includes(null))?.ends_at??0}function Wi({series:s},i){let[e,{starts_at:t,ends_at:n}]=[k.stream.now(),s],[o,l]=e<t?["Starts in",t-e]:["Ends in",n-e],a=l>0&&!Ie(i);return p`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${i.price_to_beat?Ri(i.price_to_beat):e<t?"At the start":"\u2013"}</dd>
    </div>
    ${a?Rm(Ad(s.name),i.price_to_beat,t):""}
    <div>
      <dt>${a?o:"Ended"}</dt>
      <dd><span role="timer">${a?Tu(l):Ei(n)}</span></dd>
    </div>
  </dl>`}function Rm(s,i,e){if(!s)return"";let t=k.stream.now()-s.time,n=Math.max(...[s.value,i??""].map(u=>u.split(".")[1]?.length??0)),o=i&&s.time>=e?Number(s.value)-Number(i):void 0,[l,a]=o?o>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return p`<div>
    <dt>${t<xm?"Price now":`At ${Ei(s.time)}`}</dt>
    <dd class="live ${a}">
      ${Ri(s.value)}
      <small
        >${o===void 0?"\xA0":`${l} ${Ri(Math.abs(o).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function Nd({results:s},i){if(!s.length||s.includes(null))return["\u2026","Answer to come",""];let e=s.filter(t=>Number(t)===1).length;return s.length>1?[String(e),`${e} of ${s.length} YES`,e?"yes":"no"]:e?["\u25B2",be(i,"yes"),"yes"]:Number(s[0])?["=","Both paid",""]:["\u25BC",be(i,"no"),"no"]}var Pd=(s,i,e)=>{let t=s.slice(0,i).reverse().map(o=>Nd(o,e)),n=`Last results: ${t.map(([,o])=>o).join(", ")||"none yet"}`;return p`<span class="signs" role="img" aria-label=${n}
    >${t.map(([o,,l])=>p`<i class=${l}>${o}</i>`)}</span
  >`},Cd=(s,i)=>s.length?p`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${s.map(e=>{let[t,n,o]=Nd(e,i);return p`<li>
              <a class=${o} href=${il(e.slug)}
                ><small>${Ei(e.ends_at)}</small>
                <b
                  >${o&&e.results.length===1?p`<span aria-hidden="true">${t}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Mm=200,ul=6e4,Am=.1,[Od,Pa]=[100,40],Jo=new Map,Ca=[],dl=ul;function Nm(s){let i=Jo.get(s.id)??{prices:[],askedAt:-1/0},e=s.series?s.series.ends_at-s.series.starts_at:1/0,t=Math.min(ul,e/20);k.status?.history&&performance.now()-i.askedAt>t&&(i.askedAt>-1/0&&(dl=Math.min(dl,t)),Jo.set(s.id,Object.assign(i,{askedAt:performance.now()})),Ca.push(s.id)===1&&setTimeout(Ld));let n=Ie(s)?s.result:ws(s),o=n===null?i.prices:[...i.prices,Number(n)];return o.length===1?[...o,...o]:o}async function Ld(){for(let[t,{askedAt:n}]of Jo)performance.now()-n>10*ul&&Jo.delete(t);let s=wu(Ca.splice(0,Mm)),i=Math.ceil(dl/2e3);dl=ul,Ca.length&&setTimeout(Ld);let{data:e}=await wt(`/v1/sparklines?markets=${s}`,i).catch(()=>({data:{}}));for(let[t,n]of Object.entries(e))Jo.set(Number(t),{prices:n.map(Number),askedAt:performance.now()});en()}function pl(s){let i=s.map(Nm),[e,t]=[Math.min(...i.flat()),Math.max(...i.flat())],[n,o]=[(e+t)/2,Math.max(Am,t-e)],l=f=>f.map((v,g)=>[Od*g/(f.length-1),Pa*(.5-.9*(v-n)/o)]).map(([v,g],w)=>`${w?"L":"M"}${v.toFixed(1)} ${g.toFixed(1)}`).join(""),[a=[],...u]=i;return p`<svg class="spark" viewBox="0 0 ${Od} ${Pa}" preserveAspectRatio="none" aria-hidden="true">
    ${a.length&&!u.length?Dr`<path class="area" d="${l(a)}V${Pa}H0z"/>`:""}
    ${u.map(f=>Dr`<path class="other" d="${l(f)}"/>`)} ${Dr`<path d="${l(a)}"/>`}
  </svg>`}var Pm=2,Cm=6;function Dd(s,i){let e=i?s.series?.name:void 0,t=e?Go(e):void 0,n=t?.current??s,o=f=>e?ol(e,f):il(n.slug,f),l=Ur(n.markets).slice(0,Pm).map(f=>k.fresh(!e&&k.markets.get(f.id)||f));e||k.learnResults(l);let a=(n.market_count??n.markets.length)-l.length,u=n.markets.length===1?l[0].volume:n.volume;return p`<li class="card">
    <header>
      ${Hr(n)}
      <h2><a href=${o()}>${Lo(n)}</a></h2>
    </header>
    ${e&&l[0]?Wi(n,l[0]):""}
    ${n.markets.length===1?Om(l[0],o):Lm(l,o)}
    <footer>
      <span>${_u(u)} traded${a?` \xB7 ${a} more`:""}</span>
      ${e?Pd(t?.past??[],Cm,l[0]):p`<span>${Vr(n,l,Xs)}</span>`}
    </footer>
  </li>`}var Id=s=>{let i=ws(s);return i?xi(i):"\u2013"};function Om(s,i){if(Ie(s))return p`${pl([s])}${Vd(s,"Result: ")}`;let e=n=>p`<a class="button ${n}" href=${i({side:n})}
      >${be(s,n)} <b class="live">${Nn(s,n)}</b></a
    >`,t=ws(s)?!s.series&&Fr(s)||(s.up_or_down?"chance of Up":"chance"):"No price yet";return p`<div class="trend">
      <p><b class="live">${Id(s)}</b><small>${t}</small></p>
      ${pl([s])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Lm(s,i){let e=(t,n)=>p`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${t.name}"
      href=${i({market:t.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return p`${pl(s)}
    <ul class="leading">
      ${s.map(t=>p`<li>
            <span>${t.name}</span>
            ${Ie(t)?Vd(t):p`<b class="live">${Id(t)}</b>${e(t,"yes")}${e(t,"no")}`}
          </li>`)}
    </ul>`}function Vd(s,i=""){let e=os(s),t=s.state==="voided"?void 0:Yr(s.result);return p`<p class="result ${t??""}">${t?i:""}${e}</p>`}var Dm={"":"Open",closed:"Awaiting answer",over:"Resolved"},Im={"":"Most traded",closing:"Closing soon",new:"New"},Vm=24,Wm=10,Hm=200,Um=5e3,Ym=6,nn=()=>qe("state")||"open",La=()=>nn()==="open"||nn()==="over"&&!qe("search")&&!qe("periods"),Hi=({id:s,series:i})=>i&&nn()==="open"?i.name:s;async function Oa(s){let i=qe("sort")||(nn()==="open"?"volume":"new"),e=new URLSearchParams({state:nn(),sort:i,periods:La()?"current":"all"});for(let n of["search","category"])qe(n)&&e.set(n,qe(n));let t={data:[],next_cursor:s};for(let n=0;n<Wm;n++){t.next_cursor&&e.set("cursor",t.next_cursor);let o=await wt(`/v1/cards?${e}&limit=${Vm}`,5);if(Object.assign(t,o),o.data.length||!o.next_cursor)break}return t}var Yi,Qo,fl,Fi,Bi,Vn,Zo,Es,Je,Wd,Hd,Ui,Da,Ud,Yd,hl=class extends ie{constructor(){super(...arguments);E(this,Je);E(this,Yi);E(this,Qo);E(this,fl,0);E(this,Fi,!1);E(this,Bi,"");E(this,Vn,new ht(async()=>({state:nn(),...await Oa(null)})));E(this,Zo,new ht(async()=>(await wt("/v1/categories",30)).data));E(this,Es,()=>{D(this,Fi,!1),m(this,Vn).start(),m(this,Zo).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",m(this,Es)),addEventListener("popstate",m(this,Es)),D(this,Qo,setInterval(()=>$(this,Je,Wd).call(this),Um)),m(this,Es).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",m(this,Es)),removeEventListener("popstate",m(this,Es)),clearInterval(m(this,Qo)),clearTimeout(m(this,Yi))}render(){Rt();let e=[...(m(this,Zo).value??[]).map(({name:o})=>o),qe("category")].filter(Boolean),t={"":"All",...Object.fromEntries(e.map(o=>[o,o]))},n=({target:o})=>{clearTimeout(m(this,Yi)),D(this,Yi,setTimeout(()=>$(this,Je,Ui).call(this,{search:o.value.trim()}),Hm))};return p`<form class="find" role="search" @submit=${o=>o.preventDefault()}>
        <div class="intro">
          ${Qu?p`<b class="site-name">${ks.name}</b>`:""}
          <h1>${ks.headline||"What will happen?"}</h1>
          <p>
            ${ks.description||`Buy shares in the answer you believe. Each pays ${J(1)} if you are right.`}
          </p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${qe("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?lt("category","Category",t,qe("category"),o=>$(this,Je,Ui).call(this,{category:o})):""}
        </div>
        <div class="selects">
          ${$(this,Je,Da).call(this,"state","Which events",Dm)}
          ${nn()==="open"?$(this,Je,Da).call(this,"sort","Order of the events",Im):""}
        </div>
      </form>
      ${nn()==="over"&&!qe("search")?p`<p class="periods">
              <button class="plain link" @click=${()=>$(this,Je,Ui).call(this,{periods:La()?"all":""})}>
                ${La()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${m(this,Vn).show(o=>$(this,Je,Ud).call(this,o,o.state==="open"),8)}`}};Yi=new WeakMap,Qo=new WeakMap,fl=new WeakMap,Fi=new WeakMap,Bi=new WeakMap,Vn=new WeakMap,Zo=new WeakMap,Es=new WeakMap,Je=new WeakSet,Wd=async function(){let e=m(this,Vn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++hu(this,fl)._%Ym)return;let{data:t}=await Oa(null).catch(()=>e);if(e!==m(this,Vn).value)return;if(t.length&&!e.data.length)return m(this,Es).call(this);let n=new Map(t.map(o=>[Hi(o),o]));for(let o of e.data)o.volume=n.get(Hi(o))?.volume??o.volume,n.delete(Hi(o));D(this,Fi,n.size>0),this.requestUpdate()},Hd=async function(e){D(this,Bi,"");try{let{data:t,...n}=await Oa(e.next_cursor),o=new Set(e.data.map(Hi));e.data.push(...t.filter(l=>!o.has(Hi(l)))),Object.assign(e,n)}catch(t){D(this,Bi,dt(t))}this.requestUpdate()},Ui=function(e){let t=new URLSearchParams(location.search);for(let[n,o]of Object.entries(e))o?t.set(n,o):t.delete(n);Ln(`/${t.size?`?${t}`:""}`,!0)},Da=function(e,t,n){return p`<select
      aria-label=${t}
      @change=${({target:o})=>$(this,Je,Ui).call(this,{[e]:o.value})}
    >
      ${Object.entries(n).map(([o,l])=>p`<option value=${o} .selected=${o===qe(e)}>${l}</option>`)}
    </select>`},Ud=function(e,t){return!e.data.length&&!e.next_cursor?$(this,Je,Yd).call(this,t):p`${m(this,Fi)?p`<p class="news"><button class="main" @click=${m(this,Es)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${Qr(e.data,Hi,n=>Dd(n,t))}
      </ul>
      ${e.next_cursor?p`<p class="empty">
              <button @click=${()=>$(this,Je,Hd).call(this,e)}>Show more events</button>
              <small role="alert">${m(this,Bi)}</small>
            </p>`:""}`},Yd=function(e){let[t,n]=qe("search")||qe("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return p`<div class="empty panel">
      <h2>${t}</h2>
      <p>${n}</p>
      ${e?p`<p><button @click=${()=>$(this,Je,Ui).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},hl=x([ne("event-list")],hl);var Fm={category:"Category",source:"Source",source_url:"Address of the source"},Bm={description:"Description",rules:"Rules"},ml,on=class extends ie{constructor(){super(...arguments);this.kind="event";this.note="";E(this,ml,async e=>{e.preventDefault();let t=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await Ir(`/v1/operator/catalogue/${this.kind}/${t.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(o){this.note=dt(o)}})}render(){let{kind:e,about:t,market:n}=this,o=e==="event"?t:n;return p`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${lt("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${o.name}</small>
      ${Jr(`${e} ${o.id}`,p`<form @submit=${m(this,ml)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${o.name} /></label>
          ${Object.entries(Bm).map(([l,a])=>p`<label>${a}<textarea name=${l} rows="4" .value=${o[l]}></textarea></label>`)}
          ${Object.entries(Fm).map(([l,a])=>p`<label>${a}<input type="text" name=${l} .value=${o[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};ml=new WeakMap,x([Ne({attribute:!1})],on.prototype,"about",2),x([Ne({attribute:!1})],on.prototype,"market",2),x([Y()],on.prototype,"kind",2),x([Y()],on.prototype,"note",2),on=x([ne("catalogue-editor")],on);var qm="uplot",zm="u-hz",jm="u-vt",Km="u-title",Gm="u-wrap",Jm="u-under",Qm="u-over",Zm="u-axis",Un="u-off",Xm="u-select",eg="u-cursor-x",tg="u-cursor-y",sg="u-cursor-pt",ng="u-legend",ig="u-live",og="u-inline",rg="u-series",lg="u-marker",Fd="u-label",ag="u-value",er="width",tr="height";var Bd="bottom",qi="left",Ia="right",ec="#000",qd=ec+"0",Va="mousemove",zd="mousedown",Wa="mouseup",jd="mouseenter",Kd="mouseleave",Gd="dblclick",cg="resize",ug="scroll",Jd="change",wl="dppxchange",tc="--",Zi=typeof window<"u",Ba=Zi?document:null,ji=Zi?window:null,dg=Zi?navigator:null,ve,gl;function qa(){let s=devicePixelRatio;ve!=s&&(ve=s,gl&&ja(Jd,gl,qa),gl=matchMedia(`(min-resolution: ${ve-.001}dppx) and (max-resolution: ${ve+.001}dppx)`),Yn(Jd,gl,qa),ji.dispatchEvent(new CustomEvent(wl)))}function Dt(s,i){if(i!=null){let e=s.classList;!e.contains(i)&&e.add(i)}}function za(s,i){let e=s.classList;e.contains(i)&&e.remove(i)}function Ce(s,i,e){s.style[i]=e+"px"}function as(s,i,e,t){let n=Ba.createElement(s);return i!=null&&Dt(n,i),e?.insertBefore(n,t),n}function Kt(s,i){return as("div",s,i)}var Qd=new WeakMap;function Rs(s,i,e,t,n){let o="translate("+i+"px,"+e+"px)",l=Qd.get(s);o!=l&&(s.style.transform=o,Qd.set(s,o),i<0||e<0||i>t||e>n?Dt(s,Un):za(s,Un))}var Zd=new WeakMap;function Xd(s,i,e){let t=i+e,n=Zd.get(s);t!=n&&(Zd.set(s,t),s.style.background=i,s.style.borderColor=e)}var ep=new WeakMap;function tp(s,i,e,t){let n=i+""+e,o=ep.get(s);n!=o&&(ep.set(s,n),s.style.height=e+"px",s.style.width=i+"px",s.style.marginLeft=t?-i/2+"px":0,s.style.marginTop=t?-e/2+"px":0)}var sc={passive:!0},pg={...sc,capture:!0};function Yn(s,i,e,t){i.addEventListener(s,e,t?pg:sc)}function ja(s,i,e,t){i.removeEventListener(s,e,sc)}Zi&&qa();function cs(s,i,e,t){let n;e=e||0,t=t||i.length-1;let o=t<=2147483647;for(;t-e>1;)n=o?e+t>>1:It((e+t)/2),i[n]<s?e=n:t=n;return s-i[e]<=i[t]-s?e:t}function Mp(s){return(e,t,n)=>{let o=-1,l=-1;for(let a=t;a<=n;a++)if(s(e[a])){o=a;break}for(let a=n;a>=t;a--)if(s(e[a])){l=a;break}return[o,l]}}var Ap=s=>s!=null,Np=s=>s!=null&&s>0,_l=Mp(Ap),hg=Mp(Np);function fg(s,i,e,t=0,n=!1){let o=n?hg:_l,l=n?Np:Ap;[i,e]=o(s,i,e);let a=s[i],u=s[i];if(i>-1)if(t==1)a=s[i],u=s[e];else if(t==-1)a=s[e],u=s[i];else for(let f=i;f<=e;f++){let v=s[f];l(v)&&(v<a?a=v:v>u&&(u=v))}return[a??Te,u??-Te]}function Sl(s,i,e,t){let n=ip(s),o=ip(i);s==i&&(n==-1?(s*=e,i/=e):(s/=e,i*=e));let l=e==10?Us:Pp,a=n==1?It:Gt,u=o==1?Gt:It,f=a(l(Ze(s))),v=u(l(Ze(i))),g=Ki(e,f),w=Ki(e,v);return e==10&&(f<0&&(g=xe(g,-f)),v<0&&(w=xe(w,-v))),t||e==2?(s=g*n,i=w*o):(s=Dp(s,g),i=Tl(i,w)),[s,i]}function nc(s,i,e,t){let n=Sl(s,i,e,t);return s==0&&(n[0]=0),i==0&&(n[1]=0),n}var ic=.1,sp={mode:3,pad:ic},nr={pad:0,soft:null,mode:0},mg={min:nr,max:nr};function $l(s,i,e,t){return xl(e)?np(s,i,e):(nr.pad=e,nr.soft=t?0:null,nr.mode=t?3:0,np(s,i,mg))}function me(s,i){return s??i}function gg(s,i,e){for(i=me(i,0),e=me(e,s.length-1);i<=e;){if(s[i]!=null)return!0;i++}return!1}function np(s,i,e){let t=e.min,n=e.max,o=me(t.pad,0),l=me(n.pad,0),a=me(t.hard,-Te),u=me(n.hard,Te),f=me(t.soft,Te),v=me(n.soft,-Te),g=me(t.mode,0),w=me(n.mode,0),M=i-s,S=Us(M),T=kt(Ze(s),Ze(i)),V=Us(T),F=Ze(V-S);(M<1e-24||F>10)&&(M=0,(s==0||i==0)&&(M=1e-24,g==2&&f!=Te&&(o=0),w==2&&v!=-Te&&(l=0)));let R=M||T||1e3,H=Us(R),P=Ki(10,It(H)),Q=R*(M==0?s==0?.1:1:o),N=xe(Dp(s-Q,P/10),24),oe=s>=f&&(g==1||g==3&&N<=f||g==2&&N>=f)?f:Te,X=kt(a,N<oe&&s>=oe?oe:us(oe,N)),ae=R*(M==0?i==0?.1:1:l),se=xe(Tl(i+ae,P/10),24),O=i<=v&&(w==1||w==3&&se>=v||w==2&&se<=v)?v:-Te,le=us(u,se>O&&i<=O?O:kt(O,se));return X==le&&X==0&&(le=100),[X,le]}var bg=new Intl.NumberFormat(Zi?dg.language:"en-US"),oc=s=>bg.format(s),Vt=Math,yl=Vt.PI,Ze=Vt.abs,It=Vt.floor,Qe=Vt.round,Gt=Vt.ceil,us=Vt.min,kt=Vt.max,Ki=Vt.pow,ip=Vt.sign,Us=Vt.log10,Pp=Vt.log2,vg=(s,i=1)=>Vt.sinh(s)*i,Ha=(s,i=1)=>Vt.asinh(s/i),Te=1/0;function op(s){return(Us((s^s>>31)-(s>>31))|0)+1}function Ka(s,i,e){return us(kt(s,i),e)}function Cp(s){return typeof s=="function"}function de(s){return Cp(s)?s:()=>s}var yg=()=>{},Op=s=>s,Lp=(s,i)=>i,wg=s=>null,rp=s=>!0,lp=(s,i)=>s==i,$g=/\.\d*?(?=9{6,}|0{6,})/gm,Fn=s=>{if(Vp(s)||ln.has(s))return s;let i=`${s}`,e=i.match($g);if(e==null)return s;let t=e[0].length-1;if(i.indexOf("e-")!=-1){let[n,o]=i.split("e");return+`${Fn(n)}e${o}`}return xe(s,t)};function Wn(s,i){return Fn(xe(Fn(s/i))*i)}function Tl(s,i){return Fn(Gt(Fn(s/i))*i)}function Dp(s,i){return Fn(It(Fn(s/i))*i)}function xe(s,i=0){if(Vp(s))return s;let e=10**i,t=s*e*(1+Number.EPSILON);return Qe(t)/e}var ln=new Map;function Ip(s){return((""+s).split(".")[1]||"").length}function or(s,i,e,t){let n=[],o=t.map(Ip);for(let l=i;l<e;l++){let a=Ze(l),u=xe(Ki(s,l),a);for(let f=0;f<t.length;f++){let v=s==10?+`${t[f]}e${l}`:t[f]*u,g=(l>=0?0:a)+(l>=o[f]?0:o[f]),w=s==10?v:xe(v,g);n.push(w),ln.set(w,g)}}return n}var ir={},rc=[],Gi=[null,null],rn=Array.isArray,Vp=Number.isInteger,kg=s=>s===void 0;function ap(s){return typeof s=="string"}function xl(s){let i=!1;if(s!=null){let e=s.constructor;i=e==null||e==Object}return i}function _g(s){return s!=null&&typeof s=="object"}var Sg=Object.getPrototypeOf(Uint8Array),Wp="__proto__";function Ji(s,i=xl){let e;if(rn(s)){let t=s.find(n=>n!=null);if(rn(t)||i(t)){e=Array(s.length);for(let n=0;n<s.length;n++)e[n]=Ji(s[n],i)}else e=s.slice()}else if(s instanceof Sg)e=s.slice();else if(i(s)){e={};for(let t in s)t!=Wp&&(e[t]=Ji(s[t],i))}else e=s;return e}function ze(s){let i=arguments;for(let e=1;e<i.length;e++){let t=i[e];for(let n in t)n!=Wp&&(xl(s[n])?ze(s[n],Ji(t[n])):s[n]=Ji(t[n]))}return s}var Tg=0,xg=1,Eg=2;function Rg(s,i,e){for(let t=0,n,o=-1;t<i.length;t++){let l=i[t];if(l>o){for(n=l-1;n>=0&&s[n]==null;)s[n--]=null;for(n=l+1;n<e&&s[n]==null;)s[o=n++]=null}}}function Mg(s,i){if(Pg(s)){let l=s[0].slice();for(let a=1;a<s.length;a++)l.push(...s[a].slice(1));return Cg(l[0])||(l=Ng(l)),l}let e=new Set;for(let l=0;l<s.length;l++){let u=s[l][0],f=u.length;for(let v=0;v<f;v++)e.add(u[v])}let t=[Array.from(e).sort((l,a)=>l-a)],n=t[0].length,o=new Map;for(let l=0;l<n;l++)o.set(t[0][l],l);for(let l=0;l<s.length;l++){let a=s[l],u=a[0];for(let f=1;f<a.length;f++){let v=a[f],g=Array(n).fill(void 0),w=i?i[l][f]:xg,M=[];for(let S=0;S<v.length;S++){let T=v[S],V=o.get(u[S]);T===null?w!=Tg&&(g[V]=T,w==Eg&&M.push(V)):g[V]=T}Rg(g,M,n),t.push(g)}}return t}var Ag=typeof queueMicrotask>"u"?s=>Promise.resolve().then(s):queueMicrotask;function Ng(s){let i=s[0],e=i.length,t=Array(e);for(let o=0;o<t.length;o++)t[o]=o;t.sort((o,l)=>i[o]-i[l]);let n=[];for(let o=0;o<s.length;o++){let l=s[o],a=Array(e);for(let u=0;u<e;u++)a[u]=l[t[u]];n.push(a)}return n}function Pg(s){let i=s[0][0],e=i.length;for(let t=1;t<s.length;t++){let n=s[t][0];if(n.length!=e)return!1;if(n!=i){for(let o=0;o<e;o++)if(n[o]!=i[o])return!1}}return!0}function Cg(s,i=100){let e=s.length;if(e<=1)return!0;let t=0,n=e-1;for(;t<=n&&s[t]==null;)t++;for(;n>=t&&s[n]==null;)n--;if(n<=t)return!0;let o=kt(1,It((n-t+1)/i));for(let l=s[t],a=t+o;a<=n;a+=o){let u=s[a];if(u!=null){if(u<=l)return!1;l=u}}return!0}var Hp=["January","February","March","April","May","June","July","August","September","October","November","December"],Up=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Yp(s){return s.slice(0,3)}var Og=Up.map(Yp),Lg=Hp.map(Yp),Dg={MMMM:Hp,MMM:Lg,WWWW:Up,WWW:Og};function Xo(s){return(s<10?"0":"")+s}function Ig(s){return(s<10?"00":s<100?"0":"")+s}var Vg={YYYY:s=>s.getFullYear(),YY:s=>(s.getFullYear()+"").slice(2),MMMM:(s,i)=>i.MMMM[s.getMonth()],MMM:(s,i)=>i.MMM[s.getMonth()],MM:s=>Xo(s.getMonth()+1),M:s=>s.getMonth()+1,DD:s=>Xo(s.getDate()),D:s=>s.getDate(),WWWW:(s,i)=>i.WWWW[s.getDay()],WWW:(s,i)=>i.WWW[s.getDay()],HH:s=>Xo(s.getHours()),H:s=>s.getHours(),h:s=>{let i=s.getHours();return i==0?12:i>12?i-12:i},AA:s=>s.getHours()>=12?"PM":"AM",aa:s=>s.getHours()>=12?"pm":"am",a:s=>s.getHours()>=12?"p":"a",mm:s=>Xo(s.getMinutes()),m:s=>s.getMinutes(),ss:s=>Xo(s.getSeconds()),s:s=>s.getSeconds(),fff:s=>Ig(s.getMilliseconds())};function lc(s,i){i=i||Dg;let e=[],t=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=t.exec(s);)e.push(n[0][0]=="{"?Vg[n[1]]:n[0]);return o=>{let l="";for(let a=0;a<e.length;a++)l+=typeof e[a]=="string"?e[a]:e[a](o,i);return l}}var Wg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Hg(s,i){let e;return i=="UTC"||i=="Etc/UTC"?e=new Date(+s+s.getTimezoneOffset()*6e4):i==Wg?e=s:(e=new Date(s.toLocaleString("en-US",{timeZone:i})),e.setMilliseconds(s.getMilliseconds())),e}var Fp=s=>s%1==0,kl=[1,2,2.5,5],Ug=or(10,-32,0,kl),Bp=or(10,0,32,kl),Yg=Bp.filter(Fp),Hn=Ug.concat(Bp),ac=`
`,qp="{YYYY}",cp=ac+qp,zp="{M}/{D}",sr=ac+zp,bl=sr+"/{YY}",jp="{aa}",Fg="{h}:{mm}",zi=Fg+jp,up=ac+zi,dp=":{ss}",we=null;function Kp(s){let i=s*1e3,e=i*60,t=e*60,n=t*24,o=n*30,l=n*365,u=(s==1?or(10,0,3,kl).filter(Fp):or(10,-3,0,kl)).concat([i,i*5,i*10,i*15,i*30,e,e*5,e*10,e*15,e*30,t,t*2,t*3,t*4,t*6,t*8,t*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,o,o*2,o*3,o*4,o*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),f=[[l,qp,we,we,we,we,we,we,1],[n*28,"{MMM}",cp,we,we,we,we,we,1],[n,zp,cp,we,we,we,we,we,1],[t,"{h}"+jp,bl,we,sr,we,we,we,1],[e,zi,bl,we,sr,we,we,we,1],[i,dp,bl+" "+zi,we,sr+" "+zi,we,up,we,1],[s,dp+".{fff}",bl+" "+zi,we,sr+" "+zi,we,up,we,1]];function v(g){return(w,M,S,T,V,F)=>{let R=[],H=V>=l,P=V>=o&&V<l,Q=g(S),N=xe(Q*s,3),oe=Ua(Q.getFullYear(),H?0:Q.getMonth(),P||H?1:Q.getDate()),X=xe(oe*s,3);if(P||H){let ae=P?V/o:0,se=H?V/l:0,O=N==X?N:xe(Ua(oe.getFullYear()+se,oe.getMonth()+ae,1)*s,3),le=new Date(Qe(O/s)),q=le.getFullYear(),ee=le.getMonth();for(let G=0;O<=T;G++){let pe=Ua(q+se*G,ee+ae*G,1),K=pe-g(xe(pe*s,3));O=xe((+pe+K)*s,3),O<=T&&R.push(O)}}else{let ae=V>=n?n:V,se=It(S)-It(N),O=X+se+Tl(N-X,ae);R.push(O);let le=g(O),q=le.getHours()+le.getMinutes()/e+le.getSeconds()/t,ee=V/t,G=w.axes[M]._space,pe=F/G;for(;O=xe(O+V,s==1?0:3),!(O>T);)if(ee>1){let K=It(xe(q+ee,6))%24,he=g(O).getHours()-K;he>1&&(he=-1),O-=he*t,q=(q+ee)%24;let ke=R[R.length-1];xe((O-ke)/V,3)*pe>=.7&&R.push(O)}else R.push(O)}return R}}return[u,f,v]}var[Bg,qg,zg]=Kp(1),[jg,Kg,Gg]=Kp(.001);or(2,-53,53,[1]);function pp(s,i){return s.map(e=>e.map((t,n)=>n==0||n==8||t==null?t:i(n==1||e[8]==0?t:e[1]+t)))}function hp(s,i){return(e,t,n,o,l)=>{let a=i.find(S=>l>=S[0])||i[i.length-1],u,f,v,g,w,M;return t.map(S=>{let T=s(S),V=T.getFullYear(),F=T.getMonth(),R=T.getDate(),H=T.getHours(),P=T.getMinutes(),Q=T.getSeconds(),N=V!=u&&a[2]||F!=f&&a[3]||R!=v&&a[4]||H!=g&&a[5]||P!=w&&a[6]||Q!=M&&a[7]||a[1];return u=V,f=F,v=R,g=H,w=P,M=Q,N(T)})}}function Jg(s,i){let e=lc(i);return(t,n,o,l,a)=>n.map(u=>e(s(u)))}function Ua(s,i,e){return new Date(s,i,e)}function fp(s,i){return i(s)}var Qg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function mp(s,i){return(e,t,n,o)=>o==null?tc:i(s(t))}function Zg(s,i){let e=s.series[i];return e.width?e.stroke(s,i):e.points.width?e.points.stroke(s,i):null}function Xg(s,i){return s.series[i].fill(s,i)}var eb={show:!0,live:!0,isolate:!1,mount:yg,markers:{show:!0,width:2,stroke:Zg,fill:Xg,dash:"solid"},idx:null,idxs:null,values:[]};function tb(s,i){let e=s.cursor.points,t=Kt(),n=e.size(s,i);Ce(t,er,n),Ce(t,tr,n);let o=n/-2;Ce(t,"marginLeft",o),Ce(t,"marginTop",o);let l=e.width(s,i,n);return l&&Ce(t,"borderWidth",l),t}function sb(s,i){let e=s.series[i].points;return e._fill||e._stroke}function nb(s,i){let e=s.series[i].points;return e._stroke||e._fill}function ib(s,i){return s.series[i].points.size}var Ya=[0,0];function ob(s,i,e){return Ya[0]=i,Ya[1]=e,Ya}function vl(s,i,e,t=!0){return n=>{n.button==0&&(!t||n.target==i)&&e(n)}}function Fa(s,i,e,t=!0){return n=>{(!t||n.target==i)&&e(n)}}var rb={show:!0,x:!0,y:!0,lock:!1,move:ob,points:{one:!1,show:tb,size:ib,width:0,stroke:nb,fill:sb},bind:{mousedown:vl,mouseup:vl,click:vl,dblclick:vl,mousemove:Fa,mouseleave:Fa,mouseenter:Fa},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(s,i)=>{i.stopPropagation(),i.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(s,i,e,t,n)=>t-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Gp={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},cc=ze({},Gp,{filter:Lp}),Jp=ze({},cc,{size:10}),Qp=ze({},Gp,{show:!1}),uc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Zp="bold "+uc,Xp=1.5,gp={show:!0,scale:"x",stroke:ec,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Zp,side:2,grid:cc,ticks:Jp,border:Qp,font:uc,lineGap:Xp,rotate:0},lb="Value",ab="Time",bp={show:!0,scale:"x",auto:!1,sorted:1,min:Te,max:-Te,idxs:[]};function cb(s,i,e,t,n){return i.map(o=>o==null?"":oc(o))}function ub(s,i,e,t,n,o,l){let a=[],u=ln.get(n)||0;e=l?e:xe(Tl(e,n),u);for(let f=e;f<=t;f=xe(f+n,u))a.push(Object.is(f,-0)?0:f);return a}function Ga(s,i,e,t,n,o,l){let a=[],u=s.scales[s.axes[i].scale].log,f=u==10?Us:Pp,v=It(f(e));n=Ki(u,v),u==10&&(n=Hn[cs(n,Hn)]);let g=e,w=n*u;u==10&&(w=Hn[cs(w,Hn)]);do a.push(g),g=g+n,u==10&&!ln.has(g)&&(g=xe(g,ln.get(n))),g>=w&&(n=g,w=n*u,u==10&&(w=Hn[cs(w,Hn)]));while(g<=t);return a}function db(s,i,e,t,n,o,l){let u=s.scales[s.axes[i].scale].asinh,f=t>u?Ga(s,i,kt(u,e),t,n):[u],v=t>=0&&e<=0?[0]:[];return(e<-u?Ga(s,i,kt(u,-t),-e,n):[u]).reverse().map(w=>-w).concat(v,f)}var eh=/./,pb=/[12357]/,hb=/[125]/,vp=/1/,Ja=(s,i,e,t)=>s.map((n,o)=>i==4&&n==0||o%t==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function fb(s,i,e,t,n){let o=s.axes[e],l=o.scale,a=s.scales[l],u=s.valToPos,f=o._space,v=u(10,l),g=u(9,l)-v>=f?eh:u(7,l)-v>=f?pb:u(5,l)-v>=f?hb:vp;if(g==vp){let w=Ze(u(1,l)-v);if(w<f)return Ja(i.slice().reverse(),a.distr,g,Gt(f/w)).reverse()}return Ja(i,a.distr,g,1)}function mb(s,i,e,t,n){let o=s.axes[e],l=o.scale,a=o._space,u=s.valToPos,f=Ze(u(1,l)-u(2,l));return f<a?Ja(i.slice().reverse(),3,eh,Gt(a/f)).reverse():i}function gb(s,i,e,t){return t==null?tc:i==null?"":oc(i)}var yp={show:!0,scale:"y",stroke:ec,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Zp,side:3,grid:cc,ticks:Jp,border:Qp,font:uc,lineGap:Xp,rotate:0};function bb(s,i){let e=3+(s||1)*2;return xe(e*i,3)}function vb(s,i){let{scale:e,idxs:t}=s.series[0],n=s._data[0],o=s.valToPos(n[t[0]],e,!0),l=s.valToPos(n[t[1]],e,!0),a=Ze(l-o),u=s.series[i],f=a/(u.points.space*ve);return t[1]-t[0]<=f}var wp={scale:null,auto:!0,sorted:0,min:Te,max:-Te},th=(s,i,e,t,n)=>n,$p={show:!0,auto:!0,sorted:0,gaps:th,alpha:1,facets:[ze({},wp,{scale:"x"}),ze({},wp,{scale:"y"})]},kp={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:th,alpha:1,points:{show:vb,filter:null},values:null,min:Te,max:-Te,idxs:[],path:null,clip:null};function yb(s,i,e,t,n){return e/10}var sh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},wb=ze({},sh,{time:!1,ori:1}),_p={};function nh(s,i){let e=_p[s];return e||(e={key:s,plots:[],sub(t){e.plots.push(t)},unsub(t){e.plots=e.plots.filter(n=>n!=t)},pub(t,n,o,l,a,u,f){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(t,n,o,l,a,u,f)}},s!=null&&(_p[s]=e)),e}var Qi=1,Qa=2;function Bn(s,i,e){let t=s.mode,n=s.series[i],o=t==2?s._data[i]:s._data,l=s.scales,a=s.bbox,u=o[0],f=t==2?o[1]:o[i],v=t==2?l[n.facets[0].scale]:l[s.series[0].scale],g=t==2?l[n.facets[1].scale]:l[n.scale],w=a.left,M=a.top,S=a.width,T=a.height,V=s.valToPosH,F=s.valToPosV;return v.ori==0?e(n,u,f,v,g,V,F,w,M,S,T,Rl,Xi,Al,oh,lh):e(n,u,f,v,g,F,V,M,w,T,S,Ml,eo,hc,rh,ah)}function dc(s,i){let e=0,t=0,n=me(s.bands,rc);for(let o=0;o<n.length;o++){let l=n[o];l.series[0]==i?e=l.dir:l.series[1]==i&&(l.dir==1?t|=1:t|=2)}return[e,t==1?-1:t==2?1:t==3?2:0]}function $b(s,i,e,t,n){let o=s.mode,l=s.series[i],a=o==2?l.facets[1].scale:l.scale,u=s.scales[a];return n==-1?u.min:n==1?u.max:u.distr==3?u.dir==1?u.min:u.max:0}function Ys(s,i,e,t,n,o){return Bn(s,i,(l,a,u,f,v,g,w,M,S,T,V)=>{let F=l.pxRound,R=f.dir*(f.ori==0?1:-1),H=f.ori==0?Xi:eo,P,Q;R==1?(P=e,Q=t):(P=t,Q=e);let N=F(g(a[P],f,T,M)),oe=F(w(u[P],v,V,S)),X=F(g(a[Q],f,T,M)),ae=F(w(o==1?v.max:v.min,v,V,S)),se=new Path2D(n);return H(se,X,ae),H(se,N,ae),H(se,N,oe),se})}function El(s,i,e,t,n,o){let l=null;if(s.length>0){l=new Path2D;let a=i==0?Al:hc,u=e;for(let g=0;g<s.length;g++){let w=s[g];if(w[1]>w[0]){let M=w[0]-u;M>0&&a(l,u,t,M,t+o),u=w[1]}}let f=e+n-u,v=10;f>0&&a(l,u,t-v/2,f,t+o+v)}return l}function kb(s,i,e){let t=s[s.length-1];t&&t[0]==i?t[1]=e:s.push([i,e])}function pc(s,i,e,t,n,o,l){let a=[],u=s.length;for(let f=n==1?e:t;f>=e&&f<=t;f+=n)if(i[f]===null){let g=f,w=f;if(n==1)for(;++f<=t&&i[f]===null;)w=f;else for(;--f>=e&&i[f]===null;)w=f;let M=o(s[g]),S=w==g?M:o(s[w]),T=g-n;M=l<=0&&T>=0&&T<u?o(s[T]):M;let F=w+n;S=l>=0&&F>=0&&F<u?o(s[F]):S,S>=M&&a.push([M,S])}return a}function Sp(s){return s==0?Op:s==1?Qe:i=>Wn(i,s)}function ih(s){let i=s==0?Rl:Ml,e=s==0?(n,o,l,a,u,f)=>{n.arcTo(o,l,a,u,f)}:(n,o,l,a,u,f)=>{n.arcTo(l,o,u,a,f)},t=s==0?(n,o,l,a,u)=>{n.rect(o,l,a,u)}:(n,o,l,a,u)=>{n.rect(l,o,u,a)};return(n,o,l,a,u,f=0,v=0)=>{f==0&&v==0?t(n,o,l,a,u):(f=us(f,a/2,u/2),v=us(v,a/2,u/2),i(n,o+f,l),e(n,o+a,l,o+a,l+u,f),e(n,o+a,l+u,o,l+u,v),e(n,o,l+u,o,l,v),e(n,o,l,o+a,l,f),n.closePath())}}var Rl=(s,i,e)=>{s.moveTo(i,e)},Ml=(s,i,e)=>{s.moveTo(e,i)},Xi=(s,i,e)=>{s.lineTo(i,e)},eo=(s,i,e)=>{s.lineTo(e,i)},Al=ih(0),hc=ih(1),oh=(s,i,e,t,n,o)=>{s.arc(i,e,t,n,o)},rh=(s,i,e,t,n,o)=>{s.arc(e,i,t,n,o)},lh=(s,i,e,t,n,o,l)=>{s.bezierCurveTo(i,e,t,n,o,l)},ah=(s,i,e,t,n,o,l)=>{s.bezierCurveTo(e,i,n,t,l,o)};function ch(s){return(i,e,t,n,o)=>Bn(i,e,(l,a,u,f,v,g,w,M,S,T,V)=>{let{pxRound:F,points:R}=l,H,P;f.ori==0?(H=Rl,P=oh):(H=Ml,P=rh);let Q=xe(R.width*ve,3),N=(R.size-R.width)/2*ve,oe=xe(N*2,3),X=new Path2D,ae=new Path2D,{left:se,top:O,width:le,height:q}=i.bbox;Al(ae,se-oe,O-oe,le+oe*2,q+oe*2);let ee=G=>{if(u[G]!=null){let pe=F(g(a[G],f,T,M)),K=F(w(u[G],v,V,S));H(X,pe+N,K),P(X,pe,K,N,0,yl*2)}};if(o)o.forEach(ee);else for(let G=t;G<=n;G++)ee(G);return{stroke:Q>0?X:null,fill:X,clip:ae,flags:Qi|Qa}})}function uh(s){return(i,e,t,n,o,l)=>{t!=n&&(o!=t&&l!=t&&s(i,e,t),o!=n&&l!=n&&s(i,e,n),s(i,e,l))}}var _b=uh(Xi),Sb=uh(eo);function dh(s){let i=me(s?.alignGaps,0);return(e,t,n,o)=>Bn(e,t,(l,a,u,f,v,g,w,M,S,T,V)=>{[n,o]=_l(u,n,o);let F=l.pxRound,R=q=>F(g(q,f,T,M)),H=q=>F(w(q,v,V,S)),P,Q;f.ori==0?(P=Xi,Q=_b):(P=eo,Q=Sb);let N=f.dir*(f.ori==0?1:-1),oe={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Qi},X=oe.stroke,ae=!1;if(o-n>=T*4){let q=z=>e.posToVal(z,f.key,!0),ee=null,G=null,pe,K,St,Oe=R(a[N==1?n:o]),he=R(a[n]),ke=R(a[o]),ce=q(N==1?he+1:ke-1);for(let z=N==1?n:o;z>=n&&z<=o;z+=N){let Ke=a[z],Le=(N==1?Ke<ce:Ke>ce)?Oe:R(Ke),ye=u[z];Le==Oe?ye!=null?(K=ye,ee==null?(P(X,Le,H(K)),pe=ee=G=K):K<ee?ee=K:K>G&&(G=K)):ye===null&&(ae=!0):(ee!=null&&Q(X,Oe,H(ee),H(G),H(pe),H(K)),ye!=null?(K=ye,P(X,Le,H(K)),ee=G=pe=K):(ee=G=null,ye===null&&(ae=!0)),Oe=Le,ce=q(Oe+N))}ee!=null&&ee!=G&&St!=Oe&&Q(X,Oe,H(ee),H(G),H(pe),H(K))}else for(let q=N==1?n:o;q>=n&&q<=o;q+=N){let ee=u[q];ee===null?ae=!0:ee!=null&&P(X,R(a[q]),H(ee))}let[O,le]=dc(e,t);if(l.fill!=null||O!=0){let q=oe.fill=new Path2D(X),ee=l.fillTo(e,t,l.min,l.max,O),G=H(ee),pe=R(a[n]),K=R(a[o]);N==-1&&([K,pe]=[pe,K]),P(q,K,G),P(q,pe,G)}if(!l.spanGaps){let q=[];ae&&q.push(...pc(a,u,n,o,N,R,i)),oe.gaps=q=l.gaps(e,t,n,o,q),oe.clip=El(q,f.ori,M,S,T,V)}return le!=0&&(oe.band=le==2?[Ys(e,t,n,o,X,-1),Ys(e,t,n,o,X,1)]:Ys(e,t,n,o,X,le)),oe})}function Tb(s){let i=me(s.align,1),e=me(s.ascDesc,!1),t=me(s.alignGaps,0),n=me(s.extend,!1);return(o,l,a,u)=>Bn(o,l,(f,v,g,w,M,S,T,V,F,R,H)=>{[a,u]=_l(g,a,u);let P=f.pxRound,{left:Q,width:N}=o.bbox,oe=he=>P(S(he,w,R,V)),X=he=>P(T(he,M,H,F)),ae=w.ori==0?Xi:eo,se={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Qi},O=se.stroke,le=w.dir*(w.ori==0?1:-1),q=X(g[le==1?a:u]),ee=oe(v[le==1?a:u]),G=ee,pe=ee;n&&i==-1&&(pe=Q,ae(O,pe,q)),ae(O,ee,q);for(let he=le==1?a:u;he>=a&&he<=u;he+=le){let ke=g[he];if(ke==null)continue;let ce=oe(v[he]),z=X(ke);i==1?ae(O,ce,q):ae(O,G,z),ae(O,ce,z),q=z,G=ce}let K=G;n&&i==1&&(K=Q+N,ae(O,K,q));let[St,Oe]=dc(o,l);if(f.fill!=null||St!=0){let he=se.fill=new Path2D(O),ke=f.fillTo(o,l,f.min,f.max,St),ce=X(ke);ae(he,K,ce),ae(he,pe,ce)}if(!f.spanGaps){let he=[];he.push(...pc(v,g,a,u,le,oe,t));let ke=f.width*ve/2,ce=e||i==1?ke:-ke,z=e||i==-1?-ke:ke;he.forEach(Ke=>{Ke[0]+=ce,Ke[1]+=z}),se.gaps=he=f.gaps(o,l,a,u,he),se.clip=El(he,w.ori,V,F,R,H)}return Oe!=0&&(se.band=Oe==2?[Ys(o,l,a,u,O,-1),Ys(o,l,a,u,O,1)]:Ys(o,l,a,u,O,Oe)),se})}function Tp(s,i,e,t,n,o,l=Te){if(s.length>1){let a=null;for(let u=0,f=1/0;u<s.length;u++)if(i[u]!==void 0){if(a!=null){let v=Ze(s[u]-s[a]);v<f&&(f=v,l=Ze(e(s[u],t,n,o)-e(s[a],t,n,o)))}a=u}}return l}function xb(s){s=s||ir;let i=me(s.size,[.6,Te,1]),e=s.align||0,t=s.gap||0,n=s.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let o=de(n),l=1-i[0],a=me(i[1],Te),u=me(i[2],1),f=me(s.disp,ir),v=me(s.each,M=>{}),{fill:g,stroke:w}=f;return(M,S,T,V)=>Bn(M,S,(F,R,H,P,Q,N,oe,X,ae,se,O)=>{let le=F.pxRound,q=e,ee=t*ve,G=a*ve,pe=u*ve,K,St;P.ori==0?[K,St]=o(M,S):[St,K]=o(M,S);let Oe=P.dir*(P.ori==0?1:-1),he=P.ori==0?Al:hc,ke=P.ori==0?v:(W,Ee,Ge,ai,wn,hs,$n)=>{v(W,Ee,Ge,wn,ai,$n,hs)},ce=me(M.bands,rc).find(W=>W.series[0]==S),z=ce!=null?ce.dir:0,Ke=F.fillTo(M,S,F.min,F.max,z),mt=le(oe(Ke,Q,O,ae)),Le,ye,Xt,At=se,Ve=le(F.width*ve),ps=!1,Cs=null,Wt=null,zs=null,oi=null;g!=null&&(Ve==0||w!=null)&&(ps=!0,Cs=g.values(M,S,T,V),Wt=new Map,new Set(Cs).forEach(W=>{W!=null&&Wt.set(W,new Path2D)}),Ve>0&&(zs=w.values(M,S,T,V),oi=new Map,new Set(zs).forEach(W=>{W!=null&&oi.set(W,new Path2D)})));let{x0:ri,size:To}=f;if(ri!=null&&To!=null){q=1,R=ri.values(M,S,T,V),ri.unit==2&&(R=R.map(Ge=>M.posToVal(X+Ge*se,P.key,!0)));let W=To.values(M,S,T,V);To.unit==2?ye=W[0]*se:ye=N(W[0],P,se,X)-N(0,P,se,X),At=Tp(R,H,N,P,se,X,At),Xt=At-ye+ee}else At=Tp(R,H,N,P,se,X,At),Xt=At*l+ee,ye=At-Xt;Xt<1&&(Xt=0),Ve>=ye/2&&(Ve=0),Xt<5&&(le=Op);let xr=Xt>0,vn=At-Xt-(xr?Ve:0);ye=le(Ka(vn,pe,G)),Le=(q==0?ye/2:q==Oe?0:ye)-q*Oe*((q==0?ee/2:0)+(xr?Ve/2:0));let gt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},li=ps?null:new Path2D,Os=null;if(ce!=null)Os=M.data[ce.series[1]];else{let{y0:W,y1:Ee}=f;W!=null&&Ee!=null&&(H=Ee.values(M,S,T,V),Os=W.values(M,S,T,V))}let yn=K*ye,re=St*ye;for(let W=Oe==1?T:V;W>=T&&W<=V;W+=Oe){let Ee=H[W];if(Ee==null)continue;if(Os!=null){let Tt=Os[W]??0;if(Ee-Tt==0)continue;mt=oe(Tt,Q,O,ae)}let Ge=P.distr!=2||f!=null?R[W]:W,ai=N(Ge,P,se,X),wn=oe(me(Ee,Ke),Q,O,ae),hs=le(ai-Le),$n=le(kt(wn,mt)),Nt=le(us(wn,mt)),Ht=$n-Nt;if(Ee!=null){let Tt=Ee<0?re:yn,es=Ee<0?yn:re;ps?(Ve>0&&zs[W]!=null&&he(oi.get(zs[W]),hs,Nt+It(Ve/2),ye,kt(0,Ht-Ve),Tt,es),Cs[W]!=null&&he(Wt.get(Cs[W]),hs,Nt+It(Ve/2),ye,kt(0,Ht-Ve),Tt,es)):he(li,hs,Nt+It(Ve/2),ye,kt(0,Ht-Ve),Tt,es),ke(M,S,W,hs-Ve/2,Nt,ye+Ve,Ht)}}return Ve>0?gt.stroke=ps?oi:li:ps||(gt._fill=F.width==0?F._fill:F._stroke??F._fill,gt.width=0),gt.fill=ps?Wt:li,gt})}function Eb(s,i){let e=me(i?.alignGaps,0);return(t,n,o,l)=>Bn(t,n,(a,u,f,v,g,w,M,S,T,V,F)=>{[o,l]=_l(f,o,l);let R=a.pxRound,H=K=>R(w(K,v,V,S)),P=K=>R(M(K,g,F,T)),Q,N,oe;v.ori==0?(Q=Rl,oe=Xi,N=lh):(Q=Ml,oe=eo,N=ah);let X=v.dir*(v.ori==0?1:-1),ae=H(u[X==1?o:l]),se=ae,O=[],le=[];for(let K=X==1?o:l;K>=o&&K<=l;K+=X)if(f[K]!=null){let Oe=u[K],he=H(Oe);O.push(se=he),le.push(P(f[K]))}let q={stroke:s(O,le,Q,oe,N,R),fill:null,clip:null,band:null,gaps:null,flags:Qi},ee=q.stroke,[G,pe]=dc(t,n);if(a.fill!=null||G!=0){let K=q.fill=new Path2D(ee),St=a.fillTo(t,n,a.min,a.max,G),Oe=P(St);oe(K,se,Oe),oe(K,ae,Oe)}if(!a.spanGaps){let K=[];K.push(...pc(u,f,o,l,X,H,e)),q.gaps=K=a.gaps(t,n,o,l,K),q.clip=El(K,v.ori,S,T,V,F)}return pe!=0&&(q.band=pe==2?[Ys(t,n,o,l,ee,-1),Ys(t,n,o,l,ee,1)]:Ys(t,n,o,l,ee,pe)),q})}function Rb(s){return Eb(Mb,s)}function Mb(s,i,e,t,n,o){let l=s.length;if(l<2)return null;let a=new Path2D;if(e(a,s[0],i[0]),l==2)t(a,s[1],i[1]);else{let u=Array(l),f=Array(l-1),v=Array(l-1),g=Array(l-1);for(let w=0;w<l-1;w++)v[w]=i[w+1]-i[w],g[w]=s[w+1]-s[w],f[w]=v[w]/g[w];u[0]=f[0];for(let w=1;w<l-1;w++)f[w]===0||f[w-1]===0||f[w-1]>0!=f[w]>0?u[w]=0:(u[w]=3*(g[w-1]+g[w])/((2*g[w]+g[w-1])/f[w-1]+(g[w]+2*g[w-1])/f[w]),isFinite(u[w])||(u[w]=0));u[l-1]=f[l-2];for(let w=0;w<l-1;w++)n(a,s[w]+g[w]/3,i[w]+u[w]*g[w]/3,s[w+1]-g[w]/3,i[w+1]-u[w+1]*g[w]/3,s[w+1],i[w+1])}return a}var Za=new Set;function xp(){for(let s of Za)s.syncRect(!0)}Zi&&(Yn(cg,ji,xp),Yn(ug,ji,xp,!0),Yn(wl,ji,()=>{Xe.pxRatio=ve}));var Ab=dh(),Nb=ch();function Ep(s,i,e,t){return(t?[s[0],s[1]].concat(s.slice(2)):[s[0]].concat(s.slice(1))).map((o,l)=>Xa(o,l,i,e))}function Pb(s,i){return s.map((e,t)=>t==0?{}:ze({},i,e))}function Xa(s,i,e,t){return ze({},i==0?e:t,s)}function ph(s,i,e){return i==null?Gi:[i,e]}var Cb=ph;function Ob(s,i,e){return i==null?Gi:$l(i,e,ic,!0)}function hh(s,i,e,t){return i==null?Gi:Sl(i,e,s.scales[t].log,!1)}var Lb=hh;function fh(s,i,e,t){return i==null?Gi:nc(i,e,s.scales[t].log,!1)}var Db=fh;function Ib(s,i,e,t,n){let o=kt(op(s),op(i)),l=i-s,a=cs(n/t*l,e);do{let u=e[a],f=t*u/l;if(f>=n&&o+(u<5?ln.get(u):0)<=17)return[u,f]}while(++a<e.length);return[0,0]}function Rp(s){let i,e;return s=s.replace(/(\d+)px/,(t,n)=>(i=Qe((e=+n)*ve))+"px"),[s,i,e]}function Vb(s){s.show&&[s.font,s.labelFont].forEach(i=>{let e=xe(i[2]*ve,1);i[0]=i[0].replace(/[0-9.]+px/,e+"px"),i[1]=e})}function Xe(s,i,e){let t={mode:me(s.mode,1)},n=t.mode;function o(r,c,d,h){let b=c.valToPct(r);return h+d*(c.dir==-1?1-b:b)}function l(r,c,d,h){let b=c.valToPct(r);return h+d*(c.dir==-1?b:1-b)}function a(r,c,d,h){return c.ori==0?o(r,c,d,h):l(r,c,d,h)}t.valToPosH=o,t.valToPosV=l;let u=!1;t.status=0;let f=t.root=Kt(qm);if(s.id!=null&&(f.id=s.id),Dt(f,s.class),s.title){let r=Kt(Km,f);r.textContent=s.title}let v=as("canvas"),g=t.ctx=v.getContext("2d"),w=Kt(Gm,f);Yn("click",w,r=>{r.target===S&&(Re!=yi||De!=wi)&&ut.click(t,r)},!0);let M=t.under=Kt(Jm,w);w.appendChild(v);let S=t.over=Kt(Qm,w);s=Ji(s);let T=+me(s.pxAlign,1),V=Sp(T);(s.plugins||[]).forEach(r=>{r.opts&&(s=r.opts(t,s)||s)});let F=s.ms||.001,R=t.series=n==1?Ep(s.series||[],bp,kp,!1):Pb(s.series||[null],$p),H=t.axes=Ep(s.axes||[],gp,yp,!0),P=t.scales={},Q=t.bands=s.bands||[];Q.forEach(r=>{r.fill=de(r.fill||null),r.dir=me(r.dir,-1)});let N=n==2?R[1].facets[0].scale:R[0].scale,oe={axes:Bf,series:Wf},X=(s.drawOrder||["axes","series"]).map(r=>oe[r]);function ae(r){let c=r.distr==3?d=>Us(d>0?d:r.clamp(t,d,r.min,r.max,r.key)):r.distr==4?d=>Ha(d,r.asinh):r.distr==100?d=>r.fwd(d):d=>d;return d=>{let h=c(d),{_min:b,_max:y}=r,_=y-b;return(h-b)/_}}function se(r){let c=P[r];if(c==null){let d=(s.scales||ir)[r]||ir;if(d.from!=null){se(d.from);let h=ze({},P[d.from],d,{key:r});h.valToPct=ae(h),P[r]=h}else{c=P[r]=ze({},r==N?sh:wb,d),c.key=r;let h=c.time,b=c.range,y=rn(b);if((r!=N||n==2&&!h)&&(y&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?sp:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?sp:{mode:1,hard:b[1],soft:b[1]}},y=!1),!y&&xl(b))){let _=b;b=(A,C,L)=>C==null?Gi:$l(C,L,_)}c.range=de(b||(h?Cb:r==N?c.distr==3?Lb:c.distr==4?Db:ph:c.distr==3?hh:c.distr==4?fh:Ob)),c.auto=de(y?!1:c.auto),c.clamp=de(c.clamp||yb),c._min=c._max=null,c.valToPct=ae(c)}}}se("x"),se("y"),n==1&&R.forEach(r=>{se(r.scale)}),H.forEach(r=>{se(r.scale)});for(let r in s.scales)se(r);let O=P[N],le=O.distr,q,ee;O.ori==0?(Dt(f,zm),q=o,ee=l):(Dt(f,jm),q=l,ee=o);let G={};for(let r in P){let c=P[r];(c.min!=null||c.max!=null)&&(G[r]={min:c.min,max:c.max},c.min=c.max=null)}let pe=s.tzDate||(r=>new Date(Qe(r/F))),K=s.fmtDate||lc,St=F==1?zg(pe):Gg(pe),Oe=hp(pe,pp(F==1?qg:Kg,K)),he=mp(pe,fp(Qg,K)),ke=[],ce=t.legend=ze({},eb,s.legend),z=t.cursor=ze({},rb,{drag:{y:n==2}},s.cursor),Ke=ce.show,mt=z.show,Le=ce.markers;ce.idxs=ke,Le.width=de(Le.width),Le.dash=de(Le.dash),Le.stroke=de(Le.stroke),Le.fill=de(Le.fill);let ye,Xt,At,Ve=[],ps=[],Cs,Wt=!1,zs={};if(ce.live){let r=R[1]?R[1].values:null;Wt=r!=null,Cs=Wt?r(t,1,0):{_:0};for(let c in Cs)zs[c]=tc}if(Ke)if(ye=as("table",ng,f),At=as("tbody",null,ye),ce.mount(t,ye),Wt){Xt=as("thead",null,ye,At);let r=as("tr",null,Xt);as("th",null,r);for(var oi in Cs)as("th",Fd,r).textContent=oi}else Dt(ye,og),ce.live&&Dt(ye,ig);let ri={show:!0},To={show:!1};function xr(r,c){if(c==0&&(Wt||!ce.live||n==2))return Gi;let d=[],h=as("tr",rg,At,At.childNodes[c]);Dt(h,r.class),r.show||Dt(h,Un);let b=as("th",null,h);if(Le.show){let A=Kt(lg,b);if(c>0){let C=Le.width(t,c);C&&(A.style.border=C+"px "+Le.dash(t,c)+" "+Le.stroke(t,c)),A.style.background=Le.fill(t,c)}}let y=Kt(Fd,b);r.label instanceof HTMLElement?y.appendChild(r.label):y.textContent=r.label,c>0&&(Le.show||(y.style.color=r.width>0?Le.stroke(t,c):Le.fill(t,c)),gt("click",b,A=>{if(z._lock)return;_n(A);let C=R.indexOf(r);if((A.ctrlKey||A.metaKey)!=ce.isolate){let L=R.some((I,U)=>U>0&&U!=C&&I.show);R.forEach((I,U)=>{U>0&&ms(U,L?U==C?ri:To:ri,!0,Fe.setSeries)})}else ms(C,{show:!r.show},!0,Fe.setSeries)},!1),ui&&gt(jd,b,A=>{z._lock||(_n(A),ms(R.indexOf(r),ki,!0,Fe.setSeries))},!1));for(var _ in Cs){let A=as("td",ag,h);A.textContent="--",d.push(A)}return[h,d]}let vn=new Map;function gt(r,c,d,h=!0){let b=vn.get(c)||{},y=z.bind[r](t,c,d,h);y&&(Yn(r,c,b[r]=y),vn.set(c,b))}function li(r,c,d){let h=vn.get(c)||{};for(let b in h)(r==null||b==r)&&(ja(b,c,h[b]),delete h[b]);r==null&&vn.delete(c)}let Os=0,yn=0,re=0,W=0,Ee=0,Ge=0,ai=Ee,wn=Ge,hs=re,$n=W,Nt=0,Ht=0,Tt=0,es=0;t.bbox={};let Bl=!1,Er=!1,ci=!1,kn=!1,Rr=!1,Ut=!1;function ql(r,c,d){(d||r!=t.width||c!=t.height)&&Ic(r,c),mi(!1),ci=!0,Er=!0,gi()}function Ic(r,c){t.width=Os=re=r,t.height=yn=W=c,Ee=Ge=0,Pf(),Cf();let d=t.bbox;Nt=d.left=Wn(Ee*ve,.5),Ht=d.top=Wn(Ge*ve,.5),Tt=d.width=Wn(re*ve,.5),es=d.height=Wn(W*ve,.5)}let Mf=3;function Af(){let r=!1,c=0;for(;!r;){c++;let d=Yf(c),h=Ff(c);r=c==Mf||d&&h,r||(Ic(t.width,t.height),Er=!0)}}function Nf({width:r,height:c}){ql(r,c)}t.setSize=Nf;function Pf(){let r=!1,c=!1,d=!1,h=!1;H.forEach((b,y)=>{if(b.show&&b._show){let{side:_,_size:A}=b,C=_%2,L=b.label!=null?b.labelSize:0,I=A+L;I>0&&(C?(re-=I,_==3?(Ee+=I,h=!0):d=!0):(W-=I,_==0?(Ge+=I,r=!0):c=!0))}}),Sn[0]=r,Sn[1]=d,Sn[2]=c,Sn[3]=h,re-=js[1]+js[3],Ee+=js[3],W-=js[2]+js[0],Ge+=js[0]}function Cf(){let r=Ee+re,c=Ge+W,d=Ee,h=Ge;function b(y,_){switch(y){case 1:return r+=_,r-_;case 2:return c+=_,c-_;case 3:return d-=_,d+_;case 0:return h-=_,h+_}}H.forEach((y,_)=>{if(y.show&&y._show){let A=y.side;y._pos=b(A,y._size),y.label!=null&&(y._lpos=b(A,y.labelSize))}})}if(z.dataIdx==null){let r=z.hover,c=r.skip=new Set(r.skip??[]);c.add(void 0);let d=r.prox=de(r.prox),h=r.bias??=0;z.dataIdx=(b,y,_,A)=>{if(y==0)return _;let C=_,L=d(b,y,_,A)??Te,I=L>=0&&L<Te,U=O.ori==0?re:W,te=z.left,ge=i[0],fe=i[y];if(c.has(fe[_])){C=null;let ue=null,Z=null,j;if(h==0||h==-1)for(j=_;ue==null&&j-- >0;)c.has(fe[j])||(ue=j);if(h==0||h==1)for(j=_;Z==null&&j++<fe.length;)c.has(fe[j])||(Z=j);if(ue!=null||Z!=null)if(I){let Ae=ue==null?-1/0:q(ge[ue],O,U,0),He=Z==null?1/0:q(ge[Z],O,U,0),ot=te-Ae,_e=He-te;ot<=_e?ot<=L&&(C=ue):_e<=L&&(C=Z)}else C=Z==null?ue:ue==null?Z:_-ue<=Z-_?ue:Z}else I&&Ze(te-q(ge[_],O,U,0))>L&&(C=null);return C}}let _n=r=>{z.event=r};z.idxs=ke,z._lock=!1;let ft=z.points;ft.show=de(ft.show),ft.size=de(ft.size),ft.stroke=de(ft.stroke),ft.width=de(ft.width),ft.fill=de(ft.fill);let fs=t.focus=ze({},s.focus||{alpha:.3},z.focus),ui=fs.prox>=0,di=ui&&ft.one,Yt=[],pi=[],hi=[];function Vc(r,c){let d=ft.show(t,c);if(d instanceof HTMLElement)return Dt(d,sg),Dt(d,r.class),Rs(d,-10,-10,re,W),S.insertBefore(d,Yt[c]),d}function Wc(r,c){if(n==1||c>0){let d=n==1&&P[r.scale].time,h=r.value;r.value=d?ap(h)?mp(pe,fp(h,K)):h||he:h||gb,r.label=r.label||(d?ab:lb)}if(di||c>0){r.width=r.width==null?1:r.width,r.paths=r.paths||Ab||wg,r.fillTo=de(r.fillTo||$b),r.pxAlign=+me(r.pxAlign,T),r.pxRound=Sp(r.pxAlign),r.stroke=de(r.stroke||null),r.fill=de(r.fill||null),r._stroke=r._fill=r._paths=r._focus=null;let d=bb(kt(1,r.width),1),h=r.points=ze({},{size:d,width:kt(1,d*.2),stroke:r.stroke,space:d*2,paths:Nb,_stroke:null,_fill:null},r.points);h.show=de(h.show),h.filter=de(h.filter),h.fill=de(h.fill),h.stroke=de(h.stroke),h.paths=de(h.paths),h.pxAlign=r.pxAlign}if(Ke){let d=xr(r,c);Ve.splice(c,0,d[0]),ps.splice(c,0,d[1]),ce.values.push(null)}if(mt){ke.splice(c,0,null);let d=null;di?c==0&&(d=Vc(r,c)):c>0&&(d=Vc(r,c)),Yt.splice(c,0,d),pi.splice(c,0,0),hi.splice(c,0,0)}it("addSeries",c)}function Of(r,c){c=c??R.length,r=n==1?Xa(r,c,bp,kp):Xa(r,c,{},$p),R.splice(c,0,r),Wc(R[c],c)}t.addSeries=Of;function Lf(r){if(R.splice(r,1),Ke){ce.values.splice(r,1),ps.splice(r,1);let c=Ve.splice(r,1)[0];li(null,c.firstChild),c.remove()}mt&&(ke.splice(r,1),Yt.splice(r,1)[0].remove(),pi.splice(r,1),hi.splice(r,1)),it("delSeries",r)}t.delSeries=Lf;let Sn=[!1,!1,!1,!1];function Df(r,c){if(r._show=r.show,r.show){let d=r.side%2,h=P[r.scale];h==null&&(r.scale=d?R[1].scale:N,h=P[r.scale]);let b=h.time;r.size=de(r.size),r.space=de(r.space),r.rotate=de(r.rotate),rn(r.incrs)&&r.incrs.forEach(_=>{!ln.has(_)&&ln.set(_,Ip(_))}),r.incrs=de(r.incrs||(h.distr==2?Yg:b?F==1?Bg:jg:Hn)),r.splits=de(r.splits||(b&&h.distr==1?St:h.distr==3?Ga:h.distr==4?db:ub)),r.stroke=de(r.stroke),r.grid.stroke=de(r.grid.stroke),r.ticks.stroke=de(r.ticks.stroke),r.border.stroke=de(r.border.stroke);let y=r.values;r.values=rn(y)&&!rn(y[0])?de(y):b?rn(y)?hp(pe,pp(y,K)):ap(y)?Jg(pe,y):y||Oe:y||cb,r.filter=de(r.filter||(h.distr>=3&&h.log==10?fb:h.distr==3&&h.log==2?mb:Lp)),r.font=Rp(r.font),r.labelFont=Rp(r.labelFont),r._size=r.size(t,null,c,0),r._space=r._rotate=r._incrs=r._found=r._splits=r._values=null,r._size>0&&(Sn[c]=!0,r._el=Kt(Zm,w))}}function xo(r,c,d,h){let[b,y,_,A]=d,C=c%2,L=0;return C==0&&(A||y)&&(L=c==0&&!b||c==2&&!_?Qe(gp.size/3):0),C==1&&(b||_)&&(L=c==1&&!y||c==3&&!A?Qe(yp.size/2):0),L}let Hc=t.padding=(s.padding||[xo,xo,xo,xo]).map(r=>de(me(r,xo))),js=t._padding=Hc.map((r,c)=>r(t,c,Sn,0)),ct,et=null,tt=null,Mr=n==1?R[0].idxs:null,ts=null,Eo=!1;function Uc(r,c){if(i=r??[],t.data=t._data=i,n==2){ct=0;for(let d=1;d<R.length;d++)ct+=i[d][0].length}else{i.length==0&&(t.data=t._data=i=[[]]),ts=i[0],ct=ts.length;let d=i;if(le==2){d=i.slice();let h=d[0]=Array(ct);for(let b=0;b<ct;b++)h[b]=b}t._data=i=d}if(mi(!0),it("setData"),le==2&&(ci=!0),c!==!1){let d=O;d.auto(t,Eo)?zl():Gs(N,d.min,d.max),kn=kn||z.left>=0,Ut=!0,gi()}}t.setData=Uc;function zl(){Eo=!0;let r,c;n==1&&(ct>0?(et=Mr[0]=0,tt=Mr[1]=ct-1,r=i[0][et],c=i[0][tt],le==2?(r=et,c=tt):r==c&&(le==3?[r,c]=Sl(r,r,O.log,!1):le==4?[r,c]=nc(r,r,O.log,!1):O.time?c=r+Qe(86400/F):[r,c]=$l(r,c,ic,!0))):(et=Mr[0]=r=null,tt=Mr[1]=c=null)),Gs(N,r,c)}let Ar,fi,jl,Kl,Gl,Jl,Ql,Zl,Xl,xt;function Yc(r,c,d,h,b,y){r??=qd,d??=rc,h??="butt",b??=qd,y??="round",r!=Ar&&(g.strokeStyle=Ar=r),b!=fi&&(g.fillStyle=fi=b),c!=jl&&(g.lineWidth=jl=c),y!=Gl&&(g.lineJoin=Gl=y),h!=Jl&&(g.lineCap=Jl=h),d!=Kl&&g.setLineDash(Kl=d)}function Fc(r,c,d,h){c!=fi&&(g.fillStyle=fi=c),r!=Ql&&(g.font=Ql=r),d!=Zl&&(g.textAlign=Zl=d),h!=Xl&&(g.textBaseline=Xl=h)}function ea(r,c,d,h,b=0){if(h.length>0&&r.auto(t,Eo)&&(c==null||c.min==null)){let y=me(et,0),_=me(tt,h.length-1),A=d.min==null?fg(h,y,_,b,r.distr==3):[d.min,d.max];r.min=us(r.min,d.min=A[0]),r.max=kt(r.max,d.max=A[1])}}let Bc={min:null,max:null};function If(){for(let h in P){let b=P[h];G[h]==null&&(b.min==null||G[N]!=null&&b.auto(t,Eo))&&(G[h]=Bc)}for(let h in P){let b=P[h];G[h]==null&&b.from!=null&&G[b.from]!=null&&(G[h]=Bc)}G[N]!=null&&mi(!0);let r={};for(let h in G){let b=G[h];if(b!=null){let y=r[h]=Ji(P[h],_g);if(b.min!=null)ze(y,b);else if(h!=N||n==2)if(ct==0&&y.from==null){let _=y.range(t,null,null,h);y.min=_[0],y.max=_[1]}else y.min=Te,y.max=-Te}}if(ct>0){R.forEach((h,b)=>{if(n==1){let y=h.scale,_=G[y];if(_==null)return;let A=r[y];if(b==0){let C=A.range(t,A.min,A.max,y);A.min=C[0],A.max=C[1],et=cs(A.min,i[0]),tt=cs(A.max,i[0]),tt-et>1&&(i[0][et]<A.min&&et++,i[0][tt]>A.max&&tt--),h.min=ts[et],h.max=ts[tt]}else h.show&&h.auto&&ea(A,_,h,i[b],h.sorted);h.idxs[0]=et,h.idxs[1]=tt}else if(b>0&&h.show&&h.auto){let[y,_]=h.facets,A=y.scale,C=_.scale,[L,I]=i[b],U=r[A],te=r[C];U!=null&&ea(U,G[A],y,L,y.sorted),te!=null&&ea(te,G[C],_,I,_.sorted),h.min=_.min,h.max=_.max}});for(let h in r){let b=r[h],y=G[h];if(b.from==null&&(y==null||y.min==null)){let _=b.range(t,b.min==Te?null:b.min,b.max==-Te?null:b.max,h);b.min=_[0],b.max=_[1]}}}for(let h in r){let b=r[h];if(b.from!=null){let y=r[b.from];if(y.min==null)b.min=b.max=null;else{let _=b.range(t,y.min,y.max,h);b.min=_[0],b.max=_[1]}}}let c={},d=!1;for(let h in r){let b=r[h],y=P[h];if(y.min!=b.min||y.max!=b.max){y.min=b.min,y.max=b.max;let _=y.distr;y._min=_==3?Us(y.min):_==4?Ha(y.min,y.asinh):_==100?y.fwd(y.min):y.min,y._max=_==3?Us(y.max):_==4?Ha(y.max,y.asinh):_==100?y.fwd(y.max):y.max,c[h]=d=!0}}if(d){R.forEach((h,b)=>{n==2?b>0&&c.y&&(h._paths=null):c[h.scale]&&(h._paths=null)});for(let h in c)ci=!0,it("setScale",h);mt&&z.left>=0&&(kn=Ut=!0)}for(let h in G)G[h]=null}function Vf(r){let c=Ka(et-1,0,ct-1),d=Ka(tt+1,0,ct-1);for(;r[c]==null&&c>0;)c--;for(;r[d]==null&&d<ct-1;)d++;return[c,d]}function Wf(){if(ct>0){let r=R.some(c=>c._focus)&&xt!=fs.alpha;r&&(g.globalAlpha=xt=fs.alpha),R.forEach((c,d)=>{if(d>0&&c.show&&(qc(d,!1),qc(d,!0),c._paths==null)){let h=xt;xt!=c.alpha&&(g.globalAlpha=xt=c.alpha);let b=n==2?[0,i[d][0].length-1]:Vf(i[d]);c._paths=c.paths(t,d,b[0],b[1]),xt!=h&&(g.globalAlpha=xt=h)}}),R.forEach((c,d)=>{if(d>0&&c.show){let h=xt;xt!=c.alpha&&(g.globalAlpha=xt=c.alpha),c._paths!=null&&zc(d,!1);{let b=c._paths!=null?c._paths.gaps:null,y=c.points.show(t,d,et,tt,b),_=c.points.filter(t,d,y,b);(y||_)&&(c.points._paths=c.points.paths(t,d,et,tt,_),zc(d,!0))}xt!=h&&(g.globalAlpha=xt=h),it("drawSeries",d)}}),r&&(g.globalAlpha=xt=1)}}function qc(r,c){let d=c?R[r].points:R[r];d._stroke=d.stroke(t,r),d._fill=d.fill(t,r)}function zc(r,c){let d=c?R[r].points:R[r],{stroke:h,fill:b,clip:y,flags:_,_stroke:A=d._stroke,_fill:C=d._fill,_width:L=d.width}=d._paths;L=xe(L*ve,3);let I=null,U=L%2/2;c&&C==null&&(C=L>0?"#fff":A);let te=d.pxAlign==1&&U>0;if(te&&g.translate(U,U),!c){let ge=Nt-L/2,fe=Ht-L/2,ue=Tt+L,Z=es+L;I=new Path2D,I.rect(ge,fe,ue,Z)}c?ta(A,L,d.dash,d.cap,C,h,b,_,y):Hf(r,A,L,d.dash,d.cap,C,h,b,_,I,y),te&&g.translate(-U,-U)}function Hf(r,c,d,h,b,y,_,A,C,L,I){let U=!1;C!=0&&Q.forEach((te,ge)=>{if(te.series[0]==r){let fe=R[te.series[1]],ue=i[te.series[1]],Z=(fe._paths||ir).band;rn(Z)&&(Z=te.dir==1?Z[0]:Z[1]);let j,Ae=null;fe.show&&Z&&gg(ue,et,tt)?(Ae=te.fill(t,ge)||y,j=fe._paths.clip):Z=null,ta(c,d,h,b,Ae,_,A,C,L,I,j,Z),U=!0}}),U||ta(c,d,h,b,y,_,A,C,L,I)}let jc=Qi|Qa;function ta(r,c,d,h,b,y,_,A,C,L,I,U){Yc(r,c,d,h,b),(C||L||U)&&(g.save(),C&&g.clip(C),L&&g.clip(L)),U?(A&jc)==jc?(g.clip(U),I&&g.clip(I),Pr(b,_),Nr(r,y,c)):A&Qa?(Pr(b,_),g.clip(U),Nr(r,y,c)):A&Qi&&(g.save(),g.clip(U),I&&g.clip(I),Pr(b,_),g.restore(),Nr(r,y,c)):(Pr(b,_),Nr(r,y,c)),(C||L||U)&&g.restore()}function Nr(r,c,d){d>0&&(c instanceof Map?c.forEach((h,b)=>{g.strokeStyle=Ar=b,g.stroke(h)}):c!=null&&r&&g.stroke(c))}function Pr(r,c){c instanceof Map?c.forEach((d,h)=>{g.fillStyle=fi=h,g.fill(d)}):c!=null&&r&&g.fill(c)}function Uf(r,c,d,h){let b=H[r],y;if(h<=0)y=[0,0];else{let _=b._space=b.space(t,r,c,d,h),A=b._incrs=b.incrs(t,r,c,d,h,_);y=Ib(c,d,A,h,_)}return b._found=y}function sa(r,c,d,h,b,y,_,A,C,L){let I=_%2/2;T==1&&g.translate(I,I),Yc(A,_,C,L,A),g.beginPath();let U,te,ge,fe,ue=b+(h==0||h==3?-y:y);d==0?(te=b,fe=ue):(U=b,ge=ue);for(let Z=0;Z<r.length;Z++)c[Z]!=null&&(d==0?U=ge=r[Z]:te=fe=r[Z],g.moveTo(U,te),g.lineTo(ge,fe));g.stroke(),T==1&&g.translate(-I,-I)}function Yf(r){let c=!0;return H.forEach((d,h)=>{if(!d.show)return;let b=P[d.scale];if(b.min==null){d._show&&(c=!1,d._show=!1,mi(!1));return}else d._show||(c=!1,d._show=!0,mi(!1));let y=d.side,_=y%2,{min:A,max:C}=b,[L,I]=Uf(h,A,C,_==0?re:W);if(I==0)return;let U=b.distr==2,te=d._splits=d.splits(t,h,A,C,L,I,U),ge=b.distr==2?te.map(j=>ts[j]):te,fe=b.distr==2?ts[te[1]]-ts[te[0]]:L,ue=d._values=d.values(t,d.filter(t,ge,h,I,fe),h,I,fe);d._rotate=y==2?d.rotate(t,ue,h,I):0;let Z=d._size;d._size=Gt(d.size(t,ue,h,r)),Z!=null&&d._size!=Z&&(c=!1)}),c}function Ff(r){let c=!0;return Hc.forEach((d,h)=>{let b=d(t,h,Sn,r);b!=js[h]&&(c=!1),js[h]=b}),c}function Bf(){for(let r=0;r<H.length;r++){let c=H[r];if(!c.show||!c._show)continue;let d=c.side,h=d%2,b,y,_=c.stroke(t,r),A=d==0||d==3?-1:1,[C,L]=c._found;if(c.label!=null){let vt=c.labelGap*A,Ot=Qe((c._lpos+vt)*ve);Fc(c.labelFont[0],_,"center",d==2?"top":Bd),g.save(),h==1?(b=y=0,g.translate(Ot,Qe(Ht+es/2)),g.rotate((d==3?-yl:yl)/2)):(b=Qe(Nt+Tt/2),y=Ot);let En=Cp(c.label)?c.label(t,r,C,L):c.label;g.fillText(En,b,y),g.restore()}if(L==0)continue;let I=P[c.scale],U=h==0?Tt:es,te=h==0?Nt:Ht,ge=c._splits,fe=I.distr==2?ge.map(vt=>ts[vt]):ge,ue=I.distr==2?ts[ge[1]]-ts[ge[0]]:C,Z=c.ticks,j=c.border,Ae=Z.show?Z.size:0,He=Qe(Ae*ve),ot=Qe((c.alignTo==2?c._size-Ae-c.gap:c.gap)*ve),_e=c._rotate*-yl/180,Ue=V(c._pos*ve),Pt=(He+ot)*A,bt=Ue+Pt;y=h==0?bt:0,b=h==1?bt:0;let Ft=c.font[0],ss=c.align==1?qi:c.align==2?Ia:_e>0?qi:_e<0?Ia:h==0?"center":d==3?Ia:qi,bs=_e||h==1?"middle":d==2?"top":Bd;Fc(Ft,_,ss,bs);let Ct=c.font[1]*c.lineGap,Bt=ge.map(vt=>V(a(vt,I,U,te))),ns=c._values;for(let vt=0;vt<ns.length;vt++){let Ot=ns[vt];if(Ot!=null){h==0?b=Bt[vt]:y=Bt[vt],Ot=""+Ot;let En=Ot.indexOf(`
`)==-1?[Ot]:Ot.split(/\n/gm);for(let yt=0;yt<En.length;yt++){let pu=En[yt];_e?(g.save(),g.translate(b,y+yt*Ct),g.rotate(_e),g.fillText(pu,0,0),g.restore()):g.fillText(pu,b,y+yt*Ct)}}}Z.show&&sa(Bt,Z.filter(t,fe,r,L,ue),h,d,Ue,He,xe(Z.width*ve,3),Z.stroke(t,r),Z.dash,Z.cap);let vs=c.grid;vs.show&&sa(Bt,vs.filter(t,fe,r,L,ue),h,h==0?2:1,h==0?Ht:Nt,h==0?es:Tt,xe(vs.width*ve,3),vs.stroke(t,r),vs.dash,vs.cap),j.show&&sa([Ue],[1],h==0?1:0,h==0?1:2,h==1?Ht:Nt,h==1?es:Tt,xe(j.width*ve,3),j.stroke(t,r),j.dash,j.cap)}it("drawAxes")}function mi(r){R.forEach((c,d)=>{d>0&&(c._paths=null,r&&(n==1?(c.min=null,c.max=null):c.facets.forEach(h=>{h.min=null,h.max=null})))})}let Cr=!1,na=!1,Ro=[];function qf(){na=!1;for(let r=0;r<Ro.length;r++)it(...Ro[r]);Ro.length=0}function gi(){Cr||(Ag(Kc),Cr=!0)}function zf(r,c=!1){Cr=!0,na=c,r(t),Kc(),c&&Ro.length>0&&queueMicrotask(qf)}t.batch=zf;function Kc(){if(Bl&&(If(),Bl=!1),ci&&(Af(),ci=!1),Er){if(Ce(M,qi,Ee),Ce(M,"top",Ge),Ce(M,er,re),Ce(M,tr,W),Ce(S,qi,Ee),Ce(S,"top",Ge),Ce(S,er,re),Ce(S,tr,W),Ce(w,er,Os),Ce(w,tr,yn),v.width=Qe(Os*ve),v.height=Qe(yn*ve),H.forEach(({_el:r,_show:c,_size:d,_pos:h,side:b})=>{if(r!=null)if(c){let y=b===3||b===0?d:0,_=b%2==1;Ce(r,_?"left":"top",h-y),Ce(r,_?"width":"height",d),Ce(r,_?"top":"left",_?Ge:Ee),Ce(r,_?"height":"width",_?W:re),za(r,Un)}else Dt(r,Un)}),Ar=fi=jl=Gl=Jl=Ql=Zl=Xl=Kl=null,xt=1,No(!0),Ee!=ai||Ge!=wn||re!=hs||W!=$n){mi(!1);let r=re/hs,c=W/$n;if(mt&&!kn&&z.left>=0){z.left*=r,z.top*=c,bi&&Rs(bi,Qe(z.left),0,re,W),vi&&Rs(vi,0,Qe(z.top),re,W);for(let d=0;d<Yt.length;d++){let h=Yt[d];h!=null&&(pi[d]*=r,hi[d]*=c,Rs(h,Gt(pi[d]),Gt(hi[d]),re,W))}}if(Me.show&&!Rr&&Me.left>=0&&Me.width>0){Me.left*=r,Me.width*=r,Me.top*=c,Me.height*=c;for(let d in ca)Ce($i,d,Me[d])}ai=Ee,wn=Ge,hs=re,$n=W}it("setSize"),Er=!1}Os>0&&yn>0&&(g.clearRect(0,0,v.width,v.height),it("drawClear"),X.forEach(r=>r()),it("draw")),Me.show&&Rr&&(Or(Me),Rr=!1),mt&&kn&&(xn(null,!0,!1),kn=!1),ce.show&&ce.live&&Ut&&(la(),Ut=!1),u||(u=!0,t.status=1,it("ready")),Eo=!1,Cr=!1}t.redraw=(r,c)=>{ci=c||!1,r!==!1?Gs(N,O.min,O.max):gi()};function ia(r,c){let d=P[r];if(d.from==null){if(ct==0){let h=d.range(t,c.min,c.max,r);c.min=h[0],c.max=h[1]}if(c.min>c.max){let h=c.min;c.min=c.max,c.max=h}if(ct>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)return;r==N&&d.distr==2&&ct>0&&(c.min=cs(c.min,i[0]),c.max=cs(c.max,i[0]),c.min==c.max&&c.max++),G[r]=c,Bl=!0,gi()}}t.setScale=ia;let oa,ra,bi,vi,Gc,Jc,yi,wi,Qc,Zc,Re,De,Ks=!1,ut=z.drag,st=ut.x,nt=ut.y;mt&&(z.x&&(oa=Kt(eg,S)),z.y&&(ra=Kt(tg,S)),O.ori==0?(bi=oa,vi=ra):(bi=ra,vi=oa),Re=z.left,De=z.top);let Me=t.select=ze({show:!0,over:!0,left:0,width:0,top:0,height:0},s.select),$i=Me.show?Kt(Xm,Me.over?S:M):null;function Or(r,c){if(Me.show){for(let d in r)Me[d]=r[d],d in ca&&Ce($i,d,r[d]);c!==!1&&it("setSelect")}}t.setSelect=Or;function jf(r){if(R[r].show)Ke&&za(Ve[r],Un);else if(Ke&&Dt(Ve[r],Un),mt){let d=di?Yt[0]:Yt[r];d!=null&&Rs(d,-10,-10,re,W)}}function Gs(r,c,d){ia(r,{min:c,max:d})}function ms(r,c,d,h){c.focus!=null&&Zf(r),c.show!=null&&R.forEach((b,y)=>{y>0&&(r==y||r==null)&&(b.show=c.show,jf(y),n==2?(Gs(b.facets[0].scale,null,null),Gs(b.facets[1].scale,null,null)):Gs(b.scale,null,null),gi())}),d!==!1&&it("setSeries",r,c),h&&Po("setSeries",t,r,c)}t.setSeries=ms;function Kf(r,c){ze(Q[r],c)}function Gf(r,c){r.fill=de(r.fill||null),r.dir=me(r.dir,-1),c=c??Q.length,Q.splice(c,0,r)}function Jf(r){r==null?Q.length=0:Q.splice(r,1)}t.addBand=Gf,t.setBand=Kf,t.delBand=Jf;function Qf(r,c){R[r].alpha=c,mt&&Yt[r]!=null&&(Yt[r].style.opacity=c),Ke&&Ve[r]&&(Ve[r].style.opacity=c)}let Ls,Js,Tn,ki={focus:!0};function Zf(r){if(r!=Tn){let c=r==null,d=fs.alpha!=1;R.forEach((h,b)=>{if(n==1||b>0){let y=c||b==0||b==r;h._focus=c?null:y,d&&Qf(b,y?1:fs.alpha)}}),Tn=r,d&&gi()}}Ke&&ui&&gt(Kd,ye,r=>{z._lock||(_n(r),Tn!=null&&ms(null,ki,!0,Fe.setSeries))});function gs(r,c,d){let h=P[c];d&&(r=r/ve-(h.ori==1?Ge:Ee));let b=re;h.ori==1&&(b=W,r=b-r),h.dir==-1&&(r=b-r);let y=h._min,_=h._max,A=r/b,C=y+(_-y)*A,L=h.distr;return L==3?Ki(10,C):L==4?vg(C,h.asinh):L==100?h.bwd(C):C}function Xf(r,c){let d=gs(r,N,c);return cs(d,i[0],et,tt)}t.valToIdx=r=>cs(r,i[0]),t.posToIdx=Xf,t.posToVal=gs,t.valToPos=(r,c,d)=>P[c].ori==0?o(r,P[c],d?Tt:re,d?Nt:0):l(r,P[c],d?es:W,d?Ht:0),t.setCursor=(r,c,d)=>{Re=r.left,De=r.top,xn(null,c,d)};function Xc(r,c){Ce($i,qi,Me.left=r),Ce($i,er,Me.width=c)}function eu(r,c){Ce($i,"top",Me.top=r),Ce($i,tr,Me.height=c)}let Mo=O.ori==0?Xc:eu,Ao=O.ori==1?Xc:eu;function em(){if(Ke&&ce.live)for(let r=n==2?1:0;r<R.length;r++){if(r==0&&Wt)continue;let c=ce.values[r],d=0;for(let h in c)ps[r][d++].firstChild.nodeValue=c[h]}}function la(r,c){if(r!=null&&(r.idxs?r.idxs.forEach((d,h)=>{ke[h]=d}):kg(r.idx)||ke.fill(r.idx),ce.idx=ke[0]),Ke&&ce.live){for(let d=0;d<R.length;d++)(d>0||n==1&&!Wt)&&tm(d,ke[d]);em()}Ut=!1,c!==!1&&it("setLegend")}t.setLegend=la;function tm(r,c){let d=R[r],h=r==0&&le==2?ts:i[r],b;Wt?b=d.values(t,r,c)??zs:(b=d.value(t,c==null?null:h[c],r,c),b=b==null?zs:{_:b}),ce.values[r]=b}function xn(r,c,d){Qc=Re,Zc=De,[Re,De]=z.move(t,Re,De),z.left=Re,z.top=De,mt&&(bi&&Rs(bi,Qe(Re),0,re,W),vi&&Rs(vi,0,Qe(De),re,W));let h,b=et>tt;Ls=Te,Js=null;let y=O.ori==0?re:W,_=O.ori==1?re:W;if(Re<0||ct==0||b){h=z.idx=null;for(let A=0;A<R.length;A++){let C=Yt[A];C!=null&&Rs(C,-10,-10,re,W)}ui&&ms(null,ki,!0,r==null&&Fe.setSeries),ce.live&&(ke.fill(h),Ut=!0)}else{let A,C,L;n==1&&(A=O.ori==0?Re:De,C=gs(A,N),h=z.idx=cs(C,i[0],et,tt),L=q(i[0][h],O,y,0));let I=-10,U=-10,te=0,ge=0,fe=!0,ue="",Z="";for(let j=n==2?1:0;j<R.length;j++){let Ae=R[j],He=ke[j],ot=He==null?null:n==1?i[j][He]:i[j][1][He],_e=z.dataIdx(t,j,h,C),Ue=_e==null?null:n==1?i[j][_e]:i[j][1][_e];if(Ut=Ut||Ue!=ot||_e!=He,ke[j]=_e,j>0&&Ae.show){let Pt=_e==null?-10:_e==h?L:q(n==1?i[0][_e]:i[j][0][_e],O,y,0),bt=Ue==null?-10:ee(Ue,n==1?P[Ae.scale]:P[Ae.facets[1].scale],_,0);if(ui&&Ue!=null){let Ft=O.ori==1?Re:De,ss=Ze(fs.dist(t,j,_e,bt,Ft));if(ss<Ls){let bs=fs.bias;if(bs!=0){let Ct=gs(Ft,Ae.scale),Bt=Ue>=0?1:-1,ns=Ct>=0?1:-1;ns==Bt&&(ns==1?bs==1?Ue>=Ct:Ue<=Ct:bs==1?Ue<=Ct:Ue>=Ct)&&(Ls=ss,Js=j)}else Ls=ss,Js=j}}if(Ut||di){let Ft,ss;O.ori==0?(Ft=Pt,ss=bt):(Ft=bt,ss=Pt);let bs,Ct,Bt,ns,vs,vt,Ot=!0,En=ft.bbox;if(En!=null){Ot=!1;let yt=En(t,j);Bt=yt.left,ns=yt.top,bs=yt.width,Ct=yt.height}else Bt=Ft,ns=ss,bs=Ct=ft.size(t,j);if(vt=ft.fill(t,j),vs=ft.stroke(t,j),di)j==Js&&Ls<=fs.prox&&(I=Bt,U=ns,te=bs,ge=Ct,fe=Ot,ue=vt,Z=vs);else{let yt=Yt[j];yt!=null&&(pi[j]=Bt,hi[j]=ns,tp(yt,bs,Ct,Ot),Xd(yt,vt,vs),Rs(yt,Gt(Bt),Gt(ns),re,W))}}}}if(di){let j=fs.prox,Ae=Tn==null?Ls<=j:Ls>j||Js!=Tn;if(Ut||Ae){let He=Yt[0];He!=null&&(pi[0]=I,hi[0]=U,tp(He,te,ge,fe),Xd(He,ue,Z),Rs(He,Gt(I),Gt(U),re,W))}}}if(Me.show&&Ks)if(r!=null){let[A,C]=Fe.scales,[L,I]=Fe.match,[U,te]=r.cursor.sync.scales,ge=r.cursor.drag;if(st=ge._x,nt=ge._y,st||nt){let{left:fe,top:ue,width:Z,height:j}=r.select,Ae=r.scales[U].ori,He=r.posToVal,ot,_e,Ue,Pt,bt,Ft=A!=null&&L(A,U),ss=C!=null&&I(C,te);Ft&&st?(Ae==0?(ot=fe,_e=Z):(ot=ue,_e=j),Ue=P[A],Pt=q(He(ot,U),Ue,y,0),bt=q(He(ot+_e,U),Ue,y,0),Mo(us(Pt,bt),Ze(bt-Pt))):Mo(0,y),ss&&nt?(Ae==1?(ot=fe,_e=Z):(ot=ue,_e=j),Ue=P[C],Pt=ee(He(ot,te),Ue,_,0),bt=ee(He(ot+_e,te),Ue,_,0),Ao(us(Pt,bt),Ze(bt-Pt))):Ao(0,_)}else ua()}else{let A=Ze(Qc-Gc),C=Ze(Zc-Jc);if(O.ori==1){let te=A;A=C,C=te}st=ut.x&&A>=ut.dist,nt=ut.y&&C>=ut.dist;let L=ut.uni;L!=null?st&&nt&&(st=A>=L,nt=C>=L,!st&&!nt&&(C>A?nt=!0:st=!0)):ut.x&&ut.y&&(st||nt)&&(st=nt=!0);let I,U;st&&(O.ori==0?(I=yi,U=Re):(I=wi,U=De),Mo(us(I,U),Ze(U-I)),nt||Ao(0,_)),nt&&(O.ori==1?(I=yi,U=Re):(I=wi,U=De),Ao(us(I,U),Ze(U-I)),st||Mo(0,y)),!st&&!nt&&(Mo(0,0),Ao(0,0))}if(ut._x=st,ut._y=nt,r==null){if(d){if(du!=null){let[A,C]=Fe.scales;Fe.values[0]=A!=null?gs(O.ori==0?Re:De,A):null,Fe.values[1]=C!=null?gs(O.ori==1?Re:De,C):null}Po(Va,t,Re,De,re,W,h)}if(ui){let A=d&&Fe.setSeries,C=fs.prox;Tn==null?Ls<=C&&ms(Js,ki,!0,A):Ls>C?ms(null,ki,!0,A):Js!=Tn&&ms(Js,ki,!0,A)}}Ut&&(ce.idx=h,la()),c!==!1&&it("setCursor")}let Qs=null;Object.defineProperty(t,"rect",{get(){return Qs==null&&No(!1),Qs}});function No(r=!1){r?Qs=null:(Qs=S.getBoundingClientRect(),it("syncRect",Qs))}function tu(r,c,d,h,b,y,_){z._lock||Ks&&r!=null&&r.movementX==0&&r.movementY==0||(aa(r,c,d,h,b,y,_,!1,r!=null),r!=null?xn(null,!0,!0):xn(c,!0,!1))}function aa(r,c,d,h,b,y,_,A,C){if(Qs==null&&No(!1),_n(r),r!=null)d=r.clientX-Qs.left,h=r.clientY-Qs.top;else{if(d<0||h<0){Re=-10,De=-10;return}let[L,I]=Fe.scales,U=c.cursor.sync,[te,ge]=U.values,[fe,ue]=U.scales,[Z,j]=Fe.match,Ae=c.axes[0].side%2==1,He=O.ori==0?re:W,ot=O.ori==1?re:W,_e=Ae?y:b,Ue=Ae?b:y,Pt=Ae?h:d,bt=Ae?d:h;if(fe!=null?d=Z(L,fe)?a(te,P[L],He,0):-10:d=He*(Pt/_e),ue!=null?h=j(I,ue)?a(ge,P[I],ot,0):-10:h=ot*(bt/Ue),O.ori==1){let Ft=d;d=h,h=Ft}}C&&(c==null||c.cursor.event.type==Va)&&((d<=1||d>=re-1)&&(d=Wn(d,re)),(h<=1||h>=W-1)&&(h=Wn(h,W))),A?(Gc=d,Jc=h,[yi,wi]=z.move(t,d,h)):(Re=d,De=h)}let ca={width:0,height:0,left:0,top:0};function ua(){Or(ca,!1)}let su,nu,iu,ou;function ru(r,c,d,h,b,y,_){Ks=!0,st=nt=ut._x=ut._y=!1,aa(r,c,d,h,b,y,_,!0,!1),r!=null&&(gt(Wa,Ba,lu,!1),Po(zd,t,yi,wi,re,W,null));let{left:A,top:C,width:L,height:I}=Me;su=A,nu=C,iu=L,ou=I}function lu(r,c,d,h,b,y,_){Ks=ut._x=ut._y=!1,aa(r,c,d,h,b,y,_,!1,!0);let{left:A,top:C,width:L,height:I}=Me,U=L>0||I>0,te=su!=A||nu!=C||iu!=L||ou!=I;if(U&&te&&Or(Me),ut.setScale&&U&&te){let ge=A,fe=L,ue=C,Z=I;if(O.ori==1&&(ge=C,fe=I,ue=A,Z=L),st&&Gs(N,gs(ge,N),gs(ge+fe,N)),nt)for(let j in P){let Ae=P[j];j!=N&&Ae.from==null&&Ae.min!=Te&&Gs(j,gs(ue+Z,j),gs(ue,j))}ua()}else z.lock&&(z._lock=!z._lock,xn(c,!0,r!=null));r!=null&&(li(Wa,Ba),Po(Wa,t,Re,De,re,W,null))}function sm(r,c,d,h,b,y,_){if(z._lock)return;_n(r);let A=Ks;if(Ks){let C=!0,L=!0,I=10,U,te;O.ori==0?(U=st,te=nt):(U=nt,te=st),U&&te&&(C=Re<=I||Re>=re-I,L=De<=I||De>=W-I),U&&C&&(Re=Re<yi?0:re),te&&L&&(De=De<wi?0:W),xn(null,!0,!0),Ks=!1}Re=-10,De=-10,ke.fill(null),xn(null,!0,!0),A&&(Ks=A)}function au(r,c,d,h,b,y,_){z._lock||(_n(r),zl(),ua(),r!=null&&Po(Gd,t,Re,De,re,W,null))}function cu(){H.forEach(Vb),ql(t.width,t.height,!0)}Yn(wl,ji,cu);let _i={};_i.mousedown=ru,_i.mousemove=tu,_i.mouseup=lu,_i.dblclick=au,_i.setSeries=(r,c,d,h)=>{let b=Fe.match[2];d=b(t,c,d),d!=-1&&ms(d,h,!0,!1)},mt&&(gt(zd,S,ru),gt(Va,S,tu),gt(jd,S,r=>{_n(r),No(!1)}),gt(Kd,S,sm),gt(Gd,S,au),Za.add(t),t.syncRect=No);let Lr=t.hooks=s.hooks||{};function it(r,c,d){na?Ro.push([r,c,d]):r in Lr&&Lr[r].forEach(h=>{h.call(null,t,c,d)})}(s.plugins||[]).forEach(r=>{for(let c in r.hooks)Lr[c]=(Lr[c]||[]).concat(r.hooks[c])});let uu=(r,c,d)=>d,Fe=ze({key:null,setSeries:!1,filters:{pub:rp,sub:rp},scales:[N,R[1]?R[1].scale:null],match:[lp,lp,uu],values:[null,null]},z.sync);Fe.match.length==2&&Fe.match.push(uu),z.sync=Fe;let du=Fe.key,da=nh(du);function Po(r,c,d,h,b,y,_){Fe.filters.pub(r,c,d,h,b,y,_)&&da.pub(r,c,d,h,b,y,_)}da.sub(t);function nm(r,c,d,h,b,y,_){Fe.filters.sub(r,c,d,h,b,y,_)&&_i[r](null,c,d,h,b,y,_)}t.pub=nm;function im(){da.unsub(t),Za.delete(t),vn.clear(),ja(wl,ji,cu),f.remove(),ye?.remove(),it("destroy")}t.destroy=im;function pa(){it("init",s,i),Uc(i||s.data,!1),G[N]?ia(N,G[N]):zl(),Rr=Me.show&&(Me.width>0||Me.height>0),kn=Ut=!0,ql(s.width,s.height)}return R.forEach(Wc),H.forEach(Df),e?e instanceof HTMLElement?(e.appendChild(f),pa()):e(t,pa):pa(),t}Xe.assign=ze;Xe.fmtNum=oc;Xe.rangeNum=$l;Xe.rangeLog=Sl;Xe.rangeAsinh=nc;Xe.orient=Bn;Xe.pxRatio=ve;Xe.join=Mg;Xe.fmtDate=lc,Xe.tzDate=Hg;Xe.sync=nh;{Xe.addGap=kb,Xe.clipGaps=El;let s=Xe.paths={points:ch};s.linear=dh,s.stepped=Tb,s.bars=xb,s.spline=Rb}var Wb={write:xi,limits:Yb,line:"yes",area:"yes-tint",labelRoom:48},wh={write:s=>pt(s,Lt).text,limits:(s,i)=>Xe.rangeNum(Math.min(0,s),Math.max(.01,i),.1,!0),line:"ink",area:"raised",labelRoom:96},mh={tall:260,low:200},gh={wide:140,narrow:100},bh=16,gc=60,$h=60*gc,fc=24*$h,Hb=[1,2,5,10,30,...[1,5,10,30].map(s=>s*gc),...[1,2,4,6,12].map(s=>s*$h),...[1,2,3,7,14,30,90,180,365].map(s=>s*fc)],vh="13px system-ui, sans-serif",Ub="600 13px system-ui, sans-serif",ds,so,rr,lr,_t,mc,kh,_h,Sh,Th,xh,to=class extends ie{constructor(){super(...arguments);E(this,_t);this.lines=[];this.scale=Wb;E(this,ds);E(this,so,"");E(this,rr,"");E(this,lr,new ResizeObserver(()=>m(this,ds)?.setSize($(this,_t,mc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),m(this,lr).disconnect(),m(this,ds)?.destroy(),D(this,ds,void 0)}render(){let{write:e}=this.scale,t=this.lines.map(({name:n,points:o})=>{let[l,a]=[o[0],o.at(-1)];return l&&a?`${n}: from ${e(l[1])} on ${is(l[0])} to ${e(a[1])} now.`:""});return p`<div class="chart" role="img" aria-label=${t.join(" ")||"No trades yet"}></div>`}updated(e){let t=this.querySelector(".chart"),n=$(this,_t,kh).call(this),o=JSON.stringify([n,this.lines.map(({name:u,chosen:f})=>[u,f])]),l=JSON.stringify(this.lines.map(({points:u})=>[u.length,u[0],u.at(-1)]));if(o===m(this,so)&&l===m(this,rr)&&m(this,ds))return;let a=Xe.join(this.lines.map(({points:u})=>[u.map(([f])=>f/1e3),u.map(([,f])=>f)]));o===m(this,so)&&m(this,ds)?m(this,ds).setData(a):(m(this,ds)?.destroy(),D(this,ds,new Xe($(this,_t,_h).call(this,n),a,t)),m(this,lr).observe(t)),D(this,so,o),D(this,rr,l)}};ds=new WeakMap,so=new WeakMap,rr=new WeakMap,lr=new WeakMap,_t=new WeakSet,mc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?mh.low:mh.tall}},kh=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),t={ofLines:this.lines.map((n,o)=>e(this.lines.length>1?`answer-${o+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",t},_h=function(e){let t=this.lines.length===1,n={stroke:e.soft,font:vh,ticks:{show:!1}};return{...$(this,_t,mc).call(this),padding:[8,t?0:yh(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(o,l,a)=>this.scale.limits(l,a)}},axes:[{...n,grid:{show:!1},space:100,incrs:Hb,size:28,values:(o,l,a,u,f)=>l.map(v=>Fb(o,v)?"":qb(v*1e3,f))},{...n,side:1,size:t?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(o,l,a,u)=>[a,(a+u)/2,u],values:(o,l)=>l.map(a=>t&&!$(this,_t,Sh).call(this,o,a)?this.scale.write(a):"")}],series:[{},...this.lines.map(({chosen:o,name:l},a)=>({label:l,stroke:e.ofLines[a],width:o?t?2.5:3:1.5,fill:t?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[o=>$(this,_t,Th).call(this,o,e,t)],setCursor:[o=>$(this,_t,xh).call(this,o)]}}},Sh=function({scales:e,height:t},n){let{min:o=0,max:l=1}=e.y,a=this.lines[0]?.points.at(-1)?.[1]??NaN;return t*Math.abs(n-a)/(l-o)<bh},Th=function(e,t,n){let{ctx:o,bbox:l}=e,a=devicePixelRatio,u=this.lines.flatMap(({name:v,points:g,chosen:w},M)=>{let S=g.at(-1);return S?[{text:`${n?"":`${v} `}${this.scale.write(S[1])}`,y:e.valToPos(S[1],"y",!0),chosen:w,color:t.ofLines[M]}]:[]}).sort((v,g)=>v.y-g.y);o.save(),o.textBaseline="middle",o.textAlign="left";let f=-1/0;for(let{text:v,y:g,chosen:w,color:M}of u){let S=Math.max(g,f);f=S+bh*a,o.font=(w?Ub:vh).replace("13px",`${13*a}px`);let T=l.left+l.width+8*a;o.fillStyle=M,o.fillText(zb(o,v,(yh()-8)*a),T,S)}o.restore()},xh=function(e){let{idx:t,left:n}=e.cursor,o=this.lines.findIndex(f=>f.chosen)+1,l=t==null?null:e.data[o]?.[t],a=e.over.querySelector(".hint");if(a||(a=document.createElement("span"),a.className="hint",e.over.append(a)),a.hidden=l==null,l==null||t==null)return;a.textContent=`${this.scale.write(l)} \xB7 ${is(e.data[0][t]*1e3)}`;let u=e.over.clientWidth-a.offsetWidth;a.style.left=`${Math.max(0,Math.min(u,(n??0)-a.offsetWidth/2))}px`},x([Ne({attribute:!1})],to.prototype,"lines",2),x([Ne({attribute:!1})],to.prototype,"scale",2),to=x([ne("price-chart")],to);function Yb(s,i){let[e,t]=[100*s,100*i];for(let n of[5,10,25]){let o=Math.max(0,n*(Math.ceil(e/n)-1));if(t<=o+2*n&&o+2*n<=100)return[o/100,(o+2*n)/100]}return[0,1]}var yh=()=>innerWidth<760?gh.narrow:gh.wide,Fb=({scales:s},i)=>i-s.x.min<.04*(s.x.max-s.x.min),Bb={second:Oo({timeStyle:"medium"}),hour:Oo({timeStyle:"short"}),day:Oo({day:"numeric",month:"short"}),month:Oo({month:"short",year:"numeric"})},qb=(s,i)=>Bb[i<gc?"second":i<fc?"hour":i<28*fc?"day":"month"].format(s);function zb(s,i,e){if(s.measureText(i).width<=e)return i;let t=i.slice(i.lastIndexOf(" ")),n=i.slice(0,-t.length);for(;n&&s.measureText(`${n}\u2026${t}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${t}`}var wc=6e4,Nl=1440*wc,Pl={Hour:60*wc,Day:Nl,Week:7*Nl,Month:30*Nl,All:3650*Nl},Eh={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},jb=750,Kb=5,bc=1e3,Rh={step:wc,loadedAt:0,data:{}},no,ar,vc,an=class extends ie{constructor(){super(...arguments);E(this,ar);this.markets=[];this.candles=Rh;E(this,no,"")}willUpdate(e){let t=m(this,ar,vc).map(({id:l})=>l).sort((l,a)=>l-a),n=`${t} ${this.range}`;if(n===m(this,no))return;D(this,no,n);let o=yc(this.chosen);Mh(t,o-Pl[this.range??"All"],o,Ie(this.chosen)&&o===this.chosen.closes_at).catch(()=>Rh).then(l=>n===m(this,no)&&(this.candles=l))}render(){let{chosen:e,markets:t}=this,n=ws(e),o=Ie(e)?p`<p class="now"><b>${os(e)}</b></p>`:n?p`<p class="now">
            <b class="live">${xi(n)}</b> chance of ${be(e,"yes")}
            ${e.series?"":Fr(e)}
          </p>`:p`<p class="now">No price yet</p>`,l=m(this,ar,vc).sort((v,g)=>v.id-g.id).map(v=>({name:v.name,chosen:v===e,points:Gb(v,this.candles,Pl[this.range??"All"])})),a={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},u=yc(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),f=Object.keys(Pl).find(v=>u<=Pl[v])??"All";return p`<section aria-label="Chance over time">
      <div class="bar">
        ${t.length>1?p`<h2>Chances</h2>`:o}
        ${lt("range","Time shown",a,this.range??f,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?p`<price-chart .lines=${l}></price-chart>`:p`<p class="empty">No trades yet</p>`}
    </section>`}};no=new WeakMap,ar=new WeakSet,vc=function(){let e=[...this.markets].sort((t,n)=>Number(ws(n))-Number(ws(t)));return[this.chosen,...e.filter(({id:t})=>t!==this.chosen.id)].slice(0,Kb)},x([Ne({attribute:!1})],an.prototype,"markets",2),x([Ne({attribute:!1})],an.prototype,"chosen",2),x([Y()],an.prototype,"range",2),x([Y()],an.prototype,"candles",2),an=x([ne("event-chart")],an);function yc(s){let{stream:i}=k,e=i.now()-(Date.now()-i.heard);return Math.min(Ie(s)&&s.closes_at||1/0,Math.ceil(e/bc)*bc)}async function Mh(s,i,e,t,n){let o=([,M])=>e-i<=jb*M*1e3,[l,a]=Object.entries(Eh).find(o)??["1d",Eh["1d"]],u=a*1e3;if(n&&u>=n.step)return n;let f=`markets=${s}&interval=${l}&from=${i-i%u}${t?`&to=${e}`:""}`,{data:v}=await wt(`/v1/candles?${f}`,Math.min(30,a)),g=Math.min(...Object.values(v).map(M=>M[0]?.[0]??1/0)),w={step:u,loadedAt:e,data:v};return g===1/0?w:Mh(s,Math.max(i,g),e,t,w)}function Gb(s,{data:i,step:e,loadedAt:t},n){let[o,l]=[i[s.id]??[],yc(s)],a=k.trades.get(s.id)?.toReversed()??[],u=o[0]?[[o[0][0],Number(o[0][1])],...o.map(([T,,,,V])=>[Math.min(T+e,t),Number(V)])]:a.map(({time:T,price:V})=>[T,Number(V)]),f=k.tickers.trail(s.id),v=[...u.filter(([T])=>T<(f[0]?.[0]??1/0)),...f],g=[],w=(T,V)=>{let F=g.at(-1);F&&T-F[0]>1.5*bc&&(T-F[0]>1.5*e||T>t)&&g.push([T-1,F[1]]),g.push([Math.max(T,(F?.[0]??0)+1),V])},M=Math.max(0,v.findLastIndex(([T])=>T<=l-n));for(let[T,V]of v.slice(M))T<=l&&w(Math.max(T,l-n),V);let S=Ie(s)?s.last_price:ws(s);return g.length&&w(l,S===null?g.at(-1)[1]:Number(S)),g}var Jb={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",source:"Source",rule:"Rule",result:"A YES share pays"};function Qb(s){try{let i=JSON.parse(s,yu);if(!i||typeof i!="object"||Array.isArray(i))return[];let e=Object.entries(i);return e.every(([,t])=>typeof t=="string")?e:[]}catch{return[]}}function Zb(s,i){return s==="result"?J(i):s==="value"||s==="price_to_beat"?Ri(i):s.endsWith("time")?i.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):i}function Ah({evidence:s,up_or_down:i}){if(!s)return"";let e=new Map(Qb(s.text)),t=Object.entries(Jb).filter(([n])=>e.has(n));return p`<section>
    <h2>Evidence</h2>
    ${t.length?p`<dl class="facts">
            ${t.map(([n,o])=>p`<dt>${i?o.replace("A YES","An Up"):o}</dt>
                  <dd>${Zb(n,e.get(n))}</dd>`)}
          </dl>`:p`<p class="text">${s.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${s.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${s.hash}</code></p>
    </details>
  </section>`}function Xb(s,i,e,t){let n=a=>k.orders.filter(u=>u.market===s.id&&u.side==="buy"==(u.outcome===e)).filter(u=>Math.abs(Number(u.price)-(u.side==="buy"?a:1-a))<1e-9).reduce((u,{remaining:f})=>u+Number(f),0),[o,l]=[0,0];for(let[a,u]of i.levels(e).bids){if(o>=t)break;let f=Math.min(t-o,Math.max(0,u-n(a)));o+=f,l+=f*(a-zu(s,a,s.fee.taker_bps))}return{sold:o,total:l}}function ev(s,i,e,t){let n=k.books.get(s.id);if(!n)return"";let{sold:o,total:l}=Xb(s,n,i,e);if(o<ga/2)return p`<small>Nobody buys at the moment</small>`;let a=t?pt(l-o*Number(t)):void 0,u=e-o<ga/2?"if you sell now":`for the ${We(o)} that you can sell now`;return p`<b class="live">${J(l)}</b>
    ${a&&p`<span class=${a.tone}>${a.text}</span>`}<br />
    <small>${u}${s.fee.taker_bps?", after the fee":""}</small>`}function Nh(s,i){let e=k.position(s.id);return["yes","no"].filter(t=>Number(e?.[t])).map(t=>{let[n,o]=[be(s,t),Number(e[t])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return p`<section class="panel bar ${t}">
        <p>
          <b>You hold ${We(o)} ${n}</b><br /><small
            >${l?`bought at ${Ti(l)} \xB7 `:""}pays ${J(o)} if ${n}</small
          >
        </p>
        ${Ie(s)?"":p`<p>${ev(s,t,o,l)}</p>
                <button @click=${()=>i(t)}>Sell</button>`}
      </section>`})}var ro=(s,i,e)=>p`<b class=${i}>${We(e)} ${be(s,i)}</b>`,lo=s=>s?p`<a href="/events/${s.event}?market=${s.id}">${s.name}</a>
        <small>${An(s)}</small>`:"",oo,qn,Ph,$c,io=class extends ie{constructor(){super(...arguments);E(this,qn);this.trouble="";E(this,oo,new Set)}render(){let{markets:e}=this,t=k.orders.filter(({market:n})=>e?.some(({id:o})=>o===n)??!0);return t.length?p`<section>
      ${e?p`<h2>Your open orders</h2>`:""}
      ${this.trouble?p`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${t.length>1&&!e?p`<button @click=${()=>$(this,qn,$c).call(this,"",t)}>Cancel all</button>`:p`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${t.map(n=>$(this,qn,Ph).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":p`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};oo=new WeakMap,qn=new WeakSet,Ph=function(e){let{markets:t}=this,n=t?.find(({id:l})=>l===e.market)??k.markets.get(e.market),o=t?t.length>1?p`<small>${n?.name}</small>`:"":lo(n);return p`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${ro(n,e.outcome,e.shares)} at
        ${Is(e.price)} ${o}
      </td>
      <td class="far">${We(e.filled)} of ${We(e.shares)}</td>
      <td>
        ${e.side==="buy"?J(Number(e.remaining)*Number(e.price)):`${We(e.remaining)} ${be(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${m(this,oo).has(e.order_id)}
          @click=${()=>$(this,qn,$c).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},$c=async function(e,t){this.trouble="";for(let{order_id:n}of t)m(this,oo).add(n);this.requestUpdate(),await Zs(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${dt(n)}`);for(let{order_id:n}of t)m(this,oo).delete(n);this.requestUpdate()},x([Ne({attribute:!1})],io.prototype,"markets",2),x([Y()],io.prototype,"trouble",2),io=x([ne("open-orders")],io);var cn=6,tv=34,ao=class extends ie{constructor(){super(...arguments);this.outcome="yes"}render(){let e=k.books.get(this.market.id);if(!e)return Io(cn);let{bids:t,asks:n}=e.levels(this.outcome),o=[...Array(cn).keys()].filter(T=>t[T]||n[T]);if(!o.length)return p`<p class="empty">No offers yet. Set a price.</p>`;let l=[...t.slice(0,cn),...n.slice(0,cn)],a=fa(l.map(([T])=>T)),u=ha(l.map(([,T])=>T)),f=([T,V],F)=>{let R=(H,P)=>H.slice(0,P).reduce((Q,[,N])=>Q+N,0);return`${tv*R(T,F+1)/Math.max(R(T,cn),R(V,cn))}%`},[v,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],w=T=>`--tint0: var(--${v}-tint); --depth0: ${f([t,n],T)}; --tint1: var(--${g}-tint); --depth1: ${f([n,t],T)}`,M=T=>T&&Is(T[0],a),S=T=>T&&u(T[1]);return p`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${o.map(T=>p`<tr .style=${w(T)}>
              <td>${S(t[T])}</td>
              <td class=${v}>${M(t[T])}</td>
              <td class=${g}>${M(n[T])}</td>
              <td>${S(n[T])}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ne({attribute:!1})],ao.prototype,"market",2),x([Ne({attribute:!1})],ao.prototype,"outcome",2),ao=x([ne("order-book")],ao);var cr=class extends ie{render(){let i=k.trades.get(this.market.id);if(!i)return Io(cn);if(!i.length)return p`<p class="empty">No trades yet</p>`;let e=i.slice(0,cn),t=fa(e.map(({price:o})=>o)),n=ha(e.map(({shares:o})=>o));return p`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>${be(this.market,"yes")}</th>
          <th>${be(this.market,"no")}</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:o,price:l,shares:a})=>p`<tr>
              <td>${is(o)}</td>
              <td>${Is(l,t)}</td>
              <td>${Is(1-Number(l),t)}</td>
              <td>${n(a)}</td>
            </tr>`)}
      </tbody>
    </table>`}};x([Ne({attribute:!1})],cr.prototype,"market",2),cr=x([ne("recent-trades")],cr);var sv=1e3,nv=3e4,iv=2e3,Ol=["approval_missing","approval_ended"],Lh=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Cl="sent-order",ur=s=>[...Ol,...Lh,Vo].includes(s?.code??""),Ch=s=>JSON.stringify([s,k.session?.account??null]),Oh=()=>_s()?.expires_at,Fs,un,dr,Kn,Jt,dn,pr,B,zn,jn,kc,_c,co,Dh,Ll,Ih,Vh,Wh,Hh,Uh,Yh,Fh,Bh,qh,zh,uo,Sc,Mt=class extends ie{constructor(){super(...arguments);E(this,B);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.sending="";this.isSheet=!1;E(this,Fs,!1);E(this,un);E(this,dr,!1);E(this,Kn,"");E(this,Jt,{order:"",state:"",time:0,waits:!1});E(this,dn);E(this,pr,()=>{D(this,dr,!0),Ai()&&Cn().catch(()=>{}),this.requestUpdate()})}open(e="buy"){m(this,pr).call(this),$(this,B,_c).call(this,e);let t=this.querySelector("form");getComputedStyle(t).display==="none"?t.showPopover():t.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let t of["focusin","pointerdown"])this.addEventListener(t,m(this,pr));let e=JSON.parse(sessionStorage.getItem(Cl)??"null");e&&e.order.market===this.market.id&&$(this,B,uo).call(this,e.order,e.key)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,dn)),$(this,B,Sc).call(this,!1)}willUpdate(e){let t=e.get("market");(t&&t.id!==this.market.id||e.has("outcome"))&&(this.sending||(this.answer=void 0),D(this,Fs,!1),this.side==="sell"&&(this.amount=m(this,B,kc))),m(this,Fs)||(this.price=ju(m(this,B,zn)))}updated(){$(this,B,Dh).call(this)}render(){let{market:e,outcome:t,side:n}=this,o=be(e,t),l=zr(m(this,B,zn)),a=typeof l=="string"?void 0:$(this,B,Ll).call(this,l),u=typeof l=="string"||!a?void 0:Ku(e,l,a),f=$(this,B,Uh).call(this,l,a),v=g=>{g.preventDefault(),Ho()||Ai()?$(this,B,zh).call(this):k.session?.address?k.session.account?ur(a)?$(this,B,Bh).call(this,a):typeof l!="string"&&$(this,B,uo).call(this,$(this,B,Ih).call(this,l)):Ln("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0}))};return p`<form
      class="ticket ${t}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${v}
      @toggle=${({newState:g})=>$(this,B,Sc).call(this,g==="open")}
    >
      <div class="bar">
        <div class="name">
          <small>${An(e)}</small>
          <h2 aria-level=${this.isSheet?1:ys}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?Wi(e,e):""}
      <div class="bar">
        ${lt("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,g=>$(this,B,_c).call(this,g))}
        ${lt("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,g=>{this.kind=g,$(this,B,co).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(g=>p`<label class=${g}
              ><input
                type="radio"
                name="outcome"
                .checked=${g===t}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:g}))}
              /><span>${be(e,g)}</span><b class="live">${Nn(e,g,n)}</b></label
            >`)}
      </fieldset>
      ${$(this,B,Vh).call(this,o)} ${$(this,B,Wh).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${Gu(n,o,u,k.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${$(this,B,Yh).call(this,l,a)}</p>
          <button class="send" ?disabled=${!!f||!!this.sending}>
            ${this.sending||f||$(this,B,Hh).call(this,a,`${n==="buy"?"Buy":"Sell"} ${o} for ${J(u?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">
          ${this.answer&&p`<h3 aria-level=${this.isSheet?2:ys}>${this.answer.title}</h3>
              <p>${this.answer.text}</p>
              <button type="button" class="main" @click=${this.answer.act}>${this.answer.next}</button>`}
        </div>
      </div>
    </form>`}};Fs=new WeakMap,un=new WeakMap,dr=new WeakMap,Kn=new WeakMap,Jt=new WeakMap,dn=new WeakMap,pr=new WeakMap,B=new WeakSet,zn=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},jn=function(){let e=k.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},kc=function(){return m(this,B,jn)?Rn(m(this,B,jn)):""},_c=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":m(this,B,kc)),this.side=e,$(this,B,co).call(this)},co=function(){this.answer=void 0,D(this,Fs,!1),this.requestUpdate()},Dh=function(){let e=zr(m(this,B,zn));if(typeof e=="string"||m(this,Jt).waits||this.answer)return;let t={order:Ch(e),approval:Oh(),price:e.price},n=JSON.stringify(t),o=`${k.books.get(this.market.id)?.version} ${k.balances?.cash} ${this.market.state}`;if(n===m(this,Jt).order&&o===m(this,Jt).state)return;let a=!m(this,dr)&&!k.session?.address&&$(this,B,Ll).call(this,e)?nv:n===m(this,Jt).order?sv:0,u=a&&m(this,Jt).time+a-Date.now();if(u>0){clearTimeout(m(this,dn)),D(this,dn,setTimeout(()=>this.requestUpdate(),u));return}D(this,Jt,{order:n,state:o,time:Date.now(),waits:!0}),Ye("/v1/orders/preview",e).then(f=>{D(this,un,{...t,value:f}),D(this,Kn,"")}).catch(f=>{D(this,Kn,dt(f)),f.status!=="rejected"&&(m(this,Jt).state="")}).finally(()=>{m(this,Jt).waits=!1,this.requestUpdate()})},Ll=function(e){let t=m(this,un);if(!t||ur(t.value)&&t.approval!==Oh())return;let n=this.kind==="market"&&!m(this,Fs)?t.price:e.price;return t.order===Ch({...e,price:n})?t.value:void 0},Ih=function(e){return e.shares&&$(this,B,Ll).call(this,e)?{...e,price:m(this,un).price}:e},Vh=function(e){let t=this.side==="buy",n=k.balances?.cash,o=a=>{this.amount=a,this.kind==="limit"&&D(this,Fs,!0)},l=()=>{this.unit=t?"money":"shares",o(Rn(t?Math.floor(Number(n??0)*100)/100:m(this,B,jn)))};return p`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${t?n&&`Cash ${J(n)}`:`You hold ${We(m(this,B,jn))} ${e}`}</small>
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
        ${t?lt("unit","Amount in",{money:Pe||"$",shares:"Shares"},this.unit,a=>this.unit=a):p`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(a=>p`<button type="button" @click=${()=>o(a)}>${a}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},Wh=function(){let e=t=>{this.price=t,D(this,Fs,!0)};return p`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(ba(m(this,B,zn),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:t})=>e(t.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(ba(m(this,B,zn),1))}>+</button>
    </div>`},Hh=function(e,t){return e?.code===Vo?"Read the terms to trade":ur(e)?Ol.includes(e.code)?"Set a limit to trade":"Raise your limit":Ho()||Ai()?`Buy ${be(this.market,this.outcome)} with play money`:k.session?.address?k.session.account?t:"Deposit cash to trade":"Connect a wallet to trade"},Uh=function(e,t){let{state:n}=this.market;return k.stream.state!=="live"?"Waiting for live prices":Ie(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:k.session?.account?this.side==="sell"&&Number(e.shares)>m(this,B,jn)?`You hold ${We(m(this,B,jn))} ${be(this.market,this.outcome)}`:t?t.code==="insufficient_funds"?"Not enough cash":ur(t)?"":Ou(t.code)?"You can only sell":t.code!=="ok"?"Not possible now":Number(t.filled)||Number(t.rests)?"":"Nothing at this price":m(this,Kn)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},Yh=function(e,t){if(k.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!t)return m(this,Kn);if(Ai()&&["ok","insufficient_funds","account_missing"].includes(t.code))return $(this,B,Fh).call(this);if(t.code==="insufficient_funds"&&k.session?.address)return Pe?"Buy less, or sell some shares.":p`<a href="/portfolio">Deposit</a> first, or buy less.`;if(t.code===Vo)return"Accept the exchange\u2019s terms before you buy.";if(Ol.includes(t.code))return"Your wallet signs once. After that, orders need no signature.";if(Lh.includes(t.code))return"This order and your open ones are above your trading limit.";if(t.code!=="ok")return gu[t.code]??$s(t.message);if(Ho())return`You get a test wallet with ${J(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,o]=[Number(t.filled),Number(t.rests)];if(o)return`${n?`${We(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;let l=e.spend?Number(t.total)<Number(e.spend)-.01:n<Number(e.shares);return n&&l?`Only this much fills at ${this.price} or better. The rest is dropped.`:n?"Fills now, from the best price on.":""},Fh=function(){return p`You join with free ${Pe}, and this order is placed.
      <button type="button" class="plain link" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`},Bh=async function({code:e}){try{await rt(),e===Vo?await Lu():Ol.includes(e)?_s()||await Ii():await zo()}catch(t){this.answer={title:"\u2715 Not approved",text:$s(dt(t)),next:"Try again",act:()=>$(this,B,co).call(this)}}ur(m(this,un)?.value)&&D(this,un,void 0),m(this,Jt).order="",this.requestUpdate()},qh=async function(){let e=this.isSheet,t=await(await Cn()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),t},zh=async function(){let e=this.market.id;this.sending="Getting play money\u2026";try{let n=(Ai()?await $(this,B,qh).call(this):await Ra(Ho()).then(()=>!0))?zr(m(this,B,zn)):"";typeof n!="string"&&n.market===e&&this.isConnected&&await $(this,B,uo).call(this,n)}catch(t){this.answer={title:"\u2715 Not placed",text:zt(t),next:"Try again",act:()=>$(this,B,co).call(this)}}this.sending=""},uo=async function(e,t){let n=t??vu();this.sending="Sending\u2026",sessionStorage.setItem(Cl,JSON.stringify({order:e,key:n}));let o={next:"New order",act:()=>$(this,B,co).call(this)};try{let l=await Ye("/v1/orders",e,n);this.answer={...o,...Ju(e,l,this.market)},sessionStorage.removeItem(Cl)}catch(l){let a=l;if(a.status==="unknown"||t&&a.status==="refused")clearTimeout(m(this,dn)),D(this,dn,setTimeout(()=>$(this,B,uo).call(this,e,n),iv)),this.answer={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through, so don\u2019t send it again. We keep asking until we know.",next:"Ask now",act:()=>{$(this,B,uo).call(this,e,n)}};else{sessionStorage.removeItem(Cl);let u=`${$s(dt(l))} Nothing was traded and no money moved.`;this.answer={...o,title:"\u2715 Not placed",text:u,next:a.status==="refused"?"Try again":"Change the order"}}}this.sending=""},Sc=function(e){this.isSheet=e,document.querySelectorAll(".top, .split > div, .buy").forEach(t=>t.toggleAttribute("inert",e))},x([Ne({attribute:!1})],Mt.prototype,"market",2),x([Ne({attribute:!1})],Mt.prototype,"outcome",2),x([Y()],Mt.prototype,"side",2),x([Y()],Mt.prototype,"kind",2),x([Y()],Mt.prototype,"unit",2),x([Y()],Mt.prototype,"amount",2),x([Y()],Mt.prototype,"price",2),x([Y()],Mt.prototype,"sending",2),x([Y()],Mt.prototype,"answer",2),x([Y()],Mt.prototype,"isSheet",2),Mt=x([ne("order-ticket")],Mt);var jh={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function Kh(s,i){let e=[...s.text_changes,...i.text_changes],t=new Set(e.map(({field:n})=>jh[n]));return i.rules_changed&&t.add("rules"),t.size?p`<details class="changes">
    <summary>Changed since trading began: ${[...t].join(", ")}</summary>
    ${e.map(({field:n,before:o,changed_at:l})=>p`<small>The ${jh[n]} at first, last changed ${qt(l)}:</small>
          <p class="text">${o||"None."}</p>`)}
    ${e.length?"":p`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function Gh(s,i){let t=[...s.text_changes,...i.text_changes].filter(({field:o})=>o==="rules").map(({before:o})=>o),n=[...new Set([s.rules,i.rules])].filter(o=>o&&!t.includes(o));return(s.markets.length>1?n.join(`

`):n.at(-1))||i.rules||s.rules}var pn,Bs,hn,hr,Qt,Se,Jh,Tc,Qh,Zh,Gn,Xh,Dl,ef,tf,po=class extends ie{constructor(){super(...arguments);E(this,Se);this.slug="";this.follows=!1;E(this,pn,0);E(this,Bs,"yes");E(this,hn);E(this,hr);E(this,Qt,new ht(()=>$(this,Se,Zh).call(this)))}connectedCallback(){super.connectedCallback(),D(this,hr,setInterval(()=>$(this,Se,Qh).call(this),Cu))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(m(this,hr)),(e=m(this,hn))==null||e.call(this),D(this,hn,void 0)}willUpdate(e){if(!e.has("slug"))return $(this,Se,Jh).call(this);m(this,Qt).value=void 0,D(this,Bs,qe("side")==="no"?"no":"yes"),m(this,Qt).start()}render(){return m(this,Qt).show(e=>$(this,Se,Xh).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!qe("side"))return;let t=qe("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(t))}};pn=new WeakMap,Bs=new WeakMap,hn=new WeakMap,hr=new WeakMap,Qt=new WeakMap,Se=new WeakSet,Jh=function(){let e=m(this,Qt).value,t=e&&this.follows&&Go(this.slug)?.current;if(!t||(m(this,Qt).value=t,t.id===e.id))return;let n=t.markets[e.markets.findIndex(({id:o})=>o===m(this,pn))]??t.markets[0];n&&$(this,Se,Gn).call(this,n.id)},Tc=async function(){let e=k.session?.scopes.includes("operator");if(this.follows)return(await Na(this.slug,e?0:1)).current;let t=`/v1/events/${encodeURIComponent(this.slug)}`,n=await wt(t,e?0:2),o=Number(qe("market"));return o&&!n.markets.some(({id:l})=>l===o)?wt(t,0):n},Qh=async function(){let e=m(this,Qt).value;if(this.follows||!e?.markets.some(n=>Au(n,k.fresh(n))))return;let t=await $(this,Se,Tc).call(this).catch(()=>e);m(this,Qt).value===e&&(m(this,Qt).value=t),this.requestUpdate()},Zh=async function(){let e=await $(this,Se,Tc).call(this),t=e.markets.find(({id:n})=>n===Number(qe("market")))??Ur(e.markets)[0];return t&&$(this,Se,Gn).call(this,t.id),e},Gn=function(e,t=m(this,Bs)){var n;D(this,Bs,t),(e!==m(this,pn)||!m(this,hn))&&((n=m(this,hn))==null||n.call(this),D(this,hn,k.follow(e)),D(this,pn,e)),this.requestUpdate()},Xh=function(e){Rt(Lo(e));let t=e.markets.map(S=>k.fresh(S)),n=t.find(({id:S})=>S===m(this,pn));if(!n)return p`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[o,l]=[be(n,"yes"),be(n,"no")],a=t.length>1,u=[xu(e),Vr(e,t,qt),Eu(t)],f=k.session?.scopes.includes("operator"),v=(a?e:n).description||e.description,g=e.series?Go(e.series.name):void 0,w=Ie(n)&&!(this.follows&&n.result===null),M=n.source||n.source_url?n:e;return p`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${Hr(e)}
              <div>
                <small
                  >${e.category?p`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${u.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Lo(e)}</h1>
              </div>
            </header>
            <p>
              ${v||(e.kind==="independent"?`${o} pays ${J(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${l} pays ${J(1)}.`:`Exactly one answer wins. Its YES pays ${J(1)}, and so does NO of every other answer.`)}
              <a href="#rules">Full rules</a>
            </p>
            ${a&&n.description&&n.description!==v?p`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            ${Kh(e,n)}
          </section>
          ${e.series?p`<section class="panel bar">
                  ${Wi(e,n)}
                  ${g&&g.current.id!==e.id?p`<a class="button main" href=${ol(g.name)}>Go to the present period</a>`:p`<p class="soft">${o} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${t} .chosen=${n}></event-chart>
          ${a?p`<ul class="outcomes">
                  ${t.map(S=>$(this,Se,ef).call(this,S))}
                </ul>`:""}
          ${Nh(n,S=>$(this,Se,Dl).call(this,n.id,S,"sell"))}
          <open-orders .markets=${t}></open-orders>
          ${this.follows&&g?[ov(g),Cd(g.past,n)]:""}
          ${Ah(n)}
          <div class="pair">
            <section ?hidden=${w}>
              <div class="bar">
                <h2>Order book${a?` of ${n.name}`:""}</h2>
                ${lt("book","Show prices of",{yes:o,no:l},m(this,Bs),S=>$(this,Se,Gn).call(this,n.id,S))}
              </div>
              <order-book .market=${n} .outcome=${m(this,Bs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${rv({...n,rules:Gh(e,n),source:M.source,source_url:M.source_url},n)}
        </div>
        ${f?p`<catalogue-editor
                .about=${e}
                .market=${n}
                @saved=${()=>m(this,Qt).start()}
              ></catalogue-editor>`:w?$(this,Se,tf).call(this,n):p` <order-ticket
                  .market=${n}
                  .outcome=${m(this,Bs)}
                  @outcome=${({detail:S})=>$(this,Se,Gn).call(this,n.id,S)}
                ></order-ticket>`}
      </div>
      ${w||f?"":p`<div class="buy">
              ${a?p`<p>${n.name}</p>`:""}
              ${["yes","no"].map(S=>p` <button class="button ${S}" @click=${()=>$(this,Se,Dl).call(this,n.id,S,"buy")}>
                    Buy ${be(n,S)} <b class="live">${Nn(n,S)}</b>
                  </button>`)}
            </div>`}`},Dl=function(e,t,n){$(this,Se,Gn).call(this,e,t),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},ef=function(e){let t=e.id===m(this,pn);return p`<li class="event" ?data-chosen=${t}>
      <h2>
        <button class="plain" aria-pressed=${t} @click=${()=>$(this,Se,Gn).call(this,e.id)}>${e.name}</button>
      </h2>
      ${Nu(e)}
      ${Ie(e)?"":["yes","no"].map(n=>p`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>$(this,Se,Dl).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Nn(e,n)}</b>
                </button>`)}
    </li>`},tf=function(e){let{proposal:t}=e,n=k.position(e.id),o=e.state==="resolved"?"Shares of the right answer were paid out into the cash of their owners.":e.state==="voided"?"There is no right answer. Both sides were paid out.":t?t.disputed?"The proposed answer is disputed. Somebody else decides.":`Proposed${t.final_at?`, final at ${qt(t.final_at)}`:""} unless it is disputed.`:"Trading is over. The answer has not been proposed yet.",l=e.state==="closed"&&t?os({...e,result:t.price}):os(e);return p`<section class="panel answer outcome" aria-label="Answer">
      <small>${Wr(e)}</small>
      <h2>${l}</h2>
      <p>${o}</p>
      ${n&&(Number(n.yes)||Number(n.no))?p`<p>
              You hold
              ${[[be(e,"yes"),n.yes],[be(e,"no"),n.no]].filter(([,a])=>Number(a)).map(([a,u])=>`${We(u)} ${a}`).join(" and ")}.
            </p>`:""}
      ${e.source?p`<small>Source: ${sf(e)}</small>`:""}
      <a class="button" href="/portfolio">Your portfolio</a>
    </section>`},x([Ne({attribute:!1})],po.prototype,"slug",2),x([Ne({type:Boolean})],po.prototype,"follows",2),po=x([ne("event-page")],po);function ov({past:s}){return k.learn(k.positions.map(({market:i})=>i)).catch(()=>{}),k.positions.flatMap(i=>{let e=s.find(({event:o})=>o===k.markets.get(i.market)?.event),t=["yes","no"].filter(o=>Number(i[o]));if(!e||!t.length)return[];let n=t.map(o=>`${We(i[o])} ${be(k.markets.get(i.market),o)}`).join(" and ");return p`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${Ei(e.ends_at)} wait for the answer.
    </p>`})}var sf=({source:s,source_url:i})=>/^https?:/i.test(i)?p`<a href=${i} rel="noreferrer nofollow" target="_blank">${s||i}</a>`:s;function rv(s,i){let e=Ie(i)?"The market is closed.":"when the operator closes the market.";return p`<section id="rules">
    <h2>Rules</h2>
    ${s.rules?p`<p class="text">${s.rules}</p>`:""}
    <dl class="facts">
      ${s.source||s.source_url?p`<dt>Source</dt>
              <dd>${sf(s)}</dd>`:""}
      ${i.starts_at&&!i.series?p`<dt>Start</dt>
              <dd>${qt(i.starts_at)}.</dd>`:""}
      <dt>${Ie(i)?"Trading ended":"Trading ends"}</dt>
      <dd>${i.closes_at?`${qt(i.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${J(1)} into your cash.</dd>
    </dl>
  </section>`}var nf={profit:"Profit",volume:"Money traded"},lv=100,av=1e4,xc="/v1/leaderboard/me",fr,Jn,mr,Qn,Zn,Ms,fn,Zt,of,rf,lf,Il,ho=class extends ie{constructor(){super(...arguments);E(this,Zt);this.sort="profit";this.trouble="";E(this,fr,!1);E(this,Jn);E(this,mr);E(this,Qn,[]);E(this,Zn);E(this,Ms,new ht(async()=>{Pe&&D(this,Qn,(await wt("/v1/play",5)).seasons);let e=m(this,Zn)??D(this,Zn,m(this,Qn).find(({ended_at:n})=>!n)?.id),t=`sort=${this.sort}&limit=${lv}${e?`&season=${e}`:""}`;return wt(`/v1/leaderboard?${t}`,m(this,fr)?0:5)}));E(this,fn,new ht(()=>Be(xc)))}connectedCallback(){super.connectedCallback(),m(this,Ms).start(),D(this,mr,setInterval(()=>document.hidden||m(this,Ms).start(),av))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,mr))}willUpdate(){let e=k.session?.account;e!==m(this,Jn)&&(D(this,Jn,e),m(this,fn).value=void 0,e&&m(this,fn).start())}render(){return Rt("Leaderboard"),p`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${lt("sort","Rank by",nf,this.sort,e=>{this.sort=e,m(this,Ms).start()})}
          </div>
          ${m(this,Qn).length?$(this,Zt,of).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${Pe&&`Amounts are in ${Pe}.`}
          </p>
          ${m(this,Ms).show(({data:e})=>$(this,Zt,rf).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${m(this,Jn)?m(this,fn).show(({name:e})=>$(this,Zt,lf).call(this,e),2):p`<p>Only traders who choose to appear are listed. <a href="/portfolio">${Pe?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};fr=new WeakMap,Jn=new WeakMap,mr=new WeakMap,Qn=new WeakMap,Zn=new WeakMap,Ms=new WeakMap,fn=new WeakMap,Zt=new WeakSet,of=function(){return p`<select class="seasons" aria-label="Season" @change=${({target:t})=>{D(this,Zn,Number(t.value)),m(this,Ms).value=void 0,m(this,Ms).start(),this.requestUpdate()}}>
      ${m(this,Qn).map(({id:t,name:n,began_at:o,ended_at:l})=>p`<option value=${t} .selected=${t===m(this,Zn)}>
            ${n}, ${l?`${Xs(o)} to ${Xs(l)}`:`since ${Xs(o)}`}
          </option>`)}
      <option value="0" .selected=${!m(this,Zn)}>All time</option>
    </select>`},rf=function(e){if(!e.length)return p`<p class="empty">Nobody has chosen to appear yet.</p>`;let t=k.session?.scopes.includes("operator");return p`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${Pe?"Traded":nf.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:o,profit:l,volume:a})=>{let{text:u,tone:f}=pt(l,Lt),v=()=>$(this,Zt,Il).call(this,Ye("/v1/operator/leaderboard/remove",{name:o}));return p`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${o}</bdi></b> ${o===m(this,fn).value?.name?p`<span class="soft">(you)</span>`:""}
              ${t?p`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${f}>${u}</td>
            <td>${Lt(a)}</td>
          </tr>`})}
      </tbody>
    </table>`},lf=function(e){let t=n=>{n.preventDefault(),$(this,Zt,Il).call(this,Ir(xc,{name:this.querySelector("#name").value}))};return p`<p>
        ${e?p`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${t}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?p`<button @click=${()=>$(this,Zt,Il).call(this,Zs(xc))}>Leave the leaderboard</button>`:""}`},Il=async function(e){this.trouble="",await e.catch(t=>this.trouble=$s(dt(t))),D(this,fr,!0),await Promise.all([m(this,Ms).start(),m(this,Jn)&&m(this,fn).start()])},x([Y()],ho.prototype,"sort",2),x([Y()],ho.prototype,"trouble",2),ho=x([ne("leaderboard-page")],ho);var cv=6e4,uv={1:"Today",7:"7 days",30:"30 days",365:"Year"},br,Xn,gr=class extends ie{constructor(){super(...arguments);this.days="7";E(this,br);E(this,Xn,new ht(()=>Be(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),m(this,Xn).start(),D(this,br,setInterval(()=>m(this,Xn).start(),cv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(m(this,br))}render(){let e=t=>{this.days=t,m(this,Xn).start()};return p`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${lt("revenue-days","Period",uv,this.days,e)}
      </div>
      ${m(this,Xn).show(dv)}
    </section>`}};br=new WeakMap,Xn=new WeakMap,x([Y()],gr.prototype,"days",2),gr=x([ne("operator-revenue")],gr);function dv({total:s,days:i,markets:e}){if(!i.length)return p`<p class="empty">Nothing was traded in this period.</p>`;let t=s.maker!==null,n=(a,u)=>p`<div>
      <dt>${a}</dt>
      <dd>${u}</dd>
    </div>`,o=e.map(({name:a,event_name:u,figures:f})=>[p`${a}${u===a?"":p`<small>${u}</small>`}`,f]),l=i.map(({day:a,figures:u})=>[a,u]);return p`<dl class="totals">
      ${n("Fees after rebates",Si(s.net))} ${n("Rebates",Si(s.rebates))}
      ${t?n("Market maker, realized",cf(s.maker)):""}
      ${n("Shares traded",We(s.shares))} ${n("Active users",Ds(s.users))}
    </dl>
    ${af("By day","Day (UTC)",l,t)} ${af("Top markets","Market",o,t)}`}var cf=s=>p`<span class=${pt(s).tone}>${pt(s).text}</span>`;function af(s,i,e,t){return p`<h3>${s}</h3>
    <div class="revenue-table" role="region" aria-label=${s} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            <th>${i}</th>
            <th>Net</th>
            ${t?p`<th>Maker</th>`:""}
            <th>Shares</th>
            <th>Users</th>
            <th>Fees</th>
            <th>Rebates</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(([n,o])=>p`<tr>
                <td>${n}</td>
                <td><b>${J(o.net)}</b></td>
                ${o.maker===null?"":p`<td>${cf(o.maker)}</td>`}
                <td>${We(o.shares)}</td>
                <td>${Ds(o.users)}</td>
                <td>${J(o.fees)}</td>
                <td>${J(o.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var pv=5e3,hv=1e3,fv={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},mv={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},mo,go,ei,bo,je,Ec,uf,Rc,df,Vl,pf,hf,fo=class extends ie{constructor(){super(...arguments);E(this,je);this.trouble="";this.copied="";E(this,mo);E(this,go,new ht(()=>Be("/v1/operator")));E(this,ei,new ht(gv));E(this,bo,()=>{$(this,je,uf).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",m(this,bo)),m(this,bo).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,mo)),removeEventListener("hashchange",m(this,bo))}render(){return Rt("Operator"),k.session?m(this,je,Ec)?m(this,go).show(e=>$(this,je,df).call(this,e)):p`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`:p`<h1>Operator</h1>`}};mo=new WeakMap,go=new WeakMap,ei=new WeakMap,bo=new WeakMap,je=new WeakSet,Ec=function(){return!!k.session?.scopes.includes("operator")},uf=async function(){await k.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(null,"",location.pathname),await Ye("/v1/operator/login",{token:e}).then(t=>k.enter(t)).catch(t=>this.trouble=dt(t))),await $(this,je,Rc).call(this)},Rc=async function(){clearTimeout(m(this,mo)),m(this,je,Ec)&&await Promise.all([m(this,go).start(),m(this,ei).start()]),this.isConnected&&D(this,mo,setTimeout(()=>$(this,je,Rc).call(this),pv))},df=function({is_up:e,nodes:t,batches:n,pauses:o,alerts:l,findings:a,challenge_seconds:u,...f}){let v=bv(m(this,ei).value??[]),g=v.filter(({proposal:N})=>!N||N.disputed).length,w=t.filter(({node:N})=>N===null).length,M=[...a,...l??[]],S=g+w+o.length+M.length,T=!m(this,go).isKnown&&"This page is out of date."||!m(this,ei).isKnown&&"The markets to decide are unknown."||!l&&"Alerts are not connected.",V=e?T||"Nothing needs you.":"",F=o.some(({what:N})=>N==="exchange"),R=N=>N===null?"\u2013":`${$u(N,1)} ms`,H=f.latency_seconds,P=f.p50_ms===null?"":H?`in the last ${Ds(H)} s`:"since the leader started",Q=(N,oe,X="")=>p`<div>
        <dt>${N}</dt>
        <dd class="live">${oe}</dd>
        ${X&&p`<dd class="note">${X}</dd>`}
      </div>`;return p`<h1>
        Trading is ${e?F?"paused":"up":"down"}.
        ${S?`${S} ${S===1?"thing needs":"things need"} you.`:V}
      </h1>
      ${l?"":p`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${Q("Commands a second",Ds(f.commands_per_second))} ${Q("Typical answer",R(f.p50_ms),P)}
        ${Q("Slowest 1%",R(f.p99_ms),P)} ${Q("Open orders",Ds(f.open_orders))}
      </dl>
      ${M.length||o.length?p`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${M.map(vv)} ${o.map(N=>$(this,je,pf).call(this,N))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${v.length?p`<ul>
                ${v.map(N=>$(this,je,hf).call(this,N,!!(N.challenge_seconds??u)))}
              </ul>`:p`<p class="empty">${m(this,ei).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${t.map(N=>p`<tr>
                    <td><b>${N.node??N.address}</b></td>
                    <td>${N.role??p`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(N.behind??0)>hv?"down":""}>
                      ${N.behind===null?"\u2013":Ds(N.behind)}
                    </td>
                    <td class="far">${R(N.sync_ms)}</td>
                    <td class="far">${N.disk_free===null?"\u2013":ku(N.disk_free)}</td>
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
                    ${n.map(({number:N,signatures:oe,state:X,time:ae})=>p`<tr>
                          <td><b>${Ds(N)}</b></td>
                          <td>${mv[X]}</td>
                          <td>${oe}</td>
                          <td>${is(ae)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:p`<p class="empty">${u===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${k.status?.history?p`<operator-revenue></operator-revenue>`:""}`},Vl=function(e,t){let n=async({currentTarget:l})=>{getSelection()?.selectAllChildren(l.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},o=window.isSecureContext?"Copied":"Selected";return p`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?o:t}</button>
    </p>`},pf=function(e){let{what:t,name:n,level:o,command:l}=e,a={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},u=An(e);return p`<li class="alarm">
      <b class="down">▲ ${o==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${u&&`${u}: `}${a[t]} ${fv[o]} ${$(this,je,Vl).call(this,l,"Copy, to end this")}
      </div>
    </li>`},hf=function({id:e,name:t,proposal:n,stake:o,...l},a){let u=n?"resolution decide":a?"resolution propose":"market resolve",f=n&&os({...l,id:e,name:t,result:n.price}),v=n?n.disputed?p`<b class="down">▲ Disputed</b>`:p`<span>○ Proposed</span>`:p`<b>● No answer</b>`,g=An({...l,name:t}),w=[l.closes_at&&`closed ${qt(l.closes_at)}`,f&&`proposed ${f}`,n?.final_at&&!n.disputed&&`final at ${qt(n.final_at)}, unless disputed`,Mc({...l,proposal:n})&&"this also decides the other answers of the event"],M=(T,V)=>$(this,je,Vl).call(this,`quorumbook ${u} ${e} ${V}`,`Copy, if ${be(l,T)} is right`),S=n&&!n.disputed;return p`<li class="alarm">
      ${v}
      <div>
        ${g&&`${g}: `}<a href="/events/${l.event}?market=${e}">${t}</a><br />
        <b>${J(o)} at stake</b><br />
        <small>${w.filter(Boolean).join(" \xB7 ")}</small>
        ${S?$(this,je,Vl).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[M("yes",1),M("no",0)]}
      </div>
    </li>`},x([Y()],fo.prototype,"trouble",2),x([Y()],fo.prototype,"copied",2),fo=x([ne("operator-page")],fo);async function gv(){let s=[];for(let i="";i!==null;){let e=await Be(`/v1/markets?state=closed&limit=500${i&&`&cursor=${i}`}`);s.push(...e.data),i=e.next_cursor}return s}var Mc=({event_kind:s,proposal:i})=>s!=="independent"&&Number(i?.price)===1;function bv(s){let i=new Map(s.filter(Mc).map(({event:e})=>[e,0]));for(let{event:e,open_interest:t}of s)i.has(e)&&i.set(e,Math.max(i.get(e),Number(t)));return s.filter(({event:e,proposal:t})=>t||!i.has(e)).map(e=>({...e,stake:Mc(e)?i.get(e.event):Number(e.open_interest)})).sort((e,t)=>t.stake-e.stake)}var vv=({name:s,severity:i,summary:e})=>p`<li class="alarm">
    ${i==="critical"?p`<b class="down">▲ Critical</b>`:p`<b>● Warning</b>`}
    <div>${e}<br /><small>${s}</small></div>
  </li>`;var yv=2e4,wv=3,yr,Ac,vr=class extends ie{constructor(){super(...arguments);E(this,yr);this.payouts=[]}connectedCallback(){super.connectedCallback(),k.listeners.add(e=>{if(e.kind!=="payout")return;let t=e;this.payouts=[...this.payouts,t].slice(-wv),k.learn([t.market]).catch(()=>{}),setTimeout(()=>$(this,yr,Ac).call(this,t),yv)})}render(){return p`<div class="notices" role="status">
      ${this.payouts.map(e=>{let t=k.markets.get(e.market);return p`<div class="panel">
          <p>
            <b
              >${Number(e.amount)?`${J(e.amount)} was paid into your cash`:"Your shares did not win"}</b
            >
            ${t?p`<a href="/events/${t.event}?market=${t.id}">${Wr(t)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>$(this,yr,Ac).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};yr=new WeakSet,Ac=function(e){this.payouts=this.payouts.filter(t=>t!==e)},x([Y()],vr.prototype,"payouts",2),vr=x([ne("payout-notices")],vr);var ff=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],$v=3,kv=2e3,_v=15e3;async function Sv(s,i,e){if(!(await rt()).available)await dd(s,i,e);else if(_s()?.may_withdraw||await Ii())await Ye("/v1/withdrawals",{amount:e});else return!1;return!0}function Tv(s){let{claimed_from:i,withdrawal_seconds:e}=k.status.vault,t=Math.round((e??600)/60)+2,n=t<3?"a minute":t<120?`${t} minutes`:`${Math.round(t/60)} hours`,o=`wallet ${Vs(k.session.address)}`;return i===null?`It can be paid to ${o} about ${n} later.`:s&&s<Number(i)?`Below ${J(i)}, you come back after about ${n} and have it paid to ${o}.`:`It arrives in ${o} by itself, about ${n} later.`}var Ns,ti,vo,yo,Ps,wr,$r,si,mn,wo,$e,Wl,Nc,mf,Pc,Cc,gf,bf,Hl,vf,yf,wf,$f,As=class extends ie{constructor(){super(...arguments);E(this,$e);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";E(this,Ns);E(this,ti,!1);E(this,vo,!1);E(this,yo);E(this,Ps);E(this,wr);E(this,$r,0);E(this,si,[]);E(this,mn,[]);E(this,wo);E(this,Hl,async e=>{e.preventDefault();let[t,n]=[$t(),Et(this.amount)],{session:o,status:l}=k;if(!(!t||!n||!o?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{this.tab==="withdraw"?await Sv(t,o.address,Mn(n))&&(this.amount="",D(this,yo,void 0),await $(this,$e,Cc).call(this),this.done=`${J(n-Number(m(this,Ps)?.fee??0))} will be paid out.`):(await Xr(t,Mn(n),a=>this.step=a),await $(this,$e,Nc).call(this),this.done=`${J(n)} is in your cash.`)}catch(a){this.trouble=zt(a)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),$(this,$e,Wl).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,wo))}render(){let{session:e,status:t}=k;return!t||!e?.address?p`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`:t.vault?p`<section class="panel money" aria-label="Deposit and withdraw">
      ${Ci("money","Direction",{deposit:"Deposit",withdraw:"Withdraw"},this.tab,n=>{this.tab=n,n==="withdraw"&&$(this,$e,Pc).call(this),this.trouble=this.done=""})}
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
          ${this.tab==="deposit"?$(this,$e,gf).call(this):$(this,$e,bf).call(this)}
          <p class="note" role="status">${this.trouble||this.done}</p>
        </form>
      </div>
      ${m(this,ti)?p`<small>Your wallet is on another network. This exchange uses ${Du(t.vault.chain_id)}.</small>`:""}
      ${m(this,wr)&&jt()?.available===!1?p`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${t.vault.address}.</p>`:""}
      ${m(this,vo)?p`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${$(this,$e,yf).call(this)} ${$(this,$e,wf).call(this)} ${$(this,$e,vf).call(this)}
    </section>`:p`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`}};Ns=new WeakMap,ti=new WeakMap,vo=new WeakMap,yo=new WeakMap,Ps=new WeakMap,wr=new WeakMap,$r=new WeakMap,si=new WeakMap,mn=new WeakMap,wo=new WeakMap,$e=new WeakSet,Wl=async function(){await Promise.all([$(this,$e,Nc).call(this),$(this,$e,Cc).call(this),$(this,$e,mf).call(this),m(this,Ps)??$(this,$e,Pc).call(this)]),clearTimeout(m(this,wo)),this.isConnected&&D(this,wo,setTimeout(()=>$(this,$e,Wl).call(this),kv))},Nc=async function(){let[e,t]=[$t(),k.session?.address];if(!(!e||!t||!k.status?.vault)){try{D(this,Ns,await ld(e,t)),D(this,ti,m(this,Ns)===void 0)}catch{D(this,Ns,void 0),D(this,ti,!1)}m(this,ti)||(m(this,wr)??D(this,wr,await qr(e,t).catch(()=>{}))),this.requestUpdate()}},mf=async function(){!k.session?.account||Date.now()<m(this,$r)||(D(this,$r,Date.now()+_v),await rt().catch(()=>{}))},Pc=async function(){!k.session?.account||!k.status?.vault||(D(this,Ps,await Be("/v1/withdrawal-terms").catch(()=>m(this,Ps))),this.requestUpdate())},Cc=async function(){if(!k.session?.account||!k.status?.vault)return;let e=`${k.session.account} ${k.balances?.cash}`;if(!m(this,si).length&&!m(this,vo)&&e===m(this,yo))return;let t=await Be("/v1/withdrawals").catch(()=>{});D(this,si,t?.data??m(this,si)),this.tab==="withdraw"&&t?.paid[0]&&t.paid[0].id!==m(this,mn)[0]?.id&&(this.done=""),D(this,mn,t?.paid??m(this,mn)),D(this,vo,!t),D(this,yo,e),this.requestUpdate()},gf=function(){let e=k.session.address,t=Et(this.amount),n=t&&m(this,Ns)!==void 0&&t>m(this,Ns),o=$t()?n?"Your wallet holds less":t?`Deposit ${J(t)}`:"Enter an amount":"Open the wallet first";return p` <small
        >Wallet ${Vs(e)}${m(this,Ns)===void 0?"":` holds ${We(m(this,Ns))}`}</small
      >
      ${this.step?p`<ol class="steps">
              ${ff.map((l,a)=>p`<li class=${a<this.step?"done":""} aria-current=${a===this.step?"step":ys}>${l}</li>`)}
            </ol>`:""}
      <button class="main" ?disabled=${this.works||!t||!!n||!$t()}>
        ${this.works?ff[this.step]:o}
      </button>`},bf=function(){let e=Number(k.balances?.cash??0),[t,n]=[Number(m(this,Ps)?.minimum??0),Number(m(this,Ps)?.fee??0)],o=Et(this.amount)??0,l=o>=e&&!Number(k.balances?.locked),u=[[!o,"Enter an amount"],[o>e,"More than your cash"],[o<t&&!l,"Less than the minimum"],[o<=n,"Not more than the fee"],[!$t(),"Open the wallet first"]].find(([f])=>f)?.[1];return p` <small>
        You can withdraw up to ${J(Math.floor(e*100)/100)}.
        ${t?`The minimum is ${Si(t)}, or all of your cash.`:""}
        ${e>0&&e<t?`For all of it, enter ${Mn(e)}. Your agents must have none.`:""}
        ${Tv(Math.max(0,o-n))}
      </small>
      ${n?p`<p>The fee is ${Si(n)}.${u?"":p` You receive <b>${J(o-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!m(this,Ps)||!!u}>
        ${this.works?"Confirm in your wallet":u??`Withdraw ${J(o)}`}
      </button>`},Hl=new WeakMap,vf=function(){let[e,t]=[_s(),jt()?.required];if(!e&&!t)return"";let n=(e?.period_seconds??0)*1e3/wa,o=()=>{tl(0).catch(l=>this.trouble=zt(l))};return p`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${J(e.budget)} ${n===1?"a day":`in ${We(n*24)} hours`}, until ${Xs(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(t?`${J(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${zo}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&p`<button @click=${o}>${t?"End it and cancel its orders":"End it"}</button>`}
    </div>`},yf=function(){let e=m(this,si);return e.length?p`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(t=>{let n={requested:0,batched:0,queued:1,payable:2}[t.state],o=["In the next payout",t.payable_at?`Safety wait until ${Su(t.payable_at)}`:"Safety wait","Paid to your wallet"];return p`<p><b>${J(t.amount)}</b></p>
          <ol class="steps">
            ${o.map((l,a)=>p`<li class=${a<n?"done":""} aria-current=${a===n?"step":ys}>${l}</li>`)}
          </ol>
          ${t.automatic?p`<small>It arrives by itself. You can close this page.</small>`:""}
          ${t.state==="payable"&&!t.automatic?p`<button class="main" ?disabled=${this.works||!$t()} @click=${()=>$(this,$e,$f).call(this,t)}>Have ${J(t.amount)} paid</button>`:""}`})}
    </div>`:""},wf=function(){return m(this,mn).length?p`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${m(this,mn).slice(0,$v).map(({amount:e,transaction:t})=>p`<p>
              <b>${J(e)}</b> <small title=${t}>Transaction ${Vs(t)}</small>
            </p>`)}
    </div>`:""},$f=async function({id:e}){this.trouble=this.done="",this.works=!0,await va($t(),`/v1/withdrawals/${e}/claim`,{}).catch(t=>this.trouble=zt(t)),this.works=!1,await $(this,$e,Wl).call(this)},x([Y()],As.prototype,"tab",2),x([Y()],As.prototype,"amount",2),x([Y()],As.prototype,"step",2),x([Y()],As.prototype,"works",2),x([Y()],As.prototype,"trouble",2),x([Y()],As.prototype,"done",2),As=x([ne("money-panel")],As);var Oc=864e5,xv={Day:Oc,Week:7*Oc,Month:30*Oc,All:1/0},Ev={Day:"Day",Week:"Week",Month:"Month",All:"All"},ni,ii,$o,Ul,kf,kr=class extends ie{constructor(){super(...arguments);E(this,Ul);this.range="All";E(this,ni,[]);E(this,ii,new ht(async()=>{let e=k.stream.now();return{now:e,...await Be(`/v1/profit?from=${Math.max(0,e-xv[this.range])}`)}}));E(this,$o,({kind:e})=>{if(e!=="fill"&&e!=="payout"||m(this,ni).length>1)return;let t=()=>{m(this,ni).shift(),m(this,ii).start()};m(this,ni).push(setTimeout(t,Do),setTimeout(t,5*Do))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,$o)),m(this,ii).start(),m(this,$o).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,$o)),m(this,ni).splice(0).forEach(clearTimeout)}render(){return p`<section class="panel profit" aria-label="Realized profit">
      ${m(this,ii).show(e=>$(this,Ul,kf).call(this,e),2)}
    </section>`}};ni=new WeakMap,ii=new WeakMap,$o=new WeakMap,Ul=new WeakSet,kf=function({data:e,now:t}){let n=Number(e[0]?.[1]??0),o=[],l=(f,v)=>o.push([Math.max(f,(o.at(-1)?.[0]??0)+1),v]);for(let[f,v]of e)o.length&&l(f-1,o.at(-1)[1]),l(f,Number(v)-n);let{text:a,tone:u}=pt(o.at(-1)?.[1]??0);return o.length&&l(t,o.at(-1)[1]),p`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${u}>${a}</dd>
          </div>
        </dl>
        ${lt("profit-range","Time shown",Ev,this.range,f=>{this.range=f,m(this,ii).start()})}
      </div>
      ${e.length>1?p`<price-chart .scale=${wh} .lines=${[{name:"Profit",chosen:!0,points:o}]}></price-chart>`:p`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},x([Y()],kr.prototype,"range",2),kr=x([ne("profit-chart")],kr);var Rv=1e4,_f=({subaccount:s})=>Number(s.cash)+Number(s.positions_value),Lc=()=>{rt().catch(()=>{})},Sr,gn,ko,_o,So,Tr,qs,Dc,Sf,Tf,_r=class extends ie{constructor(){super(...arguments);E(this,qs);this.tab="positions";E(this,Sr);E(this,gn,[]);E(this,ko,null);E(this,_o,new ht(()=>$(this,qs,Dc).call(this,null)));E(this,So);E(this,Tr,({kind:e})=>{e==="transfer"&&Lc(),!(this.tab!=="history"||m(this,So))&&D(this,So,setTimeout(()=>{D(this,So,void 0),m(this,_o).start()},Do))})}connectedCallback(){super.connectedCallback(),k.listeners.add(m(this,Tr)),jt()&&Lc(),D(this,Sr,setInterval(()=>document.hidden||!Ss()?.some(_f)||Lc(),Rv))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(m(this,Tr)),clearInterval(m(this,Sr))}render(){Rt("Portfolio");let{session:e,balances:t,positions:n,orders:o}=k;if(e&&!e.address)return p`<h1>Portfolio</h1>
        <p class="empty">
          ${Pe?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${Pe?"Join":"Connect wallet"}
          </button>
        </p>`;Pe&&Cn().catch(()=>{});let l=[...n,...o,...m(this,gn)].flatMap(({market:R})=>R??[]);k.learn(l).catch(()=>{});let a=n.flatMap(Mv),u=a.reduce((R,{held:H,now:P,paid:Q})=>R+H*(P??Q??0),0),f=a.reduce((R,{held:H,now:P,paid:Q})=>R+(P!==null&&Q!==null?H*(P-Q):0),0),v=(Ss()??[]).reduce((R,H)=>R+_f(H),0),g=a.some(({paid:R})=>R!==null),{text:w,tone:M}=pt(f,Lt),[S,T,V]=[t?.cash,t?.locked,t?.withdrawing].map(Number),F=(R,H,P="")=>p`<div>
        <dt>${R}</dt>
        <dd class=${P}>${t||!e?.account?H:"\u2013"}</dd>
      </div>`;return p`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?p`<small>Wallet ${Vs(e.address)} · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>k.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${F("All together",Lt((S||0)+(T||0)+(V||0)+u+v),"live")}
            ${F("Cash to trade with",Lt(S||0))} ${F("Set aside in orders",Lt(T||0))}
            ${v?F("With your agents",Lt(v)):""}
            ${g?F("Profit on your shares",w,`${M} live`):""}
          </dl>
          ${e?.account&&k.status?.history?p`<profit-chart></profit-chart>`:""}
          ${Ci("portfolio","Portfolio",{positions:`Positions ${a.length||""}`,orders:`Open orders ${o.length||""}`,history:"History"},this.tab,R=>$(this,qs,Sf).call(this,R))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>Av(a),orders:()=>p`<open-orders></open-orders>`,history:()=>k.status?.history?m(this,_o).show(()=>$(this,qs,Tf).call(this)):p`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
        </section>
      </div>
      ${Pe?p`<play-panel></play-panel>`:p`<money-panel></money-panel>`}
    </div>`}};Sr=new WeakMap,gn=new WeakMap,ko=new WeakMap,_o=new WeakMap,So=new WeakMap,Tr=new WeakMap,qs=new WeakSet,Dc=async function(e){let{data:t,next_cursor:n}=await Be(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return D(this,gn,e?[...m(this,gn),...t]:t),D(this,ko,n),this.requestUpdate(),!0},Sf=function(e){this.tab=e,e==="history"&&m(this,_o).start()},Tf=function(){return m(this,gn).length?p`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${m(this,gn).map(e=>p`<tr>
                <td>${Pv(e)}<small>${is(e.time)}</small></td>
                <td>${pt(e.amount).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${m(this,ko)?p`<p class="empty"><button @click=${()=>$(this,qs,Dc).call(this,m(this,ko))}>Show more</button></p>`:""}`:p`<p class="empty">
        Nothing yet. Every trade, payout${Pe?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},x([Y()],_r.prototype,"tab",2),_r=x([ne("portfolio-page")],_r);function Mv(s){let i=k.markets.get(s.market),e=i&&k.fresh(i),t=Number(s.yes)&&Number(s.no);return["yes","no"].filter(n=>Number(s[n])).map(n=>{let o=(e&&Mu(e,n))??(t?"0.5":null);return{market:s.market,outcome:n,held:Number(s[n]),paid:t||!s.average_price?null:Number(s.average_price),now:o?Number(o):null}})}function Av(s){return s.length?p`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${s.map(({market:i,outcome:e,held:t,paid:n,now:o})=>{let l=n!==null&&o!==null?pt(t*(o-n)):void 0,a=k.markets.get(i),u=a&&k.fresh(a),f=u&&Ie(u),v=u&&!f&&Ru(u,e),g=[f&&os(u),n!==null&&`bought at ${Ti(n)}`,o!==null&&v&&`now ${Ti(o)}`,o!==null&&!v&&u?.last_price&&!u.result&&`last traded at ${Ti(o)}`,u&&!f&&!v&&"nobody buys at the moment"];return p`<tr>
          <td>
            ${ro(a,e,t)} ${lo(a)}<small>${g.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${J(t)}</td>
          <td>
            <b class="live">${o===null?"\u2013":J(t*o)}</b
            >${l&&p`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${f?"":p`<a class="button" href=${`/events/${a?.event??""}?market=${i}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:p`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var Nv={get deposit(){return Pe?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function Pv({kind:s,side:i,outcome:e,shares:t,price:n,market:o,amount:l}){let a=o?k.markets.get(o):void 0;return s==="withdrawal"?Number(l)>0?"Withdrawal came back":k.session?.address?`Withdrawal to ${Vs(k.session.address)}`:"Withdrawal":s==="redeem"?p`${Cv(a,n,t,l)} ${lo(a)}`:s==="fill"&&e&&t&&n?p`${i==="buy"?"Bought":"Sold"} ${ro(a,e,t)} at ${Is(n)}
    ${lo(a)}`:p`${Nv[s]??(Number(l)<0?"Paid":"Received")} ${lo(a)}`}function Cv(s,i,e,t){let n=Yr(i);return!n||!e?i?`Paid out at ${Is(i)} for ${be(s,"yes")}`:"Paid out":Number(t)?p`Paid out ${ro(s,n,t)}`:p`Lost ${ro(s,n==="yes"?"no":"yes",e)}`}var Fl=document.documentElement;localStorage.theme&&(Fl.dataset.theme=localStorage.theme);function Ov(){Fl.dataset.theme=localStorage.theme=Zu()?"light":"dark",Pn()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",en);var bn,xf,Ef,Rf,Yl=class extends ie{constructor(){super(...arguments);E(this,bn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",yd),this.addEventListener("connect",()=>{Pe?Cn().then(({openDialog:e})=>e()):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",Pn),k.start().catch(()=>setTimeout(()=>location.reload(),3e3))}render(){let[e="events"]=Ta(),t=k.session?.scopes.includes("operator"),n=(o,l,a)=>p`<a href=${l} aria-current=${a?"page":ys}>${o}</a>`;return p` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${ks.name}, all events">${Xu()}<span>${ks.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${k.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${t?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${t?"":p`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
        </nav>
        ${$(this,bn,xf).call(this)} ${$(this,bn,Ef).call(this)}
        <button class="theme" aria-label="Change theme" @click=${Ov}></button>
      </header>
      <main id="main" tabindex="-1">${td()}<access-notice></access-notice>${$(this,bn,Rf).call(this,e)}</main>
      ${ed()}
      <connect-dialog></connect-dialog>
      <payout-notices></payout-notices>`}};bn=new WeakSet,xf=function(){let{state:e,heard:t}=k.stream;e==="live"?delete Fl.dataset.connection:Fl.dataset.connection=e;let o={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Date.now()-t)/1e3)} s old`}[e];return p`<span class="connection" role="status">${o}</span>`},Ef=function(){let{session:e,balances:t}=k;return e?e.scopes.includes("operator")?p`<button class="plain link" @click=${()=>k.leave()}>Log out</button>`:Pe&&!e.account?p`<button class="main" @click=${()=>this.dispatchEvent(new Event("connect"))}>Join</button>`:Pe&&t?p`<a class="cash" href="/portfolio">${Pe} <b>${Lt(t.cash)}</b></a>`:e.address?p`<a class="cash" href="/portfolio"
      >${t?p`Cash <b>${J(t.cash)}</b>`:Vs(e.address)}</a
    >`:p`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`:""},Rf=function(e){let[,t]=Ta();return e==="events"&&t?p`<event-page .slug=${t}></event-page>`:e==="series"&&t?p`<event-page follows .slug=${t}></event-page>`:e==="leaderboard"?p`<leaderboard-page></leaderboard-page>`:e==="portfolio"?p`<portfolio-page></portfolio-page>`:e==="agents"?p`<agents-page></agents-page>`:e==="operator"?p`<operator-page></operator-page>`:e==="events"?p`<event-list></event-list>`:(Rt("Not found"),p`<h1>There is no such page</h1>
      <p><button @click=${()=>Ln("/")}>All events</button></p>`)},Yl=x([ne("quorumbook-page")],Yl);export{Yl as Page};

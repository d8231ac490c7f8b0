import{a as qs,b as ul,c as dl,d as fd,e as Hr,f as dn,g as pl,h as md,i as hl,j as Yr,l as Ud,m as Hd,n as Yd,o as Fd}from"./chunk-HYQ3JDCT.js";import{a as za,b as Od,c as Pd,d as Ba,e as yl,f as Cd,g as ja,h as Ld,i as Ka,j as vl,k as Ut,l as Br,n as qn,o as qd}from"./chunk-KG7QVRXO.js";import{a as gd,b as yd,c as vd,d as Ya,e as wd,f as bl,g as $d,h as Be,i as qa,j as Nd,k as Xi}from"./chunk-MUB3VCD5.js";import{a as Id,b as Wd,c as Vd}from"./chunk-35PLSL6K.js";import{a as Qu,b as Ji,c as dd,d as pd,e as hd}from"./chunk-LMJWACAD.js";import{a as bd,c as fl,e as ml,f as pn,g as xd,i as Qi,j as Ed,k as Rd,l as bt,m as Zi,n as Fn,o as Fa,p as Md,q as Ad,r as gl,s as Vt}from"./chunk-CSFSW4QH.js";import{a as Fr,b as gt,c as Ga,d as je,e as qr,f as eo,g as zr,h as Qt,i as Dd}from"./chunk-LXHPYLWM.js";import{a as Z,b as Te,c as D,d as Gi,e as mt}from"./chunk-HXL5OUO7.js";import{a as Yn,b as kd,c as Sd,d as Td,e as _d}from"./chunk-QOF5QB54.js";import{$ as xs,A as ln,Aa as ad,B as ct,Ba as X,C as Hs,Ca as ji,Da as cd,E as _e,Ea as Ki,F as zi,Fa as ud,G as Q,Ga as $,H as qe,I as Zu,K as nl,L as At,M as Xu,N as Ce,O as Ua,P as Nt,Q as Ha,R as Ir,S as Wr,T as Vn,U as Ot,W as Bi,X as Ys,Y as an,Z as _s,_ as ed,a as _,aa as td,b as f,ba as Vr,c as T,ca as Fs,d as P,da as fe,e as k,ea as Ur,f as qi,fa as rl,ga as sd,ha as nd,i as d,ia as il,j as sl,ja as cn,k as In,ka as ol,l as Ts,la as ll,n as Ve,na as rd,o as zu,oa as id,p as Qe,pa as Un,q as Bu,qa as Es,r as ju,ra as Ue,s as Wn,sa as od,t as Ku,ta as Hn,u as Gu,ua as Rs,v as Pe,va as al,w as St,wa as ld,x as Ju,xa as cl,y as at,ya as as,z as on,za as un}from"./chunk-YHQLOSKB.js";var zd=(s,r,e)=>{let t=new Map;for(let n=r;n<=e;n++)t.set(s[n],n);return t},wl=ul(class extends dl{constructor(s){if(super(s),s.type!==qs.CHILD)throw Error("repeat() can only be used in text expressions")}dt(s,r,e){let t;e===void 0?e=r:r!==void 0&&(t=r);let n=[],i=[],l=0;for(let c of s)n[l]=t?t(c,l):l,i[l]=e(c,l),l++;return{values:i,keys:n}}render(s,r,e){return this.dt(s,r,e).values}update(s,[r,e,t]){let n=md(s),{values:i,keys:l}=this.dt(r,e,t);if(!Array.isArray(n))return this.ut=l,i;let c=this.ut??=[],p=[],m,v,b=0,w=n.length-1,R=0,A=i.length-1;for(;b<=w&&R<=A;)if(n[b]===null)b++;else if(n[w]===null)w--;else if(c[b]===l[R])p[R]=dn(n[b],i[R]),b++,R++;else if(c[w]===l[A])p[A]=dn(n[w],i[A]),w--,A--;else if(c[b]===l[A])p[A]=dn(n[b],i[A]),Hr(s,p[A+1],n[b]),b++,A--;else if(c[w]===l[R])p[R]=dn(n[w],i[R]),Hr(s,n[b],n[w]),w--,R++;else if(m===void 0&&(m=zd(l,R,A),v=zd(c,b,w)),m.has(c[b]))if(m.has(c[w])){let S=v.get(l[R]),Y=S!==void 0?n[S]:null;if(Y===null){let F=Hr(s,n[b]);dn(F,i[R]),p[R]=F}else p[R]=dn(Y,i[R]),Hr(s,n[b],Y),n[S]=null;R++}else hl(n[w]),w--;else hl(n[b]),b++;for(;R<=A;){let S=Hr(s,p[A+1]);dn(S,i[R]),p[R++]=S}for(;b<=w;){let S=n[b++];S!==null&&hl(S)}return this.ut=l,pl(s,p),In}});var jd="quorumbook",Kd=()=>{globalThis.indexedDB?.deleteDatabase(jd)},Bd=(s,r)=>new Promise((e,t)=>{let n=indexedDB.open(jd,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>t(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let i=r(n.result.transaction("keys",s).objectStore("keys"));i.onsuccess=()=>e(i.result),i.onerror=()=>t(i.error)}});async function rb(s,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await Bd("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await Bd("readwrite",c=>c.put(l,r))}let t=Fa(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Pe("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===t&&(l.expires_at??1/0)>Ve())){await ml(s,r,$.status.vault.chain_id);let l=await at("/v1/withdrawal-keys/prepare",{public_key:t}),c=JSON.stringify(l.typed_data),p=await s.request({method:"eth_signTypedData_v4",params:[r,c]});await at("/v1/withdrawal-keys",{registration:l.registration,signature:p})}return{key:e.privateKey,publicKey:t}}async function Gd(s,r,e){let{key:t,publicKey:n}=await rb(s,r),{id:i,challenge:l}=await at("/v1/withdrawals/prepare",{amount:e,public_key:n}),c=Md(l),p=Fa(new Uint8Array(await crypto.subtle.sign("Ed25519",t,c)));await at("/v1/withdrawals",{id:i,signature:p})}var to={budget:500,days:90},kl=864e5,ib=3e4,ob=36e5,$l,lb=0,Zt=()=>$l?.account===$.session?.account?$l?.value:void 0,Ms=()=>Zt()?.data.find(s=>s.slot===0&&s.state==="active"&&s.expires_at>Ve());async function ut(){let s=$.session.account,r=++lb,e=await Pe("/v1/approvals");return r>($l?.request??0)&&($l={account:s,value:e,request:r}),e.available&&Kd(),as(),e}function ab(s,r){if(!(s.account===0&&(r.slot==="new"?Number(s.slot)>0:s.slot===(r.slot??0))&&s.ownSubaccount===(r.deposit!==void 0)&&Number(s.moveToSubaccountUsdc)===Number(r.deposit??0)&&Number(s.budgetUsdc)===Number(r.budget)&&Number(s.periodSeconds)*1e3>=kl&&Math.abs(Number(s.expiry)/1e6-Number(r.expires_at))<1e3))throw new Error("The server has prepared another approval than yours. Nothing was signed.")}async function so(s,r,e){let t=$.session.address,n=await at("/v1/approvals/prepare",r),{approval:i,chain_id:l,transaction:c}=n;s===pn&&ab(n.typed_data.message,r),l&&await ml(s,t,l);let p;l&&c&&await gl(s,t)?await vd(s,l,[c],e):p=await s.request({method:"eth_signTypedData_v4",params:[t,JSON.stringify(n.typed_data)]});let m=Ve()+(p?ib:ob);for(;;)try{let v=await at("/v1/approvals",{approval:i,signature:p});return await ut(),v}catch(v){if(!(v instanceof Wn)||v.status==="rejected"||Ve()>m)throw v;await gd()}}var Ja=(s,r)=>({budget:s.toFixed(2),expires_at:Ve()+Math.round(r*kl)});async function Sl(s){await ln(`/v1/approvals/${s}`),await ut()}var cb=36e5,Qa="agent-name",cs=s=>s.state!=="ended",As=()=>Zt()?.data?.filter(s=>s.subaccount).sort((s,r)=>Number(cs(r))-Number(cs(s))||r.expires_at-s.expires_at),zn=s=>s.keys[0]?.label||cs(s)&&Be[Qa]||`Agent ${s.slot}`;async function Tl(s,r){let{slot:e}=s,t=await at("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});delete Be[Qa];for(let{id:n}of s.keys)await ln(`/v1/api-keys/${n}`);return await ut().catch(()=>{}),{name:r,slot:e,key:`${t.key.id}:${t.secret}`}}async function Jd(s,{name:r,amount:e,hours:t,budget:n},i,l){let c=i&&await Tl(i,r);i||(Be[Qa]=r);let p=()=>({slot:i?.slot??"new",deposit:Vn(e),budget:Vn(n),expires_at:Ve()+Math.round(t*cb)}),m=await hd(()=>so(s,p(),l));return c&&m.account===i.account?c:Tl(m,r)}var ub=5,Qd=24*366,db=64,hn,Za,Xa,_l,us=class extends X{constructor(){super(...arguments);T(this,hn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";T(this,_l,async e=>{e.preventDefault();let t=k(this,hn,Xa).call(this);if(!(typeof t=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=As()?.find(c=>c.slot===this.ended?.slot),i=()=>{this.waits="The network confirms, as for a deposit"},l=await Jd(bt(),t,n,i);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ut().catch(()=>{});let l=As()?.some(c=>cs(c)&&zn(c)===t.name)?` ${t.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=Vt(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?zn(this.ended):"")}render(){let e=k(this,hn,Xa).call(this),t=(n,i,l)=>d`<div>
        <label for="agent-${n}"><b>${i}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${db}
          autocomplete="off"
          .value=${n==="budget"?f(this,hn,Za):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[n]=c.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return d`<form class="panel money" aria-labelledby="agent-form" @submit=${f(this,_l)}>
      <h2 id="agent-form">${this.ended?`Start ${zn(this.ended)} again`:"New agent"}</h2>
      ${t("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${t("amount",`Amount in ${zi()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${t("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${t("budget",`Budget in ${zi()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${Q(e.amount)}`)}
        </button>
        ${this.ended?d`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};hn=new WeakSet,Za=function(){let e=Ot(this.amount);return this.budget??(e?Hs(ub*e):"")},Xa=function(){let[e,t,n,i]=[this.name.trim(),Ot(this.amount),Ot(this.hours),Ot(f(this,hn,Za))];return bt()?e?/^\d+$/.test(e)?"Use a letter in the name":As()?.some(l=>cs(l)&&zn(l)===e)?"An agent has this name":t?t>Number($.balances?.cash??1/0)?"Not enough cash":!n||n>Qd?`Enter up to ${Qd} hours`:i?{name:e,amount:t,hours:n,budget:i}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},_l=new WeakMap,_([Te({attribute:!1})],us.prototype,"ended",2),_([D()],us.prototype,"name",2),_([D()],us.prototype,"amount",2),_([D()],us.prototype,"hours",2),_([D()],us.prototype,"budget",2),_([D()],us.prototype,"waits",2),_([D()],us.prototype,"trouble",2),us=_([Z("agent-form")],us);var Zd=["-P","-m","quorumbook.client.agent"],pb={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},hb={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},Xd=s=>/^[\w@%+=:,./-]+$/.test(s)?s:`'${s.replaceAll("'",`'"'"'`)}'`,jr,ep,tp,Ns=class extends X{constructor(){super(...arguments);T(this,jr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=k(this,jr,ep).call(this),t=(i,l,c)=>d`<label class="option"
        ><input type="checkbox" .checked=${this[i]} @change=${()=>this[i]=!this[i]} /><span
          ><b>${l}</b><br /><small>${c}</small></span
        ></label
      >`,n=$.status?.test_wallet||$.status?.play?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return d`<section class="panel agent-setup" aria-labelledby="agent-setup">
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
      ${t("realMoney","Allow orders with real money",n)}
      ${t("confirms","Ask me before each order","If the client cannot ask, such as OpenClaw, every order fails.")}
      <div class="scroll">${Fr("client","Client",pb,this.client,i=>this.client=i)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${hb[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>k(this,jr,tp).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};jr=new WeakSet,ep=function(){let e=this.python.trim()||"python3",t=[...Zd,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},i={quorumbook:{command:e,args:t,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:i},null,2):this.client==="shell"?Object.entries(n).map(([l,c])=>`export ${l}=${Xd(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:i}}),"END",`openclaw skills install "$(${Xd(e)} ${Zd.join(" ")} --skill)" --force`].join(`
`)},tp=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},_([Te({attribute:!1})],Ns.prototype,"made",2),_([D()],Ns.prototype,"client",2),_([D()],Ns.prototype,"python",2),_([D()],Ns.prototype,"realMoney",2),_([D()],Ns.prototype,"confirms",2),_([D()],Ns.prototype,"copied",2),Ns=_([Z("agent-setup")],Ns);var fb=3e3,mb={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Bn,Kr,Gr,dt,ec,sp,np,rp,ip,op,tc,zs=class extends X{constructor(){super(...arguments);T(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";T(this,Bn,new Map);T(this,Kr);T(this,Gr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Gr))}willUpdate(){Qt("Agents"),$.session?.account!==f(this,Kr)&&(P(this,Kr,$.session?.account),this.made=this.ended=void 0,f(this,Bn).clear(),k(this,dt,ec).call(this))}render(){return d`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${k(this,dt,sp).call(this)}`}};Bn=new WeakMap,Kr=new WeakMap,Gr=new WeakMap,dt=new WeakSet,ec=async function(){if(f(this,Kr)){try{await ut();for(let e of As()??[])!cs(e)&&f(this,Bn).has(e.slot)||f(this,Bn).set(e.slot,(await Pe(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${Ut(ct(e))}`}this.requestUpdate(),clearTimeout(f(this,Gr)),this.isConnected&&P(this,Gr,setTimeout(()=>k(this,dt,ec).call(this),fb))}},sp=function(){let[{session:e},t,{made:n}]=[$,As(),this],i=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?d`<p class="empty">
        <button class="main" @click=${i}>${_e?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?d`<p class="empty">
        <a href="/portfolio">${_e?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:t?Zt().available?d`<div class="split agents">
      <div>
        ${n&&Yr(n,d`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${t.length?"":d`<p class="panel empty">You have no agents yet.</p>`}
        ${wl(t,l=>l.slot,l=>k(this,dt,np).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:d`<p class="empty">This exchange does not offer agents yet.</p>`:Gi(4)},np=function(e){let{slot:t,subaccount:n}=e,[i,l,c]=[zn(e),At(n.result),cs(e)],p=(m,v,b="")=>d`<div>
        <dt>${m}</dt>
        <dd class=${b}>${v}</dd>
      </div>`;return d`<article class="panel agent" aria-labelledby="agent-${t}">
      <div class="bar">
        <div>
          <h2 id="agent-${t}">${i}</h2>
          <small>${c?`Runs until ${_s(e.expires_at)}`:"Ended"} · got ${Q(n.deposited)}</small>
        </div>
        <div class="actions">${k(this,dt,rp).call(this,e,i)}</div>
      </div>
      <dl class="totals">
        ${p("Result",l.text,l.tone)}
        ${c?p("Cash",Q(n.cash)):p("Returned to you",Q(n.returned))}
        ${p("In shares",Q(n.positions_value))}
        ${c?p("Budget left",Q(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?d`<p>Nobody else bids for ${Ce(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${k(this,dt,ip).call(this,e)} ${k(this,dt,op).call(this,f(this,Bn).get(t))}
      ${this.trouble.slot===t?d`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},rp=function(e,t){let{slot:n}=e,i=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${t} has now will stop working.`)||(this.made=await Tl(e,t))},c=async()=>{await Sl(n),this.made?.slot===n&&(this.made=void 0)};return cs(e)?d`<button ?disabled=${this.busy===n} @click=${()=>k(this,dt,tc).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>k(this,dt,tc).call(this,n,c)}>Stop</button>`:d`<button @click=${i}>Start again</button>`},ip=function(e){return e.state==="other_broker"?d`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:cs(e)?e.keys.length?"":d`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?d`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},op=function(e){return e?e.length?d`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:t,action:n,code:i,message:l})=>d`<li>
              <small>${Ys(t)}</small><br />Tried to ${n}. <b>${mb[i]??Ut(l)}</b>
            </li>`)}
      </ul>
    </details>`:d`<small>No refused attempts.</small>`:""},tc=async function(e,t){this.busy=e,this.trouble={slot:0,text:""},await t().catch(n=>this.trouble={slot:e,text:`${Ut(ct(n))} Try again.`}),this.busy=0},_([D()],zs.prototype,"made",2),_([D()],zs.prototype,"ended",2),_([D()],zs.prototype,"busy",2),_([D()],zs.prototype,"trouble",2),_([D()],zs.prototype,"outdated",2),zs=_([Z("agents-page")],zs);var lp=3650,no,ro,xl,El,Bs=class extends X{constructor(){super(...arguments);this.budget=Hs(Ms()?.budget??to.budget);this.days=String(to.days);this.waits="";this.trouble="";this.closed=()=>{};T(this,no,!1);T(this,ro,()=>this.querySelector("dialog").close());T(this,xl,()=>{this.remove(),this.closed(f(this,no))});T(this,El,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let t=Ja(Ot(this.budget),Ot(this.days));await so(bt(),t,()=>this.waits="The network confirms, as for a deposit"),P(this,no,!0),f(this,ro).call(this)}catch(t){this.trouble=Vt(t)}this.waits=""})}firstUpdated(){Qu(this.querySelector("dialog"))}render(){let[e,t]=[Ot(this.budget),Ot(this.days)],n=bt()?e?!t||t>lp?`Enter up to ${lp} days`:"":"Enter an amount":"Open the wallet first",i=(l,c)=>d`<label for="approval-${l}"><b>${c}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:p})=>this[l]=p.value}
        />`;return d`<dialog class="panel" aria-labelledby="approval" @close=${f(this,xl)}>
      <form class="money" @submit=${f(this,El)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${f(this,ro)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${i("budget",`Limit in ${zi()} a day`)} ${i("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};no=new WeakMap,ro=new WeakMap,xl=new WeakMap,El=new WeakMap,_([D()],Bs.prototype,"budget",2),_([D()],Bs.prototype,"days",2),_([D()],Bs.prototype,"waits",2),_([D()],Bs.prototype,"trouble",2),Bs=_([Z("approval-dialog")],Bs);var io=()=>new Promise(s=>{let r=new Bs;r.closed=s,document.body.append(r)});async function Jr(){let s=bt();return!s||s===pn||Zt()?.required&&!Fn(s)?io():(await so(s,Ja(to.budget,to.days)),!0)}var bb="1000";async function sc(s){await Ad(s),Fn(s)&&($.session?.account||await bl(s,bb,()=>{}),(await ut()).required&&!Ms()&&await Jr())}function gb(){let s=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${s}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${s}`};return d`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,t])=>d`<a class="button" href=${t} rel="noreferrer">Open in ${e}</a>`)}`}function yb(){let s=new URL(location.href);return s.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?d`<p>Passkeys do not work at this address. <a href=${s.href}>Open the page on localhost</a> for them.</p>`:d`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var oo,Os,ap,Rl,Qr,Ml,cp,jn=class extends X{constructor(){super(...arguments);T(this,Os);this.waits="";this.isUnsupported=!1;this.trouble="";T(this,oo);T(this,Qr,()=>this.querySelector("dialog")?.close());T(this,Ml,e=>{e.target===e.currentTarget&&f(this,Qr).call(this)})}updated(){let e=$.session?.account;e&&e!==f(this,oo)&&ut().catch(()=>{}),P(this,oo,e)}open(){this.trouble="",Qi()&&import("./passkey-PTSAG33H.js").catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=Rd();return d`<dialog class="panel connect" aria-labelledby="connect" @click=${f(this,Ml)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${f(this,Qr)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${Qi()?k(this,Os,ap).call(this):$.status?.passkeys?yb():""}
      ${e.map(t=>k(this,Os,Rl).call(this,t.name,Fn(t)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>t,!Qi()))}
      ${$.status?.test_wallet?d`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||Qi())?gb():""}
    </dialog>`}};oo=new WeakMap,Os=new WeakSet,ap=function(){let[e,t]=["Waiting for the passkey\u2026",Ed()],n=k(this,Os,Rl).call(this,"Sign up with a passkey",e,xd,!t),i=k(this,Os,Rl).call(this,"Log in with your passkey",e,()=>pn,t);return d`${t?[i,n]:[n,i]}
      <small>
        ${t?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},Rl=function(e,t,n,i){return d`<button
      class=${i?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>k(this,Os,cp).call(this,e,n)}
    >
      ${this.waits===e?t:e}
    </button>`},Qr=new WeakMap,Ml=new WeakMap,cp=async function(e,t){this.waits=e,this.trouble="";try{await sc(await t()),f(this,Qr).call(this)}catch(n){this.trouble=Vt(n),this.isUnsupported||=fl(n)==="passkey_unsupported"}this.waits=""},_([D()],jn.prototype,"waits",2),_([D()],jn.prototype,"isUnsupported",2),_([D()],jn.prototype,"trouble",2),jn=_([Z("connect-dialog")],jn);var vb=1e4,up=new Map,nc,dp;function pp(s){return nc??=$.stream.subscribe("live_prices",void 0,({data:r})=>{for(let e of r)up.set(e.series,e);un()}),clearTimeout(dp),dp=setTimeout(()=>{nc?.(),nc=void 0},vb),up.get(s)}var lo=1e3,wb=6e4,$b=15e3,rc=new Map;async function ic(s,r=1){let e=rc.get(s)??{askedAt:0,waits:!1};rc.set(s,Object.assign(e,{askedAt:Qe(),waits:!0}));try{return e.series=await St(`/v1/series/${encodeURIComponent(s)}`,r)}finally{e.waits=!1,un()}}function ao(s){let{series:r,askedAt:e=-1/0,waits:t=!1}=rc.get(s)??{},n=Ve(),i=r?Math.min(wb,Math.max(lo,(n-kb(r,n))/10)):3*lo;return!t&&Qe()-e>=i&&ic(s).catch(()=>{}),ad(lo-n%lo),r}function kb({current:s,past:r},e){let{starts_at:t,ends_at:n}=s.series;return e>=n?n:s.markets.every(i=>Ue($.fresh(i)))?e-10*lo:e>=t&&s.markets.some(i=>i.price_to_beat===null)?t:r.find(({results:i})=>i.includes(null))?.ends_at??0}function Zr({series:s},r){let[e,{starts_at:t,ends_at:n}]=[Ve(),s],[i,l]=e<t?["Starts in",t-e]:["Ends in",n-e],c=l>0&&!Ue(r);return d`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Vr(r.price_to_beat):e<t?"At the start":"\u2013"}</dd>
    </div>
    ${c?Sb(pp(s.name),r.price_to_beat,t):""}
    <div>
      <dt>${c?i:"Ended"}</dt>
      <dd><span role="timer">${c?td(l):xs(n)}</span></dd>
    </div>
  </dl>`}function Sb(s,r,e){if(!s)return"";let t=Ve()-s.time,n=Math.max(...[s.value,r??""].map(p=>p.split(".")[1]?.length??0)),i=r&&s.time>=e?Number(s.value)-Number(r):void 0,[l,c]=i?i>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return d`<div>
    <dt>${t<$b?"Price now":`At ${xs(s.time)}`}</dt>
    <dd class="live ${c}">
      ${Vr(s.value)}
      <small
        >${i===void 0?"\xA0":`${l} ${Vr(Math.abs(i).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function hp({results:s},r){if(!s.length||s.includes(null))return["\u2026","Answer to come",""];let e=s.filter(t=>Number(t)===1).length;return s.length>1?[String(e),`${e} of ${s.length} YES`,e?"yes":"no"]:e?["\u25B2",fe(r,"yes"),"yes"]:Number(s[0])?["=","Both paid",""]:["\u25BC",fe(r,"no"),"no"]}var fp=(s,r,e)=>{let t=s.slice(0,r).reverse().map(i=>hp(i,e)),n=`Last results: ${t.map(([,i])=>i).join(", ")||"none yet"}`;return d`<span class="signs" role="img" aria-label=${n}
    >${t.map(([i,,l])=>d`<i class=${l}>${i}</i>`)}</span
  >`},mp=(s,r)=>s.length?d`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${s.map(e=>{let[t,n,i]=hp(e,r);return d`<li>
              <a class=${i} href=${qr(e.slug)}
                ><small>${xs(e.ends_at)}</small>
                <b
                  >${i&&e.results.length===1?d`<span aria-hidden="true">${t}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Tb=200,Al=6e4,_b=.1,[bp,oc]=[100,40],co=new Map,lc=[],Nl=Al;function xb(s){let r=co.get(s.id)??{prices:[],askedAt:-1/0},e=s.series?s.series.ends_at-s.series.starts_at:1/0,t=Math.min(Al,e/20);$.status?.history&&performance.now()-r.askedAt>t&&(r.askedAt>-1/0&&(Nl=Math.min(Nl,t)),co.set(s.id,Object.assign(r,{askedAt:performance.now()})),lc.push(s.id)===1&&setTimeout(gp));let n=Ue(s)?s.result:Es(s),i=n===null?r.prices:[...r.prices,Number(n)];return i.length===1?[...i,...i]:i}async function gp(){for(let[t,{askedAt:n}]of co)performance.now()-n>10*Al&&co.delete(t);let s=Ju(lc.splice(0,Tb)),r=Math.ceil(Nl/2e3);Nl=Al,lc.length&&setTimeout(gp);let{data:e}=await St(`/v1/sparklines?markets=${s}`,r).catch(()=>({data:{}}));for(let[t,n]of Object.entries(e))co.set(Number(t),{prices:n.map(Number),askedAt:performance.now()});un()}function Ol(s){let r=s.map(xb),[e,t]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,i]=[(e+t)/2,Math.max(_b,t-e)],l=m=>m.map((v,b)=>[bp*b/(m.length-1),oc*(.5-.9*(v-n)/i)]).map(([v,b],w)=>`${w?"L":"M"}${v.toFixed(1)} ${b.toFixed(1)}`).join(""),[c=[],...p]=r;return d`<svg class="spark" viewBox="0 0 ${bp} ${oc}" preserveAspectRatio="none" aria-hidden="true">
    ${c.length&&!p.length?sl`<path class="area" d="${l(c)}V${oc}H0z"/>`:""}
    ${p.map(m=>sl`<path class="other" d="${l(m)}"/>`)} ${sl`<path d="${l(c)}"/>`}
  </svg>`}var Eb=2,Rb=6;function yp(s,r){let e=r?s.series?.name:void 0,t=e?ao(e):void 0,n=t?.current??s,i=m=>e?eo(e,m):qr(n.slug,m),l=ll(n.markets).slice(0,Eb).map(m=>$.fresh(!e&&$.markets.get(m.id)||m));e||$.learnResults(l);let c=(n.market_count??n.markets.length)-l.length,p=n.markets.length===1?l[0].volume:n.volume;return d`<li class="card">
    <header>
      ${ol(n)}
      <h2><a href=${i()}>${Ur(n)}</a></h2>
    </header>
    ${e&&l[0]?Zr(n,l[0]):""}
    ${n.markets.length===1?Mb(l[0],i):Ab(l,i)}
    <footer>
      <span>${Xu(p)} traded${c?` \xB7 ${c} more`:""}</span>
      ${e?fp(t?.past??[],Rb,l[0]):d`<span>${il(n,l,an)}</span>`}
    </footer>
  </li>`}var vp=s=>{let r=Es(s);return r?Wr(r):"\u2013"};function Mb(s,r){if(Ue(s))return d`${Ol([s])}${wp(s,"Result: ")}`;let e=i=>d`<a class="button ${i}" href=${r({side:i})}
      >${fe(s,i)} <b class="live">${Un(s,i)}</b></a
    >`,t=s.up_or_down||s.sides?.length,n=Es(s)?t?`chance of ${fe(s,"yes")}`:!s.series&&cl(s)||"chance":"No price yet";return d`<div class="trend">
      <p><b class="live">${vp(s)}</b><small>${n}</small></p>
      ${Ol([s])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Ab(s,r){let e=(t,n)=>d`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${t.name}"
      href=${r({market:t.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return d`${Ol(s)}
    <ul class="leading">
      ${s.map(t=>d`<li>
            <span>${t.name}</span>
            ${Ue(t)?wp(t):d`<b class="live">${vp(t)}</b>${e(t,"yes")}${e(t,"no")}`}
          </li>`)}
    </ul>`}function wp(s,r=""){let e=Rs(s),t=s.state==="voided"?void 0:Hn(s.result);return d`<p class="result ${t??""}">${t?r:""}${e}</p>`}var Nb={"":"Open",closed:"Awaiting answer",over:"Resolved"},Ob={"":"Most traded",closing:"Closing soon",new:"New"},Pb=24,Cb=10,Lb=200,Db=5e3,Ib=6,fn=()=>je("state")||"open",cc=()=>fn()==="open"||fn()==="over"&&!je("search")&&!je("periods"),Xr=({id:s,series:r})=>r&&fn()==="open"?r.name:s;async function ac(s){let r=je("sort")||(fn()==="open"?"volume":"new"),e=new URLSearchParams({state:fn(),sort:r,periods:cc()?"current":"all"});for(let n of["search","category"])je(n)&&e.set(n,je(n));let t={data:[],next_cursor:s};for(let n=0;n<Cb;n++){t.next_cursor&&e.set("cursor",t.next_cursor);let i=await St(`/v1/cards?${e}&limit=${Pb}`,5);if(Object.assign(t,i),i.data.length||!i.next_cursor)break}return t}var ti,uo,Cl,si,ni,Kn,po,Ps,Ze,$p,kp,ei,uc,Sp,Tp,Pl=class extends X{constructor(){super(...arguments);T(this,Ze);T(this,ti);T(this,uo);T(this,Cl,0);T(this,si,!1);T(this,ni,"");T(this,Kn,new mt(async()=>({state:fn(),...await ac(null)})));T(this,po,new mt(async()=>(await St("/v1/categories",30)).data));T(this,Ps,()=>{P(this,si,!1),f(this,Kn).start(),f(this,po).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",f(this,Ps)),addEventListener("popstate",f(this,Ps)),P(this,uo,setInterval(()=>k(this,Ze,$p).call(this),Db)),f(this,Ps).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",f(this,Ps)),removeEventListener("popstate",f(this,Ps)),clearInterval(f(this,uo)),clearTimeout(f(this,ti))}render(){Qt();let e=[...(f(this,po).current()??[]).map(({name:i})=>i),je("category")].filter(Boolean),t={"":"All",...Object.fromEntries(e.map(i=>[i,i]))},n=({target:i})=>{clearTimeout(f(this,ti)),P(this,ti,setTimeout(()=>k(this,Ze,ei).call(this,{search:i.value.trim()}),Lb))};return d`<form class="find" role="search" @submit=${i=>i.preventDefault()}>
        <div class="intro">
          ${kd?d`<b class="site-name">${Yn.name}</b>`:""}
          <h1>${Yn.headline||"What will happen?"}</h1>
          <p>
            ${Yn.description||`Buy shares in the answer you believe. Each pays ${Q(1)} if you are right.`}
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
          ${e.length?gt("category","Category",t,je("category"),i=>k(this,Ze,ei).call(this,{category:i})):""}
        </div>
        <div class="selects">
          ${k(this,Ze,uc).call(this,"state","Which events",Nb)}
          ${fn()==="open"?k(this,Ze,uc).call(this,"sort","Order of the events",Ob):""}
        </div>
      </form>
      ${Hd()}
      ${fn()==="over"&&!je("search")?d`<p class="periods">
              <button class="plain link" @click=${()=>k(this,Ze,ei).call(this,{periods:cc()?"all":""})}>
                ${cc()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${f(this,Kn).show(i=>k(this,Ze,Sp).call(this,i,i.state==="open"),8)}`}};ti=new WeakMap,uo=new WeakMap,Cl=new WeakMap,si=new WeakMap,ni=new WeakMap,Kn=new WeakMap,po=new WeakMap,Ps=new WeakMap,Ze=new WeakSet,$p=async function(){let e=f(this,Kn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++qi(this,Cl)._%Ib)return;let{data:t}=await ac(null).catch(()=>e);if(e!==f(this,Kn).value)return;if(t.length&&!e.data.length)return f(this,Ps).call(this);let n=new Map(t.map(i=>[Xr(i),i]));for(let i of e.data)i.volume=n.get(Xr(i))?.volume??i.volume,n.delete(Xr(i));P(this,si,n.size>0),this.requestUpdate()},kp=async function(e){P(this,ni,"");try{let{data:t,...n}=await ac(e.next_cursor),i=new Set(e.data.map(Xr));e.data.push(...t.filter(l=>!i.has(Xr(l)))),Object.assign(e,n)}catch(t){P(this,ni,ct(t))}this.requestUpdate()},ei=function(e){let t=new URLSearchParams(location.search);for(let[n,i]of Object.entries(e))i?t.set(n,i):t.delete(n);zr(`/${t.size?`?${t}`:""}`,!0)},uc=function(e,t,n){return d`<select
      aria-label=${t}
      @change=${({target:i})=>k(this,Ze,ei).call(this,{[e]:i.value})}
    >
      ${Object.entries(n).map(([i,l])=>d`<option value=${i} .selected=${i===je(e)}>${l}</option>`)}
    </select>`},Sp=function(e,t){return!e.data.length&&!e.next_cursor?k(this,Ze,Tp).call(this,t):d`${f(this,si)?d`<p class="news"><button class="main" @click=${f(this,Ps)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${wl(e.data,Xr,n=>yp(n,t))}
      </ul>
      ${e.next_cursor?d`<p class="empty">
              <button @click=${()=>k(this,Ze,kp).call(this,e)}>Show more events</button>
              <small role="alert">${f(this,ni)}</small>
            </p>`:""}`},Tp=function(e){let[t,n]=je("search")||je("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return d`<div class="empty panel">
      <h2>${t}</h2>
      <p>${n}</p>
      ${e?d`<p><button @click=${()=>k(this,Ze,ei).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},Pl=_([Z("event-list")],Pl);var Wb={category:"Category",source:"Source",source_url:"Address of the source"},Vb={description:"Description",rules:"Rules"},Ll,mn=class extends X{constructor(){super(...arguments);this.kind="event";this.note="";T(this,Ll,async e=>{e.preventDefault();let t=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await on(`/v1/operator/catalogue/${this.kind}/${t.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(i){this.note=ct(i)}})}render(){let{kind:e,about:t,market:n}=this,i=e==="event"?t:n;return d`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${gt("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${i.name}</small>
      ${Yr(`${e} ${i.id}`,d`<form @submit=${f(this,Ll)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${i.name} /></label>
          ${Object.entries(Vb).map(([l,c])=>d`<label>${c}<textarea name=${l} rows="4" .value=${i[l]}></textarea></label>`)}
          ${Object.entries(Wb).map(([l,c])=>d`<label>${c}<input type="text" name=${l} .value=${i[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};Ll=new WeakMap,_([Te({attribute:!1})],mn.prototype,"about",2),_([Te({attribute:!1})],mn.prototype,"market",2),_([D()],mn.prototype,"kind",2),_([D()],mn.prototype,"note",2),mn=_([Z("catalogue-editor")],mn);var Ub="uplot",Hb="u-hz",Yb="u-vt",Fb="u-title",qb="u-wrap",zb="u-under",Bb="u-over",jb="u-axis",Qn="u-off",Kb="u-select",Gb="u-cursor-x",Jb="u-cursor-y",Qb="u-cursor-pt",Zb="u-legend",Xb="u-live",eg="u-inline",tg="u-series",sg="u-marker",_p="u-label",ng="u-value",fo="width",mo="height";var xp="bottom",ri="left",dc="right",Rc="#000",Ep=Rc+"0",pc="mousemove",Rp="mousedown",hc="mouseup",Mp="mouseenter",Ap="mouseleave",Np="dblclick",rg="resize",ig="scroll",Op="change",Ul="dppxchange",Mc="--",di=typeof window<"u",yc=di?document:null,oi=di?window:null,og=di?navigator:null,ve,Dl;function vc(){let s=devicePixelRatio;ve!=s&&(ve=s,Dl&&$c(Op,Dl,vc),Dl=matchMedia(`(min-resolution: ${ve-.001}dppx) and (max-resolution: ${ve+.001}dppx)`),Zn(Op,Dl,vc),oi.dispatchEvent(new CustomEvent(Ul)))}function Ht(s,r){if(r!=null){let e=s.classList;!e.contains(r)&&e.add(r)}}function wc(s,r){let e=s.classList;e.contains(r)&&e.remove(r)}function Le(s,r,e){s.style[r]=e+"px"}function ds(s,r,e,t){let n=yc.createElement(s);return r!=null&&Ht(n,r),e?.insertBefore(n,t),n}function Xt(s,r){return ds("div",s,r)}var Pp=new WeakMap;function Cs(s,r,e,t,n){let i="translate("+r+"px,"+e+"px)",l=Pp.get(s);i!=l&&(s.style.transform=i,Pp.set(s,i),r<0||e<0||r>t||e>n?Ht(s,Qn):wc(s,Qn))}var Cp=new WeakMap;function Lp(s,r,e){let t=r+e,n=Cp.get(s);t!=n&&(Cp.set(s,t),s.style.background=r,s.style.borderColor=e)}var Dp=new WeakMap;function Ip(s,r,e,t){let n=r+""+e,i=Dp.get(s);n!=i&&(Dp.set(s,n),s.style.height=e+"px",s.style.width=r+"px",s.style.marginLeft=t?-r/2+"px":0,s.style.marginTop=t?-e/2+"px":0)}var Ac={passive:!0},lg={...Ac,capture:!0};function Zn(s,r,e,t){r.addEventListener(s,e,t?lg:Ac)}function $c(s,r,e,t){r.removeEventListener(s,e,Ac)}di&&vc();function ps(s,r,e,t){let n;e=e||0,t=t||r.length-1;let i=t<=2147483647;for(;t-e>1;)n=i?e+t>>1:Yt((e+t)/2),r[n]<s?e=n:t=n;return s-r[e]<=r[t]-s?e:t}function dh(s){return(e,t,n)=>{let i=-1,l=-1;for(let c=t;c<=n;c++)if(s(e[c])){i=c;break}for(let c=n;c>=t;c--)if(s(e[c])){l=c;break}return[i,l]}}var ph=s=>s!=null,hh=s=>s!=null&&s>0,Fl=dh(ph),ag=dh(hh);function cg(s,r,e,t=0,n=!1){let i=n?ag:Fl,l=n?hh:ph;[r,e]=i(s,r,e);let c=s[r],p=s[r];if(r>-1)if(t==1)c=s[r],p=s[e];else if(t==-1)c=s[e],p=s[r];else for(let m=r;m<=e;m++){let v=s[m];l(v)&&(v<c?c=v:v>p&&(p=v))}return[c??xe,p??-xe]}function ql(s,r,e,t){let n=Up(s),i=Up(r);s==r&&(n==-1?(s*=e,r/=e):(s/=e,r*=e));let l=e==10?js:fh,c=n==1?Yt:es,p=i==1?es:Yt,m=c(l(et(s))),v=p(l(et(r))),b=li(e,m),w=li(e,v);return e==10&&(m<0&&(b=Ee(b,-m)),v<0&&(w=Ee(w,-v))),t||e==2?(s=b*n,r=w*i):(s=yh(s,b),r=zl(r,w)),[s,r]}function Nc(s,r,e,t){let n=ql(s,r,e,t);return s==0&&(n[0]=0),r==0&&(n[1]=0),n}var Oc=.1,Wp={mode:3,pad:Oc},go={pad:0,soft:null,mode:0},ug={min:go,max:go};function Hl(s,r,e,t){return Bl(e)?Vp(s,r,e):(go.pad=e,go.soft=t?0:null,go.mode=t?3:0,Vp(s,r,ug))}function ge(s,r){return s??r}function dg(s,r,e){for(r=ge(r,0),e=ge(e,s.length-1);r<=e;){if(s[r]!=null)return!0;r++}return!1}function Vp(s,r,e){let t=e.min,n=e.max,i=ge(t.pad,0),l=ge(n.pad,0),c=ge(t.hard,-xe),p=ge(n.hard,xe),m=ge(t.soft,xe),v=ge(n.soft,-xe),b=ge(t.mode,0),w=ge(n.mode,0),R=r-s,A=js(R),S=Tt(et(s),et(r)),Y=js(S),F=et(Y-A);(R<1e-24||F>10)&&(R=0,(s==0||r==0)&&(R=1e-24,b==2&&m!=xe&&(i=0),w==2&&v!=-xe&&(l=0)));let E=R||S||1e3,q=js(E),O=li(10,Yt(q)),ee=E*(R==0?s==0?.1:1:i),V=Ee(yh(s-ee,O/10),24),le=s>=m&&(b==1||b==3&&V<=m||b==2&&V>=m)?m:xe,re=Tt(c,V<le&&s>=le?le:hs(le,V)),de=E*(R==0?r==0?.1:1:l),ne=Ee(zl(r+de,O/10),24),C=r<=v&&(w==1||w==3&&ne>=v||w==2&&ne<=v)?v:-xe,oe=hs(p,ne>C&&r<=C?C:Tt(C,ne));return re==oe&&re==0&&(oe=100),[re,oe]}var pg=new Intl.NumberFormat(di?og.language:"en-US"),Pc=s=>pg.format(s),Ft=Math,Vl=Ft.PI,et=Ft.abs,Yt=Ft.floor,Xe=Ft.round,es=Ft.ceil,hs=Ft.min,Tt=Ft.max,li=Ft.pow,Up=Ft.sign,js=Ft.log10,fh=Ft.log2,hg=(s,r=1)=>Ft.sinh(s)*r,fc=(s,r=1)=>Ft.asinh(s/r),xe=1/0;function Hp(s){return(js((s^s>>31)-(s>>31))|0)+1}function kc(s,r,e){return hs(Tt(s,r),e)}function mh(s){return typeof s=="function"}function pe(s){return mh(s)?s:()=>s}var fg=()=>{},bh=s=>s,gh=(s,r)=>r,mg=s=>null,Yp=s=>!0,Fp=(s,r)=>s==r,bg=/\.\d*?(?=9{6,}|0{6,})/gm,Xn=s=>{if(wh(s)||gn.has(s))return s;let r=`${s}`,e=r.match(bg);if(e==null)return s;let t=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,i]=r.split("e");return+`${Xn(n)}e${i}`}return Ee(s,t)};function Gn(s,r){return Xn(Ee(Xn(s/r))*r)}function zl(s,r){return Xn(es(Xn(s/r))*r)}function yh(s,r){return Xn(Yt(Xn(s/r))*r)}function Ee(s,r=0){if(wh(s))return s;let e=10**r,t=s*e*(1+Number.EPSILON);return Xe(t)/e}var gn=new Map;function vh(s){return((""+s).split(".")[1]||"").length}function vo(s,r,e,t){let n=[],i=t.map(vh);for(let l=r;l<e;l++){let c=et(l),p=Ee(li(s,l),c);for(let m=0;m<t.length;m++){let v=s==10?+`${t[m]}e${l}`:t[m]*p,b=(l>=0?0:c)+(l>=i[m]?0:i[m]),w=s==10?v:Ee(v,b);n.push(w),gn.set(w,b)}}return n}var yo={},Cc=[],ai=[null,null],bn=Array.isArray,wh=Number.isInteger,gg=s=>s===void 0;function qp(s){return typeof s=="string"}function Bl(s){let r=!1;if(s!=null){let e=s.constructor;r=e==null||e==Object}return r}function yg(s){return s!=null&&typeof s=="object"}var vg=Object.getPrototypeOf(Uint8Array),$h="__proto__";function ci(s,r=Bl){let e;if(bn(s)){let t=s.find(n=>n!=null);if(bn(t)||r(t)){e=Array(s.length);for(let n=0;n<s.length;n++)e[n]=ci(s[n],r)}else e=s.slice()}else if(s instanceof vg)e=s.slice();else if(r(s)){e={};for(let t in s)t!=$h&&(e[t]=ci(s[t],r))}else e=s;return e}function Ke(s){let r=arguments;for(let e=1;e<r.length;e++){let t=r[e];for(let n in t)n!=$h&&(Bl(s[n])?Ke(s[n],ci(t[n])):s[n]=ci(t[n]))}return s}var wg=0,$g=1,kg=2;function Sg(s,r,e){for(let t=0,n,i=-1;t<r.length;t++){let l=r[t];if(l>i){for(n=l-1;n>=0&&s[n]==null;)s[n--]=null;for(n=l+1;n<e&&s[n]==null;)s[i=n++]=null}}}function Tg(s,r){if(Eg(s)){let l=s[0].slice();for(let c=1;c<s.length;c++)l.push(...s[c].slice(1));return Rg(l[0])||(l=xg(l)),l}let e=new Set;for(let l=0;l<s.length;l++){let p=s[l][0],m=p.length;for(let v=0;v<m;v++)e.add(p[v])}let t=[Array.from(e).sort((l,c)=>l-c)],n=t[0].length,i=new Map;for(let l=0;l<n;l++)i.set(t[0][l],l);for(let l=0;l<s.length;l++){let c=s[l],p=c[0];for(let m=1;m<c.length;m++){let v=c[m],b=Array(n).fill(void 0),w=r?r[l][m]:$g,R=[];for(let A=0;A<v.length;A++){let S=v[A],Y=i.get(p[A]);S===null?w!=wg&&(b[Y]=S,w==kg&&R.push(Y)):b[Y]=S}Sg(b,R,n),t.push(b)}}return t}var _g=typeof queueMicrotask>"u"?s=>Promise.resolve().then(s):queueMicrotask;function xg(s){let r=s[0],e=r.length,t=Array(e);for(let i=0;i<t.length;i++)t[i]=i;t.sort((i,l)=>r[i]-r[l]);let n=[];for(let i=0;i<s.length;i++){let l=s[i],c=Array(e);for(let p=0;p<e;p++)c[p]=l[t[p]];n.push(c)}return n}function Eg(s){let r=s[0][0],e=r.length;for(let t=1;t<s.length;t++){let n=s[t][0];if(n.length!=e)return!1;if(n!=r){for(let i=0;i<e;i++)if(n[i]!=r[i])return!1}}return!0}function Rg(s,r=100){let e=s.length;if(e<=1)return!0;let t=0,n=e-1;for(;t<=n&&s[t]==null;)t++;for(;n>=t&&s[n]==null;)n--;if(n<=t)return!0;let i=Tt(1,Yt((n-t+1)/r));for(let l=s[t],c=t+i;c<=n;c+=i){let p=s[c];if(p!=null){if(p<=l)return!1;l=p}}return!0}var kh=["January","February","March","April","May","June","July","August","September","October","November","December"],Sh=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Th(s){return s.slice(0,3)}var Mg=Sh.map(Th),Ag=kh.map(Th),Ng={MMMM:kh,MMM:Ag,WWWW:Sh,WWW:Mg};function ho(s){return(s<10?"0":"")+s}function Og(s){return(s<10?"00":s<100?"0":"")+s}var Pg={YYYY:s=>s.getFullYear(),YY:s=>(s.getFullYear()+"").slice(2),MMMM:(s,r)=>r.MMMM[s.getMonth()],MMM:(s,r)=>r.MMM[s.getMonth()],MM:s=>ho(s.getMonth()+1),M:s=>s.getMonth()+1,DD:s=>ho(s.getDate()),D:s=>s.getDate(),WWWW:(s,r)=>r.WWWW[s.getDay()],WWW:(s,r)=>r.WWW[s.getDay()],HH:s=>ho(s.getHours()),H:s=>s.getHours(),h:s=>{let r=s.getHours();return r==0?12:r>12?r-12:r},AA:s=>s.getHours()>=12?"PM":"AM",aa:s=>s.getHours()>=12?"pm":"am",a:s=>s.getHours()>=12?"p":"a",mm:s=>ho(s.getMinutes()),m:s=>s.getMinutes(),ss:s=>ho(s.getSeconds()),s:s=>s.getSeconds(),fff:s=>Og(s.getMilliseconds())};function Lc(s,r){r=r||Ng;let e=[],t=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=t.exec(s);)e.push(n[0][0]=="{"?Pg[n[1]]:n[0]);return i=>{let l="";for(let c=0;c<e.length;c++)l+=typeof e[c]=="string"?e[c]:e[c](i,r);return l}}var Cg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Lg(s,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+s+s.getTimezoneOffset()*6e4):r==Cg?e=s:(e=new Date(s.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(s.getMilliseconds())),e}var _h=s=>s%1==0,Yl=[1,2,2.5,5],Dg=vo(10,-32,0,Yl),xh=vo(10,0,32,Yl),Ig=xh.filter(_h),Jn=Dg.concat(xh),Dc=`
`,Eh="{YYYY}",zp=Dc+Eh,Rh="{M}/{D}",bo=Dc+Rh,Il=bo+"/{YY}",Mh="{aa}",Wg="{h}:{mm}",ii=Wg+Mh,Bp=Dc+ii,jp=":{ss}",$e=null;function Ah(s){let r=s*1e3,e=r*60,t=e*60,n=t*24,i=n*30,l=n*365,p=(s==1?vo(10,0,3,Yl).filter(_h):vo(10,-3,0,Yl)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,t,t*2,t*3,t*4,t*6,t*8,t*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,i,i*2,i*3,i*4,i*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),m=[[l,Eh,$e,$e,$e,$e,$e,$e,1],[n*28,"{MMM}",zp,$e,$e,$e,$e,$e,1],[n,Rh,zp,$e,$e,$e,$e,$e,1],[t,"{h}"+Mh,Il,$e,bo,$e,$e,$e,1],[e,ii,Il,$e,bo,$e,$e,$e,1],[r,jp,Il+" "+ii,$e,bo+" "+ii,$e,Bp,$e,1],[s,jp+".{fff}",Il+" "+ii,$e,bo+" "+ii,$e,Bp,$e,1]];function v(b){return(w,R,A,S,Y,F)=>{let E=[],q=Y>=l,O=Y>=i&&Y<l,ee=b(A),V=Ee(ee*s,3),le=mc(ee.getFullYear(),q?0:ee.getMonth(),O||q?1:ee.getDate()),re=Ee(le*s,3);if(O||q){let de=O?Y/i:0,ne=q?Y/l:0,C=V==re?V:Ee(mc(le.getFullYear()+ne,le.getMonth()+de,1)*s,3),oe=new Date(Xe(C/s)),z=oe.getFullYear(),te=oe.getMonth();for(let G=0;C<=S;G++){let he=mc(z+ne*G,te+de*G,1),K=he-b(Ee(he*s,3));C=Ee((+he+K)*s,3),C<=S&&E.push(C)}}else{let de=Y>=n?n:Y,ne=Yt(A)-Yt(V),C=re+ne+zl(V-re,de);E.push(C);let oe=b(C),z=oe.getHours()+oe.getMinutes()/e+oe.getSeconds()/t,te=Y/t,G=w.axes[R]._space,he=F/G;for(;C=Ee(C+Y,s==1?0:3),!(C>S);)if(te>1){let K=Yt(Ee(z+te,6))%24,me=b(C).getHours()-K;me>1&&(me=-1),C-=me*t,z=(z+te)%24;let ke=E[E.length-1];Ee((C-ke)/Y,3)*he>=.7&&E.push(C)}else E.push(C)}return E}}return[p,m,v]}var[Vg,Ug,Hg]=Ah(1),[Yg,Fg,qg]=Ah(.001);vo(2,-53,53,[1]);function Kp(s,r){return s.map(e=>e.map((t,n)=>n==0||n==8||t==null?t:r(n==1||e[8]==0?t:e[1]+t)))}function Gp(s,r){return(e,t,n,i,l)=>{let c=r.find(A=>l>=A[0])||r[r.length-1],p,m,v,b,w,R;return t.map(A=>{let S=s(A),Y=S.getFullYear(),F=S.getMonth(),E=S.getDate(),q=S.getHours(),O=S.getMinutes(),ee=S.getSeconds(),V=Y!=p&&c[2]||F!=m&&c[3]||E!=v&&c[4]||q!=b&&c[5]||O!=w&&c[6]||ee!=R&&c[7]||c[1];return p=Y,m=F,v=E,b=q,w=O,R=ee,V(S)})}}function zg(s,r){let e=Lc(r);return(t,n,i,l,c)=>n.map(p=>e(s(p)))}function mc(s,r,e){return new Date(s,r,e)}function Jp(s,r){return r(s)}var Bg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Qp(s,r){return(e,t,n,i)=>i==null?Mc:r(s(t))}function jg(s,r){let e=s.series[r];return e.width?e.stroke(s,r):e.points.width?e.points.stroke(s,r):null}function Kg(s,r){return s.series[r].fill(s,r)}var Gg={show:!0,live:!0,isolate:!1,mount:fg,markers:{show:!0,width:2,stroke:jg,fill:Kg,dash:"solid"},idx:null,idxs:null,values:[]};function Jg(s,r){let e=s.cursor.points,t=Xt(),n=e.size(s,r);Le(t,fo,n),Le(t,mo,n);let i=n/-2;Le(t,"marginLeft",i),Le(t,"marginTop",i);let l=e.width(s,r,n);return l&&Le(t,"borderWidth",l),t}function Qg(s,r){let e=s.series[r].points;return e._fill||e._stroke}function Zg(s,r){let e=s.series[r].points;return e._stroke||e._fill}function Xg(s,r){return s.series[r].points.size}var bc=[0,0];function ey(s,r,e){return bc[0]=r,bc[1]=e,bc}function Wl(s,r,e,t=!0){return n=>{n.button==0&&(!t||n.target==r)&&e(n)}}function gc(s,r,e,t=!0){return n=>{(!t||n.target==r)&&e(n)}}var ty={show:!0,x:!0,y:!0,lock:!1,move:ey,points:{one:!1,show:Jg,size:Xg,width:0,stroke:Zg,fill:Qg},bind:{mousedown:Wl,mouseup:Wl,click:Wl,dblclick:Wl,mousemove:gc,mouseleave:gc,mouseenter:gc},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(s,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(s,r,e,t,n)=>t-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Nh={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Ic=Ke({},Nh,{filter:gh}),Oh=Ke({},Ic,{size:10}),Ph=Ke({},Nh,{show:!1}),Wc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Ch="bold "+Wc,Lh=1.5,Zp={show:!0,scale:"x",stroke:Rc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ch,side:2,grid:Ic,ticks:Oh,border:Ph,font:Wc,lineGap:Lh,rotate:0},sy="Value",ny="Time",Xp={show:!0,scale:"x",auto:!1,sorted:1,min:xe,max:-xe,idxs:[]};function ry(s,r,e,t,n){return r.map(i=>i==null?"":Pc(i))}function iy(s,r,e,t,n,i,l){let c=[],p=gn.get(n)||0;e=l?e:Ee(zl(e,n),p);for(let m=e;m<=t;m=Ee(m+n,p))c.push(Object.is(m,-0)?0:m);return c}function Sc(s,r,e,t,n,i,l){let c=[],p=s.scales[s.axes[r].scale].log,m=p==10?js:fh,v=Yt(m(e));n=li(p,v),p==10&&(n=Jn[ps(n,Jn)]);let b=e,w=n*p;p==10&&(w=Jn[ps(w,Jn)]);do c.push(b),b=b+n,p==10&&!gn.has(b)&&(b=Ee(b,gn.get(n))),b>=w&&(n=b,w=n*p,p==10&&(w=Jn[ps(w,Jn)]));while(b<=t);return c}function oy(s,r,e,t,n,i,l){let p=s.scales[s.axes[r].scale].asinh,m=t>p?Sc(s,r,Tt(p,e),t,n):[p],v=t>=0&&e<=0?[0]:[];return(e<-p?Sc(s,r,Tt(p,-t),-e,n):[p]).reverse().map(w=>-w).concat(v,m)}var Dh=/./,ly=/[12357]/,ay=/[125]/,eh=/1/,Tc=(s,r,e,t)=>s.map((n,i)=>r==4&&n==0||i%t==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function cy(s,r,e,t,n){let i=s.axes[e],l=i.scale,c=s.scales[l],p=s.valToPos,m=i._space,v=p(10,l),b=p(9,l)-v>=m?Dh:p(7,l)-v>=m?ly:p(5,l)-v>=m?ay:eh;if(b==eh){let w=et(p(1,l)-v);if(w<m)return Tc(r.slice().reverse(),c.distr,b,es(m/w)).reverse()}return Tc(r,c.distr,b,1)}function uy(s,r,e,t,n){let i=s.axes[e],l=i.scale,c=i._space,p=s.valToPos,m=et(p(1,l)-p(2,l));return m<c?Tc(r.slice().reverse(),3,Dh,es(c/m)).reverse():r}function dy(s,r,e,t){return t==null?Mc:r==null?"":Pc(r)}var th={show:!0,scale:"y",stroke:Rc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ch,side:3,grid:Ic,ticks:Oh,border:Ph,font:Wc,lineGap:Lh,rotate:0};function py(s,r){let e=3+(s||1)*2;return Ee(e*r,3)}function hy(s,r){let{scale:e,idxs:t}=s.series[0],n=s._data[0],i=s.valToPos(n[t[0]],e,!0),l=s.valToPos(n[t[1]],e,!0),c=et(l-i),p=s.series[r],m=c/(p.points.space*ve);return t[1]-t[0]<=m}var sh={scale:null,auto:!0,sorted:0,min:xe,max:-xe},Ih=(s,r,e,t,n)=>n,nh={show:!0,auto:!0,sorted:0,gaps:Ih,alpha:1,facets:[Ke({},sh,{scale:"x"}),Ke({},sh,{scale:"y"})]},rh={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Ih,alpha:1,points:{show:hy,filter:null},values:null,min:xe,max:-xe,idxs:[],path:null,clip:null};function fy(s,r,e,t,n){return e/10}var Wh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},my=Ke({},Wh,{time:!1,ori:1}),ih={};function Vh(s,r){let e=ih[s];return e||(e={key:s,plots:[],sub(t){e.plots.push(t)},unsub(t){e.plots=e.plots.filter(n=>n!=t)},pub(t,n,i,l,c,p,m){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(t,n,i,l,c,p,m)}},s!=null&&(ih[s]=e)),e}var ui=1,_c=2;function er(s,r,e){let t=s.mode,n=s.series[r],i=t==2?s._data[r]:s._data,l=s.scales,c=s.bbox,p=i[0],m=t==2?i[1]:i[r],v=t==2?l[n.facets[0].scale]:l[s.series[0].scale],b=t==2?l[n.facets[1].scale]:l[n.scale],w=c.left,R=c.top,A=c.width,S=c.height,Y=s.valToPosH,F=s.valToPosV;return v.ori==0?e(n,p,m,v,b,Y,F,w,R,A,S,Kl,pi,Jl,Hh,Fh):e(n,p,m,v,b,F,Y,R,w,S,A,Gl,hi,Hc,Yh,qh)}function Vc(s,r){let e=0,t=0,n=ge(s.bands,Cc);for(let i=0;i<n.length;i++){let l=n[i];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?t|=1:t|=2)}return[e,t==1?-1:t==2?1:t==3?2:0]}function by(s,r,e,t,n){let i=s.mode,l=s.series[r],c=i==2?l.facets[1].scale:l.scale,p=s.scales[c];return n==-1?p.min:n==1?p.max:p.distr==3?p.dir==1?p.min:p.max:0}function Ks(s,r,e,t,n,i){return er(s,r,(l,c,p,m,v,b,w,R,A,S,Y)=>{let F=l.pxRound,E=m.dir*(m.ori==0?1:-1),q=m.ori==0?pi:hi,O,ee;E==1?(O=e,ee=t):(O=t,ee=e);let V=F(b(c[O],m,S,R)),le=F(w(p[O],v,Y,A)),re=F(b(c[ee],m,S,R)),de=F(w(i==1?v.max:v.min,v,Y,A)),ne=new Path2D(n);return q(ne,re,de),q(ne,V,de),q(ne,V,le),ne})}function jl(s,r,e,t,n,i){let l=null;if(s.length>0){l=new Path2D;let c=r==0?Jl:Hc,p=e;for(let b=0;b<s.length;b++){let w=s[b];if(w[1]>w[0]){let R=w[0]-p;R>0&&c(l,p,t,R,t+i),p=w[1]}}let m=e+n-p,v=10;m>0&&c(l,p,t-v/2,m,t+i+v)}return l}function gy(s,r,e){let t=s[s.length-1];t&&t[0]==r?t[1]=e:s.push([r,e])}function Uc(s,r,e,t,n,i,l){let c=[],p=s.length;for(let m=n==1?e:t;m>=e&&m<=t;m+=n)if(r[m]===null){let b=m,w=m;if(n==1)for(;++m<=t&&r[m]===null;)w=m;else for(;--m>=e&&r[m]===null;)w=m;let R=i(s[b]),A=w==b?R:i(s[w]),S=b-n;R=l<=0&&S>=0&&S<p?i(s[S]):R;let F=w+n;A=l>=0&&F>=0&&F<p?i(s[F]):A,A>=R&&c.push([R,A])}return c}function oh(s){return s==0?bh:s==1?Xe:r=>Gn(r,s)}function Uh(s){let r=s==0?Kl:Gl,e=s==0?(n,i,l,c,p,m)=>{n.arcTo(i,l,c,p,m)}:(n,i,l,c,p,m)=>{n.arcTo(l,i,p,c,m)},t=s==0?(n,i,l,c,p)=>{n.rect(i,l,c,p)}:(n,i,l,c,p)=>{n.rect(l,i,p,c)};return(n,i,l,c,p,m=0,v=0)=>{m==0&&v==0?t(n,i,l,c,p):(m=hs(m,c/2,p/2),v=hs(v,c/2,p/2),r(n,i+m,l),e(n,i+c,l,i+c,l+p,m),e(n,i+c,l+p,i,l+p,v),e(n,i,l+p,i,l,v),e(n,i,l,i+c,l,m),n.closePath())}}var Kl=(s,r,e)=>{s.moveTo(r,e)},Gl=(s,r,e)=>{s.moveTo(e,r)},pi=(s,r,e)=>{s.lineTo(r,e)},hi=(s,r,e)=>{s.lineTo(e,r)},Jl=Uh(0),Hc=Uh(1),Hh=(s,r,e,t,n,i)=>{s.arc(r,e,t,n,i)},Yh=(s,r,e,t,n,i)=>{s.arc(e,r,t,n,i)},Fh=(s,r,e,t,n,i,l)=>{s.bezierCurveTo(r,e,t,n,i,l)},qh=(s,r,e,t,n,i,l)=>{s.bezierCurveTo(e,r,n,t,l,i)};function zh(s){return(r,e,t,n,i)=>er(r,e,(l,c,p,m,v,b,w,R,A,S,Y)=>{let{pxRound:F,points:E}=l,q,O;m.ori==0?(q=Kl,O=Hh):(q=Gl,O=Yh);let ee=Ee(E.width*ve,3),V=(E.size-E.width)/2*ve,le=Ee(V*2,3),re=new Path2D,de=new Path2D,{left:ne,top:C,width:oe,height:z}=r.bbox;Jl(de,ne-le,C-le,oe+le*2,z+le*2);let te=G=>{if(p[G]!=null){let he=F(b(c[G],m,S,R)),K=F(w(p[G],v,Y,A));q(re,he+V,K),O(re,he,K,V,0,Vl*2)}};if(i)i.forEach(te);else for(let G=t;G<=n;G++)te(G);return{stroke:ee>0?re:null,fill:re,clip:de,flags:ui|_c}})}function Bh(s){return(r,e,t,n,i,l)=>{t!=n&&(i!=t&&l!=t&&s(r,e,t),i!=n&&l!=n&&s(r,e,n),s(r,e,l))}}var yy=Bh(pi),vy=Bh(hi);function jh(s){let r=ge(s?.alignGaps,0);return(e,t,n,i)=>er(e,t,(l,c,p,m,v,b,w,R,A,S,Y)=>{[n,i]=Fl(p,n,i);let F=l.pxRound,E=z=>F(b(z,m,S,R)),q=z=>F(w(z,v,Y,A)),O,ee;m.ori==0?(O=pi,ee=yy):(O=hi,ee=vy);let V=m.dir*(m.ori==0?1:-1),le={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ui},re=le.stroke,de=!1;if(i-n>=S*4){let z=B=>e.posToVal(B,m.key,!0),te=null,G=null,he,K,Et,De=E(c[V==1?n:i]),me=E(c[n]),ke=E(c[i]),ae=z(V==1?me+1:ke-1);for(let B=V==1?n:i;B>=n&&B<=i;B+=V){let Ge=c[B],Ie=(V==1?Ge<ae:Ge>ae)?De:E(Ge),we=p[B];Ie==De?we!=null?(K=we,te==null?(O(re,Ie,q(K)),he=te=G=K):K<te?te=K:K>G&&(G=K)):we===null&&(de=!0):(te!=null&&ee(re,De,q(te),q(G),q(he),q(K)),we!=null?(K=we,O(re,Ie,q(K)),te=G=he=K):(te=G=null,we===null&&(de=!0)),De=Ie,ae=z(De+V))}te!=null&&te!=G&&Et!=De&&ee(re,De,q(te),q(G),q(he),q(K))}else for(let z=V==1?n:i;z>=n&&z<=i;z+=V){let te=p[z];te===null?de=!0:te!=null&&O(re,E(c[z]),q(te))}let[C,oe]=Vc(e,t);if(l.fill!=null||C!=0){let z=le.fill=new Path2D(re),te=l.fillTo(e,t,l.min,l.max,C),G=q(te),he=E(c[n]),K=E(c[i]);V==-1&&([K,he]=[he,K]),O(z,K,G),O(z,he,G)}if(!l.spanGaps){let z=[];de&&z.push(...Uc(c,p,n,i,V,E,r)),le.gaps=z=l.gaps(e,t,n,i,z),le.clip=jl(z,m.ori,R,A,S,Y)}return oe!=0&&(le.band=oe==2?[Ks(e,t,n,i,re,-1),Ks(e,t,n,i,re,1)]:Ks(e,t,n,i,re,oe)),le})}function wy(s){let r=ge(s.align,1),e=ge(s.ascDesc,!1),t=ge(s.alignGaps,0),n=ge(s.extend,!1);return(i,l,c,p)=>er(i,l,(m,v,b,w,R,A,S,Y,F,E,q)=>{[c,p]=Fl(b,c,p);let O=m.pxRound,{left:ee,width:V}=i.bbox,le=me=>O(A(me,w,E,Y)),re=me=>O(S(me,R,q,F)),de=w.ori==0?pi:hi,ne={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ui},C=ne.stroke,oe=w.dir*(w.ori==0?1:-1),z=re(b[oe==1?c:p]),te=le(v[oe==1?c:p]),G=te,he=te;n&&r==-1&&(he=ee,de(C,he,z)),de(C,te,z);for(let me=oe==1?c:p;me>=c&&me<=p;me+=oe){let ke=b[me];if(ke==null)continue;let ae=le(v[me]),B=re(ke);r==1?de(C,ae,z):de(C,G,B),de(C,ae,B),z=B,G=ae}let K=G;n&&r==1&&(K=ee+V,de(C,K,z));let[Et,De]=Vc(i,l);if(m.fill!=null||Et!=0){let me=ne.fill=new Path2D(C),ke=m.fillTo(i,l,m.min,m.max,Et),ae=re(ke);de(me,K,ae),de(me,he,ae)}if(!m.spanGaps){let me=[];me.push(...Uc(v,b,c,p,oe,le,t));let ke=m.width*ve/2,ae=e||r==1?ke:-ke,B=e||r==-1?-ke:ke;me.forEach(Ge=>{Ge[0]+=ae,Ge[1]+=B}),ne.gaps=me=m.gaps(i,l,c,p,me),ne.clip=jl(me,w.ori,Y,F,E,q)}return De!=0&&(ne.band=De==2?[Ks(i,l,c,p,C,-1),Ks(i,l,c,p,C,1)]:Ks(i,l,c,p,C,De)),ne})}function lh(s,r,e,t,n,i,l=xe){if(s.length>1){let c=null;for(let p=0,m=1/0;p<s.length;p++)if(r[p]!==void 0){if(c!=null){let v=et(s[p]-s[c]);v<m&&(m=v,l=et(e(s[p],t,n,i)-e(s[c],t,n,i)))}c=p}}return l}function $y(s){s=s||yo;let r=ge(s.size,[.6,xe,1]),e=s.align||0,t=s.gap||0,n=s.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let i=pe(n),l=1-r[0],c=ge(r[1],xe),p=ge(r[2],1),m=ge(s.disp,yo),v=ge(s.each,R=>{}),{fill:b,stroke:w}=m;return(R,A,S,Y)=>er(R,A,(F,E,q,O,ee,V,le,re,de,ne,C)=>{let oe=F.pxRound,z=e,te=t*ve,G=c*ve,he=p*ve,K,Et;O.ori==0?[K,Et]=i(R,A):[Et,K]=i(R,A);let De=O.dir*(O.ori==0?1:-1),me=O.ori==0?Jl:Hc,ke=O.ori==0?v:(W,Re,Je,$r,Mn,ys,An)=>{v(W,Re,Je,Mn,$r,An,ys)},ae=ge(R.bands,Cc).find(W=>W.series[0]==A),B=ae!=null?ae.dir:0,Ge=F.fillTo(R,A,F.min,F.max,B),yt=oe(le(Ge,ee,C,de)),Ie,we,ns,Ct=ne,He=oe(F.width*ve),gs=!1,Ws=null,zt=null,Xs=null,yr=null;b!=null&&(He==0||w!=null)&&(gs=!0,Ws=b.values(R,A,S,Y),zt=new Map,new Set(Ws).forEach(W=>{W!=null&&zt.set(W,new Path2D)}),He>0&&(Xs=w.values(R,A,S,Y),yr=new Map,new Set(Xs).forEach(W=>{W!=null&&yr.set(W,new Path2D)})));let{x0:vr,size:Di}=m;if(vr!=null&&Di!=null){z=1,E=vr.values(R,A,S,Y),vr.unit==2&&(E=E.map(Je=>R.posToVal(re+Je*ne,O.key,!0)));let W=Di.values(R,A,S,Y);Di.unit==2?we=W[0]*ne:we=V(W[0],O,ne,re)-V(0,O,ne,re),Ct=lh(E,q,V,O,ne,re,Ct),ns=Ct-we+te}else Ct=lh(E,q,V,O,ne,re,Ct),ns=Ct*l+te,we=Ct-ns;ns<1&&(ns=0),He>=we/2&&(He=0),ns<5&&(oe=bh);let Bo=ns>0,En=Ct-ns-(Bo?He:0);we=oe(kc(En,he,G)),Ie=(z==0?we/2:z==De?0:we)-z*De*((z==0?te/2:0)+(Bo?He/2:0));let vt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},wr=gs?null:new Path2D,Vs=null;if(ae!=null)Vs=R.data[ae.series[1]];else{let{y0:W,y1:Re}=m;W!=null&&Re!=null&&(q=Re.values(R,A,S,Y),Vs=W.values(R,A,S,Y))}let Rn=K*we,ie=Et*we;for(let W=De==1?S:Y;W>=S&&W<=Y;W+=De){let Re=q[W];if(Re==null)continue;if(Vs!=null){let Rt=Vs[W]??0;if(Re-Rt==0)continue;yt=le(Rt,ee,C,de)}let Je=O.distr!=2||m!=null?E[W]:W,$r=V(Je,O,ne,re),Mn=le(ge(Re,Ge),ee,C,de),ys=oe($r-Ie),An=oe(Tt(Mn,yt)),Lt=oe(hs(Mn,yt)),Bt=An-Lt;if(Re!=null){let Rt=Re<0?ie:Rn,rs=Re<0?Rn:ie;gs?(He>0&&Xs[W]!=null&&me(yr.get(Xs[W]),ys,Lt+Yt(He/2),we,Tt(0,Bt-He),Rt,rs),Ws[W]!=null&&me(zt.get(Ws[W]),ys,Lt+Yt(He/2),we,Tt(0,Bt-He),Rt,rs)):me(wr,ys,Lt+Yt(He/2),we,Tt(0,Bt-He),Rt,rs),ke(R,A,W,ys-He/2,Lt,we+He,Bt)}}return He>0?vt.stroke=gs?yr:wr:gs||(vt._fill=F.width==0?F._fill:F._stroke??F._fill,vt.width=0),vt.fill=gs?zt:wr,vt})}function ky(s,r){let e=ge(r?.alignGaps,0);return(t,n,i,l)=>er(t,n,(c,p,m,v,b,w,R,A,S,Y,F)=>{[i,l]=Fl(m,i,l);let E=c.pxRound,q=K=>E(w(K,v,Y,A)),O=K=>E(R(K,b,F,S)),ee,V,le;v.ori==0?(ee=Kl,le=pi,V=Fh):(ee=Gl,le=hi,V=qh);let re=v.dir*(v.ori==0?1:-1),de=q(p[re==1?i:l]),ne=de,C=[],oe=[];for(let K=re==1?i:l;K>=i&&K<=l;K+=re)if(m[K]!=null){let De=p[K],me=q(De);C.push(ne=me),oe.push(O(m[K]))}let z={stroke:s(C,oe,ee,le,V,E),fill:null,clip:null,band:null,gaps:null,flags:ui},te=z.stroke,[G,he]=Vc(t,n);if(c.fill!=null||G!=0){let K=z.fill=new Path2D(te),Et=c.fillTo(t,n,c.min,c.max,G),De=O(Et);le(K,ne,De),le(K,de,De)}if(!c.spanGaps){let K=[];K.push(...Uc(p,m,i,l,re,q,e)),z.gaps=K=c.gaps(t,n,i,l,K),z.clip=jl(K,v.ori,A,S,Y,F)}return he!=0&&(z.band=he==2?[Ks(t,n,i,l,te,-1),Ks(t,n,i,l,te,1)]:Ks(t,n,i,l,te,he)),z})}function Sy(s){return ky(Ty,s)}function Ty(s,r,e,t,n,i){let l=s.length;if(l<2)return null;let c=new Path2D;if(e(c,s[0],r[0]),l==2)t(c,s[1],r[1]);else{let p=Array(l),m=Array(l-1),v=Array(l-1),b=Array(l-1);for(let w=0;w<l-1;w++)v[w]=r[w+1]-r[w],b[w]=s[w+1]-s[w],m[w]=v[w]/b[w];p[0]=m[0];for(let w=1;w<l-1;w++)m[w]===0||m[w-1]===0||m[w-1]>0!=m[w]>0?p[w]=0:(p[w]=3*(b[w-1]+b[w])/((2*b[w]+b[w-1])/m[w-1]+(b[w]+2*b[w-1])/m[w]),isFinite(p[w])||(p[w]=0));p[l-1]=m[l-2];for(let w=0;w<l-1;w++)n(c,s[w]+b[w]/3,r[w]+p[w]*b[w]/3,s[w+1]-b[w]/3,r[w+1]-p[w+1]*b[w]/3,s[w+1],r[w+1])}return c}var xc=new Set;function ah(){for(let s of xc)s.syncRect(!0)}di&&(Zn(rg,oi,ah),Zn(ig,oi,ah,!0),Zn(Ul,oi,()=>{tt.pxRatio=ve}));var _y=jh(),xy=zh();function ch(s,r,e,t){return(t?[s[0],s[1]].concat(s.slice(2)):[s[0]].concat(s.slice(1))).map((i,l)=>Ec(i,l,r,e))}function Ey(s,r){return s.map((e,t)=>t==0?{}:Ke({},r,e))}function Ec(s,r,e,t){return Ke({},r==0?e:t,s)}function Kh(s,r,e){return r==null?ai:[r,e]}var Ry=Kh;function My(s,r,e){return r==null?ai:Hl(r,e,Oc,!0)}function Gh(s,r,e,t){return r==null?ai:ql(r,e,s.scales[t].log,!1)}var Ay=Gh;function Jh(s,r,e,t){return r==null?ai:Nc(r,e,s.scales[t].log,!1)}var Ny=Jh;function Oy(s,r,e,t,n){let i=Tt(Hp(s),Hp(r)),l=r-s,c=ps(n/t*l,e);do{let p=e[c],m=t*p/l;if(m>=n&&i+(p<5?gn.get(p):0)<=17)return[p,m]}while(++c<e.length);return[0,0]}function uh(s){let r,e;return s=s.replace(/(\d+)px/,(t,n)=>(r=Xe((e=+n)*ve))+"px"),[s,r,e]}function Py(s){s.show&&[s.font,s.labelFont].forEach(r=>{let e=Ee(r[2]*ve,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function tt(s,r,e){let t={mode:ge(s.mode,1)},n=t.mode;function i(o,a,u,h){let g=a.valToPct(o);return h+u*(a.dir==-1?1-g:g)}function l(o,a,u,h){let g=a.valToPct(o);return h+u*(a.dir==-1?g:1-g)}function c(o,a,u,h){return a.ori==0?i(o,a,u,h):l(o,a,u,h)}t.valToPosH=i,t.valToPosV=l;let p=!1;t.status=0;let m=t.root=Xt(Ub);if(s.id!=null&&(m.id=s.id),Ht(m,s.class),s.title){let o=Xt(Fb,m);o.textContent=s.title}let v=ds("canvas"),b=t.ctx=v.getContext("2d"),w=Xt(qb,m);Zn("click",w,o=>{o.target===A&&(Ae!=Or||We!=Pr)&&ht.click(t,o)},!0);let R=t.under=Xt(zb,w);w.appendChild(v);let A=t.over=Xt(Bb,w);s=ci(s);let S=+ge(s.pxAlign,1),Y=oh(S);(s.plugins||[]).forEach(o=>{o.opts&&(s=o.opts(t,s)||s)});let F=s.ms||.001,E=t.series=n==1?ch(s.series||[],Xp,rh,!1):Ey(s.series||[null],nh),q=t.axes=ch(s.axes||[],Zp,th,!0),O=t.scales={},ee=t.bands=s.bands||[];ee.forEach(o=>{o.fill=pe(o.fill||null),o.dir=ge(o.dir,-1)});let V=n==2?E[1].facets[0].scale:E[0].scale,le={axes:Fm,series:Wm},re=(s.drawOrder||["axes","series"]).map(o=>le[o]);function de(o){let a=o.distr==3?u=>js(u>0?u:o.clamp(t,u,o.min,o.max,o.key)):o.distr==4?u=>fc(u,o.asinh):o.distr==100?u=>o.fwd(u):u=>u;return u=>{let h=a(u),{_min:g,_max:y}=o,x=y-g;return(h-g)/x}}function ne(o){let a=O[o];if(a==null){let u=(s.scales||yo)[o]||yo;if(u.from!=null){ne(u.from);let h=Ke({},O[u.from],u,{key:o});h.valToPct=de(h),O[o]=h}else{a=O[o]=Ke({},o==V?Wh:my,u),a.key=o;let h=a.time,g=a.range,y=bn(g);if((o!=V||n==2&&!h)&&(y&&(g[0]==null||g[1]==null)&&(g={min:g[0]==null?Wp:{mode:1,hard:g[0],soft:g[0]},max:g[1]==null?Wp:{mode:1,hard:g[1],soft:g[1]}},y=!1),!y&&Bl(g))){let x=g;g=(M,N,L)=>N==null?ai:Hl(N,L,x)}a.range=pe(g||(h?Ry:o==V?a.distr==3?Ay:a.distr==4?Ny:Kh:a.distr==3?Gh:a.distr==4?Jh:My)),a.auto=pe(y?!1:a.auto),a.clamp=pe(a.clamp||fy),a._min=a._max=null,a.valToPct=de(a)}}}ne("x"),ne("y"),n==1&&E.forEach(o=>{ne(o.scale)}),q.forEach(o=>{ne(o.scale)});for(let o in s.scales)ne(o);let C=O[V],oe=C.distr,z,te;C.ori==0?(Ht(m,Hb),z=i,te=l):(Ht(m,Yb),z=l,te=i);let G={};for(let o in O){let a=O[o];(a.min!=null||a.max!=null)&&(G[o]={min:a.min,max:a.max},a.min=a.max=null)}let he=s.tzDate||(o=>new Date(Xe(o/F))),K=s.fmtDate||Lc,Et=F==1?Hg(he):qg(he),De=Gp(he,Kp(F==1?Ug:Fg,K)),me=Qp(he,Jp(Bg,K)),ke=[],ae=t.legend=Ke({},Gg,s.legend),B=t.cursor=Ke({},ty,{drag:{y:n==2}},s.cursor),Ge=ae.show,yt=B.show,Ie=ae.markers;ae.idxs=ke,Ie.width=pe(Ie.width),Ie.dash=pe(Ie.dash),Ie.stroke=pe(Ie.stroke),Ie.fill=pe(Ie.fill);let we,ns,Ct,He=[],gs=[],Ws,zt=!1,Xs={};if(ae.live){let o=E[1]?E[1].values:null;zt=o!=null,Ws=zt?o(t,1,0):{_:0};for(let a in Ws)Xs[a]=Mc}if(Ge)if(we=ds("table",Zb,m),Ct=ds("tbody",null,we),ae.mount(t,we),zt){ns=ds("thead",null,we,Ct);let o=ds("tr",null,ns);ds("th",null,o);for(var yr in Ws)ds("th",_p,o).textContent=yr}else Ht(we,eg),ae.live&&Ht(we,Xb);let vr={show:!0},Di={show:!1};function Bo(o,a){if(a==0&&(zt||!ae.live||n==2))return ai;let u=[],h=ds("tr",tg,Ct,Ct.childNodes[a]);Ht(h,o.class),o.show||Ht(h,Qn);let g=ds("th",null,h);if(Ie.show){let M=Xt(sg,g);if(a>0){let N=Ie.width(t,a);N&&(M.style.border=N+"px "+Ie.dash(t,a)+" "+Ie.stroke(t,a)),M.style.background=Ie.fill(t,a)}}let y=Xt(_p,g);o.label instanceof HTMLElement?y.appendChild(o.label):y.textContent=o.label,a>0&&(Ie.show||(y.style.color=o.width>0?Ie.stroke(t,a):Ie.fill(t,a)),vt("click",g,M=>{if(B._lock)return;On(M);let N=E.indexOf(o);if((M.ctrlKey||M.metaKey)!=ae.isolate){let L=E.some((I,U)=>U>0&&U!=N&&I.show);E.forEach((I,U)=>{U>0&&ws(U,L?U==N?vr:Di:vr,!0,ze.setSeries)})}else ws(N,{show:!o.show},!0,ze.setSeries)},!1),Sr&&vt(Mp,g,M=>{B._lock||(On(M),ws(E.indexOf(o),Lr,!0,ze.setSeries))},!1));for(var x in Ws){let M=ds("td",ng,h);M.textContent="--",u.push(M)}return[h,u]}let En=new Map;function vt(o,a,u,h=!0){let g=En.get(a)||{},y=B.bind[o](t,a,u,h);y&&(Zn(o,a,g[o]=y),En.set(a,g))}function wr(o,a,u){let h=En.get(a)||{};for(let g in h)(o==null||g==o)&&($c(g,a,h[g]),delete h[g]);o==null&&En.delete(a)}let Vs=0,Rn=0,ie=0,W=0,Re=0,Je=0,$r=Re,Mn=Je,ys=ie,An=W,Lt=0,Bt=0,Rt=0,rs=0;t.bbox={};let ga=!1,jo=!1,kr=!1,Nn=!1,Ko=!1,jt=!1;function ya(o,a,u){(u||o!=t.width||a!=t.height)&&mu(o,a),Rr(!1),kr=!0,jo=!0,Mr()}function mu(o,a){t.width=Vs=ie=o,t.height=Rn=W=a,Re=Je=0,Nm(),Om();let u=t.bbox;Lt=u.left=Gn(Re*ve,.5),Bt=u.top=Gn(Je*ve,.5),Rt=u.width=Gn(ie*ve,.5),rs=u.height=Gn(W*ve,.5)}let Rm=3;function Mm(){let o=!1,a=0;for(;!o;){a++;let u=Hm(a),h=Ym(a);o=a==Rm||u&&h,o||(mu(t.width,t.height),jo=!0)}}function Am({width:o,height:a}){ya(o,a)}t.setSize=Am;function Nm(){let o=!1,a=!1,u=!1,h=!1;q.forEach((g,y)=>{if(g.show&&g._show){let{side:x,_size:M}=g,N=x%2,L=g.label!=null?g.labelSize:0,I=M+L;I>0&&(N?(ie-=I,x==3?(Re+=I,h=!0):u=!0):(W-=I,x==0?(Je+=I,o=!0):a=!0))}}),Pn[0]=o,Pn[1]=u,Pn[2]=a,Pn[3]=h,ie-=en[1]+en[3],Re+=en[3],W-=en[2]+en[0],Je+=en[0]}function Om(){let o=Re+ie,a=Je+W,u=Re,h=Je;function g(y,x){switch(y){case 1:return o+=x,o-x;case 2:return a+=x,a-x;case 3:return u-=x,u+x;case 0:return h-=x,h+x}}q.forEach((y,x)=>{if(y.show&&y._show){let M=y.side;y._pos=g(M,y._size),y.label!=null&&(y._lpos=g(M,y.labelSize))}})}if(B.dataIdx==null){let o=B.hover,a=o.skip=new Set(o.skip??[]);a.add(void 0);let u=o.prox=pe(o.prox),h=o.bias??=0;B.dataIdx=(g,y,x,M)=>{if(y==0)return x;let N=x,L=u(g,y,x,M)??xe,I=L>=0&&L<xe,U=C.ori==0?ie:W,se=B.left,ye=r[0],be=r[y];if(a.has(be[x])){N=null;let ce=null,J=null,j;if(h==0||h==-1)for(j=x;ce==null&&j-- >0;)a.has(be[j])||(ce=j);if(h==0||h==1)for(j=x;J==null&&j++<be.length;)a.has(be[j])||(J=j);if(ce!=null||J!=null)if(I){let Oe=ce==null?-1/0:z(ye[ce],C,U,0),Ye=J==null?1/0:z(ye[J],C,U,0),lt=se-Oe,Se=Ye-se;lt<=Se?lt<=L&&(N=ce):Se<=L&&(N=J)}else N=J==null?ce:ce==null?J:x-ce<=J-x?ce:J}else I&&et(se-z(ye[x],C,U,0))>L&&(N=null);return N}}let On=o=>{B.event=o};B.idxs=ke,B._lock=!1;let ft=B.points;ft.show=pe(ft.show),ft.size=pe(ft.size),ft.stroke=pe(ft.stroke),ft.width=pe(ft.width),ft.fill=pe(ft.fill);let vs=t.focus=Ke({},s.focus||{alpha:.3},B.focus),Sr=vs.prox>=0,Tr=Sr&&ft.one,Kt=[],_r=[],xr=[];function bu(o,a){let u=ft.show(t,a);if(u instanceof HTMLElement)return Ht(u,Qb),Ht(u,o.class),Cs(u,-10,-10,ie,W),A.insertBefore(u,Kt[a]),u}function gu(o,a){if(n==1||a>0){let u=n==1&&O[o.scale].time,h=o.value;o.value=u?qp(h)?Qp(he,Jp(h,K)):h||me:h||dy,o.label=o.label||(u?ny:sy)}if(Tr||a>0){o.width=o.width==null?1:o.width,o.paths=o.paths||_y||mg,o.fillTo=pe(o.fillTo||by),o.pxAlign=+ge(o.pxAlign,S),o.pxRound=oh(o.pxAlign),o.stroke=pe(o.stroke||null),o.fill=pe(o.fill||null),o._stroke=o._fill=o._paths=o._focus=null;let u=py(Tt(1,o.width),1),h=o.points=Ke({},{size:u,width:Tt(1,u*.2),stroke:o.stroke,space:u*2,paths:xy,_stroke:null,_fill:null},o.points);h.show=pe(h.show),h.filter=pe(h.filter),h.fill=pe(h.fill),h.stroke=pe(h.stroke),h.paths=pe(h.paths),h.pxAlign=o.pxAlign}if(Ge){let u=Bo(o,a);He.splice(a,0,u[0]),gs.splice(a,0,u[1]),ae.values.push(null)}if(yt){ke.splice(a,0,null);let u=null;Tr?a==0&&(u=bu(o,a)):a>0&&(u=bu(o,a)),Kt.splice(a,0,u),_r.splice(a,0,0),xr.splice(a,0,0)}ot("addSeries",a)}function Pm(o,a){a=a??E.length,o=n==1?Ec(o,a,Xp,rh):Ec(o,a,{},nh),E.splice(a,0,o),gu(E[a],a)}t.addSeries=Pm;function Cm(o){if(E.splice(o,1),Ge){ae.values.splice(o,1),gs.splice(o,1);let a=He.splice(o,1)[0];wr(null,a.firstChild),a.remove()}yt&&(ke.splice(o,1),Kt.splice(o,1)[0].remove(),_r.splice(o,1),xr.splice(o,1)),ot("delSeries",o)}t.delSeries=Cm;let Pn=[!1,!1,!1,!1];function Lm(o,a){if(o._show=o.show,o.show){let u=o.side%2,h=O[o.scale];h==null&&(o.scale=u?E[1].scale:V,h=O[o.scale]);let g=h.time;o.size=pe(o.size),o.space=pe(o.space),o.rotate=pe(o.rotate),bn(o.incrs)&&o.incrs.forEach(x=>{!gn.has(x)&&gn.set(x,vh(x))}),o.incrs=pe(o.incrs||(h.distr==2?Ig:g?F==1?Vg:Yg:Jn)),o.splits=pe(o.splits||(g&&h.distr==1?Et:h.distr==3?Sc:h.distr==4?oy:iy)),o.stroke=pe(o.stroke),o.grid.stroke=pe(o.grid.stroke),o.ticks.stroke=pe(o.ticks.stroke),o.border.stroke=pe(o.border.stroke);let y=o.values;o.values=bn(y)&&!bn(y[0])?pe(y):g?bn(y)?Gp(he,Kp(y,K)):qp(y)?zg(he,y):y||De:y||ry,o.filter=pe(o.filter||(h.distr>=3&&h.log==10?cy:h.distr==3&&h.log==2?uy:gh)),o.font=uh(o.font),o.labelFont=uh(o.labelFont),o._size=o.size(t,null,a,0),o._space=o._rotate=o._incrs=o._found=o._splits=o._values=null,o._size>0&&(Pn[a]=!0,o._el=Xt(jb,w))}}function Ii(o,a,u,h){let[g,y,x,M]=u,N=a%2,L=0;return N==0&&(M||y)&&(L=a==0&&!g||a==2&&!x?Xe(Zp.size/3):0),N==1&&(g||x)&&(L=a==1&&!y||a==3&&!M?Xe(th.size/2):0),L}let yu=t.padding=(s.padding||[Ii,Ii,Ii,Ii]).map(o=>pe(ge(o,Ii))),en=t._padding=yu.map((o,a)=>o(t,a,Pn,0)),pt,st=null,nt=null,Go=n==1?E[0].idxs:null,is=null,Wi=!1;function vu(o,a){if(r=o??[],t.data=t._data=r,n==2){pt=0;for(let u=1;u<E.length;u++)pt+=r[u][0].length}else{r.length==0&&(t.data=t._data=r=[[]]),is=r[0],pt=is.length;let u=r;if(oe==2){u=r.slice();let h=u[0]=Array(pt);for(let g=0;g<pt;g++)h[g]=g}t._data=r=u}if(Rr(!0),ot("setData"),oe==2&&(kr=!0),a!==!1){let u=C;u.auto(t,Wi)?va():sn(V,u.min,u.max),Nn=Nn||B.left>=0,jt=!0,Mr()}}t.setData=vu;function va(){Wi=!0;let o,a;n==1&&(pt>0?(st=Go[0]=0,nt=Go[1]=pt-1,o=r[0][st],a=r[0][nt],oe==2?(o=st,a=nt):o==a&&(oe==3?[o,a]=ql(o,o,C.log,!1):oe==4?[o,a]=Nc(o,o,C.log,!1):C.time?a=o+Xe(86400/F):[o,a]=Hl(o,a,Oc,!0))):(st=Go[0]=o=null,nt=Go[1]=a=null)),sn(V,o,a)}let Jo,Er,wa,$a,ka,Sa,Ta,_a,xa,Mt;function wu(o,a,u,h,g,y){o??=Ep,u??=Cc,h??="butt",g??=Ep,y??="round",o!=Jo&&(b.strokeStyle=Jo=o),g!=Er&&(b.fillStyle=Er=g),a!=wa&&(b.lineWidth=wa=a),y!=ka&&(b.lineJoin=ka=y),h!=Sa&&(b.lineCap=Sa=h),u!=$a&&b.setLineDash($a=u)}function $u(o,a,u,h){a!=Er&&(b.fillStyle=Er=a),o!=Ta&&(b.font=Ta=o),u!=_a&&(b.textAlign=_a=u),h!=xa&&(b.textBaseline=xa=h)}function Ea(o,a,u,h,g=0){if(h.length>0&&o.auto(t,Wi)&&(a==null||a.min==null)){let y=ge(st,0),x=ge(nt,h.length-1),M=u.min==null?cg(h,y,x,g,o.distr==3):[u.min,u.max];o.min=hs(o.min,u.min=M[0]),o.max=Tt(o.max,u.max=M[1])}}let ku={min:null,max:null};function Dm(){for(let h in O){let g=O[h];G[h]==null&&(g.min==null||G[V]!=null&&g.auto(t,Wi))&&(G[h]=ku)}for(let h in O){let g=O[h];G[h]==null&&g.from!=null&&G[g.from]!=null&&(G[h]=ku)}G[V]!=null&&Rr(!0);let o={};for(let h in G){let g=G[h];if(g!=null){let y=o[h]=ci(O[h],yg);if(g.min!=null)Ke(y,g);else if(h!=V||n==2)if(pt==0&&y.from==null){let x=y.range(t,null,null,h);y.min=x[0],y.max=x[1]}else y.min=xe,y.max=-xe}}if(pt>0){E.forEach((h,g)=>{if(n==1){let y=h.scale,x=G[y];if(x==null)return;let M=o[y];if(g==0){let N=M.range(t,M.min,M.max,y);M.min=N[0],M.max=N[1],st=ps(M.min,r[0]),nt=ps(M.max,r[0]),nt-st>1&&(r[0][st]<M.min&&st++,r[0][nt]>M.max&&nt--),h.min=is[st],h.max=is[nt]}else h.show&&h.auto&&Ea(M,x,h,r[g],h.sorted);h.idxs[0]=st,h.idxs[1]=nt}else if(g>0&&h.show&&h.auto){let[y,x]=h.facets,M=y.scale,N=x.scale,[L,I]=r[g],U=o[M],se=o[N];U!=null&&Ea(U,G[M],y,L,y.sorted),se!=null&&Ea(se,G[N],x,I,x.sorted),h.min=x.min,h.max=x.max}});for(let h in o){let g=o[h],y=G[h];if(g.from==null&&(y==null||y.min==null)){let x=g.range(t,g.min==xe?null:g.min,g.max==-xe?null:g.max,h);g.min=x[0],g.max=x[1]}}}for(let h in o){let g=o[h];if(g.from!=null){let y=o[g.from];if(y.min==null)g.min=g.max=null;else{let x=g.range(t,y.min,y.max,h);g.min=x[0],g.max=x[1]}}}let a={},u=!1;for(let h in o){let g=o[h],y=O[h];if(y.min!=g.min||y.max!=g.max){y.min=g.min,y.max=g.max;let x=y.distr;y._min=x==3?js(y.min):x==4?fc(y.min,y.asinh):x==100?y.fwd(y.min):y.min,y._max=x==3?js(y.max):x==4?fc(y.max,y.asinh):x==100?y.fwd(y.max):y.max,a[h]=u=!0}}if(u){E.forEach((h,g)=>{n==2?g>0&&a.y&&(h._paths=null):a[h.scale]&&(h._paths=null)});for(let h in a)kr=!0,ot("setScale",h);yt&&B.left>=0&&(Nn=jt=!0)}for(let h in G)G[h]=null}function Im(o){let a=kc(st-1,0,pt-1),u=kc(nt+1,0,pt-1);for(;o[a]==null&&a>0;)a--;for(;o[u]==null&&u<pt-1;)u++;return[a,u]}function Wm(){if(pt>0){let o=E.some(a=>a._focus)&&Mt!=vs.alpha;o&&(b.globalAlpha=Mt=vs.alpha),E.forEach((a,u)=>{if(u>0&&a.show&&(Su(u,!1),Su(u,!0),a._paths==null)){let h=Mt;Mt!=a.alpha&&(b.globalAlpha=Mt=a.alpha);let g=n==2?[0,r[u][0].length-1]:Im(r[u]);a._paths=a.paths(t,u,g[0],g[1]),Mt!=h&&(b.globalAlpha=Mt=h)}}),E.forEach((a,u)=>{if(u>0&&a.show){let h=Mt;Mt!=a.alpha&&(b.globalAlpha=Mt=a.alpha),a._paths!=null&&Tu(u,!1);{let g=a._paths!=null?a._paths.gaps:null,y=a.points.show(t,u,st,nt,g),x=a.points.filter(t,u,y,g);(y||x)&&(a.points._paths=a.points.paths(t,u,st,nt,x),Tu(u,!0))}Mt!=h&&(b.globalAlpha=Mt=h),ot("drawSeries",u)}}),o&&(b.globalAlpha=Mt=1)}}function Su(o,a){let u=a?E[o].points:E[o];u._stroke=u.stroke(t,o),u._fill=u.fill(t,o)}function Tu(o,a){let u=a?E[o].points:E[o],{stroke:h,fill:g,clip:y,flags:x,_stroke:M=u._stroke,_fill:N=u._fill,_width:L=u.width}=u._paths;L=Ee(L*ve,3);let I=null,U=L%2/2;a&&N==null&&(N=L>0?"#fff":M);let se=u.pxAlign==1&&U>0;if(se&&b.translate(U,U),!a){let ye=Lt-L/2,be=Bt-L/2,ce=Rt+L,J=rs+L;I=new Path2D,I.rect(ye,be,ce,J)}a?Ra(M,L,u.dash,u.cap,N,h,g,x,y):Vm(o,M,L,u.dash,u.cap,N,h,g,x,I,y),se&&b.translate(-U,-U)}function Vm(o,a,u,h,g,y,x,M,N,L,I){let U=!1;N!=0&&ee.forEach((se,ye)=>{if(se.series[0]==o){let be=E[se.series[1]],ce=r[se.series[1]],J=(be._paths||yo).band;bn(J)&&(J=se.dir==1?J[0]:J[1]);let j,Oe=null;be.show&&J&&dg(ce,st,nt)?(Oe=se.fill(t,ye)||y,j=be._paths.clip):J=null,Ra(a,u,h,g,Oe,x,M,N,L,I,j,J),U=!0}}),U||Ra(a,u,h,g,y,x,M,N,L,I)}let _u=ui|_c;function Ra(o,a,u,h,g,y,x,M,N,L,I,U){wu(o,a,u,h,g),(N||L||U)&&(b.save(),N&&b.clip(N),L&&b.clip(L)),U?(M&_u)==_u?(b.clip(U),I&&b.clip(I),Zo(g,x),Qo(o,y,a)):M&_c?(Zo(g,x),b.clip(U),Qo(o,y,a)):M&ui&&(b.save(),b.clip(U),I&&b.clip(I),Zo(g,x),b.restore(),Qo(o,y,a)):(Zo(g,x),Qo(o,y,a)),(N||L||U)&&b.restore()}function Qo(o,a,u){u>0&&(a instanceof Map?a.forEach((h,g)=>{b.strokeStyle=Jo=g,b.stroke(h)}):a!=null&&o&&b.stroke(a))}function Zo(o,a){a instanceof Map?a.forEach((u,h)=>{b.fillStyle=Er=h,b.fill(u)}):a!=null&&o&&b.fill(a)}function Um(o,a,u,h){let g=q[o],y;if(h<=0)y=[0,0];else{let x=g._space=g.space(t,o,a,u,h),M=g._incrs=g.incrs(t,o,a,u,h,x);y=Oy(a,u,M,h,x)}return g._found=y}function Ma(o,a,u,h,g,y,x,M,N,L){let I=x%2/2;S==1&&b.translate(I,I),wu(M,x,N,L,M),b.beginPath();let U,se,ye,be,ce=g+(h==0||h==3?-y:y);u==0?(se=g,be=ce):(U=g,ye=ce);for(let J=0;J<o.length;J++)a[J]!=null&&(u==0?U=ye=o[J]:se=be=o[J],b.moveTo(U,se),b.lineTo(ye,be));b.stroke(),S==1&&b.translate(-I,-I)}function Hm(o){let a=!0;return q.forEach((u,h)=>{if(!u.show)return;let g=O[u.scale];if(g.min==null){u._show&&(a=!1,u._show=!1,Rr(!1));return}else u._show||(a=!1,u._show=!0,Rr(!1));let y=u.side,x=y%2,{min:M,max:N}=g,[L,I]=Um(h,M,N,x==0?ie:W);if(I==0)return;let U=g.distr==2,se=u._splits=u.splits(t,h,M,N,L,I,U),ye=g.distr==2?se.map(j=>is[j]):se,be=g.distr==2?is[se[1]]-is[se[0]]:L,ce=u._values=u.values(t,u.filter(t,ye,h,I,be),h,I,be);u._rotate=y==2?u.rotate(t,ce,h,I):0;let J=u._size;u._size=es(u.size(t,ce,h,o)),J!=null&&u._size!=J&&(a=!1)}),a}function Ym(o){let a=!0;return yu.forEach((u,h)=>{let g=u(t,h,Pn,o);g!=en[h]&&(a=!1),en[h]=g}),a}function Fm(){for(let o=0;o<q.length;o++){let a=q[o];if(!a.show||!a._show)continue;let u=a.side,h=u%2,g,y,x=a.stroke(t,o),M=u==0||u==3?-1:1,[N,L]=a._found;if(a.label!=null){let $t=a.labelGap*M,Wt=Xe((a._lpos+$t)*ve);$u(a.labelFont[0],x,"center",u==2?"top":xp),b.save(),h==1?(g=y=0,b.translate(Wt,Xe(Bt+rs/2)),b.rotate((u==3?-Vl:Vl)/2)):(g=Xe(Lt+Rt/2),y=Wt);let Dn=mh(a.label)?a.label(t,o,N,L):a.label;b.fillText(Dn,g,y),b.restore()}if(L==0)continue;let I=O[a.scale],U=h==0?Rt:rs,se=h==0?Lt:Bt,ye=a._splits,be=I.distr==2?ye.map($t=>is[$t]):ye,ce=I.distr==2?is[ye[1]]-is[ye[0]]:N,J=a.ticks,j=a.border,Oe=J.show?J.size:0,Ye=Xe(Oe*ve),lt=Xe((a.alignTo==2?a._size-Oe-a.gap:a.gap)*ve),Se=a._rotate*-Vl/180,Fe=Y(a._pos*ve),Dt=(Ye+lt)*M,wt=Fe+Dt;y=h==0?wt:0,g=h==1?wt:0;let Gt=a.font[0],os=a.align==1?ri:a.align==2?dc:Se>0?ri:Se<0?dc:h==0?"center":u==3?dc:ri,ks=Se||h==1?"middle":u==2?"top":xp;$u(Gt,x,os,ks);let It=a.font[1]*a.lineGap,Jt=ye.map($t=>Y(c($t,I,U,se))),ls=a._values;for(let $t=0;$t<ls.length;$t++){let Wt=ls[$t];if(Wt!=null){h==0?g=Jt[$t]:y=Jt[$t],Wt=""+Wt;let Dn=Wt.indexOf(`
`)==-1?[Wt]:Wt.split(/\n/gm);for(let kt=0;kt<Dn.length;kt++){let qu=Dn[kt];Se?(b.save(),b.translate(g,y+kt*It),b.rotate(Se),b.fillText(qu,0,0),b.restore()):b.fillText(qu,g,y+kt*It)}}}J.show&&Ma(Jt,J.filter(t,be,o,L,ce),h,u,Fe,Ye,Ee(J.width*ve,3),J.stroke(t,o),J.dash,J.cap);let Ss=a.grid;Ss.show&&Ma(Jt,Ss.filter(t,be,o,L,ce),h,h==0?2:1,h==0?Bt:Lt,h==0?rs:Rt,Ee(Ss.width*ve,3),Ss.stroke(t,o),Ss.dash,Ss.cap),j.show&&Ma([Fe],[1],h==0?1:0,h==0?1:2,h==1?Bt:Lt,h==1?rs:Rt,Ee(j.width*ve,3),j.stroke(t,o),j.dash,j.cap)}ot("drawAxes")}function Rr(o){E.forEach((a,u)=>{u>0&&(a._paths=null,o&&(n==1?(a.min=null,a.max=null):a.facets.forEach(h=>{h.min=null,h.max=null})))})}let Xo=!1,Aa=!1,Vi=[];function qm(){Aa=!1;for(let o=0;o<Vi.length;o++)ot(...Vi[o]);Vi.length=0}function Mr(){Xo||(_g(xu),Xo=!0)}function zm(o,a=!1){Xo=!0,Aa=a,o(t),xu(),a&&Vi.length>0&&queueMicrotask(qm)}t.batch=zm;function xu(){if(ga&&(Dm(),ga=!1),kr&&(Mm(),kr=!1),jo){if(Le(R,ri,Re),Le(R,"top",Je),Le(R,fo,ie),Le(R,mo,W),Le(A,ri,Re),Le(A,"top",Je),Le(A,fo,ie),Le(A,mo,W),Le(w,fo,Vs),Le(w,mo,Rn),v.width=Xe(Vs*ve),v.height=Xe(Rn*ve),q.forEach(({_el:o,_show:a,_size:u,_pos:h,side:g})=>{if(o!=null)if(a){let y=g===3||g===0?u:0,x=g%2==1;Le(o,x?"left":"top",h-y),Le(o,x?"width":"height",u),Le(o,x?"top":"left",x?Je:Re),Le(o,x?"height":"width",x?W:ie),wc(o,Qn)}else Ht(o,Qn)}),Jo=Er=wa=ka=Sa=Ta=_a=xa=$a=null,Mt=1,Yi(!0),Re!=$r||Je!=Mn||ie!=ys||W!=An){Rr(!1);let o=ie/ys,a=W/An;if(yt&&!Nn&&B.left>=0){B.left*=o,B.top*=a,Ar&&Cs(Ar,Xe(B.left),0,ie,W),Nr&&Cs(Nr,0,Xe(B.top),ie,W);for(let u=0;u<Kt.length;u++){let h=Kt[u];h!=null&&(_r[u]*=o,xr[u]*=a,Cs(h,es(_r[u]),es(xr[u]),ie,W))}}if(Ne.show&&!Ko&&Ne.left>=0&&Ne.width>0){Ne.left*=o,Ne.width*=o,Ne.top*=a,Ne.height*=a;for(let u in Da)Le(Cr,u,Ne[u])}$r=Re,Mn=Je,ys=ie,An=W}ot("setSize"),jo=!1}Vs>0&&Rn>0&&(b.clearRect(0,0,v.width,v.height),ot("drawClear"),re.forEach(o=>o()),ot("draw")),Ne.show&&Ko&&(el(Ne),Ko=!1),yt&&Nn&&(Ln(null,!0,!1),Nn=!1),ae.show&&ae.live&&jt&&(Ca(),jt=!1),p||(p=!0,t.status=1,ot("ready")),Wi=!1,Xo=!1}t.redraw=(o,a)=>{kr=a||!1,o!==!1?sn(V,C.min,C.max):Mr()};function Na(o,a){let u=O[o];if(u.from==null){if(pt==0){let h=u.range(t,a.min,a.max,o);a.min=h[0],a.max=h[1]}if(a.min>a.max){let h=a.min;a.min=a.max,a.max=h}if(pt>1&&a.min!=null&&a.max!=null&&a.max-a.min<1e-16)return;o==V&&u.distr==2&&pt>0&&(a.min=ps(a.min,r[0]),a.max=ps(a.max,r[0]),a.min==a.max&&a.max++),G[o]=a,ga=!0,Mr()}}t.setScale=Na;let Oa,Pa,Ar,Nr,Eu,Ru,Or,Pr,Mu,Au,Ae,We,tn=!1,ht=B.drag,rt=ht.x,it=ht.y;yt&&(B.x&&(Oa=Xt(Gb,A)),B.y&&(Pa=Xt(Jb,A)),C.ori==0?(Ar=Oa,Nr=Pa):(Ar=Pa,Nr=Oa),Ae=B.left,We=B.top);let Ne=t.select=Ke({show:!0,over:!0,left:0,width:0,top:0,height:0},s.select),Cr=Ne.show?Xt(Kb,Ne.over?A:R):null;function el(o,a){if(Ne.show){for(let u in o)Ne[u]=o[u],u in Da&&Le(Cr,u,o[u]);a!==!1&&ot("setSelect")}}t.setSelect=el;function Bm(o){if(E[o].show)Ge&&wc(He[o],Qn);else if(Ge&&Ht(He[o],Qn),yt){let u=Tr?Kt[0]:Kt[o];u!=null&&Cs(u,-10,-10,ie,W)}}function sn(o,a,u){Na(o,{min:a,max:u})}function ws(o,a,u,h){a.focus!=null&&Qm(o),a.show!=null&&E.forEach((g,y)=>{y>0&&(o==y||o==null)&&(g.show=a.show,Bm(y),n==2?(sn(g.facets[0].scale,null,null),sn(g.facets[1].scale,null,null)):sn(g.scale,null,null),Mr())}),u!==!1&&ot("setSeries",o,a),h&&Fi("setSeries",t,o,a)}t.setSeries=ws;function jm(o,a){Ke(ee[o],a)}function Km(o,a){o.fill=pe(o.fill||null),o.dir=ge(o.dir,-1),a=a??ee.length,ee.splice(a,0,o)}function Gm(o){o==null?ee.length=0:ee.splice(o,1)}t.addBand=Km,t.setBand=jm,t.delBand=Gm;function Jm(o,a){E[o].alpha=a,yt&&Kt[o]!=null&&(Kt[o].style.opacity=a),Ge&&He[o]&&(He[o].style.opacity=a)}let Us,nn,Cn,Lr={focus:!0};function Qm(o){if(o!=Cn){let a=o==null,u=vs.alpha!=1;E.forEach((h,g)=>{if(n==1||g>0){let y=a||g==0||g==o;h._focus=a?null:y,u&&Jm(g,y?1:vs.alpha)}}),Cn=o,u&&Mr()}}Ge&&Sr&&vt(Ap,we,o=>{B._lock||(On(o),Cn!=null&&ws(null,Lr,!0,ze.setSeries))});function $s(o,a,u){let h=O[a];u&&(o=o/ve-(h.ori==1?Je:Re));let g=ie;h.ori==1&&(g=W,o=g-o),h.dir==-1&&(o=g-o);let y=h._min,x=h._max,M=o/g,N=y+(x-y)*M,L=h.distr;return L==3?li(10,N):L==4?hg(N,h.asinh):L==100?h.bwd(N):N}function Zm(o,a){let u=$s(o,V,a);return ps(u,r[0],st,nt)}t.valToIdx=o=>ps(o,r[0]),t.posToIdx=Zm,t.posToVal=$s,t.valToPos=(o,a,u)=>O[a].ori==0?i(o,O[a],u?Rt:ie,u?Lt:0):l(o,O[a],u?rs:W,u?Bt:0),t.setCursor=(o,a,u)=>{Ae=o.left,We=o.top,Ln(null,a,u)};function Nu(o,a){Le(Cr,ri,Ne.left=o),Le(Cr,fo,Ne.width=a)}function Ou(o,a){Le(Cr,"top",Ne.top=o),Le(Cr,mo,Ne.height=a)}let Ui=C.ori==0?Nu:Ou,Hi=C.ori==1?Nu:Ou;function Xm(){if(Ge&&ae.live)for(let o=n==2?1:0;o<E.length;o++){if(o==0&&zt)continue;let a=ae.values[o],u=0;for(let h in a)gs[o][u++].firstChild.nodeValue=a[h]}}function Ca(o,a){if(o!=null&&(o.idxs?o.idxs.forEach((u,h)=>{ke[h]=u}):gg(o.idx)||ke.fill(o.idx),ae.idx=ke[0]),Ge&&ae.live){for(let u=0;u<E.length;u++)(u>0||n==1&&!zt)&&eb(u,ke[u]);Xm()}jt=!1,a!==!1&&ot("setLegend")}t.setLegend=Ca;function eb(o,a){let u=E[o],h=o==0&&oe==2?is:r[o],g;zt?g=u.values(t,o,a)??Xs:(g=u.value(t,a==null?null:h[a],o,a),g=g==null?Xs:{_:g}),ae.values[o]=g}function Ln(o,a,u){Mu=Ae,Au=We,[Ae,We]=B.move(t,Ae,We),B.left=Ae,B.top=We,yt&&(Ar&&Cs(Ar,Xe(Ae),0,ie,W),Nr&&Cs(Nr,0,Xe(We),ie,W));let h,g=st>nt;Us=xe,nn=null;let y=C.ori==0?ie:W,x=C.ori==1?ie:W;if(Ae<0||pt==0||g){h=B.idx=null;for(let M=0;M<E.length;M++){let N=Kt[M];N!=null&&Cs(N,-10,-10,ie,W)}Sr&&ws(null,Lr,!0,o==null&&ze.setSeries),ae.live&&(ke.fill(h),jt=!0)}else{let M,N,L;n==1&&(M=C.ori==0?Ae:We,N=$s(M,V),h=B.idx=ps(N,r[0],st,nt),L=z(r[0][h],C,y,0));let I=-10,U=-10,se=0,ye=0,be=!0,ce="",J="";for(let j=n==2?1:0;j<E.length;j++){let Oe=E[j],Ye=ke[j],lt=Ye==null?null:n==1?r[j][Ye]:r[j][1][Ye],Se=B.dataIdx(t,j,h,N),Fe=Se==null?null:n==1?r[j][Se]:r[j][1][Se];if(jt=jt||Fe!=lt||Se!=Ye,ke[j]=Se,j>0&&Oe.show){let Dt=Se==null?-10:Se==h?L:z(n==1?r[0][Se]:r[j][0][Se],C,y,0),wt=Fe==null?-10:te(Fe,n==1?O[Oe.scale]:O[Oe.facets[1].scale],x,0);if(Sr&&Fe!=null){let Gt=C.ori==1?Ae:We,os=et(vs.dist(t,j,Se,wt,Gt));if(os<Us){let ks=vs.bias;if(ks!=0){let It=$s(Gt,Oe.scale),Jt=Fe>=0?1:-1,ls=It>=0?1:-1;ls==Jt&&(ls==1?ks==1?Fe>=It:Fe<=It:ks==1?Fe<=It:Fe>=It)&&(Us=os,nn=j)}else Us=os,nn=j}}if(jt||Tr){let Gt,os;C.ori==0?(Gt=Dt,os=wt):(Gt=wt,os=Dt);let ks,It,Jt,ls,Ss,$t,Wt=!0,Dn=ft.bbox;if(Dn!=null){Wt=!1;let kt=Dn(t,j);Jt=kt.left,ls=kt.top,ks=kt.width,It=kt.height}else Jt=Gt,ls=os,ks=It=ft.size(t,j);if($t=ft.fill(t,j),Ss=ft.stroke(t,j),Tr)j==nn&&Us<=vs.prox&&(I=Jt,U=ls,se=ks,ye=It,be=Wt,ce=$t,J=Ss);else{let kt=Kt[j];kt!=null&&(_r[j]=Jt,xr[j]=ls,Ip(kt,ks,It,Wt),Lp(kt,$t,Ss),Cs(kt,es(Jt),es(ls),ie,W))}}}}if(Tr){let j=vs.prox,Oe=Cn==null?Us<=j:Us>j||nn!=Cn;if(jt||Oe){let Ye=Kt[0];Ye!=null&&(_r[0]=I,xr[0]=U,Ip(Ye,se,ye,be),Lp(Ye,ce,J),Cs(Ye,es(I),es(U),ie,W))}}}if(Ne.show&&tn)if(o!=null){let[M,N]=ze.scales,[L,I]=ze.match,[U,se]=o.cursor.sync.scales,ye=o.cursor.drag;if(rt=ye._x,it=ye._y,rt||it){let{left:be,top:ce,width:J,height:j}=o.select,Oe=o.scales[U].ori,Ye=o.posToVal,lt,Se,Fe,Dt,wt,Gt=M!=null&&L(M,U),os=N!=null&&I(N,se);Gt&&rt?(Oe==0?(lt=be,Se=J):(lt=ce,Se=j),Fe=O[M],Dt=z(Ye(lt,U),Fe,y,0),wt=z(Ye(lt+Se,U),Fe,y,0),Ui(hs(Dt,wt),et(wt-Dt))):Ui(0,y),os&&it?(Oe==1?(lt=be,Se=J):(lt=ce,Se=j),Fe=O[N],Dt=te(Ye(lt,se),Fe,x,0),wt=te(Ye(lt+Se,se),Fe,x,0),Hi(hs(Dt,wt),et(wt-Dt))):Hi(0,x)}else Ia()}else{let M=et(Mu-Eu),N=et(Au-Ru);if(C.ori==1){let se=M;M=N,N=se}rt=ht.x&&M>=ht.dist,it=ht.y&&N>=ht.dist;let L=ht.uni;L!=null?rt&&it&&(rt=M>=L,it=N>=L,!rt&&!it&&(N>M?it=!0:rt=!0)):ht.x&&ht.y&&(rt||it)&&(rt=it=!0);let I,U;rt&&(C.ori==0?(I=Or,U=Ae):(I=Pr,U=We),Ui(hs(I,U),et(U-I)),it||Hi(0,x)),it&&(C.ori==1?(I=Or,U=Ae):(I=Pr,U=We),Hi(hs(I,U),et(U-I)),rt||Ui(0,y)),!rt&&!it&&(Ui(0,0),Hi(0,0))}if(ht._x=rt,ht._y=it,o==null){if(u){if(Fu!=null){let[M,N]=ze.scales;ze.values[0]=M!=null?$s(C.ori==0?Ae:We,M):null,ze.values[1]=N!=null?$s(C.ori==1?Ae:We,N):null}Fi(pc,t,Ae,We,ie,W,h)}if(Sr){let M=u&&ze.setSeries,N=vs.prox;Cn==null?Us<=N&&ws(nn,Lr,!0,M):Us>N?ws(null,Lr,!0,M):nn!=Cn&&ws(nn,Lr,!0,M)}}jt&&(ae.idx=h,Ca()),a!==!1&&ot("setCursor")}let rn=null;Object.defineProperty(t,"rect",{get(){return rn==null&&Yi(!1),rn}});function Yi(o=!1){o?rn=null:(rn=A.getBoundingClientRect(),ot("syncRect",rn))}function Pu(o,a,u,h,g,y,x){B._lock||tn&&o!=null&&o.movementX==0&&o.movementY==0||(La(o,a,u,h,g,y,x,!1,o!=null),o!=null?Ln(null,!0,!0):Ln(a,!0,!1))}function La(o,a,u,h,g,y,x,M,N){if(rn==null&&Yi(!1),On(o),o!=null)u=o.clientX-rn.left,h=o.clientY-rn.top;else{if(u<0||h<0){Ae=-10,We=-10;return}let[L,I]=ze.scales,U=a.cursor.sync,[se,ye]=U.values,[be,ce]=U.scales,[J,j]=ze.match,Oe=a.axes[0].side%2==1,Ye=C.ori==0?ie:W,lt=C.ori==1?ie:W,Se=Oe?y:g,Fe=Oe?g:y,Dt=Oe?h:u,wt=Oe?u:h;if(be!=null?u=J(L,be)?c(se,O[L],Ye,0):-10:u=Ye*(Dt/Se),ce!=null?h=j(I,ce)?c(ye,O[I],lt,0):-10:h=lt*(wt/Fe),C.ori==1){let Gt=u;u=h,h=Gt}}N&&(a==null||a.cursor.event.type==pc)&&((u<=1||u>=ie-1)&&(u=Gn(u,ie)),(h<=1||h>=W-1)&&(h=Gn(h,W))),M?(Eu=u,Ru=h,[Or,Pr]=B.move(t,u,h)):(Ae=u,We=h)}let Da={width:0,height:0,left:0,top:0};function Ia(){el(Da,!1)}let Cu,Lu,Du,Iu;function Wu(o,a,u,h,g,y,x){tn=!0,rt=it=ht._x=ht._y=!1,La(o,a,u,h,g,y,x,!0,!1),o!=null&&(vt(hc,yc,Vu,!1),Fi(Rp,t,Or,Pr,ie,W,null));let{left:M,top:N,width:L,height:I}=Ne;Cu=M,Lu=N,Du=L,Iu=I}function Vu(o,a,u,h,g,y,x){tn=ht._x=ht._y=!1,La(o,a,u,h,g,y,x,!1,!0);let{left:M,top:N,width:L,height:I}=Ne,U=L>0||I>0,se=Cu!=M||Lu!=N||Du!=L||Iu!=I;if(U&&se&&el(Ne),ht.setScale&&U&&se){let ye=M,be=L,ce=N,J=I;if(C.ori==1&&(ye=N,be=I,ce=M,J=L),rt&&sn(V,$s(ye,V),$s(ye+be,V)),it)for(let j in O){let Oe=O[j];j!=V&&Oe.from==null&&Oe.min!=xe&&sn(j,$s(ce+J,j),$s(ce,j))}Ia()}else B.lock&&(B._lock=!B._lock,Ln(a,!0,o!=null));o!=null&&(wr(hc,yc),Fi(hc,t,Ae,We,ie,W,null))}function tb(o,a,u,h,g,y,x){if(B._lock)return;On(o);let M=tn;if(tn){let N=!0,L=!0,I=10,U,se;C.ori==0?(U=rt,se=it):(U=it,se=rt),U&&se&&(N=Ae<=I||Ae>=ie-I,L=We<=I||We>=W-I),U&&N&&(Ae=Ae<Or?0:ie),se&&L&&(We=We<Pr?0:W),Ln(null,!0,!0),tn=!1}Ae=-10,We=-10,ke.fill(null),Ln(null,!0,!0),M&&(tn=M)}function Uu(o,a,u,h,g,y,x){B._lock||(On(o),va(),Ia(),o!=null&&Fi(Np,t,Ae,We,ie,W,null))}function Hu(){q.forEach(Py),ya(t.width,t.height,!0)}Zn(Ul,oi,Hu);let Dr={};Dr.mousedown=Wu,Dr.mousemove=Pu,Dr.mouseup=Vu,Dr.dblclick=Uu,Dr.setSeries=(o,a,u,h)=>{let g=ze.match[2];u=g(t,a,u),u!=-1&&ws(u,h,!0,!1)},yt&&(vt(Rp,A,Wu),vt(pc,A,Pu),vt(Mp,A,o=>{On(o),Yi(!1)}),vt(Ap,A,tb),vt(Np,A,Uu),xc.add(t),t.syncRect=Yi);let tl=t.hooks=s.hooks||{};function ot(o,a,u){Aa?Vi.push([o,a,u]):o in tl&&tl[o].forEach(h=>{h.call(null,t,a,u)})}(s.plugins||[]).forEach(o=>{for(let a in o.hooks)tl[a]=(tl[a]||[]).concat(o.hooks[a])});let Yu=(o,a,u)=>u,ze=Ke({key:null,setSeries:!1,filters:{pub:Yp,sub:Yp},scales:[V,E[1]?E[1].scale:null],match:[Fp,Fp,Yu],values:[null,null]},B.sync);ze.match.length==2&&ze.match.push(Yu),B.sync=ze;let Fu=ze.key,Wa=Vh(Fu);function Fi(o,a,u,h,g,y,x){ze.filters.pub(o,a,u,h,g,y,x)&&Wa.pub(o,a,u,h,g,y,x)}Wa.sub(t);function sb(o,a,u,h,g,y,x){ze.filters.sub(o,a,u,h,g,y,x)&&Dr[o](null,a,u,h,g,y,x)}t.pub=sb;function nb(){Wa.unsub(t),xc.delete(t),En.clear(),$c(Ul,oi,Hu),m.remove(),we?.remove(),ot("destroy")}t.destroy=nb;function Va(){ot("init",s,r),vu(r||s.data,!1),G[V]?Na(V,G[V]):va(),Ko=Ne.show&&(Ne.width>0||Ne.height>0),Nn=jt=!0,ya(s.width,s.height)}return E.forEach(gu),q.forEach(Lm),e?e instanceof HTMLElement?(e.appendChild(m),Va()):e(t,Va):Va(),t}tt.assign=Ke;tt.fmtNum=Pc;tt.rangeNum=Hl;tt.rangeLog=ql;tt.rangeAsinh=Nc;tt.orient=er;tt.pxRatio=ve;tt.join=Tg;tt.fmtDate=Lc,tt.tzDate=Lg;tt.sync=Vh;{tt.addGap=gy,tt.clipGaps=jl;let s=tt.paths={points:zh};s.linear=jh,s.stepped=wy,s.bars=$y,s.spline=Sy}var Cy={write:Wr,limits:Iy,line:"yes",area:"yes-tint",labelRoom:48},sf={write:s=>At(s,qe).text,limits:(s,r)=>tt.rangeNum(Math.min(0,s),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},Qh={tall:260,low:200},Zh={wide:140,narrow:100},Xh=16,qc=60,nf=60*qc,Yc=24*nf,Ly=[1,2,5,10,30,...[1,5,10,30].map(s=>s*qc),...[1,2,4,6,12].map(s=>s*nf),...[1,2,3,7,14,30,90,180,365].map(s=>s*Yc)],ef="13px system-ui, sans-serif",Dy="600 13px system-ui, sans-serif",fs,mi,wo,$o,_t,Fc,rf,of,lf,af,cf,fi=class extends X{constructor(){super(...arguments);T(this,_t);this.lines=[];this.scale=Cy;T(this,fs);T(this,mi,"");T(this,wo,"");T(this,$o,new ResizeObserver(()=>f(this,fs)?.setSize(k(this,_t,Fc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),f(this,$o).disconnect(),f(this,fs)?.destroy(),P(this,fs,void 0)}render(){let{write:e}=this.scale,t=this.lines.map(({name:n,points:i})=>{let[l,c]=[i[0],i.at(-1)];return l&&c?`${n}: from ${e(l[1])} on ${Ys(l[0])} to ${e(c[1])} now.`:""});return d`<div class="chart" role="img" aria-label=${t.join(" ")||"No trades yet"}></div>`}updated(e){let t=this.querySelector(".chart"),n=k(this,_t,rf).call(this),i=JSON.stringify([n,this.lines.map(({name:p,chosen:m})=>[p,m])]),l=JSON.stringify(this.lines.map(({points:p})=>[p.length,p[0],p.at(-1)]));if(i===f(this,mi)&&l===f(this,wo)&&f(this,fs))return;let c=tt.join(this.lines.map(({points:p})=>[p.map(([m])=>m/1e3),p.map(([,m])=>m)]));i===f(this,mi)&&f(this,fs)?f(this,fs).setData(c):(f(this,fs)?.destroy(),P(this,fs,new tt(k(this,_t,of).call(this,n),c,t)),f(this,$o).observe(t)),P(this,mi,i),P(this,wo,l)}};fs=new WeakMap,mi=new WeakMap,wo=new WeakMap,$o=new WeakMap,_t=new WeakSet,Fc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?Qh.low:Qh.tall}},rf=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),t={ofLines:this.lines.map((n,i)=>e(this.lines.length>1?`answer-${i+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",t},of=function(e){let t=this.lines.length===1,n={stroke:e.soft,font:ef,ticks:{show:!1}};return{...k(this,_t,Fc).call(this),padding:[8,t?0:tf(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(i,l,c)=>this.scale.limits(l,c)}},axes:[{...n,grid:{show:!1},space:100,incrs:Ly,size:28,values:(i,l,c,p,m)=>l.map(v=>Wy(i,v)?"":Uy(v*1e3,m))},{...n,side:1,size:t?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(i,l,c,p)=>[c,(c+p)/2,p],values:(i,l)=>l.map(c=>t&&!k(this,_t,lf).call(this,i,c)?this.scale.write(c):"")}],series:[{},...this.lines.map(({chosen:i,name:l},c)=>({label:l,stroke:e.ofLines[c],width:i?t?2.5:3:1.5,fill:t?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[i=>k(this,_t,af).call(this,i,e,t)],setCursor:[i=>k(this,_t,cf).call(this,i)]}}},lf=function({scales:e,height:t},n){let{min:i=0,max:l=1}=e.y,c=this.lines[0]?.points.at(-1)?.[1]??NaN;return t*Math.abs(n-c)/(l-i)<Xh},af=function(e,t,n){let{ctx:i,bbox:l}=e,c=devicePixelRatio,p=this.lines.flatMap(({name:v,points:b,chosen:w},R)=>{let A=b.at(-1);return A?[{text:`${n?"":`${v} `}${this.scale.write(A[1])}`,y:e.valToPos(A[1],"y",!0),chosen:w,color:t.ofLines[R]}]:[]}).sort((v,b)=>v.y-b.y);i.save(),i.textBaseline="middle",i.textAlign="left";let m=-1/0;for(let{text:v,y:b,chosen:w,color:R}of p){let A=Math.max(b,m);m=A+Xh*c,i.font=(w?Dy:ef).replace("13px",`${13*c}px`);let S=l.left+l.width+8*c;i.fillStyle=R,i.fillText(Hy(i,v,(tf()-8)*c),S,A)}i.restore()},cf=function(e){let{idx:t,left:n}=e.cursor,i=this.lines.findIndex(m=>m.chosen)+1,l=t==null?null:e.data[i]?.[t],c=e.over.querySelector(".hint");if(c||(c=document.createElement("span"),c.className="hint",e.over.append(c)),c.hidden=l==null,l==null||t==null)return;c.textContent=`${this.scale.write(l)} \xB7 ${Ys(e.data[0][t]*1e3)}`;let p=e.over.clientWidth-c.offsetWidth;c.style.left=`${Math.max(0,Math.min(p,(n??0)-c.offsetWidth/2))}px`},_([Te({attribute:!1})],fi.prototype,"lines",2),_([Te({attribute:!1})],fi.prototype,"scale",2),fi=_([Z("price-chart")],fi);function Iy(s,r){let[e,t]=[100*s,100*r];for(let n of[5,10,25]){let i=Math.max(0,n*(Math.ceil(e/n)-1));if(t<=i+2*n&&i+2*n<=100)return[i/100,(i+2*n)/100]}return[0,1]}var tf=()=>innerWidth<760?Zh.narrow:Zh.wide,Wy=({scales:s},r)=>r-s.x.min<.04*(s.x.max-s.x.min),Vy={second:Bi({timeStyle:"medium"}),hour:Bi({timeStyle:"short"}),day:Bi({day:"numeric",month:"short"}),month:Bi({month:"short",year:"numeric"})},Uy=(s,r)=>Vy[r<qc?"second":r<Yc?"hour":r<28*Yc?"day":"month"].format(s);function Hy(s,r,e){if(s.measureText(r).width<=e)return r;let t=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-t.length);for(;n&&s.measureText(`${n}\u2026${t}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${t}`}var Kc=6e4,Ql=1440*Kc,Zl={Hour:60*Kc,Day:Ql,Week:7*Ql,Month:30*Ql,All:3650*Ql},uf={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},Yy=750,Fy=5,zc=1e3,df={step:Kc,loadedAt:0,data:{}},bi,ko,Bc,yn=class extends X{constructor(){super(...arguments);T(this,ko);this.markets=[];this.candles=df;T(this,bi,"")}willUpdate(e){let t=f(this,ko,Bc).map(({id:l})=>l).sort((l,c)=>l-c),n=`${t} ${this.range} ${ji()}`;if(n===f(this,bi))return;P(this,bi,n);let i=jc(this.chosen);pf(t,i-Zl[this.range??"All"],i,Ue(this.chosen)&&i===this.chosen.closes_at).catch(()=>df).then(l=>n===f(this,bi)&&(this.candles=l))}render(){let{chosen:e,markets:t}=this,n=Es(e),i=Ue(e)?d`<p class="now"><b>${Rs(e)}</b></p>`:n?d`<p class="now">
            <b class="live">${Wr(n)}</b> chance of ${fe(e,"yes")}
            ${e.series?"":cl(e)}
          </p>`:d`<p class="now">No price yet</p>`,l=f(this,ko,Bc).sort((v,b)=>v.id-b.id).map(v=>({name:v.name,chosen:v===e,points:qy(v,this.candles,Zl[this.range??"All"])})),c={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},p=jc(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),m=Object.keys(Zl).find(v=>p<=Zl[v])??"All";return d`<section aria-label="Chance over time">
      <div class="bar">
        ${t.length>1?d`<h2>Chances</h2>`:i}
        ${gt("range","Time shown",c,this.range??m,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?d`<price-chart .lines=${l}></price-chart>`:d`<p class="empty">No trades yet</p>`}
    </section>`}};bi=new WeakMap,ko=new WeakSet,Bc=function(){let e=[...this.markets].sort((t,n)=>Number(Es(n))-Number(Es(t)));return[this.chosen,...e.filter(({id:t})=>t!==this.chosen.id)].slice(0,Fy)},_([Te({attribute:!1})],yn.prototype,"markets",2),_([Te({attribute:!1})],yn.prototype,"chosen",2),_([D()],yn.prototype,"range",2),_([D()],yn.prototype,"candles",2),yn=_([Z("event-chart")],yn);function jc(s){let r=Ve()-(Qe()-$.stream.heard);return Math.min(Ue(s)&&s.closes_at||1/0,Math.ceil(r/zc)*zc)}async function pf(s,r,e,t,n){let i=([,R])=>e-r<=Yy*R*1e3,[l,c]=Object.entries(uf).find(i)??["1d",uf["1d"]],p=c*1e3;if(n&&p>=n.step)return n;let m=`markets=${s}&interval=${l}&from=${r-r%p}${t?`&to=${e}`:""}`,{data:v}=await St(`/v1/candles?${m}`,Math.min(30,c)),b=Math.min(...Object.values(v).map(R=>R[0]?.[0]??1/0)),w={step:p,loadedAt:e,data:v};return b===1/0?w:pf(s,Math.max(r,b),e,t,w)}function qy(s,{data:r,step:e,loadedAt:t},n){let[i,l]=[r[s.id]??[],jc(s)],c=$.trades.get(s.id)?.toReversed()??[],p=i[0]?[[i[0][0],Number(i[0][1])],...i.map(([S,,,,Y])=>[Math.min(S+e,t),Number(Y)])]:c.map(({time:S,price:Y})=>[S,Number(Y)]),m=$.tickers.trail(s.id),v=[...p.filter(([S])=>S<(m[0]?.[0]??1/0)),...m],b=[],w=(S,Y)=>{let F=b.at(-1);F&&S-F[0]>1.5*zc&&(S-F[0]>1.5*e||S>t)&&b.push([S-1,F[1]]),b.push([Math.max(S,(F?.[0]??0)+1),Y])},R=Math.max(0,v.findLastIndex(([S])=>S<=l-n));for(let[S,Y]of v.slice(R))S<=l&&w(Math.max(S,l-n),Y);let A=Ue(s)?s.last_price:Es(s);return b.length&&w(l,A===null?b.at(-1)[1]:Number(A)),b}var Xl=s=>s.find(({event_kind:r,result:e,proposal:t})=>r!=="independent"&&Hn(e??t?.price??null)==="yes");function hf(s){let r=Xl(s),e=r?.proposal&&{...r.proposal,price:"0"};return s.map(t=>e&&t.state==="closed"&&!t.proposal?{...t,proposal:e}:t)}var Gc=({source:s,source_url:r})=>/^https?:/i.test(r)?d`<a href=${r} rel="noreferrer nofollow" target="_blank">${s||r}</a>`:s;function zy(s){let{state:r,result:e,proposal:t}=s;if(e!==null){if(r==="resolved"&&Hn(e))return"Shares of the right answer were paid out into the cash of their owners.";let[n,i]=[Q(100*Number(e)),Q(100-100*Number(e))];return`Every 100 shares of ${fe(s,"yes")} paid ${n}, and of ${fe(s,"no")} ${i}, whatever they had cost.`}return r!=="closed"?"The answer is final. One moment\u2026":t?t.disputed?"The proposed answer is disputed. Somebody else decides.":`It becomes final${t.final_at?` on ${_s(t.final_at)}`:""}, unless it is disputed or corrected.`:"Trading is over. The answer has not been proposed yet."}function ff(s,r){let e=$.position(s.id),t=["yes","no"].filter(i=>Number(e?.[i])).map(i=>`${Ce(e[i])} ${fe(s,i)}`),n=r.length>1&&Xl(r);return d`<section class="panel answer outcome" aria-label="Answer">
    <small>${cn(s)}</small>
    <h2>${Rs(s)}</h2>
    ${n?d`<p>${n.result?"Winner":"Proposed winner"}: <b>${n.name}</b></p>`:""}
    <p>${zy(s)}</p>
    ${t.length?d`<p>You hold ${t.join(" and ")}.</p>`:""}
    ${s.source?d`<small>Source: ${Gc(s)}</small>`:""}
    <a class="button" href="/portfolio">Your portfolio</a>
  </section>`}var By={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",outcome:"Outcome",source:"Source",match:"Its number for the match",rule:"Rule",result:"A YES share pays"};function jy(s){try{let r=JSON.parse(s,ju);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,t])=>typeof t=="string")?e:[]}catch{return[]}}function Ky(s,r){return s==="result"?Q(r):s==="value"||s==="price_to_beat"?Vr(r):s.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function mf({evidence:s,up_or_down:r,sides:e}){if(!s)return"";let t=new Map(jy(s.text)),n=e?.length?`A share of ${e[0]}`:r?"An Up share":"A YES share",i=Object.entries(By).filter(([l])=>t.has(l));return d`<section>
    <h2>Evidence</h2>
    ${i.length?d`<dl class="facts">
            ${i.map(([l,c])=>d`<dt>${c.replace("A YES share",()=>n)}</dt>
                  <dd>${Ky(l,t.get(l))}</dd>`)}
          </dl>`:d`<p class="text">${s.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${s.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${s.hash}</code></p>
    </details>
  </section>`}function Gy(s,r,e,t){let n=c=>$.orders.filter(p=>p.market===s.id&&p.side==="buy"==(p.outcome===e)).filter(p=>Math.abs(Number(p.price)-(p.side==="buy"?c:1-c))<1e-9).reduce((p,{remaining:m})=>p+Number(m),0),[i,l]=[0,0];for(let[c,p]of r.levels(e).bids){if(i>=t)break;let m=Math.min(t-i,Math.max(0,p-n(c)));i+=m,l+=m*(c-Od(s,c,s.fee.taker_bps))}return{sold:i,total:l}}function Jy(s,r,e,t){let n=$.books.get(s.id);if(!n)return"";let{sold:i,total:l}=Gy(s,n,r,e);if(i<za/2)return d`<small>Nobody buys at the moment</small>`;let c=t?At(l-i*Number(t)):void 0,p=e-i<za/2?"if you sell now":`for the ${Ce(i)} that you can sell now`;return d`<b class="live">${Q(l)}</b>
    ${c&&d`<span class=${c.tone}>${c.text}</span>`}<br />
    <small>${p}${s.fee.taker_bps?", after the fee":""}</small>`}function bf(s,r){let e=$.position(s.id);return["yes","no"].filter(t=>Number(e?.[t])).map(t=>{let[n,i]=[fe(s,t),Number(e[t])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return d`<section class="panel bar ${t}">
        <p>
          <b>You hold ${Ce(i)} ${n}</b><br /><small
            >${l?`bought at ${Ir(l)} \xB7 `:""}pays ${Q(i)} if ${n}</small
          >
        </p>
        ${Ue(s)?"":d`<p>${Jy(s,t,i,l)}</p>
                <button @click=${()=>r(t)}>Sell</button>`}
      </section>`})}var vi=(s,r,e)=>d`<b class=${r}>${Ce(e)} ${fe(s,r)}</b>`,vn=s=>s?d`<a href="/events/${s.event}?market=${s.id}">${s.name}</a>
        <small>${rl(s)}</small>`:"",yi,tr,gf,Jc,gi=class extends X{constructor(){super(...arguments);T(this,tr);this.trouble="";T(this,yi,new Set)}render(){let{markets:e}=this,t=$.orders.filter(({market:n})=>e?.some(({id:i})=>i===n)??!0);return t.length?d`<section>
      ${e?d`<h2>Your open orders</h2>`:""}
      ${this.trouble?d`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${t.length>1&&!e?d`<button @click=${()=>k(this,tr,Jc).call(this,"",t)}>Cancel all</button>`:d`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${t.map(n=>k(this,tr,gf).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":d`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};yi=new WeakMap,tr=new WeakSet,gf=function(e){let{markets:t}=this,n=t?.find(({id:l})=>l===e.market)??$.markets.get(e.market),i=t?t.length>1?d`<small>${n?.name}</small>`:"":vn(n);return d`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${vi(n,e.outcome,e.shares)} at
        ${Nt(e.price)} ${i}
      </td>
      <td class="far">${Ce(e.filled)} of ${Ce(e.shares)}</td>
      <td>
        ${e.side==="buy"?Q(Number(e.remaining)*Number(e.price)):`${Ce(e.remaining)} ${fe(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${f(this,yi).has(e.order_id)}
          @click=${()=>k(this,tr,Jc).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},Jc=async function(e,t){this.trouble="";for(let{order_id:n}of t)f(this,yi).add(n);this.requestUpdate(),await ln(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${ct(n)}`);for(let{order_id:n}of t)f(this,yi).delete(n);this.requestUpdate()},_([Te({attribute:!1})],gi.prototype,"markets",2),_([D()],gi.prototype,"trouble",2),gi=_([Z("open-orders")],gi);var wn=6,Qy=34,wi=class extends X{constructor(){super(...arguments);this.outcome="yes"}render(){let e=$.books.get(this.market.id);if(!e)return Gi(wn);let{bids:t,asks:n}=e.levels(this.outcome),i=[...Array(wn).keys()].filter(S=>t[S]||n[S]);if(!i.length)return d`<p class="empty">No offers yet. Set a price.</p>`;let l=[...t.slice(0,wn),...n.slice(0,wn)],c=Ha(l.map(([S])=>S)),p=Ua(l.map(([,S])=>S)),m=([S,Y],F)=>{let E=(q,O)=>q.slice(0,O).reduce((ee,[,V])=>ee+V,0);return`${Qy*E(S,F+1)/Math.max(E(S,wn),E(Y,wn))}%`},[v,b]=this.outcome==="yes"?["yes","no"]:["no","yes"],w=S=>`--tint0: var(--${v}-tint); --depth0: ${m([t,n],S)}; --tint1: var(--${b}-tint); --depth1: ${m([n,t],S)}`,R=S=>S&&Nt(S[0],c),A=S=>S&&p(S[1]);return d`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${i.map(S=>d`<tr .style=${w(S)}>
              <td>${A(t[S])}</td>
              <td class=${v}>${R(t[S])}</td>
              <td class=${b}>${R(n[S])}</td>
              <td>${A(n[S])}</td>
            </tr>`)}
      </tbody>
    </table>`}};_([Te({attribute:!1})],wi.prototype,"market",2),_([Te({attribute:!1})],wi.prototype,"outcome",2),wi=_([Z("order-book")],wi);var So=class extends X{render(){let r=$.trades.get(this.market.id);if(!r)return Gi(wn);if(!r.length)return d`<p class="empty">No trades yet</p>`;let e=r.slice(0,wn),t=Ha(e.map(({price:i})=>i)),n=Ua(e.map(({shares:i})=>i));return d`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>${fe(this.market,"yes")}</th>
          <th>${fe(this.market,"no")}</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:i,price:l,shares:c})=>d`<tr>
              <td>${Ys(i)}</td>
              <td>${Nt(l,t)}</td>
              <td>${Nt(1-Number(l),t)}</td>
              <td>${n(c)}</td>
            </tr>`)}
      </tbody>
    </table>`}};_([Te({attribute:!1})],So.prototype,"market",2),So=_([Z("recent-trades")],So);var Zy=({target:s})=>s.dispatchEvent(new Event("connect",{bubbles:!0})),yf=()=>d`<button class="main" @click=${Zy}>Join</button>`,vf=()=>"",wf=()=>"",$f={};var Xy=6e4,ev=2e3,tv=7,sv=10,ea=new URL(location.href);ea.searchParams.has("ref")&&(Be.referrer=ea.searchParams.get("ref"),ea.searchParams.delete("ref"),history.replaceState(null,"",ea));var kf;function xo(){return!Be.referrer||!$.session?.account?Promise.resolve():kf??=on("/v1/rewards/referrer",{code:Be.referrer}).then(()=>{delete Be.referrer},s=>{s instanceof Wn&&s.status==="rejected"?delete Be.referrer:setTimeout(()=>kf=void 0,ev)})}var Sf=s=>`${s/100}%`,_o,sr,ta,Tf,sa,To=class extends X{constructor(){super(...arguments);T(this,ta);this.isCopied=!1;T(this,_o);T(this,sr,new mt(async()=>(await xo(),Promise.all([Pe("/v1/rewards"),Pe("/v1/rewards/me")]))));T(this,sa,async()=>{let e=this.querySelector("input");try{await navigator.clipboard.writeText(e.value),this.isCopied=!0}catch{e.select()}})}connectedCallback(){super.connectedCallback(),f(this,sr).start(),P(this,_o,setInterval(()=>document.hidden||f(this,sr).start(),Xy))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,_o))}render(){if(!f(this,sr).value)return Ts;let[{pools:e,referrals:t},n]=f(this,sr).value;if(!e.length&&!t&&!Number(n.earned))return Ts;let i=n.days.filter(c=>!c.is_final).reduce((c,p)=>c+Number(p.liquidity)+Number(p.referral)+Number(p.refund),0),l=(c,p)=>d`<div>
        <dt>${c}</dt>
        <dd>${qe(p)}</dd>
      </div>`;return d`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">Rewards</h2>
      <dl class="totals">
        ${l("Today so far",i)} ${l("To be paid",Math.max(0,Number(n.earned)-Number(n.paid)))}
        ${l("Paid to you",n.paid)}
      </dl>
      <small>Rewards are added to your cash after midnight UTC, once they reach ${Q(1)}.</small>
      ${n.days.length?nv(n):""} ${t&&n.referral_link?k(this,ta,Tf).call(this,t,n):""}
      ${e.length?rv(e):""}
    </section>`}};_o=new WeakMap,sr=new WeakMap,ta=new WeakSet,Tf=function(e,t){let n=`${Sf(e.refund_bps)} back for ${e.refund_days} days`;return d`<h3>Invite friends</h3>
      <p>
        You get ${Sf(e.share_bps)} of a friend’s fees for ${e.share_days}
        days${e.refund_bps?`, and they get ${n}`:""}. Trades among you and your friends do not count.
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label="Your referral link" .value=${t.referral_link} />
        <button @click=${f(this,sa)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </div>
      <small
        >Friends who have joined: ${Zu(t.friends)}.${t.is_referred?" A friend has invited you.":""}</small
      >`},sa=new WeakMap,_([D()],To.prototype,"isCopied",2),To=_([Z("rewards-panel")],To);function nv({days:s}){return d`<table class="wide">
    <thead>
      <tr>
        <th>Day (UTC)</th>
        <th>Orders</th>
        <th>Friends</th>
        <th>Fees back</th>
      </tr>
    </thead>
    <tbody>
      ${s.slice(0,tv).map(r=>d`<tr>
            <td>${r.day}${r.is_final?"":d`<small>so far</small>`}</td>
            ${[r.liquidity,r.referral,r.refund].map(e=>d`<td>${Number(e)?qe(e):"\u2013"}</td>`)}
          </tr>`)}
    </tbody>
  </table>`}function rv(s){let r=s.toSorted((e,t)=>Number(t.daily)-Number(e.daily)).slice(0,sv);return $.learn(r.map(({market:e})=>e)).catch(()=>{}),d`<h3>Markets that pay for open orders</h3>
    <table class="wide">
      <thead>
        <tr>
          <th>Market</th>
          <th>Shared each day</th>
        </tr>
      </thead>
      <tbody>
        ${r.map(e=>d`<tr>
              <td>
                ${vn($.markets.get(e.market))}
                <small>${Ce(e.min_shares)} shares or more, within ${Nt(e.max_spread)} of the middle</small>
              </td>
              <td>${qe(e.daily)}</td>
            </tr>`)}
      </tbody>
    </table>`}var iv=2e3,ov=Ku+1e4,lv=6e5,_f={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through. We keep asking until we know.",next:"Send again (it counts once)"},av={title:"\u2715 Order not found",text:"The connection broke when you sent it, and it was not sent again. Your portfolio shows all that you hold."},Zc=(s,r="Try again")=>({title:"\u2715 Not placed",text:`${Ut(s)} Nothing was traded and no money moved.`,next:r}),Qc=new Set,rr=Xi(qa.sentOrders).map(s=>({...s,state:"unknown",report:_f,isInTicket:!1}));rr.forEach(Mf);function xf(){qa.sentOrders=JSON.stringify(rr.filter(({state:s})=>s!=="done")),as()}function nr(s,r,e){s.state!=="done"&&Object.assign(s,{state:r,report:e}),xf()}function Xc(s){rr=rr.filter(r=>r!==s),xf()}function eu(s,r,e=""){let t={firstSentAt:Ve(),lastSentAt:Ve()},n=$.session?.account??0,i={order:s,market:r,account:n,key:Gu(),...t,state:"sending",isInTicket:!0};return rr.push(i),e?nr(i,"done",Zc(e)):Rf(i,!0),i}function Ef(s){s.state==="unknown"&&s.account===$.session?.account&&Rf(s,!1)}async function Rf(s,r){let e=Qe();nr(s,"sending");try{await xo();let t=await at("/v1/orders",s.order,s.key,e);nr(s,"done",Ka(s.order,t,s.market))}catch(t){if(r&&t instanceof Wn&&t.status!=="unknown")return nr(s,"done",Zc(ct(t),t.status==="refused"?void 0:"Change the order"));s.lastSentAt=Ve(),nr(s,"unknown",_f),Mf(s)}}async function Mf(s){if(Qc.has(s))return;Qc.add(s);let r=`/v1/placed-order?idempotency_key=${s.key}&from=${Math.floor(s.firstSentAt)}`,e=()=>s.state==="unknown"&&s.account===$.session?.account;for(let t=0;s.state!=="done"&&rr.includes(s);){if(await zu(iv),!e())continue;let{lastSentAt:n}=s,i=Ve()-n;try{nr(s,"done",Ka(s.order,await Pe(r),s.market))}catch(l){if(t=l instanceof Wn&&l.code==="not_found"?t+1:0,t<2||i<ov)continue;await $.checkLogin(),e()&&s.lastSentAt===n&&nr(s,"done",i>lv?av:Zc("The connection broke."))}}Qc.delete(s)}var Af=()=>rr.filter(({isInTicket:s,account:r})=>!s&&r===$.session?.account).map(s=>{let{order:r,market:e,report:t}=s,n=fe(e,r.outcome),i=r.spend?`${n} for ${Q(r.spend)}`:`${Ce(r.shares)} ${n}`;return d`<div class="panel">
        <p>
          <b>${t?.title??"Sending\u2026"}</b> ${t?.text}
          <small>Your order of ${xs(s.firstSentAt)}: ${r.side} ${i}</small>
          <a href="/events/${e.event}?market=${e.id}">${cn(e)}</a>
        </p>
        ${t?d`<button class="close" aria-label="Dismiss" @click=${()=>Xc(s)}>✕</button>`:""}
      </div>`});var cv=1e3,uv=3e4,dv=6e4,ra=["approval_missing","approval_ended"],Of=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Eo=s=>[...ra,...Of,Ji].includes(s?.code??""),na=s=>JSON.stringify([s,$.session?.account??null]),Nf=()=>Ms()?.expires_at,Gs,ms,ki,Ro,lr,ts,Si,H,$i,Mo,ir,or,tu,su,ia,Pf,oa,Cf,Lf,Df,If,Wf,Vf,Uf,Hf,Yf,Ff,qf,nu,ru,xt=class extends X{constructor(){super(...arguments);T(this,H);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.isJoining=!1;this.isSheet=!1;T(this,Gs,!1);T(this,ms);T(this,ki,!1);T(this,Ro,"");T(this,lr,"");T(this,ts,{order:"",state:"",time:0,waits:!1});T(this,Si);T(this,Mo,()=>{P(this,ki,!0),Br()&&qn().catch(()=>{}),this.requestUpdate()})}open(e="buy"){f(this,Mo).call(this),k(this,H,su).call(this,e);let t=this.querySelector("form");getComputedStyle(t).display==="none"?t.showPopover():t.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let e of["focusin","pointerdown"])this.addEventListener(e,f(this,Mo));P(this,Ro,location.pathname)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Si)),k(this,H,ru).call(this,!1),k(this,H,$i).call(this,location.pathname!==f(this,Ro))}get answer(){return this.sent?.report??this.failure}get sending(){return this.isJoining?"Getting play money\u2026":this.sent?.state!=="sending"?"":(this.sent.order.time_in_force!=="gtc"||Number(f(this,ms)?.value.filled))&&this.market.taker_delay_ms?`Waiting ${vl(this.market)}\u2026`:"Sending\u2026"}willUpdate(e){let t=e.get("market");(t&&t.id!==this.market.id||e.has("outcome"))&&(t?.series&&t.event!==this.market.event||k(this,H,$i).call(this),P(this,Gs,!1),this.side==="sell"&&(this.amount=f(this,H,tu))),f(this,Gs)||(this.price=Pd(f(this,H,ir)))}updated(){k(this,H,Pf).call(this)}render(){let{market:e,outcome:t,side:n}=this,i=fe(e,t),l=yl(f(this,H,ir)),c=typeof l=="string"?void 0:k(this,H,oa).call(this,l),p=typeof l=="string"||!c?void 0:Cd(e,l,c),m=k(this,H,Vf).call(this,l,c),v=b=>{b.preventDefault(),!(typeof l=="string"||this.sending||this.answer)&&(Zi()||Br()?k(this,H,qf).call(this,l):$.session?.address?$.session.account?Eo(c)?k(this,H,Yf).call(this,c):k(this,H,nu).call(this,eu(k(this,H,Cf).call(this,l),e)):zr("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0})))};return d`<form
      class="ticket ${t}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${v}
      @toggle=${({newState:b})=>k(this,H,ru).call(this,b==="open")}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[e.taker_delay_ms&&`${vl(e)} delay`,rl(e)].filter(Boolean).join(" \xB7 ")}</small
          >
          <h2 aria-level=${this.isSheet?1:Ts}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?Zr(e,e):""}
      <div class="bar">
        ${gt("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,b=>k(this,H,su).call(this,b))}
        ${gt("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,b=>{this.kind=b,k(this,H,ia).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(b=>d`<label class=${b}
              ><input
                type="radio"
                name="outcome"
                .checked=${b===t}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:b}))}
              /><span>${fe(e,b)}</span><b class="live">${Un(e,b,n)}</b></label
            >`)}
      </fieldset>
      ${k(this,H,Df).call(this,i)} ${k(this,H,If).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${Ld(n,i,p,$.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${k(this,H,Uf).call(this,l,c)}</p>
          <button class="send" ?disabled=${!!m||!!this.sending}>
            ${this.sending||m||k(this,H,Wf).call(this,c,`${n==="buy"?"Buy":"Sell"} ${i} for ${Q(p?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">${this.answer&&k(this,H,Lf).call(this,this.answer)}</div>
      </div>
    </form>`}};Gs=new WeakMap,ms=new WeakMap,ki=new WeakMap,Ro=new WeakMap,lr=new WeakMap,ts=new WeakMap,Si=new WeakMap,H=new WeakSet,$i=function(e=!0){let{sent:t}=this;this.sent=this.failure=void 0,t&&(t.isInTicket=!1,e&&t.state==="done"?Xc(t):as())},Mo=new WeakMap,ir=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},or=function(){let e=$.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},tu=function(){return f(this,H,or)?Hs(f(this,H,or)):""},su=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":f(this,H,tu)),this.side=e,k(this,H,ia).call(this)},ia=function(){k(this,H,$i).call(this),P(this,Gs,!1),this.requestUpdate()},Pf=function(){let e=yl(f(this,H,ir));if(typeof e=="string"||f(this,ts).waits||this.answer)return;let t={order:na(e),approval:Nf(),price:e.price},n=JSON.stringify(t),i=`${$.books.get(this.market.id)?.version} ${$.balances?.cash} ${this.market.state}`;if(n===f(this,ts).order&&i===f(this,ts).state)return;let c=!f(this,ki)&&!$.session?.address&&k(this,H,oa).call(this,e)?uv:n===f(this,ts).order?cv:0,p=c&&f(this,ts).time+c-Qe();if(p>0){clearTimeout(f(this,Si)),P(this,Si,setTimeout(()=>this.requestUpdate(),p));return}P(this,ts,{order:n,state:i,time:Qe(),waits:!0}),at("/v1/orders/preview",e).then(m=>{P(this,ms,{...t,value:m}),P(this,lr,"")}).catch(m=>{P(this,lr,ct(m)),f(this,ki)&&f(this,ms)?.price!==e.price&&P(this,ms,void 0),m.status!=="rejected"&&(f(this,ts).state="")}).finally(()=>{f(this,ts).waits=!1,this.requestUpdate()})},oa=function(e){let t=f(this,ms);if(!t||Eo(t.value)&&t.approval!==Nf())return;let i=this.kind==="market"&&!f(this,Gs)&&!(e.spend&&ja(e,t.value))?t.price:e.price;return t.order===na({...e,price:i})?t.value:void 0},Cf=function(e){return e.shares&&k(this,H,oa).call(this,e)?{...e,price:f(this,ms).price}:e},Lf=function({title:e,text:t,next:n="New order"}){let{sent:i}=this,l=i?.market.id!==this.market.id&&i?.market.series,c=()=>i?.state==="unknown"?Ef(i):k(this,H,ia).call(this);return d`<h3 aria-level=${this.isSheet?2:Ts}>${e}</h3>
      <p>${t} ${l?`This order was for the period until ${xs(l.ends_at)}.`:""}</p>
      ${/^[✓◐]/.test(e)?wf():""}
      <button type="button" class="main" @click=${c}>${n}</button>`},Df=function(e){let t=this.side==="buy",n=$.balances?.cash,i=c=>{this.amount=c,this.kind==="limit"&&P(this,Gs,!0)},l=()=>{this.unit=t?"money":"shares",i(Hs(t?Math.floor(Number(n??0)*100)/100:f(this,H,or)))};return d`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${t?n&&`Cash ${Q(n)}`:`You hold ${Ce(f(this,H,or))} ${e}`}</small>
      </div>
      <div class="amount">
        <input
          type="text"
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          .value=${this.amount}
          @input=${({target:c})=>i(c.value)}
        />
        ${t?gt("unit","Amount in",{money:_e||"$",shares:"Shares"},this.unit,c=>this.unit=c):d`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(c=>d`<button type="button" @click=${()=>i(c)}>${c}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},If=function(){let e=t=>{this.price=t,P(this,Gs,!0)};return d`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(Ba(f(this,H,ir),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:t})=>e(t.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(Ba(f(this,H,ir),1))}>+</button>
    </div>`},Wf=function(e,t){return e?.code===Ji?"Read the terms to trade":Eo(e)?ra.includes(e.code)?"Set a limit to trade":"Raise your limit":Zi()||Br()?`Buy ${fe(this.market,this.outcome)} with play money`:$.session?.address?$.session.account?t:"Deposit cash to trade":"Connect a wallet to trade"},Vf=function(e,t){let{state:n}=this.market;return $.stream.state!=="live"?"Waiting for live prices":Ue(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:!$.session||!$.status||!$.books.has(this.market.id)?"One moment\u2026":$.session.account?this.side==="sell"&&Number(e.shares)>f(this,H,or)?`You hold ${Ce(f(this,H,or))} ${fe(this.market,this.outcome)}`:t?t.code==="insufficient_funds"?"Not enough cash":Eo(t)?"":dd(t.code)?"You can only sell":t.code!=="ok"?"Not possible now":Number(t.filled)||Number(t.rests)?"":"Nothing at this price":f(this,lr)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},Uf=function(e,t){if($.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(this.sending.startsWith("Waiting"))return"Orders wait briefly here, so that speed gives nobody an advantage.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!t)return f(this,lr);if(Br()&&["ok","insufficient_funds","account_missing"].includes(t.code))return k(this,H,Hf).call(this);if(t.code==="insufficient_funds"&&$.session?.address)return _e?"Buy less, or sell some shares.":d`<a href="/portfolio">Deposit</a> first, or buy less.`;if(t.code===Ji)return"Accept the exchange\u2019s terms before you buy.";if(ra.includes(t.code))return"Your wallet signs once. After that, orders need no signature.";if(Of.includes(t.code))return"This order and your open ones are above your trading limit.";if(t.code!=="ok")return Bu[t.code]??Ut(t.message);if(Zi())return`You get a test wallet with ${Q(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,i]=[Number(t.filled),Number(t.rests)],l=ja(e,t);if(n&&this.market.taker_delay_ms){let m=i?" The rest waits in the book.":l?" The rest is dropped.":"";return`Fills after ${vl(this.market)} if still on offer. You cannot cancel meanwhile.${m}`}if(i)return`${n?`${Ce(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;if(l)return`Only this much fills at ${this.price} or better. The rest is dropped.`;let[c,p]=[t.fills[0]?.price,t.fills.at(-1)?.price];return c&&p&&c!==p?`Fills now, at prices from ${Nt(c)} to ${Nt(p)}.`:n?"Fills now, from the best price on.":""},Hf=function(){return d`You join with free ${_e}, and this order is placed.
      <button type="button" class="plain link" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`},Yf=async function({code:e}){try{await ut(),e===Ji?await pd():ra.includes(e)?Ms()||await Jr():await io()}catch(t){this.failure={title:"\u2715 Not approved",text:Ut(ct(t)),next:"Try again"}}Eo(f(this,ms)?.value)&&P(this,ms,void 0),f(this,ts).order="",this.requestUpdate()},Ff=async function(){let e=this.isSheet,t=await(await qn()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),t},qf=async function(e){let[t,n,i]=[this.market,Qe(),!Br()];this.isJoining=!0;try{if(i)await sc(Zi());else if(!await k(this,H,Ff).call(this))return;let l=this.market.event!==t.event&&"The period ended while you joined.",c=Qe()-n>dv&&"You have joined, but prices may have moved meanwhile.",p=i&&yl(f(this,H,ir)),m=typeof p=="object"&&na({...p,price:e.price})===na(e);k(this,H,nu).call(this,eu(m?p:e,t,l||c||""))}catch(l){this.failure={title:"\u2715 Not placed",text:Vt(l),next:"Try again"}}finally{this.isJoining=!1}},nu=function(e){this.sent=e,this.querySelector("form")?.getClientRects().length||k(this,H,$i).call(this,!1)},ru=function(e){this.isSheet=e,!e&&this.sent&&this.sent.state!=="done"&&k(this,H,$i).call(this),document.querySelectorAll(".top, .split > div, .buy").forEach(t=>t.toggleAttribute("inert",e))},_([Te({attribute:!1})],xt.prototype,"market",2),_([Te({attribute:!1})],xt.prototype,"outcome",2),_([D()],xt.prototype,"side",2),_([D()],xt.prototype,"kind",2),_([D()],xt.prototype,"unit",2),_([D()],xt.prototype,"amount",2),_([D()],xt.prototype,"price",2),_([D()],xt.prototype,"isJoining",2),_([D()],xt.prototype,"sent",2),_([D()],xt.prototype,"failure",2),_([D()],xt.prototype,"isSheet",2),xt=_([Z("order-ticket")],xt);var pv=4e3,la,ar=class extends X{constructor(){super(...arguments);this.path="";this.name="";this.outcome="";T(this,la,async()=>{let e=location.origin+this.path;try{return await navigator.share({title:this.name,url:e})}catch(t){if(t instanceof DOMException&&t.name==="AbortError")return}try{await navigator.clipboard.writeText(e),this.outcome="copied",setTimeout(()=>this.outcome="",pv)}catch{this.outcome="shown",await this.updateComplete,this.querySelector("input")?.select()}})}render(){return d`<button type="button" @click=${f(this,la)}>Share</button>
      <small aria-live="polite">${this.outcome==="copied"?"Link copied":""}</small>
      ${this.outcome==="shown"?d`<input type="text" readonly aria-label="Link to copy" .value=${location.origin+this.path} />`:""}`}};la=new WeakMap,_([Te({attribute:!1})],ar.prototype,"path",2),_([Te({attribute:!1})],ar.prototype,"name",2),_([D()],ar.prototype,"outcome",2),ar=_([Z("share-button")],ar);var zf={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function Bf(s,r){let e=[...s.text_changes,...r.text_changes],t=new Set(e.map(({field:n})=>zf[n]));return r.rules_changed&&t.add("rules"),t.size?d`<details class="changes">
    <summary>Changed since trading began: ${[...t].join(", ")}</summary>
    ${e.map(({field:n,before:i,changed_at:l})=>d`<small>The ${zf[n]} at first, last changed ${_s(l)}:</small>
          <p class="text">${i||"None."}</p>`)}
    ${e.length?"":d`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function jf(s,r){let t=[...s.text_changes,...r.text_changes].filter(({field:i})=>i==="rules").map(({before:i})=>i),n=[...new Set([s.rules,r.rules])].filter(i=>i&&!t.includes(i));return(s.markets.length>1?n.join(`

`):n.at(-1))||r.rules||s.rules}var Js,Qs,$n,Ao,No,qt,Oo,Me,Kf,iu,Gf,Jf,cr,Qf,aa,Zf,Ti=class extends X{constructor(){super(...arguments);T(this,Me);this.slug="";this.follows=!1;T(this,Js,0);T(this,Qs,"yes");T(this,$n);T(this,Ao);T(this,No,!1);T(this,qt,new mt(()=>k(this,Me,Jf).call(this)));T(this,Oo,()=>{P(this,No,!0),f(this,qt).start()})}connectedCallback(){super.connectedCallback(),P(this,Ao,setInterval(()=>k(this,Me,Gf).call(this),ud))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(f(this,Ao)),(e=f(this,$n))==null||e.call(this),P(this,$n,void 0)}willUpdate(e){if(!e.has("slug"))return k(this,Me,Kf).call(this);f(this,qt).value=void 0,P(this,Qs,je("side")==="no"?"no":"yes"),f(this,qt).start()}render(){return f(this,qt).show(e=>k(this,Me,Qf).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!je("side"))return;let t=je("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(t))}};Js=new WeakMap,Qs=new WeakMap,$n=new WeakMap,Ao=new WeakMap,No=new WeakMap,qt=new WeakMap,Oo=new WeakMap,Me=new WeakSet,Kf=function(){let e=f(this,qt).value,t=e&&this.follows&&ao(this.slug)?.current;if(!t||(f(this,qt).value=t,t.id===e.id))return;let n=t.markets[e.markets.findIndex(({id:i})=>i===f(this,Js))]??t.markets[0];n&&k(this,Me,cr).call(this,n.id)},iu=async function(){let e=f(this,No)||$.session?.scopes.includes("operator");if(this.follows)return(await ic(this.slug,e?0:1)).current;let t=`/v1/events/${encodeURIComponent(this.slug)}`,n=await St(t,e?0:2),i=Number(je("market"));return i&&!n.markets.some(({id:l})=>l===i)?St(t,0):n},Gf=async function(){let e=f(this,qt).value;if(this.follows||!e?.markets.some(n=>od(n,$.fresh(n))))return;let t=await k(this,Me,iu).call(this).catch(()=>e);f(this,qt).value===e&&(f(this,qt).value=t),this.requestUpdate()},Jf=async function(){let e=await k(this,Me,iu).call(this),t=f(this,qt).value?f(this,Js):Number(je("market")),n=e.markets.find(({id:i})=>i===t)??ll(e.markets)[0];return n&&this.isConnected&&k(this,Me,cr).call(this,n.id),e},cr=function(e,t=f(this,Qs)){var n;P(this,Qs,t),(e!==f(this,Js)||!f(this,$n))&&((n=f(this,$n))==null||n.call(this),P(this,$n,$.follow(e)),P(this,Js,e)),this.requestUpdate()},Qf=function(e){Qt(Ur(e));let t=hf(e.markets.map(S=>$.fresh(S))),n=t.find(({id:S})=>S===f(this,Js));if(!n)return d`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[i,l]=[fe(n,"yes"),fe(n,"no")],c=t.length>1,p=[sd(e),il(e,t,_s),nd(t)],m=$.session?.scopes.includes("operator"),v=n.sides?.length?`A share of the winning team pays ${Q(1)}. In a draw, both pay ${Q(.5)}.`:"",b=(c?e:n).description||e.description||v,w=e.series?ao(e.series.name):void 0,R=Ue(n)&&!(this.follows&&n.result===null),A=n.source||n.source_url?n:e;return d`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${ol(e)}
              <div>
                <small
                  >${e.category?d`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${p.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Ur(e)}</h1>
              </div>
            </header>
            <p>
              <span
                >${b||(e.kind==="independent"?`${i} pays ${Q(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${l} pays ${Q(1)}.`:`Exactly one answer wins. Its YES pays ${Q(1)}, and so does NO of every other answer.`)}</span
              >
              <a href="#rules">Full rules</a>
            </p>
            ${c&&n.description&&n.description!==b?d`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            <share-button
              .name=${Ur(e)}
              .path=${this.follows?eo(this.slug):qr(e.slug)}
            ></share-button>
            ${Bf(e,n)} ${Yd(e,n,f(this,Oo))}
          </section>
          ${e.series?d`<section class="panel bar">
                  ${Zr(e,n)}
                  ${w&&w.current.id!==e.id?d`<a class="button main" href=${eo(w.name)}>Go to the present period</a>`:d`<p class="soft">${i} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${t} .chosen=${n}></event-chart>
          ${c?d`<ul class="outcomes">
                  ${t.map(S=>k(this,Me,Zf).call(this,S))}
                </ul>`:""}
          ${bf(n,S=>k(this,Me,aa).call(this,n.id,S,"sell"))}
          <open-orders .markets=${t}></open-orders>
          ${this.follows&&w?[hv(w),mp(w.past,n)]:""}
          ${mf(n.evidence?n:Xl(t)??n)}
          <div class="pair">
            <section ?hidden=${R}>
              <div class="bar">
                <h2>Order book${c?` of ${n.name}`:""}</h2>
                ${gt("book","Show prices of",{yes:i,no:l},f(this,Qs),S=>k(this,Me,cr).call(this,n.id,S))}
              </div>
              <order-book .market=${n} .outcome=${f(this,Qs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${fv({...n,rules:jf(e,n),source:A.source,source_url:A.source_url},n)}
        </div>
        ${m?d`<catalogue-editor .about=${e} .market=${n} @saved=${f(this,Oo)}></catalogue-editor>`:R?ff(n,t):d` <order-ticket
                  .market=${n}
                  .outcome=${f(this,Qs)}
                  @outcome=${({detail:S})=>k(this,Me,cr).call(this,n.id,S)}
                ></order-ticket>`}
      </div>
      ${R||m?"":d`<div class="buy">
              ${c?d`<p>${n.name}</p>`:""}
              ${["yes","no"].map(S=>d` <button class="button ${S}" @click=${()=>k(this,Me,aa).call(this,n.id,S,"buy")}>
                    Buy ${fe(n,S)} <b class="live">${Un(n,S)}</b>
                  </button>`)}
            </div>`}`},aa=function(e,t,n){k(this,Me,cr).call(this,e,t),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},Zf=function(e){let t=e.id===f(this,Js);return d`<li class="event" ?data-chosen=${t}>
      <h2>
        <button class="plain" aria-pressed=${t} @click=${()=>k(this,Me,cr).call(this,e.id)}>${e.name}</button>
      </h2>
      ${ld(e)}
      ${Ue(e)?"":["yes","no"].map(n=>d`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>k(this,Me,aa).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Un(e,n)}</b>
                </button>`)}
    </li>`},_([Te({attribute:!1})],Ti.prototype,"slug",2),_([Te({type:Boolean})],Ti.prototype,"follows",2),Ti=_([Z("event-page")],Ti);function hv({past:s}){return $.learn($.positions.map(({market:r})=>r)).catch(()=>{}),$.positions.flatMap(r=>{let e=s.find(({event:i})=>i===$.markets.get(r.market)?.event),t=["yes","no"].filter(i=>Number(r[i]));if(!e||!t.length)return[];let n=t.map(i=>`${Ce(r[i])} ${fe($.markets.get(r.market),i)}`).join(" and ");return d`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${xs(e.ends_at)} wait for the answer.
    </p>`})}function fv(s,r){let e=Ue(r)?"The market is closed.":"when the operator closes the market.";return d`<section id="rules">
    <h2>Rules</h2>
    ${s.rules?d`<p class="text">${s.rules}</p>`:""}
    <dl class="facts">
      ${s.source||s.source_url?d`<dt>Source</dt>
              <dd>${Gc(s)}</dd>`:""}
      ${r.starts_at&&!r.series?d`<dt>Start</dt>
              <dd>${_s(r.starts_at)}.</dd>`:""}
      <dt>${Ue(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${_s(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${Q(1)} into your cash.</dd>
    </dl>
  </section>`}var em=50,Xf=5,mv=15e3,ou=()=>`payouts told ${$.session?.address}`;function tm(s){Be[ou()]=JSON.stringify([...Xi(Be[ou()]),s].slice(-em))}async function bv(s){let r=`payouts from ${s}`,e=Be[r],t=`kind=redeem&from=${Number(e)||0}&limit=${e?em:1}`,{data:n}=await Pe(`/v1/activity?${t}`);if(s!==$.session?.address)return[];Be[r]=String(n[0]?n[0].time+1:e??0);let i=Xi(Be[ou()]);return e?n.filter(({market:l})=>!i.includes(l)):[]}var Co,ur,Po=class extends X{constructor(){super(...arguments);this.payouts=[];T(this,Co,"");T(this,ur);this.readAgain=()=>{P(this,ur,void 0),this.requestUpdate()}}firstUpdated(){cd(this.readAgain)}willUpdate(){let e=$.session?.account&&$.session.address||"";e!==f(this,Co)&&([qi(this,Co)._,qi(this,ur)._,this.payouts]=[e,void 0,[]]),!(!e||!$.status?.history||document.hidden||f(this,ur)===ji())&&(P(this,ur,ji()),bv(e).then(t=>this.payouts=[...new Map([...t,...this.payouts].map(n=>[n.market,n])).values()],()=>setTimeout(this.readAgain,mv)))}render(){if(!this.payouts.length)return"";let e=this.payouts.slice(0,Xf);return $.learn(e.map(({market:t})=>t)).catch(()=>{}),d`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">Since your last visit</h2>
        <button class="close" aria-label="Dismiss" @click=${()=>this.payouts=[]}>✕</button>
      </div>
      <ul>
        ${e.map(gv)}
      </ul>
      ${this.payouts.length>Xf?d`<a href="/portfolio">More results are in your history</a>`:""}
    </section>`}};Co=new WeakMap,ur=new WeakMap,_([D()],Po.prototype,"payouts",2),Po=_([Z("last-visit")],Po);function gv({market:s,amount:r}){let e=$.markets.get(s);return d`<li>
    ${e?d`<a href="/events/${e.event}?market=${e.id}">${cn(e)}</a>`:""}
    <p>${e?.result?d`<b>${Rs(e)}.</b>`:""} ${al(r)}.</p>
  </li>`}var sm={profit:"Profit",volume:"Money traded"},yv=100,vv=1e4,lu="/v1/leaderboard/me",Lo,dr,Do,pr,hr,Ls,kn,ss,nm,rm,im,ca,_i=class extends X{constructor(){super(...arguments);T(this,ss);this.sort="profit";this.trouble="";T(this,Lo,!1);T(this,dr);T(this,Do);T(this,pr,[]);T(this,hr);T(this,Ls,new mt(async()=>{_e&&P(this,pr,(await St("/v1/play",5)).seasons);let e=f(this,hr)??P(this,hr,f(this,pr).find(({ended_at:n})=>!n)?.id),t=`sort=${this.sort}&limit=${yv}${e?`&season=${e}`:""}`;return St(`/v1/leaderboard?${t}`,f(this,Lo)?0:5)}));T(this,kn,new mt(()=>Pe(lu)))}connectedCallback(){super.connectedCallback(),f(this,Ls).start(),P(this,Do,setInterval(()=>document.hidden||f(this,Ls).start(),vv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,Do))}willUpdate(){let e=$.session?.account;e!==f(this,dr)&&(P(this,dr,e),f(this,kn).value=void 0,e&&f(this,kn).start())}render(){return Qt("Leaderboard"),d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${gt("sort","Rank by",sm,this.sort,e=>{this.sort=e,f(this,Ls).start()})}
          </div>
          ${f(this,pr).length?k(this,ss,nm).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${_e&&`Amounts are in ${_e}.`}
          </p>
          ${f(this,Ls).show(({data:e})=>k(this,ss,rm).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${f(this,dr)?f(this,kn).show(({name:e})=>k(this,ss,im).call(this,e),2):d`<p>Only traders who choose to appear are listed. <a href="/portfolio">${_e?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};Lo=new WeakMap,dr=new WeakMap,Do=new WeakMap,pr=new WeakMap,hr=new WeakMap,Ls=new WeakMap,kn=new WeakMap,ss=new WeakSet,nm=function(){return d`<select class="seasons" aria-label="Season" @change=${({target:t})=>{P(this,hr,Number(t.value)),f(this,Ls).value=void 0,f(this,Ls).start(),this.requestUpdate()}}>
      ${f(this,pr).map(({id:t,name:n,began_at:i,ended_at:l})=>d`<option value=${t} .selected=${t===f(this,hr)}>
            ${n}, ${l?`${an(i)} to ${an(l)}`:`since ${an(i)}`}
          </option>`)}
      <option value="0" .selected=${!f(this,hr)}>All time</option>
    </select>`},rm=function(e){if(!e.length)return d`<p class="empty">Nobody has chosen to appear yet.</p>`;let t=$.session?.scopes.includes("operator");return d`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${_e?"Traded":sm.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:i,profit:l,volume:c})=>{let{text:p,tone:m}=At(l,qe),v=()=>k(this,ss,ca).call(this,at("/v1/operator/leaderboard/remove",{name:i}));return d`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${i}</bdi></b> ${i===f(this,kn).value?.name?d`<span class="soft">(you)</span>`:""}
              ${t?d`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${m}>${p}</td>
            <td>${qe(c)}</td>
          </tr>`})}
      </tbody>
    </table>`},im=function(e){let t=n=>{n.preventDefault(),k(this,ss,ca).call(this,on(lu,{name:this.querySelector("#name").value}))};return d`<p>
        ${e?d`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${t}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?d`<button @click=${()=>k(this,ss,ca).call(this,ln(lu))}>Leave the leaderboard</button>`:""}`},ca=async function(e){this.trouble="",await e.catch(t=>this.trouble=Ut(ct(t))),P(this,Lo,!0),await Promise.all([f(this,Ls).start(),f(this,dr)&&f(this,kn).start()])},_([D()],_i.prototype,"sort",2),_([D()],_i.prototype,"trouble",2),_i=_([Z("leaderboard-page")],_i);var wv=2e4,$v=3e4,kv=3;function Sv(){if(!$.hasLostLogin)return"";let s=()=>{$.hasLostLogin=!1,as()},r=({target:e})=>e.dispatchEvent(new Event("connect",{bubbles:!0}));return d`<div class="panel">
    <p>
      <b>Your login has ended</b>
      ${navigator.cookieEnabled&&Nd()?"Your cash and shares are safe.":"Allow cookies for this site to stay logged in."}
      <button class="plain link" @click=${r}>Continue</button>
    </p>
    <button class="close" aria-label="Dismiss" @click=${s}>✕</button>
  </div>`}var Wo,au,Io=class extends X{constructor(){super(...arguments);T(this,Wo);this.payouts=[]}connectedCallback(){super.connectedCallback(),$.listeners.add(e=>{if(e.kind!=="payout")return;if($.status?.history&&(document.hidden||Ve()-e.time>$v))return document.querySelector("last-visit")?.readAgain();let t=e;tm(t.market),this.payouts=[...this.payouts,t].slice(-kv),$.learn([t.market]).catch(()=>{}),setTimeout(()=>k(this,Wo,au).call(this,t),wv)})}render(){return d`<div class="notices" role="status">
      ${Vd()}${Sv()}${Af()}
      ${this.payouts.map(e=>{let t=$.markets.get(e.market);return d`<div class="panel">
          <p>
            <b>${al(e.amount)}</b>
            ${t?d`<a href="/events/${t.event}?market=${t.id}">${cn(t)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>k(this,Wo,au).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};Wo=new WeakSet,au=function(e){this.payouts=this.payouts.filter(t=>t!==e)},_([D()],Io.prototype,"payouts",2),Io=_([Z("page-notices")],Io);var om=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],Tv=["below_relay_minimum","contract_wallet_unsupported","relay_budget_used","relay_limit_reached","relayer_unavailable"],_v=3,xv=2e3,Ev=15e3,Rv=1e4;async function Mv(s,r,e,t){let{available:n}=await ut();return n&&!Ms()?.may_withdraw&&!await Jr()?!1:(await t(),await(n?at("/v1/withdrawals",{amount:e}):Gd(s,r,e)),!0)}var ua=()=>bt()===pn;function Av(s){let{claimed_from:r,withdrawal_seconds:e}=$.status.vault,t=Math.round((e??600)/60)+2,n=t<3?"a minute":t<120?`${t} minutes`:`${Math.round(t/60)} hours`,i=`wallet ${Fs($.session.address)}`;return r===null?`It can be paid to ${i} about ${n} later.`:s&&s<Number(r)?`Below ${Q(r)}, you come back after about ${n} and have it paid to ${i}.`:`It arrives in ${i} by itself, about ${n} later.`}var Is,fr,xi,Ei,Pt,Ri,Vo,Uo,Mi,bs,mr,Sn,Ai,ue,da,lm,cu,am,uu,cm,um,du,dm,pm,hm,pa,fm,mm,bm,gm,Ds=class extends X{constructor(){super(...arguments);T(this,ue);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";T(this,Is);T(this,fr,!1);T(this,xi,!1);T(this,Ei);T(this,Pt);T(this,Ri);T(this,Vo,0);T(this,Uo,0);T(this,Mi,"");T(this,bs);T(this,mr,[]);T(this,Sn,[]);T(this,Ai);T(this,pa,async e=>{e.preventDefault();let[t,n]=[bt(),Ot(this.amount)],{session:i,status:l}=$;if(!(!t||!n||!i?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{if(this.tab==="withdraw"){let c=f(this,Pt);await Mv(t,i.address,Vn(n),()=>k(this,ue,cm).call(this,c))&&(this.amount="",P(this,Ei,void 0),await k(this,ue,du).call(this),this.done=`${Q(n-Number(f(this,Pt)?.fee??0))} will be paid out.`)}else await k(this,ue,um).call(this,t,Vn(n))||(await bl(t,Vn(n),c=>this.step=c),await k(this,ue,cu).call(this),this.done=`${Q(n)} is in your cash.`)}catch(c){this.trouble=Vt(c)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),k(this,ue,da).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Ai))}render(){let{session:e,status:t}=$;if(!t||!e?.address)return d`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;if(!t.vault)return d`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;let n={deposit:"Deposit",withdraw:"Withdraw",...t.vault.relays&&{send:"Send"}};return d`<section class="panel money" aria-label="Deposit and withdraw">
      ${Fr("money","Direction",n,this.tab,i=>{this.tab=i,i==="withdraw"&&k(this,ue,uu).call(this),this.trouble=this.done="",f(this,bs)?.forgetNews()})}
      ${t.vault.relays?d`<relay-progress></relay-progress>`:""}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${k(this,ue,dm).call(this)}</div>
      ${f(this,fr)?d`<small>Your wallet is on another network. This exchange uses ${bd(t.vault.chain_id)}.</small>`:""}
      ${f(this,Ri)&&Zt()?.available===!1?d`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${t.vault.address}. Never send USDC to that address: it would be lost.</p>`:""}
      ${f(this,xi)?d`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${k(this,ue,mm).call(this)} ${k(this,ue,bm).call(this)} ${k(this,ue,fm).call(this)}
    </section>`}};Is=new WeakMap,fr=new WeakMap,xi=new WeakMap,Ei=new WeakMap,Pt=new WeakMap,Ri=new WeakMap,Vo=new WeakMap,Uo=new WeakMap,Mi=new WeakMap,bs=new WeakMap,mr=new WeakMap,Sn=new WeakMap,Ai=new WeakMap,ue=new WeakSet,da=async function(){await Promise.all([k(this,ue,cu).call(this),k(this,ue,du).call(this),k(this,ue,am).call(this),k(this,ue,lm).call(this),(!f(this,Pt)||this.tab==="withdraw"&&Qe()>=f(this,Uo))&&k(this,ue,uu).call(this)]),clearTimeout(f(this,Ai)),this.isConnected&&P(this,Ai,setTimeout(()=>k(this,ue,da).call(this),xv))},lm=async function(){let e=$.status?.vault;f(this,bs)||!e||!(e.relays||ua())||(P(this,bs,await Id(import("./relay-forms-3EKRHR3S.js")).catch(t=>{P(this,Mi,Vt(t))})),this.requestUpdate())},cu=async function(){let[e,t]=[bt(),$.session?.address];if(!(!e||ua()||!t||!$.status?.vault)){try{P(this,Is,await $d(e,t)),P(this,fr,f(this,Is)===void 0)}catch{P(this,Is,void 0),P(this,fr,!1)}f(this,fr)||(f(this,Ri)??P(this,Ri,await gl(e,t).catch(()=>{}))),this.requestUpdate()}},am=async function(){!$.session?.account||Qe()<f(this,Vo)||(P(this,Vo,Qe()+Ev),await ut().catch(()=>{}))},uu=async function(){!$.session?.account||!$.status?.vault||(P(this,Uo,Qe()+Rv),P(this,Pt,await Pe("/v1/withdrawal-terms").catch(()=>f(this,Pt))),this.requestUpdate())},cm=async function(e){if(P(this,Pt,await Pe("/v1/withdrawal-terms")),Number(f(this,Pt).fee)>Number(e.fee))throw new Error(`The fee has just risen to ${nl(f(this,Pt).fee)}. Nothing was withdrawn.`)},um=async function(e,t){if(!f(this,bs)||!$.status?.vault?.relays||f(this,Ri)||Fn(e))return!1;try{return await f(this,bs).pay(e,t),!0}catch(n){if(Tv.includes(String(fl(n))))return!1;throw n}},du=async function(){if(!$.session?.account||!$.status?.vault)return;let e=`${$.session.account} ${$.balances?.cash}`;if(!f(this,mr).length&&!f(this,xi)&&e===f(this,Ei))return;let t=await Pe("/v1/withdrawals").catch(()=>{});P(this,mr,t?.data??f(this,mr)),this.tab==="withdraw"&&t?.paid[0]&&t.paid[0].id!==f(this,Sn)[0]?.id&&(this.done=""),P(this,Sn,t?.paid??f(this,Sn)),P(this,xi,!t),P(this,Ei,e),this.requestUpdate()},dm=function(){return this.tab==="send"||this.tab==="deposit"&&ua()?!f(this,bs)&&f(this,Mi)?d`<p role="alert">${f(this,Mi)}</p>`:f(this,bs)?this.tab==="send"?d`<wallet-transfer></wallet-transfer>`:d`<passkey-deposit></passkey-deposit>`:d`<div class="bars"><span></span><span></span></div>`:d`<form @submit=${f(this,pa)}>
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
      ${this.tab==="deposit"?k(this,ue,pm).call(this):k(this,ue,hm).call(this)}
      <p class="note" role="status">${this.trouble||this.done}</p>
    </form>`},pm=function(){let e=$.session.address,t=Ot(this.amount),n=t&&f(this,Is)!==void 0&&t>f(this,Is),i=bt()?n?"Your wallet holds less":t?`Deposit ${Q(t)}`:"Enter an amount":"Open the wallet first";return d` <small
        >Wallet ${Fs(e)}${f(this,Is)===void 0?"":` holds ${Ce(f(this,Is))}`}</small
      >
      ${this.step?Ya([...om.slice(0,-1),wd()],this.step):""}
      <button
        class="main"
        ?disabled=${this.works||f(this,bs)?.isPaying()||!t||!!n||!bt()}
      >
        ${this.works?om[this.step||1]:i}
      </button>`},hm=function(){let e=Number($.balances?.cash??0),[t,n]=[Number(f(this,Pt)?.minimum??0),Number(f(this,Pt)?.fee??0)],i=Ot(this.amount)??0,l=i>=e&&!Number($.balances?.locked),p=[[!i,"Enter an amount"],[i>e,"More than your cash"],[i<t&&!l,"Less than the minimum"],[i<=n,"Not more than the fee"],[ua()&&i-n<Number($.status.vault.claimed_from),"Too little to arrive by itself"],[!bt(),"Open the wallet first"]].find(([m])=>m)?.[1];return d` <small>
        You can withdraw up to ${Q(Math.floor(e*100)/100)}.
        ${t?`The minimum is ${nl(t)}, or all of your cash.`:""}
        ${e>0&&e<t?`For all of it, enter ${Hs(e)}. Your agents must have none.`:""}
        ${Av(Math.max(0,i-n))}
      </small>
      ${n?d`<p>The fee is ${nl(n)}.${p?"":d` You receive <b>${Q(i-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!f(this,Pt)||!!p}>
        ${this.works?"Confirm in your wallet":p??`Withdraw ${Q(i)}`}
      </button>`},pa=new WeakMap,fm=function(){let[e,t]=[Ms(),Zt()?.required];if(!e&&!t)return"";let n=(e?.period_seconds??0)*1e3/kl,i=()=>{Sl(0).catch(l=>this.trouble=Vt(l))};return d`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${Q(e.budget)} ${n===1?"a day":`in ${Ce(n*24)} hours`}, until ${an(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(t?`${Q(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${io}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&d`<button @click=${i}>${t?"End it and cancel its orders":"End it"}</button>`}
    </div>`},mm=function(){let e=f(this,mr);return e.length?d`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(t=>{let n={requested:0,batched:0,queued:1,payable:2}[t.state],i=["In the next payout",t.payable_at?`Safety wait until ${ed(t.payable_at)}`:"Safety wait","Paid to your wallet"];return d`<p><b>${Q(t.amount)}</b></p>
          ${Ya(i,n)}
          ${t.automatic?d`<small>It arrives by itself. You can close this page.</small>`:""}
          ${t.state==="payable"&&!t.automatic?d`<button class="main" ?disabled=${this.works||!bt()} @click=${()=>k(this,ue,gm).call(this,t)}>Have ${Q(t.amount)} paid</button>`:""}`})}
    </div>`:""},bm=function(){return f(this,Sn).length?d`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${f(this,Sn).slice(0,_v).map(({amount:e,transaction:t})=>d`<p>
              <b>${Q(e)}</b> <small title=${t}>Transaction ${Fs(t)}</small>
            </p>`)}
    </div>`:""},gm=async function({id:e}){this.trouble=this.done="",this.works=!0,await yd(bt(),`/v1/withdrawals/${e}/claim`,{}).catch(t=>this.trouble=Vt(t)),this.works=!1,await k(this,ue,da).call(this)},_([D()],Ds.prototype,"tab",2),_([D()],Ds.prototype,"amount",2),_([D()],Ds.prototype,"step",2),_([D()],Ds.prototype,"works",2),_([D()],Ds.prototype,"trouble",2),_([D()],Ds.prototype,"done",2),Ds=_([Z("money-panel")],Ds);var pu=864e5,Nv={Day:pu,Week:7*pu,Month:30*pu,All:1/0},Ov={Day:"Day",Week:"Week",Month:"Month",All:"All"},br,gr,Ni,ha,ym,Ho=class extends X{constructor(){super(...arguments);T(this,ha);this.range="All";T(this,br,[]);T(this,gr,new mt(async()=>{let e=Ve();return{now:e,...await Pe(`/v1/profit?from=${Math.max(0,e-Nv[this.range])}`)}}));T(this,Ni,({kind:e})=>{if(e!=="fill"&&e!=="payout"||f(this,br).length>1)return;let t=()=>{f(this,br).shift(),f(this,gr).start()};f(this,br).push(setTimeout(t,Ki),setTimeout(t,5*Ki))})}connectedCallback(){super.connectedCallback(),$.listeners.add(f(this,Ni)),f(this,gr).start(),f(this,Ni).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),$.listeners.delete(f(this,Ni)),f(this,br).splice(0).forEach(clearTimeout)}render(){return d`<section class="panel profit" aria-label="Realized profit">
      ${f(this,gr).show(e=>k(this,ha,ym).call(this,e),2)}
    </section>`}};br=new WeakMap,gr=new WeakMap,Ni=new WeakMap,ha=new WeakSet,ym=function({data:e,now:t}){let n=Number(e[0]?.[1]??0),i=[],l=(m,v)=>i.push([Math.max(m,(i.at(-1)?.[0]??0)+1),v]);for(let[m,v]of e)i.length&&l(m-1,i.at(-1)[1]),l(m,Number(v)-n);let{text:c,tone:p}=At(i.at(-1)?.[1]??0);return i.length&&l(t,i.at(-1)[1]),d`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${p}>${c}</dd>
          </div>
        </dl>
        ${gt("profit-range","Time shown",Ov,this.range,m=>{this.range=m,f(this,gr).start()})}
      </div>
      ${e.length>1?d`<price-chart .scale=${sf} .lines=${[{name:"Profit",chosen:!0,points:i}]}></price-chart>`:d`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},_([D()],Ho.prototype,"range",2),Ho=_([Z("profit-chart")],Ho);var vm=ul(class extends dl{constructor(s){if(super(s),s.type!==qs.PROPERTY&&s.type!==qs.ATTRIBUTE&&s.type!==qs.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!fd(s))throw Error("`live` bindings can only contain a single expression")}render(s){return s}update(s,[r]){if(r===In||r===Ts)return r;let e=s.element,t=s.name;if(s.type===qs.PROPERTY){if(r===e[t])return In}else if(s.type===qs.BOOLEAN_ATTRIBUTE){if(!!r===e.hasAttribute(t))return In}else if(s.type===qs.ATTRIBUTE&&e.getAttribute(t)===r+"")return In;return pl(s),r}});var wm="/v1/privacy",Yo,Tn,fa,$m,Oi=class extends X{constructor(){super(...arguments);T(this,fa);this.trouble="";T(this,Yo);T(this,Tn,new mt(()=>Pe(wm)))}willUpdate(){let e=$.session?.account;e!==f(this,Yo)&&(P(this,Yo,e),f(this,Tn).value=void 0,e&&f(this,Tn).start())}render(){let e=f(this,Tn).value;if(!e)return"";let t=this.asked??e.public_positions;return d`<label class="option"
        ><input
          type="checkbox"
          .checked=${vm(t)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>k(this,fa,$m).call(this,!t)}
        /><span
          ><b>Make my positions public</b><br /><small
            >Anybody who knows your wallet’s address can then see your shares, their cost and their profit. Bots written
            for Polymarket need this.</small
          ></span
        ></label
      >
      ${this.trouble&&d`<p class="down" role="alert">${this.trouble}</p>`}`}};Yo=new WeakMap,Tn=new WeakMap,fa=new WeakSet,$m=async function(e){this.trouble="",this.asked=e;try{f(this,Tn).value=await on(wm,{public_positions:e})}catch(t){this.trouble=Ut(ct(t)),await f(this,Tn).start()}this.asked=void 0},_([D()],Oi.prototype,"trouble",2),_([D()],Oi.prototype,"asked",2),Oi=_([Z("public-positions")],Oi);var Pv=1e4,km=({subaccount:s})=>Number(s.cash)+Number(s.positions_value),hu=()=>{ut().catch(()=>{})},qo,_n,Pi,Ci,Li,zo,Zs,fu,Sm,Tm,Fo=class extends X{constructor(){super(...arguments);T(this,Zs);this.tab="positions";T(this,qo);T(this,_n,[]);T(this,Pi,null);T(this,Ci,new mt(()=>k(this,Zs,fu).call(this,null)));T(this,Li);T(this,zo,({kind:e})=>{e==="transfer"&&hu(),!(this.tab!=="history"||f(this,Li))&&P(this,Li,setTimeout(()=>{P(this,Li,void 0),f(this,Ci).start()},Ki))})}connectedCallback(){super.connectedCallback(),$.listeners.add(f(this,zo)),Zt()&&hu(),P(this,qo,setInterval(()=>document.hidden||!As()?.some(km)||hu(),Pv))}disconnectedCallback(){super.disconnectedCallback(),$.listeners.delete(f(this,zo)),clearInterval(f(this,qo))}render(){Qt("Portfolio");let{session:e,balances:t,positions:n,orders:i}=$;if(e&&!e.address)return d`<h1>Portfolio</h1>
        <p class="empty">
          ${_e?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${_e?"Join":"Connect wallet"}
          </button>
        </p>`;_e&&qn().catch(()=>{});let l=[...n,...i,...f(this,_n)].flatMap(({market:E})=>E??[]);$.learn(l).catch(()=>{});let c=n.flatMap(Cv),p=c.reduce((E,{held:q,now:O,paid:ee})=>E+q*(O??ee??0),0),m=c.reduce((E,{held:q,now:O,paid:ee})=>E+(O!==null&&ee!==null?q*(O-ee):0),0),v=(As()??[]).reduce((E,q)=>E+km(q),0),b=c.some(({paid:E})=>E!==null),{text:w,tone:R}=At(m,qe),[A,S,Y]=[t?.cash,t?.locked,t?.withdrawing].map(Number),F=(E,q,O="")=>d`<div>
        <dt>${E}</dt>
        <dd class=${O}>${t||!e?.account?q:"\u2013"}</dd>
      </div>`;return d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?d`<small>Wallet ${Fs(e.address)} · <a href="/account">Your account</a> · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>$.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${F("All together",qe((A||0)+(S||0)+(Y||0)+p+v),"live")}
            ${F("Cash to trade with",qe(A||0))} ${F("Set aside in orders",qe(S||0))}
            ${v?F("With your agents",qe(v)):""}
            ${b?F("Profit on your shares",w,`${R} live`):""}
          </dl>
          ${e?.account&&$.status?.history?d`<profit-chart></profit-chart>`:""}
          ${Fr("portfolio","Portfolio",{positions:`Positions ${c.length||""}`,orders:`Open orders ${i.length||""}`,history:"History"},this.tab,E=>k(this,Zs,Sm).call(this,E))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>Lv(c),orders:()=>d`<open-orders></open-orders>`,history:()=>$.status?.history?f(this,Ci).show(()=>k(this,Zs,Tm).call(this)):d`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
          ${this.tab==="positions"&&!_e?d`<public-positions></public-positions>`:""}
        </section>
      </div>
      ${_e?d`<play-panel></play-panel>`:d`<money-panel></money-panel>`}
      ${e?.account?Yr(e.account,d`<rewards-panel></rewards-panel>`):""}
    </div>`}};qo=new WeakMap,_n=new WeakMap,Pi=new WeakMap,Ci=new WeakMap,Li=new WeakMap,zo=new WeakMap,Zs=new WeakSet,fu=async function(e){let{data:t,next_cursor:n}=await Pe(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return P(this,_n,e?[...f(this,_n),...t]:t),P(this,Pi,n),this.requestUpdate(),!0},Sm=function(e){this.tab=e,e==="history"&&f(this,Ci).start()},Tm=function(){return f(this,_n).length?d`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${f(this,_n).map(e=>d`<tr>
                <td>${Iv(e)}<small>${Ys(e.time)}</small></td>
                <td>${At(e.amount,qe).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${f(this,Pi)?d`<p class="empty"><button @click=${()=>k(this,Zs,fu).call(this,f(this,Pi))}>Show more</button></p>`:""}`:d`<p class="empty">
        Nothing yet. Every trade, payout${_e?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},_([D()],Fo.prototype,"tab",2),Fo=_([Z("portfolio-page")],Fo);function Cv(s){let r=$.markets.get(s.market),e=r&&$.fresh(r),t=Number(s.yes)&&Number(s.no);return["yes","no"].filter(n=>Number(s[n])).map(n=>{let i=(e&&id(e,n))??(t?"0.5":null);return{market:s.market,outcome:n,held:Number(s[n]),paid:t||!s.average_price?null:Number(s.average_price),now:i?Number(i):null}})}function Lv(s){return s.length?d`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${s.map(({market:r,outcome:e,held:t,paid:n,now:i})=>{let l=n!==null&&i!==null?At(t*(i-n),qe):void 0,c=$.markets.get(r),p=c&&$.fresh(c),m=p&&Ue(p),v=p&&!m&&rd(p,e),b=[m&&Rs(p),n!==null&&`bought at ${Ir(n)}`,i!==null&&v&&`now ${Ir(i)}`,i!==null&&!v&&p?.last_price&&!p.result&&`last traded at ${Ir(i)}`,p&&!m&&!v&&"nobody buys at the moment"];return d`<tr>
          <td>
            ${vi(c,e,t)} ${vn(c)}<small>${b.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${qe(t)}</td>
          <td>
            <b class="live">${i===null?"\u2013":qe(t*i)}</b
            >${l&&d`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${m?"":d`<a class="button" href=${`/events/${c?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:d`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var Dv={get deposit(){return _e?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function Iv({kind:s,side:r,outcome:e,shares:t,price:n,market:i,amount:l}){let c=i?$.markets.get(i):void 0;return s==="withdrawal"?_e?"Taken back after a cancelled question":Number(l)>0?"Withdrawal came back":$.session?.address?`Withdrawal to ${Fs($.session.address)}`:"Withdrawal":s==="redeem"?d`${Wv(c,n,t,l)} ${vn(c)}`:s==="fill"&&e&&t&&n?d`${r==="buy"?"Bought":"Sold"} ${vi(c,e,t)} at ${Nt(n)}
    ${vn(c)}`:d`${Dv[s]??(Number(l)<0?"Paid":"Received")} ${vn(c)}`}function Wv(s,r,e,t){let n=Hn(r);return!n||!e?r?`Paid out at ${Nt(r)} for ${fe(s,"yes")}`:"Paid out":Number(t)?d`Paid out ${vi(s,n,t)}`:d`Lost ${vi(s,n==="yes"?"no":"yes",e)}`}var Vv=7,ba=document.documentElement;Be.theme&&(ba.dataset.theme=Be.theme);function Uv(){ba.dataset.theme=Be.theme=Sd()?"light":"dark",as()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",un);var xn,_m,xm,Em,ma=class extends X{constructor(){super(...arguments);T(this,xn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",Dd),this.addEventListener("connect",()=>{_e?qn().then(({openDialog:e})=>e(),()=>{}):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",as),$.start()}render(){let[e="events"]=Ga();xo();let t=$.session?.scopes.includes("operator"),n=(i,l,c)=>d`<a href=${l} aria-current=${c?"page":Ts}>${i}</a>`;return d` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${Yn.name}, all events">${Td()}<span>${Yn.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${$.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${t?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${t?"":d`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
          ${Ud()}
        </nav>
        ${k(this,xn,_m).call(this)} ${k(this,xn,xm).call(this)}
        <button class="theme" aria-label="Change theme" @click=${Uv}></button>
      </header>
      <main id="main" tabindex="-1">
        ${qd()}${vf()}<access-notice></access-notice><last-visit></last-visit>${k(this,xn,Em).call(this,e)}
      </main>
      ${_d()}
      <connect-dialog></connect-dialog>
      <page-notices></page-notices>`}};xn=new WeakSet,_m=function(){let{state:e,heard:t}=$.stream;e==="live"?delete ba.dataset.connection:ba.dataset.connection=e;let i={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Qe()-t)/1e3)} s old`}[e];return d`<span class="connection" role="status">${i}</span>`},xm=function(){let{session:e,balances:t}=$;if(!e)return"";if(e.scopes.includes("operator"))return d`<button class="plain link" @click=${()=>$.leave()}>Log out</button>`;if(_e&&!e.account)return yf();if(!e.address)return d`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`;let n=_e&&_e.length<=Vv?_e:"Cash";return d`<a class="cash" href="/portfolio"
      >${t?d`${n} <b>${qe(t.cash)}</b>`:Fs(e.address)}</a
    >`},Em=function(e){let[,t]=Ga();if(e==="events"&&t)return d`<event-page .slug=${t}></event-page>`;if(e==="series"&&t)return d`<event-page follows .slug=${t}></event-page>`;if(e==="leaderboard")return d`<leaderboard-page></leaderboard-page>`;if(e==="portfolio")return d`<portfolio-page></portfolio-page>`;if(e==="agents")return d`<agents-page></agents-page>`;if(e==="operator")return Wd("operator",()=>import("./operator-page-KIUJDUAL.js"),()=>d`<operator-page></operator-page>`);if(e==="events")return d`<event-list></event-list>`;let n={...$f,...Fd};return Object.hasOwn(n,e)?n[e]():(Qt("Not found"),d`<h1>There is no such page</h1>
      <p><button @click=${()=>zr("/")}>All events</button></p>`)},ma=_([Z("quorumbook-page")],ma);export{ma as Page};

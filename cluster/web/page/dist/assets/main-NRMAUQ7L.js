import{a as kd,b as Sd,c as Td,d as ja,e as _d,f as yl,g as xd}from"./chunk-5BJNXFRG.js";import{a as Fd,b as qd,c as jd,d as zd,e as Bd,f as Kd}from"./chunk-Q376VVRZ.js";import{a as qr,b as gt}from"./chunk-Q7K7LJIZ.js";import{a as ed,b as Qi,c as bd,d as gd,e as yd}from"./chunk-6KHHB4JQ.js";import{a as qs,b as pl,c as hl,d as vd,e as Yr,f as pn,g as fl,h as wd,i as ml,j as Fr}from"./chunk-H6DAJI2S.js";import{a as Za,b as Be,c as jr,d as to,e as zr,f as Qt,g as Yd}from"./chunk-X2Q532TF.js";import{a as Br,c as js,d as Gd}from"./chunk-4AVJJWFL.js";import{a as qn,b as Md,c as Ad,d as Nd,e as Od}from"./chunk-DKZMGHHE.js";import{a as Ka,b as Wd,c as Vd,d as Ga,e as $l,f as Ud,g as Ja,h as Hd,i as Qa,j as kl,k as Ut}from"./chunk-WIGIYR4R.js";import{a as $d,c as bl,e as gl,f as qe,g as za,h as Rd,i as Zi,j as hn,k as Pd,m as Xi,n as Cd,o as Ld,p as bt,q as eo,r as jn,s as Ba,t as Dd,u as Id,v as wl,w as Vt}from"./chunk-CGMUSXY2.js";import{a as Z,b as _e,c as D}from"./chunk-IP2CGE5O.js";import{a as vl,b as Fn,c as Ed}from"./chunk-DT2EU6QP.js";import{$ as xs,A as an,Aa as cl,B as ct,Ba as Rs,C as Hs,Ca as ul,Da as hd,E as ve,Ea as dl,F as zi,Fa as Ki,G as Q,Ga as fd,H as je,Ha as Gi,I as td,Ia as md,Ja as w,K as rl,Ka as Ji,L as At,La as mt,M as sd,N as Ce,O as Fa,P as Nt,Q as qa,R as Wr,S as Vr,T as Un,U as Ot,W as Bi,X as Ys,Y as cn,Z as _s,_ as nd,a as _,aa as rd,b as f,ba as Ur,c as T,ca as Fs,d as P,da as as,e as k,ea as un,f as ji,fa as id,ga as X,ha as od,i as d,ia as ld,j as nl,ja as fe,k as Wn,ka as Hr,l as Ts,la as il,ma as ad,n as Ve,na as cd,o as Ku,oa as ol,p as Qe,pa as dn,q as Gu,qa as ll,r as Ju,ra as al,s as Vn,t as Qu,ta as ud,u as Zu,ua as dd,v as Pe,va as Hn,w as St,wa as Es,x as Xu,xa as Ue,y as at,ya as pd,z as ln,za as Yn}from"./chunk-35HFKBLV.js";var Jd=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},Sl=pl(class extends hl{constructor(t){if(super(t),t.type!==qs.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],i=[],l=0;for(let c of t)n[l]=s?s(c,l):l,i[l]=e(c,l),l++;return{values:i,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=wd(t),{values:i,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,i;let c=this.ut??=[],p=[],m,v,b=0,$=n.length-1,R=0,A=i.length-1;for(;b<=$&&R<=A;)if(n[b]===null)b++;else if(n[$]===null)$--;else if(c[b]===l[R])p[R]=pn(n[b],i[R]),b++,R++;else if(c[$]===l[A])p[A]=pn(n[$],i[A]),$--,A--;else if(c[b]===l[A])p[A]=pn(n[b],i[A]),Yr(t,p[A+1],n[b]),b++,A--;else if(c[$]===l[R])p[R]=pn(n[$],i[R]),Yr(t,n[b],n[$]),$--,R++;else if(m===void 0&&(m=Jd(l,R,A),v=Jd(c,b,$)),m.has(c[b]))if(m.has(c[$])){let S=v.get(l[R]),Y=S!==void 0?n[S]:null;if(Y===null){let F=Yr(t,n[b]);pn(F,i[R]),p[R]=F}else p[R]=pn(Y,i[R]),Yr(t,n[b],Y),n[S]=null;R++}else ml(n[$]),$--;else ml(n[b]),b++;for(;R<=A;){let S=Yr(t,p[A+1]);pn(S,i[R]),p[R++]=S}for(;b<=$;){let S=n[b++];S!==null&&ml(S)}return this.ut=l,fl(t,p),Wn}});var Zd="quorumbook",Xd=()=>{globalThis.indexedDB?.deleteDatabase(Zd)},Qd=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(Zd,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let i=r(n.result.transaction("keys",t).objectStore("keys"));i.onsuccess=()=>e(i.result),i.onerror=()=>s(i.error)}});async function db(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await Qd("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await Qd("readwrite",c=>c.put(l,r))}let s=Ba(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Pe("/v1/withdrawal-keys");if(!n.some(l=>l.public_key===s&&(l.expires_at??1/0)>Ve())){await gl(t,r,w.status.vault.chain_id);let l=await at("/v1/withdrawal-keys/prepare",{public_key:s}),c=JSON.stringify(l.typed_data),p=await t.request({method:"eth_signTypedData_v4",params:[r,c]});await at("/v1/withdrawal-keys",{registration:l.registration,signature:p})}return{key:e.privateKey,publicKey:s}}async function ep(t,r,e){let{key:s,publicKey:n}=await db(t,r),{id:i,challenge:l}=await at("/v1/withdrawals/prepare",{amount:e,public_key:n}),c=Dd(l),p=Ba(new Uint8Array(await crypto.subtle.sign("Ed25519",s,c)));await at("/v1/withdrawals",{id:i,signature:p})}var so={budget:500,days:90},_l=864e5,pb=3e4,hb=36e5,Tl,fb=0,Zt=()=>Tl?.account===w.session?.account?Tl?.value:void 0,Ms=()=>Zt()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Ve());async function ut(){let t=w.session.account,r=++fb,e=await Pe("/v1/approvals");return r>(Tl?.request??0)&&(Tl={account:t,value:e,request:r}),e.available&&Xd(),as(),e}function mb(t,r){if(!(t.account===0&&(r.slot==="new"?Number(t.slot)>0:t.slot===(r.slot??0))&&t.ownSubaccount===(r.deposit!==void 0)&&Number(t.moveToSubaccountUsdc)===Number(r.deposit??0)&&Number(t.budgetUsdc)===Number(r.budget)&&Number(t.periodSeconds)*1e3>=_l&&Math.abs(Number(t.expiry)/1e6-Number(r.expires_at))<1e3))throw new Error("The server has prepared another approval than yours. Nothing was signed.")}async function no(t,r,e){let s=w.session.address,n=await at("/v1/approvals/prepare",r),{approval:i,chain_id:l,transaction:c}=n;t===hn&&mb(n.typed_data.message,r),l&&await gl(t,s,l);let p;l&&c&&await wl(t,s)?await Td(t,l,[c],e):p=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let m=Ve()+(p?pb:hb);for(;;)try{let v=await at("/v1/approvals",{approval:i,signature:p});return await ut(),v}catch(v){if(!(v instanceof Vn)||v.status==="rejected"||Ve()>m)throw v;await kd()}}var Xa=(t,r)=>({budget:t.toFixed(2),expires_at:Ve()+Math.round(r*_l)});async function xl(t){await an(`/v1/approvals/${t}`),await ut()}var bb=36e5,ec="agent-name",cs=t=>t.state!=="ended",As=()=>Zt()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(cs(r))-Number(cs(t))||r.expires_at-t.expires_at),zn=t=>t.keys[0]?.label||cs(t)&&qe[ec]||`Agent ${t.slot}`;async function El(t,r){let{slot:e}=t,s=await at("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});delete qe[ec];for(let{id:n}of t.keys)await an(`/v1/api-keys/${n}`);return await ut().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function tp(t,{name:r,amount:e,hours:s,budget:n},i,l){let c=i&&await El(i,r);i||(qe[ec]=r);let p=()=>({slot:i?.slot??"new",deposit:Un(e),budget:Un(n),expires_at:Ve()+Math.round(s*bb)}),m=await yd(()=>no(t,p(),l));return c&&m.account===i.account?c:El(m,r)}var gb=5,sp=24*366,yb=64,fn,tc,sc,Rl,us=class extends X{constructor(){super(...arguments);T(this,fn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";T(this,Rl,async e=>{e.preventDefault();let s=k(this,fn,sc).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=As()?.find(c=>c.slot===this.ended?.slot),i=()=>{this.waits="The network confirms, as for a deposit"},l=await tp(bt(),s,n,i);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ut().catch(()=>{});let l=As()?.some(c=>cs(c)&&zn(c)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=Vt(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?zn(this.ended):"")}render(){let e=k(this,fn,sc).call(this),s=(n,i,l)=>d`<div>
        <label for="agent-${n}"><b>${i}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${yb}
          autocomplete="off"
          .value=${n==="budget"?f(this,fn,tc):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[n]=c.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return d`<form class="panel money" aria-labelledby="agent-form" @submit=${f(this,Rl)}>
      <h2 id="agent-form">${this.ended?`Start ${zn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount",`Amount in ${zi()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget",`Budget in ${zi()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${Q(e.amount)}`)}
        </button>
        ${this.ended?d`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};fn=new WeakSet,tc=function(){let e=Ot(this.amount);return this.budget??(e?Hs(gb*e):"")},sc=function(){let[e,s,n,i]=[this.name.trim(),Ot(this.amount),Ot(this.hours),Ot(f(this,fn,tc))];return bt()?e?/^\d+$/.test(e)?"Use a letter in the name":As()?.some(l=>cs(l)&&zn(l)===e)?"An agent has this name":s?s>Number(w.balances?.cash??1/0)?"Not enough cash":!n||n>sp?`Enter up to ${sp} hours`:i?{name:e,amount:s,hours:n,budget:i}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},Rl=new WeakMap,_([_e({attribute:!1})],us.prototype,"ended",2),_([D()],us.prototype,"name",2),_([D()],us.prototype,"amount",2),_([D()],us.prototype,"hours",2),_([D()],us.prototype,"budget",2),_([D()],us.prototype,"waits",2),_([D()],us.prototype,"trouble",2),us=_([Z("agent-form")],us);var np=["-P","-m","quorumbook.client.agent"],vb={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},wb={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},rp=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Kr,ip,op,Ns=class extends X{constructor(){super(...arguments);T(this,Kr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=k(this,Kr,ip).call(this),s=(i,l,c)=>d`<label class="option"
        ><input type="checkbox" .checked=${this[i]} @change=${()=>this[i]=!this[i]} /><span
          ><b>${l}</b><br /><small>${c}</small></span
        ></label
      >`,n=w.status?.test_wallet||w.status?.play?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return d`<section class="panel agent-setup" aria-labelledby="agent-setup">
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
      <div class="scroll">${qr("client","Client",vb,this.client,i=>this.client=i)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${wb[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>k(this,Kr,op).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Kr=new WeakSet,ip=function(){let e=this.python.trim()||"python3",s=[...np,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},i={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:i},null,2):this.client==="shell"?Object.entries(n).map(([l,c])=>`export ${l}=${rp(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:i}}),"END",`openclaw skills install "$(${rp(e)} ${np.join(" ")} --skill)" --force`].join(`
`)},op=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},_([_e({attribute:!1})],Ns.prototype,"made",2),_([D()],Ns.prototype,"client",2),_([D()],Ns.prototype,"python",2),_([D()],Ns.prototype,"realMoney",2),_([D()],Ns.prototype,"confirms",2),_([D()],Ns.prototype,"copied",2),Ns=_([Z("agent-setup")],Ns);var $b=3e3,kb={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Bn,Gr,Jr,dt,nc,lp,ap,cp,up,dp,rc,zs=class extends X{constructor(){super(...arguments);T(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";T(this,Bn,new Map);T(this,Gr);T(this,Jr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Jr))}willUpdate(){Qt("Agents"),w.session?.account!==f(this,Gr)&&(P(this,Gr,w.session?.account),this.made=this.ended=void 0,f(this,Bn).clear(),k(this,dt,nc).call(this))}render(){return d`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${k(this,dt,lp).call(this)}`}};Bn=new WeakMap,Gr=new WeakMap,Jr=new WeakMap,dt=new WeakSet,nc=async function(){if(f(this,Gr)){try{await ut();for(let e of As()??[])!cs(e)&&f(this,Bn).has(e.slot)||f(this,Bn).set(e.slot,(await Pe(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${Ut(ct(e))}`}this.requestUpdate(),clearTimeout(f(this,Jr)),this.isConnected&&P(this,Jr,setTimeout(()=>k(this,dt,nc).call(this),$b))}},lp=function(){let[{session:e},s,{made:n}]=[w,As(),this],i=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?d`<p class="empty">
        <button class="main" @click=${i}>${ve?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?d`<p class="empty">
        <a href="/portfolio">${ve?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:s?Zt().available?d`<div class="split agents">
      <div>
        ${n&&Fr(n,d`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":d`<p class="panel empty">You have no agents yet.</p>`}
        ${Sl(s,l=>l.slot,l=>k(this,dt,ap).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:d`<p class="empty">This exchange does not offer agents yet.</p>`:Ji(4)},ap=function(e){let{slot:s,subaccount:n}=e,[i,l,c]=[zn(e),At(n.result),cs(e)],p=(m,v,b="")=>d`<div>
        <dt>${m}</dt>
        <dd class=${b}>${v}</dd>
      </div>`;return d`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${i}</h2>
          <small>${c?`Runs until ${_s(e.expires_at)}`:"Ended"} · got ${Q(n.deposited)}</small>
        </div>
        <div class="actions">${k(this,dt,cp).call(this,e,i)}</div>
      </div>
      <dl class="totals">
        ${p("Result",l.text,l.tone)}
        ${c?p("Cash",Q(n.cash)):p("Returned to you",Q(n.returned))}
        ${p("In shares",Q(n.positions_value))}
        ${c?p("Budget left",Q(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?d`<p>Nobody else bids for ${Ce(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${k(this,dt,up).call(this,e)} ${k(this,dt,dp).call(this,f(this,Bn).get(s))}
      ${this.trouble.slot===s?d`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},cp=function(e,s){let{slot:n}=e,i=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await El(e,s))},c=async()=>{await xl(n),this.made?.slot===n&&(this.made=void 0)};return cs(e)?d`<button ?disabled=${this.busy===n} @click=${()=>k(this,dt,rc).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>k(this,dt,rc).call(this,n,c)}>Stop</button>`:d`<button @click=${i}>Start again</button>`},up=function(e){return e.state==="other_broker"?d`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:cs(e)?e.keys.length?"":d`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?d`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},dp=function(e){return e?e.length?d`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:i,message:l})=>d`<li>
              <small>${Ys(s)}</small><br />Tried to ${n}. <b>${kb[i]??Ut(l)}</b>
            </li>`)}
      </ul>
    </details>`:d`<small>No refused attempts.</small>`:""},rc=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${Ut(ct(n))} Try again.`}),this.busy=0},_([D()],zs.prototype,"made",2),_([D()],zs.prototype,"ended",2),_([D()],zs.prototype,"busy",2),_([D()],zs.prototype,"trouble",2),_([D()],zs.prototype,"outdated",2),zs=_([Z("agents-page")],zs);var pp=3650,ro,io,Ml,Al,Bs=class extends X{constructor(){super(...arguments);this.budget=Hs(Ms()?.budget??so.budget);this.days=String(so.days);this.waits="";this.trouble="";this.closed=()=>{};T(this,ro,!1);T(this,io,()=>this.querySelector("dialog").close());T(this,Ml,()=>{this.remove(),this.closed(f(this,ro))});T(this,Al,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=Xa(Ot(this.budget),Ot(this.days));await no(bt(),s,()=>this.waits="The network confirms, as for a deposit"),P(this,ro,!0),f(this,io).call(this)}catch(s){this.trouble=Vt(s)}this.waits=""})}firstUpdated(){ed(this.querySelector("dialog"))}render(){let[e,s]=[Ot(this.budget),Ot(this.days)],n=bt()?e?!s||s>pp?`Enter up to ${pp} days`:"":"Enter an amount":"Open the wallet first",i=(l,c)=>d`<label for="approval-${l}"><b>${c}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:p})=>this[l]=p.value}
        />`;return d`<dialog class="panel" aria-labelledby="approval" @close=${f(this,Ml)}>
      <form class="money" @submit=${f(this,Al)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${f(this,io)}>✕</button>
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
    </dialog>`}};ro=new WeakMap,io=new WeakMap,Ml=new WeakMap,Al=new WeakMap,_([D()],Bs.prototype,"budget",2),_([D()],Bs.prototype,"days",2),_([D()],Bs.prototype,"waits",2),_([D()],Bs.prototype,"trouble",2),Bs=_([Z("approval-dialog")],Bs);var oo=()=>new Promise(t=>{let r=new Bs;r.closed=t,document.body.append(r)});async function Qr(){let t=bt();return!t||t===hn||Zt()?.required&&!jn(t)?oo():(await no(t,Xa(so.budget,so.days)),!0)}var Sb="1000";async function ic(t){await Id(t),jn(t)&&(w.session?.account||await yl(t,Sb,()=>{}),(await ut()).required&&!Ms()&&await Qr())}function Tb(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return d`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>d`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function _b(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?d`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:d`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var lo,Os,hp,Nl,Zr,Ol,fp,Kn=class extends X{constructor(){super(...arguments);T(this,Os);this.waits="";this.isUnsupported=!1;this.trouble="";T(this,lo);T(this,Zr,()=>this.querySelector("dialog")?.close());T(this,Ol,e=>{e.target===e.currentTarget&&f(this,Zr).call(this)})}updated(){let e=w.session?.account;e&&e!==f(this,lo)&&ut().catch(()=>{}),P(this,lo,e)}open(){this.trouble="",Xi()&&vl(import("./passkey-BND6MBTU.js")).catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=Ld();return d`<dialog class="panel connect" aria-labelledby="connect" @click=${f(this,Ol)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${f(this,Zr)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${Xi()?k(this,Os,hp).call(this):w.status?.passkeys?_b():""}
      ${e.map(s=>k(this,Os,Nl).call(this,s.name,jn(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!Xi()))}
      ${w.status?.test_wallet?d`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||Xi())?Tb():""}
    </dialog>`}};lo=new WeakMap,Os=new WeakSet,hp=function(){let[e,s]=["Waiting for the passkey\u2026",Cd()],n=k(this,Os,Nl).call(this,"Sign up with a passkey",e,Pd,!s),i=k(this,Os,Nl).call(this,"Log in with your passkey",e,()=>hn,s);return d`${s?[i,n]:[n,i]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},Nl=function(e,s,n,i){return d`<button
      class=${i?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>k(this,Os,fp).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},Zr=new WeakMap,Ol=new WeakMap,fp=async function(e,s){this.waits=e,this.trouble="";try{await ic(await s()),f(this,Zr).call(this)}catch(n){this.trouble=Vt(n),this.isUnsupported||=bl(n)==="passkey_unsupported"}this.waits=""},_([D()],Kn.prototype,"waits",2),_([D()],Kn.prototype,"isUnsupported",2),_([D()],Kn.prototype,"trouble",2),Kn=_([Z("connect-dialog")],Kn);var xb=1e4,mp=new Map,oc,bp;function gp(t){return oc??=w.stream.subscribe("live_prices",void 0,({data:r})=>{for(let e of r)mp.set(e.series,e);un()}),clearTimeout(bp),bp=setTimeout(()=>{oc?.(),oc=void 0},xb),mp.get(t)}var ao=1e3,Eb=6e4,Rb=15e3,lc=new Map;async function ac(t,r=1){let e=lc.get(t)??{askedAt:0,waits:!1};lc.set(t,Object.assign(e,{askedAt:Qe(),waits:!0}));try{return e.series=await St(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,un()}}function co(t){let{series:r,askedAt:e=-1/0,waits:s=!1}=lc.get(t)??{},n=Ve(),i=r?Math.min(Eb,Math.max(ao,(n-Mb(r,n))/10)):3*ao;return!s&&Qe()-e>=i&&ac(t).catch(()=>{}),id(ao-n%ao),r}function Mb({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(i=>Ue(w.fresh(i)))?e-10*ao:e>=s&&t.markets.some(i=>i.price_to_beat===null)?s:r.find(({results:i})=>i.includes(null))?.ends_at??0}function Xr({series:t},r){let[e,{starts_at:s,ends_at:n}]=[Ve(),t],[i,l]=e<s?["Starts in",s-e]:["Ends in",n-e],c=l>0&&!Ue(r);return d`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Ur(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    ${c?Ab(gp(t.name),r.price_to_beat,s):""}
    <div>
      <dt>${c?i:"Ended"}</dt>
      <dd><span role="timer">${c?rd(l):xs(n)}</span></dd>
    </div>
  </dl>`}function Ab(t,r,e){if(!t)return"";let s=Ve()-t.time,n=Math.max(...[t.value,r??""].map(p=>p.split(".")[1]?.length??0)),i=r&&t.time>=e?Number(t.value)-Number(r):void 0,[l,c]=i?i>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return d`<div>
    <dt>${s<Rb?"Price now":`At ${xs(t.time)}`}</dt>
    <dd class="live ${c}">
      ${Ur(t.value)}
      <small
        >${i===void 0?"\xA0":`${l} ${Ur(Math.abs(i).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function yp({results:t},r){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let e=t.filter(s=>Number(s)===1).length;return t.length>1?[String(e),`${e} of ${t.length} YES`,e?"yes":"no"]:e?["\u25B2",fe(r,"yes"),"yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC",fe(r,"no"),"no"]}var vp=(t,r,e)=>{let s=t.slice(0,r).reverse().map(i=>yp(i,e)),n=`Last results: ${s.map(([,i])=>i).join(", ")||"none yet"}`;return d`<span class="signs" role="img" aria-label=${n}
    >${s.map(([i,,l])=>d`<i class=${l}>${i}</i>`)}</span
  >`},wp=(t,r)=>t.length?d`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(e=>{let[s,n,i]=yp(e,r);return d`<li>
              <a class=${i} href=${jr(e.slug)}
                ><small>${xs(e.ends_at)}</small>
                <b
                  >${i&&e.results.length===1?d`<span aria-hidden="true">${s}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Nb=200,Pl=6e4,Ob=.1,[$p,cc]=[100,40],uo=new Map,uc=[],Cl=Pl;function Pb(t){let r=uo.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(Pl,e/20);w.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(Cl=Math.min(Cl,s)),uo.set(t.id,Object.assign(r,{askedAt:performance.now()})),uc.push(t.id)===1&&setTimeout(kp));let n=Ue(t)?t.result:Es(t),i=n===null?r.prices:[...r.prices,Number(n)];return i.length===1?[...i,...i]:i}async function kp(){for(let[s,{askedAt:n}]of uo)performance.now()-n>10*Pl&&uo.delete(s);let t=Xu(uc.splice(0,Nb)),r=Math.ceil(Cl/2e3);Cl=Pl,uc.length&&setTimeout(kp);let{data:e}=await St(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))uo.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});un()}function Ll(t){let r=t.map(Pb),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,i]=[(e+s)/2,Math.max(Ob,s-e)],l=m=>m.map((v,b)=>[$p*b/(m.length-1),cc*(.5-.9*(v-n)/i)]).map(([v,b],$)=>`${$?"L":"M"}${v.toFixed(1)} ${b.toFixed(1)}`).join(""),[c=[],...p]=r;return d`<svg class="spark" viewBox="0 0 ${$p} ${cc}" preserveAspectRatio="none" aria-hidden="true">
    ${c.length&&!p.length?nl`<path class="area" d="${l(c)}V${cc}H0z"/>`:""}
    ${p.map(m=>nl`<path class="other" d="${l(m)}"/>`)} ${nl`<path d="${l(c)}"/>`}
  </svg>`}var Cb=2,Lb=6;function Sp(t,r){let e=r?t.series?.name:void 0,s=e?co(e):void 0,n=s?.current??t,i=m=>e?to(e,m):jr(n.slug,m),l=al(n.markets).slice(0,Cb).map(m=>w.fresh(!e&&w.markets.get(m.id)||m));e||w.learnResults(l);let c=(n.market_count??n.markets.length)-l.length,p=n.markets.length===1?l[0].volume:n.volume;return d`<li class="card">
    <header>
      ${ll(n)}
      <h2><a href=${i()}>${Hr(n)}</a></h2>
    </header>
    ${e&&l[0]?Xr(n,l[0]):""}
    ${n.markets.length===1?Db(l[0],i):Ib(l,i)}
    <footer>
      <span>${sd(p)} traded${c?` \xB7 ${c} more`:""}</span>
      ${e?vp(s?.past??[],Lb,l[0]):d`<span>${ol(n,l,cn)}</span>`}
    </footer>
  </li>`}var Tp=t=>{let r=Es(t);return r?Vr(r):"\u2013"};function Db(t,r){if(Ue(t))return d`${Ll([t])}${_p(t,"Result: ")}`;let e=i=>d`<a class="button ${i}" href=${r({side:i})}
      >${fe(t,i)} <b class="live">${Hn(t,i)}</b></a
    >`,s=t.up_or_down||t.sides?.length,n=Es(t)?s?`chance of ${fe(t,"yes")}`:!t.series&&dl(t)||"chance":"No price yet";return d`<div class="trend">
      <p><b class="live">${Tp(t)}</b><small>${n}</small></p>
      ${Ll([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Ib(t,r){let e=(s,n)=>d`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return d`${Ll(t)}
    <ul class="leading">
      ${t.map(s=>d`<li>
            <span>${s.name}</span>
            ${Ue(s)?_p(s):d`<b class="live">${Tp(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function _p(t,r=""){let e=Rs(t),s=cl(t)?void 0:Yn(t.result);return d`<p class="result ${s??""}">${s?r:""}${e}</p>`}var Wb={"":"Open",closed:"Awaiting answer",over:"Resolved"},Vb={"":"Most traded",closing:"Closing soon",new:"New"},Ub=24,Hb=10,Yb=200,Fb=5e3,qb=6,mn=()=>Be("state")||"open",pc=()=>mn()==="open"||mn()==="over"&&!Be("search")&&!Be("periods"),ei=({id:t,series:r})=>r&&mn()==="open"?r.name:t;async function dc(t){let r=Be("sort")||(mn()==="open"?"volume":"new"),e=new URLSearchParams({state:mn(),sort:r,periods:pc()?"current":"all"});for(let n of["search","category"])Be(n)&&e.set(n,Be(n));let s={data:[],next_cursor:t};for(let n=0;n<Hb;n++){s.next_cursor&&e.set("cursor",s.next_cursor);let i=await St(`/v1/cards?${e}&limit=${Ub}`,5);if(Object.assign(s,i),i.data.length||!i.next_cursor)break}return s}var si,po,Il,ni,ri,Gn,ho,Ps,Ze,xp,Ep,ti,hc,Rp,Mp,Dl=class extends X{constructor(){super(...arguments);T(this,Ze);T(this,si);T(this,po);T(this,Il,0);T(this,ni,!1);T(this,ri,"");T(this,Gn,new mt(async()=>({state:mn(),...await dc(null)})));T(this,ho,new mt(async()=>(await St("/v1/categories",30)).data));T(this,Ps,()=>{P(this,ni,!1),f(this,Gn).start(),f(this,ho).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",f(this,Ps)),addEventListener("popstate",f(this,Ps)),P(this,po,setInterval(()=>k(this,Ze,xp).call(this),Fb)),f(this,Ps).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",f(this,Ps)),removeEventListener("popstate",f(this,Ps)),clearInterval(f(this,po)),clearTimeout(f(this,si))}render(){Qt();let e=[...(f(this,ho).current()??[]).map(({name:i})=>i),Be("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(i=>[i,i]))},n=({target:i})=>{clearTimeout(f(this,si)),P(this,si,setTimeout(()=>k(this,Ze,ti).call(this,{search:i.value.trim()}),Yb))};return d`<form class="find" role="search" @submit=${i=>i.preventDefault()}>
        <div class="intro">
          ${Md?d`<b class="site-name">${qn.name}</b>`:""}
          <h1>${qn.headline||"What will happen?"}</h1>
          <p>
            ${qn.description||`Buy shares in the answer you believe. Each pays ${Q(1)} if you are right.`}
          </p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${Be("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?gt("category","Category",s,Be("category"),i=>k(this,Ze,ti).call(this,{category:i})):""}
        </div>
        <div class="selects">
          ${k(this,Ze,hc).call(this,"state","Which events",Wb)}
          ${mn()==="open"?k(this,Ze,hc).call(this,"sort","Order of the events",Vb):""}
        </div>
      </form>
      ${zd()}
      ${mn()==="over"&&!Be("search")?d`<p class="periods">
              <button class="plain link" @click=${()=>k(this,Ze,ti).call(this,{periods:pc()?"all":""})}>
                ${pc()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${f(this,Gn).show(i=>k(this,Ze,Rp).call(this,i,i.state==="open"),8)}`}};si=new WeakMap,po=new WeakMap,Il=new WeakMap,ni=new WeakMap,ri=new WeakMap,Gn=new WeakMap,ho=new WeakMap,Ps=new WeakMap,Ze=new WeakSet,xp=async function(){let e=f(this,Gn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++ji(this,Il)._%qb)return;let{data:s}=await dc(null).catch(()=>e);if(e!==f(this,Gn).value)return;if(s.length&&!e.data.length)return f(this,Ps).call(this);let n=new Map(s.map(i=>[ei(i),i]));for(let i of e.data)i.volume=n.get(ei(i))?.volume??i.volume,n.delete(ei(i));P(this,ni,n.size>0),this.requestUpdate()},Ep=async function(e){P(this,ri,"");try{let{data:s,...n}=await dc(e.next_cursor),i=new Set(e.data.map(ei));e.data.push(...s.filter(l=>!i.has(ei(l)))),Object.assign(e,n)}catch(s){P(this,ri,ct(s))}this.requestUpdate()},ti=function(e){let s=new URLSearchParams(location.search);for(let[n,i]of Object.entries(e))i?s.set(n,i):s.delete(n);zr(`/${s.size?`?${s}`:""}`,!0)},hc=function(e,s,n){return d`<select
      aria-label=${s}
      @change=${({target:i})=>k(this,Ze,ti).call(this,{[e]:i.value})}
    >
      ${Object.entries(n).map(([i,l])=>d`<option value=${i} .selected=${i===Be(e)}>${l}</option>`)}
    </select>`},Rp=function(e,s){return!e.data.length&&!e.next_cursor?k(this,Ze,Mp).call(this,s):d`${f(this,ni)?d`<p class="news"><button class="main" @click=${f(this,Ps)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${Sl(e.data,ei,n=>Sp(n,s))}
      </ul>
      ${e.next_cursor?d`<p class="empty">
              <button @click=${()=>k(this,Ze,Ep).call(this,e)}>Show more events</button>
              <small role="alert">${f(this,ri)}</small>
            </p>`:""}`},Mp=function(e){let[s,n]=Be("search")||Be("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return d`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?d`<p><button @click=${()=>k(this,Ze,ti).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},Dl=_([Z("event-list")],Dl);var jb={category:"Category",source:"Source",source_url:"Address of the source"},zb={description:"Description",rules:"Rules"},Wl,bn=class extends X{constructor(){super(...arguments);this.kind="event";this.note="";T(this,Wl,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await ln(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(i){this.note=ct(i)}})}render(){let{kind:e,about:s,market:n}=this,i=e==="event"?s:n;return d`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${gt("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${i.name}</small>
      ${Fr(`${e} ${i.id}`,d`<form @submit=${f(this,Wl)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${i.name} /></label>
          ${Object.entries(zb).map(([l,c])=>d`<label>${c}<textarea name=${l} rows="4" .value=${i[l]}></textarea></label>`)}
          ${Object.entries(jb).map(([l,c])=>d`<label>${c}<input type="text" name=${l} .value=${i[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};Wl=new WeakMap,_([_e({attribute:!1})],bn.prototype,"about",2),_([_e({attribute:!1})],bn.prototype,"market",2),_([D()],bn.prototype,"kind",2),_([D()],bn.prototype,"note",2),bn=_([Z("catalogue-editor")],bn);var Bb="uplot",Kb="u-hz",Gb="u-vt",Jb="u-title",Qb="u-wrap",Zb="u-under",Xb="u-over",eg="u-axis",Zn="u-off",tg="u-select",sg="u-cursor-x",ng="u-cursor-y",rg="u-cursor-pt",ig="u-legend",og="u-live",lg="u-inline",ag="u-series",cg="u-marker",Ap="u-label",ug="u-value",mo="width",bo="height";var Np="bottom",ii="left",fc="right",Nc="#000",Op=Nc+"0",mc="mousemove",Pp="mousedown",bc="mouseup",Cp="mouseenter",Lp="mouseleave",Dp="dblclick",dg="resize",pg="scroll",Ip="change",Fl="dppxchange",Oc="--",pi=typeof window<"u",$c=pi?document:null,li=pi?window:null,hg=pi?navigator:null,we,Vl;function kc(){let t=devicePixelRatio;we!=t&&(we=t,Vl&&Tc(Ip,Vl,kc),Vl=matchMedia(`(min-resolution: ${we-.001}dppx) and (max-resolution: ${we+.001}dppx)`),Xn(Ip,Vl,kc),li.dispatchEvent(new CustomEvent(Fl)))}function Ht(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function Sc(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Le(t,r,e){t.style[r]=e+"px"}function ds(t,r,e,s){let n=$c.createElement(t);return r!=null&&Ht(n,r),e?.insertBefore(n,s),n}function Xt(t,r){return ds("div",t,r)}var Wp=new WeakMap;function Cs(t,r,e,s,n){let i="translate("+r+"px,"+e+"px)",l=Wp.get(t);i!=l&&(t.style.transform=i,Wp.set(t,i),r<0||e<0||r>s||e>n?Ht(t,Zn):Sc(t,Zn))}var Vp=new WeakMap;function Up(t,r,e){let s=r+e,n=Vp.get(t);s!=n&&(Vp.set(t,s),t.style.background=r,t.style.borderColor=e)}var Hp=new WeakMap;function Yp(t,r,e,s){let n=r+""+e,i=Hp.get(t);n!=i&&(Hp.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var Pc={passive:!0},fg={...Pc,capture:!0};function Xn(t,r,e,s){r.addEventListener(t,e,s?fg:Pc)}function Tc(t,r,e,s){r.removeEventListener(t,e,Pc)}pi&&kc();function ps(t,r,e,s){let n;e=e||0,s=s||r.length-1;let i=s<=2147483647;for(;s-e>1;)n=i?e+s>>1:Yt((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function bh(t){return(e,s,n)=>{let i=-1,l=-1;for(let c=s;c<=n;c++)if(t(e[c])){i=c;break}for(let c=n;c>=s;c--)if(t(e[c])){l=c;break}return[i,l]}}var gh=t=>t!=null,yh=t=>t!=null&&t>0,zl=bh(gh),mg=bh(yh);function bg(t,r,e,s=0,n=!1){let i=n?mg:zl,l=n?yh:gh;[r,e]=i(t,r,e);let c=t[r],p=t[r];if(r>-1)if(s==1)c=t[r],p=t[e];else if(s==-1)c=t[e],p=t[r];else for(let m=r;m<=e;m++){let v=t[m];l(v)&&(v<c?c=v:v>p&&(p=v))}return[c??xe,p??-xe]}function Bl(t,r,e,s){let n=jp(t),i=jp(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?Ks:vh,c=n==1?Yt:es,p=i==1?es:Yt,m=c(l(et(t))),v=p(l(et(r))),b=ai(e,m),$=ai(e,v);return e==10&&(m<0&&(b=Ee(b,-m)),v<0&&($=Ee($,-v))),s||e==2?(t=b*n,r=$*i):(t=Sh(t,b),r=Kl(r,$)),[t,r]}function Cc(t,r,e,s){let n=Bl(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var Lc=.1,Fp={mode:3,pad:Lc},yo={pad:0,soft:null,mode:0},gg={min:yo,max:yo};function ql(t,r,e,s){return Gl(e)?qp(t,r,e):(yo.pad=e,yo.soft=s?0:null,yo.mode=s?3:0,qp(t,r,gg))}function ge(t,r){return t??r}function yg(t,r,e){for(r=ge(r,0),e=ge(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function qp(t,r,e){let s=e.min,n=e.max,i=ge(s.pad,0),l=ge(n.pad,0),c=ge(s.hard,-xe),p=ge(n.hard,xe),m=ge(s.soft,xe),v=ge(n.soft,-xe),b=ge(s.mode,0),$=ge(n.mode,0),R=r-t,A=Ks(R),S=Tt(et(t),et(r)),Y=Ks(S),F=et(Y-A);(R<1e-24||F>10)&&(R=0,(t==0||r==0)&&(R=1e-24,b==2&&m!=xe&&(i=0),$==2&&v!=-xe&&(l=0)));let E=R||S||1e3,q=Ks(E),O=ai(10,Yt(q)),ee=E*(R==0?t==0?.1:1:i),U=Ee(Sh(t-ee,O/10),24),le=t>=m&&(b==1||b==3&&U<=m||b==2&&U>=m)?m:xe,re=Tt(c,U<le&&t>=le?le:hs(le,U)),de=E*(R==0?r==0?.1:1:l),ne=Ee(Kl(r+de,O/10),24),C=r<=v&&($==1||$==3&&ne>=v||$==2&&ne<=v)?v:-xe,oe=hs(p,ne>C&&r<=C?C:Tt(C,ne));return re==oe&&re==0&&(oe=100),[re,oe]}var vg=new Intl.NumberFormat(pi?hg.language:"en-US"),Dc=t=>vg.format(t),Ft=Math,Yl=Ft.PI,et=Ft.abs,Yt=Ft.floor,Xe=Ft.round,es=Ft.ceil,hs=Ft.min,Tt=Ft.max,ai=Ft.pow,jp=Ft.sign,Ks=Ft.log10,vh=Ft.log2,wg=(t,r=1)=>Ft.sinh(t)*r,gc=(t,r=1)=>Ft.asinh(t/r),xe=1/0;function zp(t){return(Ks((t^t>>31)-(t>>31))|0)+1}function _c(t,r,e){return hs(Tt(t,r),e)}function wh(t){return typeof t=="function"}function pe(t){return wh(t)?t:()=>t}var $g=()=>{},$h=t=>t,kh=(t,r)=>r,kg=t=>null,Bp=t=>!0,Kp=(t,r)=>t==r,Sg=/\.\d*?(?=9{6,}|0{6,})/gm,er=t=>{if(_h(t)||yn.has(t))return t;let r=`${t}`,e=r.match(Sg);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,i]=r.split("e");return+`${er(n)}e${i}`}return Ee(t,s)};function Jn(t,r){return er(Ee(er(t/r))*r)}function Kl(t,r){return er(es(er(t/r))*r)}function Sh(t,r){return er(Yt(er(t/r))*r)}function Ee(t,r=0){if(_h(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return Xe(s)/e}var yn=new Map;function Th(t){return((""+t).split(".")[1]||"").length}function wo(t,r,e,s){let n=[],i=s.map(Th);for(let l=r;l<e;l++){let c=et(l),p=Ee(ai(t,l),c);for(let m=0;m<s.length;m++){let v=t==10?+`${s[m]}e${l}`:s[m]*p,b=(l>=0?0:c)+(l>=i[m]?0:i[m]),$=t==10?v:Ee(v,b);n.push($),yn.set($,b)}}return n}var vo={},Ic=[],ci=[null,null],gn=Array.isArray,_h=Number.isInteger,Tg=t=>t===void 0;function Gp(t){return typeof t=="string"}function Gl(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function _g(t){return t!=null&&typeof t=="object"}var xg=Object.getPrototypeOf(Uint8Array),xh="__proto__";function ui(t,r=Gl){let e;if(gn(t)){let s=t.find(n=>n!=null);if(gn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=ui(t[n],r)}else e=t.slice()}else if(t instanceof xg)e=t.slice();else if(r(t)){e={};for(let s in t)s!=xh&&(e[s]=ui(t[s],r))}else e=t;return e}function Ke(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=xh&&(Gl(t[n])?Ke(t[n],ui(s[n])):t[n]=ui(s[n]))}return t}var Eg=0,Rg=1,Mg=2;function Ag(t,r,e){for(let s=0,n,i=-1;s<r.length;s++){let l=r[s];if(l>i){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[i=n++]=null}}}function Ng(t,r){if(Cg(t)){let l=t[0].slice();for(let c=1;c<t.length;c++)l.push(...t[c].slice(1));return Lg(l[0])||(l=Pg(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let p=t[l][0],m=p.length;for(let v=0;v<m;v++)e.add(p[v])}let s=[Array.from(e).sort((l,c)=>l-c)],n=s[0].length,i=new Map;for(let l=0;l<n;l++)i.set(s[0][l],l);for(let l=0;l<t.length;l++){let c=t[l],p=c[0];for(let m=1;m<c.length;m++){let v=c[m],b=Array(n).fill(void 0),$=r?r[l][m]:Rg,R=[];for(let A=0;A<v.length;A++){let S=v[A],Y=i.get(p[A]);S===null?$!=Eg&&(b[Y]=S,$==Mg&&R.push(Y)):b[Y]=S}Ag(b,R,n),s.push(b)}}return s}var Og=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function Pg(t){let r=t[0],e=r.length,s=Array(e);for(let i=0;i<s.length;i++)s[i]=i;s.sort((i,l)=>r[i]-r[l]);let n=[];for(let i=0;i<t.length;i++){let l=t[i],c=Array(e);for(let p=0;p<e;p++)c[p]=l[s[p]];n.push(c)}return n}function Cg(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let i=0;i<e;i++)if(n[i]!=r[i])return!1}}return!0}function Lg(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let i=Tt(1,Yt((n-s+1)/r));for(let l=t[s],c=s+i;c<=n;c+=i){let p=t[c];if(p!=null){if(p<=l)return!1;l=p}}return!0}var Eh=["January","February","March","April","May","June","July","August","September","October","November","December"],Rh=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Mh(t){return t.slice(0,3)}var Dg=Rh.map(Mh),Ig=Eh.map(Mh),Wg={MMMM:Eh,MMM:Ig,WWWW:Rh,WWW:Dg};function fo(t){return(t<10?"0":"")+t}function Vg(t){return(t<10?"00":t<100?"0":"")+t}var Ug={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>fo(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>fo(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>fo(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>fo(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>fo(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>Vg(t.getMilliseconds())};function Wc(t,r){r=r||Wg;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?Ug[n[1]]:n[0]);return i=>{let l="";for(let c=0;c<e.length;c++)l+=typeof e[c]=="string"?e[c]:e[c](i,r);return l}}var Hg=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Yg(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Hg?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var Ah=t=>t%1==0,jl=[1,2,2.5,5],Fg=wo(10,-32,0,jl),Nh=wo(10,0,32,jl),qg=Nh.filter(Ah),Qn=Fg.concat(Nh),Vc=`
`,Oh="{YYYY}",Jp=Vc+Oh,Ph="{M}/{D}",go=Vc+Ph,Ul=go+"/{YY}",Ch="{aa}",jg="{h}:{mm}",oi=jg+Ch,Qp=Vc+oi,Zp=":{ss}",ke=null;function Lh(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,i=n*30,l=n*365,p=(t==1?wo(10,0,3,jl).filter(Ah):wo(10,-3,0,jl)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,i,i*2,i*3,i*4,i*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),m=[[l,Oh,ke,ke,ke,ke,ke,ke,1],[n*28,"{MMM}",Jp,ke,ke,ke,ke,ke,1],[n,Ph,Jp,ke,ke,ke,ke,ke,1],[s,"{h}"+Ch,Ul,ke,go,ke,ke,ke,1],[e,oi,Ul,ke,go,ke,ke,ke,1],[r,Zp,Ul+" "+oi,ke,go+" "+oi,ke,Qp,ke,1],[t,Zp+".{fff}",Ul+" "+oi,ke,go+" "+oi,ke,Qp,ke,1]];function v(b){return($,R,A,S,Y,F)=>{let E=[],q=Y>=l,O=Y>=i&&Y<l,ee=b(A),U=Ee(ee*t,3),le=yc(ee.getFullYear(),q?0:ee.getMonth(),O||q?1:ee.getDate()),re=Ee(le*t,3);if(O||q){let de=O?Y/i:0,ne=q?Y/l:0,C=U==re?U:Ee(yc(le.getFullYear()+ne,le.getMonth()+de,1)*t,3),oe=new Date(Xe(C/t)),j=oe.getFullYear(),te=oe.getMonth();for(let G=0;C<=S;G++){let he=yc(j+ne*G,te+de*G,1),K=he-b(Ee(he*t,3));C=Ee((+he+K)*t,3),C<=S&&E.push(C)}}else{let de=Y>=n?n:Y,ne=Yt(A)-Yt(U),C=re+ne+Kl(U-re,de);E.push(C);let oe=b(C),j=oe.getHours()+oe.getMinutes()/e+oe.getSeconds()/s,te=Y/s,G=$.axes[R]._space,he=F/G;for(;C=Ee(C+Y,t==1?0:3),!(C>S);)if(te>1){let K=Yt(Ee(j+te,6))%24,me=b(C).getHours()-K;me>1&&(me=-1),C-=me*s,j=(j+te)%24;let Se=E[E.length-1];Ee((C-Se)/Y,3)*he>=.7&&E.push(C)}else E.push(C)}return E}}return[p,m,v]}var[zg,Bg,Kg]=Lh(1),[Gg,Jg,Qg]=Lh(.001);wo(2,-53,53,[1]);function Xp(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function eh(t,r){return(e,s,n,i,l)=>{let c=r.find(A=>l>=A[0])||r[r.length-1],p,m,v,b,$,R;return s.map(A=>{let S=t(A),Y=S.getFullYear(),F=S.getMonth(),E=S.getDate(),q=S.getHours(),O=S.getMinutes(),ee=S.getSeconds(),U=Y!=p&&c[2]||F!=m&&c[3]||E!=v&&c[4]||q!=b&&c[5]||O!=$&&c[6]||ee!=R&&c[7]||c[1];return p=Y,m=F,v=E,b=q,$=O,R=ee,U(S)})}}function Zg(t,r){let e=Wc(r);return(s,n,i,l,c)=>n.map(p=>e(t(p)))}function yc(t,r,e){return new Date(t,r,e)}function th(t,r){return r(t)}var Xg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function sh(t,r){return(e,s,n,i)=>i==null?Oc:r(t(s))}function ey(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function ty(t,r){return t.series[r].fill(t,r)}var sy={show:!0,live:!0,isolate:!1,mount:$g,markers:{show:!0,width:2,stroke:ey,fill:ty,dash:"solid"},idx:null,idxs:null,values:[]};function ny(t,r){let e=t.cursor.points,s=Xt(),n=e.size(t,r);Le(s,mo,n),Le(s,bo,n);let i=n/-2;Le(s,"marginLeft",i),Le(s,"marginTop",i);let l=e.width(t,r,n);return l&&Le(s,"borderWidth",l),s}function ry(t,r){let e=t.series[r].points;return e._fill||e._stroke}function iy(t,r){let e=t.series[r].points;return e._stroke||e._fill}function oy(t,r){return t.series[r].points.size}var vc=[0,0];function ly(t,r,e){return vc[0]=r,vc[1]=e,vc}function Hl(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function wc(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var ay={show:!0,x:!0,y:!0,lock:!1,move:ly,points:{one:!1,show:ny,size:oy,width:0,stroke:iy,fill:ry},bind:{mousedown:Hl,mouseup:Hl,click:Hl,dblclick:Hl,mousemove:wc,mouseleave:wc,mouseenter:wc},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Dh={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Uc=Ke({},Dh,{filter:kh}),Ih=Ke({},Uc,{size:10}),Wh=Ke({},Dh,{show:!1}),Hc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Vh="bold "+Hc,Uh=1.5,nh={show:!0,scale:"x",stroke:Nc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Vh,side:2,grid:Uc,ticks:Ih,border:Wh,font:Hc,lineGap:Uh,rotate:0},cy="Value",uy="Time",rh={show:!0,scale:"x",auto:!1,sorted:1,min:xe,max:-xe,idxs:[]};function dy(t,r,e,s,n){return r.map(i=>i==null?"":Dc(i))}function py(t,r,e,s,n,i,l){let c=[],p=yn.get(n)||0;e=l?e:Ee(Kl(e,n),p);for(let m=e;m<=s;m=Ee(m+n,p))c.push(Object.is(m,-0)?0:m);return c}function xc(t,r,e,s,n,i,l){let c=[],p=t.scales[t.axes[r].scale].log,m=p==10?Ks:vh,v=Yt(m(e));n=ai(p,v),p==10&&(n=Qn[ps(n,Qn)]);let b=e,$=n*p;p==10&&($=Qn[ps($,Qn)]);do c.push(b),b=b+n,p==10&&!yn.has(b)&&(b=Ee(b,yn.get(n))),b>=$&&(n=b,$=n*p,p==10&&($=Qn[ps($,Qn)]));while(b<=s);return c}function hy(t,r,e,s,n,i,l){let p=t.scales[t.axes[r].scale].asinh,m=s>p?xc(t,r,Tt(p,e),s,n):[p],v=s>=0&&e<=0?[0]:[];return(e<-p?xc(t,r,Tt(p,-s),-e,n):[p]).reverse().map($=>-$).concat(v,m)}var Hh=/./,fy=/[12357]/,my=/[125]/,ih=/1/,Ec=(t,r,e,s)=>t.map((n,i)=>r==4&&n==0||i%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function by(t,r,e,s,n){let i=t.axes[e],l=i.scale,c=t.scales[l],p=t.valToPos,m=i._space,v=p(10,l),b=p(9,l)-v>=m?Hh:p(7,l)-v>=m?fy:p(5,l)-v>=m?my:ih;if(b==ih){let $=et(p(1,l)-v);if($<m)return Ec(r.slice().reverse(),c.distr,b,es(m/$)).reverse()}return Ec(r,c.distr,b,1)}function gy(t,r,e,s,n){let i=t.axes[e],l=i.scale,c=i._space,p=t.valToPos,m=et(p(1,l)-p(2,l));return m<c?Ec(r.slice().reverse(),3,Hh,es(c/m)).reverse():r}function yy(t,r,e,s){return s==null?Oc:r==null?"":Dc(r)}var oh={show:!0,scale:"y",stroke:Nc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Vh,side:3,grid:Uc,ticks:Ih,border:Wh,font:Hc,lineGap:Uh,rotate:0};function vy(t,r){let e=3+(t||1)*2;return Ee(e*r,3)}function wy(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],i=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),c=et(l-i),p=t.series[r],m=c/(p.points.space*we);return s[1]-s[0]<=m}var lh={scale:null,auto:!0,sorted:0,min:xe,max:-xe},Yh=(t,r,e,s,n)=>n,ah={show:!0,auto:!0,sorted:0,gaps:Yh,alpha:1,facets:[Ke({},lh,{scale:"x"}),Ke({},lh,{scale:"y"})]},ch={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Yh,alpha:1,points:{show:wy,filter:null},values:null,min:xe,max:-xe,idxs:[],path:null,clip:null};function $y(t,r,e,s,n){return e/10}var Fh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},ky=Ke({},Fh,{time:!1,ori:1}),uh={};function qh(t,r){let e=uh[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,i,l,c,p,m){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(s,n,i,l,c,p,m)}},t!=null&&(uh[t]=e)),e}var di=1,Rc=2;function tr(t,r,e){let s=t.mode,n=t.series[r],i=s==2?t._data[r]:t._data,l=t.scales,c=t.bbox,p=i[0],m=s==2?i[1]:i[r],v=s==2?l[n.facets[0].scale]:l[t.series[0].scale],b=s==2?l[n.facets[1].scale]:l[n.scale],$=c.left,R=c.top,A=c.width,S=c.height,Y=t.valToPosH,F=t.valToPosV;return v.ori==0?e(n,p,m,v,b,Y,F,$,R,A,S,Ql,hi,Xl,zh,Kh):e(n,p,m,v,b,F,Y,R,$,S,A,Zl,fi,qc,Bh,Gh)}function Yc(t,r){let e=0,s=0,n=ge(t.bands,Ic);for(let i=0;i<n.length;i++){let l=n[i];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function Sy(t,r,e,s,n){let i=t.mode,l=t.series[r],c=i==2?l.facets[1].scale:l.scale,p=t.scales[c];return n==-1?p.min:n==1?p.max:p.distr==3?p.dir==1?p.min:p.max:0}function Gs(t,r,e,s,n,i){return tr(t,r,(l,c,p,m,v,b,$,R,A,S,Y)=>{let F=l.pxRound,E=m.dir*(m.ori==0?1:-1),q=m.ori==0?hi:fi,O,ee;E==1?(O=e,ee=s):(O=s,ee=e);let U=F(b(c[O],m,S,R)),le=F($(p[O],v,Y,A)),re=F(b(c[ee],m,S,R)),de=F($(i==1?v.max:v.min,v,Y,A)),ne=new Path2D(n);return q(ne,re,de),q(ne,U,de),q(ne,U,le),ne})}function Jl(t,r,e,s,n,i){let l=null;if(t.length>0){l=new Path2D;let c=r==0?Xl:qc,p=e;for(let b=0;b<t.length;b++){let $=t[b];if($[1]>$[0]){let R=$[0]-p;R>0&&c(l,p,s,R,s+i),p=$[1]}}let m=e+n-p,v=10;m>0&&c(l,p,s-v/2,m,s+i+v)}return l}function Ty(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function Fc(t,r,e,s,n,i,l){let c=[],p=t.length;for(let m=n==1?e:s;m>=e&&m<=s;m+=n)if(r[m]===null){let b=m,$=m;if(n==1)for(;++m<=s&&r[m]===null;)$=m;else for(;--m>=e&&r[m]===null;)$=m;let R=i(t[b]),A=$==b?R:i(t[$]),S=b-n;R=l<=0&&S>=0&&S<p?i(t[S]):R;let F=$+n;A=l>=0&&F>=0&&F<p?i(t[F]):A,A>=R&&c.push([R,A])}return c}function dh(t){return t==0?$h:t==1?Xe:r=>Jn(r,t)}function jh(t){let r=t==0?Ql:Zl,e=t==0?(n,i,l,c,p,m)=>{n.arcTo(i,l,c,p,m)}:(n,i,l,c,p,m)=>{n.arcTo(l,i,p,c,m)},s=t==0?(n,i,l,c,p)=>{n.rect(i,l,c,p)}:(n,i,l,c,p)=>{n.rect(l,i,p,c)};return(n,i,l,c,p,m=0,v=0)=>{m==0&&v==0?s(n,i,l,c,p):(m=hs(m,c/2,p/2),v=hs(v,c/2,p/2),r(n,i+m,l),e(n,i+c,l,i+c,l+p,m),e(n,i+c,l+p,i,l+p,v),e(n,i,l+p,i,l,v),e(n,i,l,i+c,l,m),n.closePath())}}var Ql=(t,r,e)=>{t.moveTo(r,e)},Zl=(t,r,e)=>{t.moveTo(e,r)},hi=(t,r,e)=>{t.lineTo(r,e)},fi=(t,r,e)=>{t.lineTo(e,r)},Xl=jh(0),qc=jh(1),zh=(t,r,e,s,n,i)=>{t.arc(r,e,s,n,i)},Bh=(t,r,e,s,n,i)=>{t.arc(e,r,s,n,i)},Kh=(t,r,e,s,n,i,l)=>{t.bezierCurveTo(r,e,s,n,i,l)},Gh=(t,r,e,s,n,i,l)=>{t.bezierCurveTo(e,r,n,s,l,i)};function Jh(t){return(r,e,s,n,i)=>tr(r,e,(l,c,p,m,v,b,$,R,A,S,Y)=>{let{pxRound:F,points:E}=l,q,O;m.ori==0?(q=Ql,O=zh):(q=Zl,O=Bh);let ee=Ee(E.width*we,3),U=(E.size-E.width)/2*we,le=Ee(U*2,3),re=new Path2D,de=new Path2D,{left:ne,top:C,width:oe,height:j}=r.bbox;Xl(de,ne-le,C-le,oe+le*2,j+le*2);let te=G=>{if(p[G]!=null){let he=F(b(c[G],m,S,R)),K=F($(p[G],v,Y,A));q(re,he+U,K),O(re,he,K,U,0,Yl*2)}};if(i)i.forEach(te);else for(let G=s;G<=n;G++)te(G);return{stroke:ee>0?re:null,fill:re,clip:de,flags:di|Rc}})}function Qh(t){return(r,e,s,n,i,l)=>{s!=n&&(i!=s&&l!=s&&t(r,e,s),i!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var _y=Qh(hi),xy=Qh(fi);function Zh(t){let r=ge(t?.alignGaps,0);return(e,s,n,i)=>tr(e,s,(l,c,p,m,v,b,$,R,A,S,Y)=>{[n,i]=zl(p,n,i);let F=l.pxRound,E=j=>F(b(j,m,S,R)),q=j=>F($(j,v,Y,A)),O,ee;m.ori==0?(O=hi,ee=_y):(O=fi,ee=xy);let U=m.dir*(m.ori==0?1:-1),le={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:di},re=le.stroke,de=!1;if(i-n>=S*4){let j=z=>e.posToVal(z,m.key,!0),te=null,G=null,he,K,Et,De=E(c[U==1?n:i]),me=E(c[n]),Se=E(c[i]),ae=j(U==1?me+1:Se-1);for(let z=U==1?n:i;z>=n&&z<=i;z+=U){let Ge=c[z],Ie=(U==1?Ge<ae:Ge>ae)?De:E(Ge),$e=p[z];Ie==De?$e!=null?(K=$e,te==null?(O(re,Ie,q(K)),he=te=G=K):K<te?te=K:K>G&&(G=K)):$e===null&&(de=!0):(te!=null&&ee(re,De,q(te),q(G),q(he),q(K)),$e!=null?(K=$e,O(re,Ie,q(K)),te=G=he=K):(te=G=null,$e===null&&(de=!0)),De=Ie,ae=j(De+U))}te!=null&&te!=G&&Et!=De&&ee(re,De,q(te),q(G),q(he),q(K))}else for(let j=U==1?n:i;j>=n&&j<=i;j+=U){let te=p[j];te===null?de=!0:te!=null&&O(re,E(c[j]),q(te))}let[C,oe]=Yc(e,s);if(l.fill!=null||C!=0){let j=le.fill=new Path2D(re),te=l.fillTo(e,s,l.min,l.max,C),G=q(te),he=E(c[n]),K=E(c[i]);U==-1&&([K,he]=[he,K]),O(j,K,G),O(j,he,G)}if(!l.spanGaps){let j=[];de&&j.push(...Fc(c,p,n,i,U,E,r)),le.gaps=j=l.gaps(e,s,n,i,j),le.clip=Jl(j,m.ori,R,A,S,Y)}return oe!=0&&(le.band=oe==2?[Gs(e,s,n,i,re,-1),Gs(e,s,n,i,re,1)]:Gs(e,s,n,i,re,oe)),le})}function Ey(t){let r=ge(t.align,1),e=ge(t.ascDesc,!1),s=ge(t.alignGaps,0),n=ge(t.extend,!1);return(i,l,c,p)=>tr(i,l,(m,v,b,$,R,A,S,Y,F,E,q)=>{[c,p]=zl(b,c,p);let O=m.pxRound,{left:ee,width:U}=i.bbox,le=me=>O(A(me,$,E,Y)),re=me=>O(S(me,R,q,F)),de=$.ori==0?hi:fi,ne={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:di},C=ne.stroke,oe=$.dir*($.ori==0?1:-1),j=re(b[oe==1?c:p]),te=le(v[oe==1?c:p]),G=te,he=te;n&&r==-1&&(he=ee,de(C,he,j)),de(C,te,j);for(let me=oe==1?c:p;me>=c&&me<=p;me+=oe){let Se=b[me];if(Se==null)continue;let ae=le(v[me]),z=re(Se);r==1?de(C,ae,j):de(C,G,z),de(C,ae,z),j=z,G=ae}let K=G;n&&r==1&&(K=ee+U,de(C,K,j));let[Et,De]=Yc(i,l);if(m.fill!=null||Et!=0){let me=ne.fill=new Path2D(C),Se=m.fillTo(i,l,m.min,m.max,Et),ae=re(Se);de(me,K,ae),de(me,he,ae)}if(!m.spanGaps){let me=[];me.push(...Fc(v,b,c,p,oe,le,s));let Se=m.width*we/2,ae=e||r==1?Se:-Se,z=e||r==-1?-Se:Se;me.forEach(Ge=>{Ge[0]+=ae,Ge[1]+=z}),ne.gaps=me=m.gaps(i,l,c,p,me),ne.clip=Jl(me,$.ori,Y,F,E,q)}return De!=0&&(ne.band=De==2?[Gs(i,l,c,p,C,-1),Gs(i,l,c,p,C,1)]:Gs(i,l,c,p,C,De)),ne})}function ph(t,r,e,s,n,i,l=xe){if(t.length>1){let c=null;for(let p=0,m=1/0;p<t.length;p++)if(r[p]!==void 0){if(c!=null){let v=et(t[p]-t[c]);v<m&&(m=v,l=et(e(t[p],s,n,i)-e(t[c],s,n,i)))}c=p}}return l}function Ry(t){t=t||vo;let r=ge(t.size,[.6,xe,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let i=pe(n),l=1-r[0],c=ge(r[1],xe),p=ge(r[2],1),m=ge(t.disp,vo),v=ge(t.each,R=>{}),{fill:b,stroke:$}=m;return(R,A,S,Y)=>tr(R,A,(F,E,q,O,ee,U,le,re,de,ne,C)=>{let oe=F.pxRound,j=e,te=s*we,G=c*we,he=p*we,K,Et;O.ori==0?[K,Et]=i(R,A):[Et,K]=i(R,A);let De=O.dir*(O.ori==0?1:-1),me=O.ori==0?Xl:qc,Se=O.ori==0?v:(W,Re,Je,kr,An,ys,Nn)=>{v(W,Re,Je,An,kr,Nn,ys)},ae=ge(R.bands,Ic).find(W=>W.series[0]==A),z=ae!=null?ae.dir:0,Ge=F.fillTo(R,A,F.min,F.max,z),yt=oe(le(Ge,ee,C,de)),Ie,$e,ns,Ct=ne,He=oe(F.width*we),gs=!1,Ws=null,jt=null,en=null,vr=null;b!=null&&(He==0||$!=null)&&(gs=!0,Ws=b.values(R,A,S,Y),jt=new Map,new Set(Ws).forEach(W=>{W!=null&&jt.set(W,new Path2D)}),He>0&&(en=$.values(R,A,S,Y),vr=new Map,new Set(en).forEach(W=>{W!=null&&vr.set(W,new Path2D)})));let{x0:wr,size:Ii}=m;if(wr!=null&&Ii!=null){j=1,E=wr.values(R,A,S,Y),wr.unit==2&&(E=E.map(Je=>R.posToVal(re+Je*ne,O.key,!0)));let W=Ii.values(R,A,S,Y);Ii.unit==2?$e=W[0]*ne:$e=U(W[0],O,ne,re)-U(0,O,ne,re),Ct=ph(E,q,U,O,ne,re,Ct),ns=Ct-$e+te}else Ct=ph(E,q,U,O,ne,re,Ct),ns=Ct*l+te,$e=Ct-ns;ns<1&&(ns=0),He>=$e/2&&(He=0),ns<5&&(oe=$h);let Bo=ns>0,Rn=Ct-ns-(Bo?He:0);$e=oe(_c(Rn,he,G)),Ie=(j==0?$e/2:j==De?0:$e)-j*De*((j==0?te/2:0)+(Bo?He/2:0));let vt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},$r=gs?null:new Path2D,Vs=null;if(ae!=null)Vs=R.data[ae.series[1]];else{let{y0:W,y1:Re}=m;W!=null&&Re!=null&&(q=Re.values(R,A,S,Y),Vs=W.values(R,A,S,Y))}let Mn=K*$e,ie=Et*$e;for(let W=De==1?S:Y;W>=S&&W<=Y;W+=De){let Re=q[W];if(Re==null)continue;if(Vs!=null){let Rt=Vs[W]??0;if(Re-Rt==0)continue;yt=le(Rt,ee,C,de)}let Je=O.distr!=2||m!=null?E[W]:W,kr=U(Je,O,ne,re),An=le(ge(Re,Ge),ee,C,de),ys=oe(kr-Ie),Nn=oe(Tt(An,yt)),Lt=oe(hs(An,yt)),zt=Nn-Lt;if(Re!=null){let Rt=Re<0?ie:Mn,rs=Re<0?Mn:ie;gs?(He>0&&en[W]!=null&&me(vr.get(en[W]),ys,Lt+Yt(He/2),$e,Tt(0,zt-He),Rt,rs),Ws[W]!=null&&me(jt.get(Ws[W]),ys,Lt+Yt(He/2),$e,Tt(0,zt-He),Rt,rs)):me($r,ys,Lt+Yt(He/2),$e,Tt(0,zt-He),Rt,rs),Se(R,A,W,ys-He/2,Lt,$e+He,zt)}}return He>0?vt.stroke=gs?vr:$r:gs||(vt._fill=F.width==0?F._fill:F._stroke??F._fill,vt.width=0),vt.fill=gs?jt:$r,vt})}function My(t,r){let e=ge(r?.alignGaps,0);return(s,n,i,l)=>tr(s,n,(c,p,m,v,b,$,R,A,S,Y,F)=>{[i,l]=zl(m,i,l);let E=c.pxRound,q=K=>E($(K,v,Y,A)),O=K=>E(R(K,b,F,S)),ee,U,le;v.ori==0?(ee=Ql,le=hi,U=Kh):(ee=Zl,le=fi,U=Gh);let re=v.dir*(v.ori==0?1:-1),de=q(p[re==1?i:l]),ne=de,C=[],oe=[];for(let K=re==1?i:l;K>=i&&K<=l;K+=re)if(m[K]!=null){let De=p[K],me=q(De);C.push(ne=me),oe.push(O(m[K]))}let j={stroke:t(C,oe,ee,le,U,E),fill:null,clip:null,band:null,gaps:null,flags:di},te=j.stroke,[G,he]=Yc(s,n);if(c.fill!=null||G!=0){let K=j.fill=new Path2D(te),Et=c.fillTo(s,n,c.min,c.max,G),De=O(Et);le(K,ne,De),le(K,de,De)}if(!c.spanGaps){let K=[];K.push(...Fc(p,m,i,l,re,q,e)),j.gaps=K=c.gaps(s,n,i,l,K),j.clip=Jl(K,v.ori,A,S,Y,F)}return he!=0&&(j.band=he==2?[Gs(s,n,i,l,te,-1),Gs(s,n,i,l,te,1)]:Gs(s,n,i,l,te,he)),j})}function Ay(t){return My(Ny,t)}function Ny(t,r,e,s,n,i){let l=t.length;if(l<2)return null;let c=new Path2D;if(e(c,t[0],r[0]),l==2)s(c,t[1],r[1]);else{let p=Array(l),m=Array(l-1),v=Array(l-1),b=Array(l-1);for(let $=0;$<l-1;$++)v[$]=r[$+1]-r[$],b[$]=t[$+1]-t[$],m[$]=v[$]/b[$];p[0]=m[0];for(let $=1;$<l-1;$++)m[$]===0||m[$-1]===0||m[$-1]>0!=m[$]>0?p[$]=0:(p[$]=3*(b[$-1]+b[$])/((2*b[$]+b[$-1])/m[$-1]+(b[$]+2*b[$-1])/m[$]),isFinite(p[$])||(p[$]=0));p[l-1]=m[l-2];for(let $=0;$<l-1;$++)n(c,t[$]+b[$]/3,r[$]+p[$]*b[$]/3,t[$+1]-b[$]/3,r[$+1]-p[$+1]*b[$]/3,t[$+1],r[$+1])}return c}var Mc=new Set;function hh(){for(let t of Mc)t.syncRect(!0)}pi&&(Xn(dg,li,hh),Xn(pg,li,hh,!0),Xn(Fl,li,()=>{tt.pxRatio=we}));var Oy=Zh(),Py=Jh();function fh(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((i,l)=>Ac(i,l,r,e))}function Cy(t,r){return t.map((e,s)=>s==0?{}:Ke({},r,e))}function Ac(t,r,e,s){return Ke({},r==0?e:s,t)}function Xh(t,r,e){return r==null?ci:[r,e]}var Ly=Xh;function Dy(t,r,e){return r==null?ci:ql(r,e,Lc,!0)}function ef(t,r,e,s){return r==null?ci:Bl(r,e,t.scales[s].log,!1)}var Iy=ef;function tf(t,r,e,s){return r==null?ci:Cc(r,e,t.scales[s].log,!1)}var Wy=tf;function Vy(t,r,e,s,n){let i=Tt(zp(t),zp(r)),l=r-t,c=ps(n/s*l,e);do{let p=e[c],m=s*p/l;if(m>=n&&i+(p<5?yn.get(p):0)<=17)return[p,m]}while(++c<e.length);return[0,0]}function mh(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=Xe((e=+n)*we))+"px"),[t,r,e]}function Uy(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=Ee(r[2]*we,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function tt(t,r,e){let s={mode:ge(t.mode,1)},n=s.mode;function i(o,a,u,h){let g=a.valToPct(o);return h+u*(a.dir==-1?1-g:g)}function l(o,a,u,h){let g=a.valToPct(o);return h+u*(a.dir==-1?g:1-g)}function c(o,a,u,h){return a.ori==0?i(o,a,u,h):l(o,a,u,h)}s.valToPosH=i,s.valToPosV=l;let p=!1;s.status=0;let m=s.root=Xt(Bb);if(t.id!=null&&(m.id=t.id),Ht(m,t.class),t.title){let o=Xt(Jb,m);o.textContent=t.title}let v=ds("canvas"),b=s.ctx=v.getContext("2d"),$=Xt(Qb,m);Xn("click",$,o=>{o.target===A&&(Ae!=Pr||We!=Cr)&&ht.click(s,o)},!0);let R=s.under=Xt(Zb,$);$.appendChild(v);let A=s.over=Xt(Xb,$);t=ui(t);let S=+ge(t.pxAlign,1),Y=dh(S);(t.plugins||[]).forEach(o=>{o.opts&&(t=o.opts(s,t)||t)});let F=t.ms||.001,E=s.series=n==1?fh(t.series||[],rh,ch,!1):Cy(t.series||[null],ah),q=s.axes=fh(t.axes||[],nh,oh,!0),O=s.scales={},ee=s.bands=t.bands||[];ee.forEach(o=>{o.fill=pe(o.fill||null),o.dir=ge(o.dir,-1)});let U=n==2?E[1].facets[0].scale:E[0].scale,le={axes:Jm,series:jm},re=(t.drawOrder||["axes","series"]).map(o=>le[o]);function de(o){let a=o.distr==3?u=>Ks(u>0?u:o.clamp(s,u,o.min,o.max,o.key)):o.distr==4?u=>gc(u,o.asinh):o.distr==100?u=>o.fwd(u):u=>u;return u=>{let h=a(u),{_min:g,_max:y}=o,x=y-g;return(h-g)/x}}function ne(o){let a=O[o];if(a==null){let u=(t.scales||vo)[o]||vo;if(u.from!=null){ne(u.from);let h=Ke({},O[u.from],u,{key:o});h.valToPct=de(h),O[o]=h}else{a=O[o]=Ke({},o==U?Fh:ky,u),a.key=o;let h=a.time,g=a.range,y=gn(g);if((o!=U||n==2&&!h)&&(y&&(g[0]==null||g[1]==null)&&(g={min:g[0]==null?Fp:{mode:1,hard:g[0],soft:g[0]},max:g[1]==null?Fp:{mode:1,hard:g[1],soft:g[1]}},y=!1),!y&&Gl(g))){let x=g;g=(M,N,L)=>N==null?ci:ql(N,L,x)}a.range=pe(g||(h?Ly:o==U?a.distr==3?Iy:a.distr==4?Wy:Xh:a.distr==3?ef:a.distr==4?tf:Dy)),a.auto=pe(y?!1:a.auto),a.clamp=pe(a.clamp||$y),a._min=a._max=null,a.valToPct=de(a)}}}ne("x"),ne("y"),n==1&&E.forEach(o=>{ne(o.scale)}),q.forEach(o=>{ne(o.scale)});for(let o in t.scales)ne(o);let C=O[U],oe=C.distr,j,te;C.ori==0?(Ht(m,Kb),j=i,te=l):(Ht(m,Gb),j=l,te=i);let G={};for(let o in O){let a=O[o];(a.min!=null||a.max!=null)&&(G[o]={min:a.min,max:a.max},a.min=a.max=null)}let he=t.tzDate||(o=>new Date(Xe(o/F))),K=t.fmtDate||Wc,Et=F==1?Kg(he):Qg(he),De=eh(he,Xp(F==1?Bg:Jg,K)),me=sh(he,th(Xg,K)),Se=[],ae=s.legend=Ke({},sy,t.legend),z=s.cursor=Ke({},ay,{drag:{y:n==2}},t.cursor),Ge=ae.show,yt=z.show,Ie=ae.markers;ae.idxs=Se,Ie.width=pe(Ie.width),Ie.dash=pe(Ie.dash),Ie.stroke=pe(Ie.stroke),Ie.fill=pe(Ie.fill);let $e,ns,Ct,He=[],gs=[],Ws,jt=!1,en={};if(ae.live){let o=E[1]?E[1].values:null;jt=o!=null,Ws=jt?o(s,1,0):{_:0};for(let a in Ws)en[a]=Oc}if(Ge)if($e=ds("table",ig,m),Ct=ds("tbody",null,$e),ae.mount(s,$e),jt){ns=ds("thead",null,$e,Ct);let o=ds("tr",null,ns);ds("th",null,o);for(var vr in Ws)ds("th",Ap,o).textContent=vr}else Ht($e,lg),ae.live&&Ht($e,og);let wr={show:!0},Ii={show:!1};function Bo(o,a){if(a==0&&(jt||!ae.live||n==2))return ci;let u=[],h=ds("tr",ag,Ct,Ct.childNodes[a]);Ht(h,o.class),o.show||Ht(h,Zn);let g=ds("th",null,h);if(Ie.show){let M=Xt(cg,g);if(a>0){let N=Ie.width(s,a);N&&(M.style.border=N+"px "+Ie.dash(s,a)+" "+Ie.stroke(s,a)),M.style.background=Ie.fill(s,a)}}let y=Xt(Ap,g);o.label instanceof HTMLElement?y.appendChild(o.label):y.textContent=o.label,a>0&&(Ie.show||(y.style.color=o.width>0?Ie.stroke(s,a):Ie.fill(s,a)),vt("click",g,M=>{if(z._lock)return;Pn(M);let N=E.indexOf(o);if((M.ctrlKey||M.metaKey)!=ae.isolate){let L=E.some((I,H)=>H>0&&H!=N&&I.show);E.forEach((I,H)=>{H>0&&ws(H,L?H==N?wr:Ii:wr,!0,ze.setSeries)})}else ws(N,{show:!o.show},!0,ze.setSeries)},!1),Tr&&vt(Cp,g,M=>{z._lock||(Pn(M),ws(E.indexOf(o),Dr,!0,ze.setSeries))},!1));for(var x in Ws){let M=ds("td",ug,h);M.textContent="--",u.push(M)}return[h,u]}let Rn=new Map;function vt(o,a,u,h=!0){let g=Rn.get(a)||{},y=z.bind[o](s,a,u,h);y&&(Xn(o,a,g[o]=y),Rn.set(a,g))}function $r(o,a,u){let h=Rn.get(a)||{};for(let g in h)(o==null||g==o)&&(Tc(g,a,h[g]),delete h[g]);o==null&&Rn.delete(a)}let Vs=0,Mn=0,ie=0,W=0,Re=0,Je=0,kr=Re,An=Je,ys=ie,Nn=W,Lt=0,zt=0,Rt=0,rs=0;s.bbox={};let wa=!1,Ko=!1,Sr=!1,On=!1,Go=!1,Bt=!1;function $a(o,a,u){(u||o!=s.width||a!=s.height)&&yu(o,a),Mr(!1),Sr=!0,Ko=!0,Ar()}function yu(o,a){s.width=Vs=ie=o,s.height=Mn=W=a,Re=Je=0,Wm(),Vm();let u=s.bbox;Lt=u.left=Jn(Re*we,.5),zt=u.top=Jn(Je*we,.5),Rt=u.width=Jn(ie*we,.5),rs=u.height=Jn(W*we,.5)}let Lm=3;function Dm(){let o=!1,a=0;for(;!o;){a++;let u=Km(a),h=Gm(a);o=a==Lm||u&&h,o||(yu(s.width,s.height),Ko=!0)}}function Im({width:o,height:a}){$a(o,a)}s.setSize=Im;function Wm(){let o=!1,a=!1,u=!1,h=!1;q.forEach((g,y)=>{if(g.show&&g._show){let{side:x,_size:M}=g,N=x%2,L=g.label!=null?g.labelSize:0,I=M+L;I>0&&(N?(ie-=I,x==3?(Re+=I,h=!0):u=!0):(W-=I,x==0?(Je+=I,o=!0):a=!0))}}),Cn[0]=o,Cn[1]=u,Cn[2]=a,Cn[3]=h,ie-=tn[1]+tn[3],Re+=tn[3],W-=tn[2]+tn[0],Je+=tn[0]}function Vm(){let o=Re+ie,a=Je+W,u=Re,h=Je;function g(y,x){switch(y){case 1:return o+=x,o-x;case 2:return a+=x,a-x;case 3:return u-=x,u+x;case 0:return h-=x,h+x}}q.forEach((y,x)=>{if(y.show&&y._show){let M=y.side;y._pos=g(M,y._size),y.label!=null&&(y._lpos=g(M,y.labelSize))}})}if(z.dataIdx==null){let o=z.hover,a=o.skip=new Set(o.skip??[]);a.add(void 0);let u=o.prox=pe(o.prox),h=o.bias??=0;z.dataIdx=(g,y,x,M)=>{if(y==0)return x;let N=x,L=u(g,y,x,M)??xe,I=L>=0&&L<xe,H=C.ori==0?ie:W,se=z.left,ye=r[0],be=r[y];if(a.has(be[x])){N=null;let ce=null,J=null,B;if(h==0||h==-1)for(B=x;ce==null&&B-- >0;)a.has(be[B])||(ce=B);if(h==0||h==1)for(B=x;J==null&&B++<be.length;)a.has(be[B])||(J=B);if(ce!=null||J!=null)if(I){let Oe=ce==null?-1/0:j(ye[ce],C,H,0),Ye=J==null?1/0:j(ye[J],C,H,0),lt=se-Oe,Te=Ye-se;lt<=Te?lt<=L&&(N=ce):Te<=L&&(N=J)}else N=J==null?ce:ce==null?J:x-ce<=J-x?ce:J}else I&&et(se-j(ye[x],C,H,0))>L&&(N=null);return N}}let Pn=o=>{z.event=o};z.idxs=Se,z._lock=!1;let ft=z.points;ft.show=pe(ft.show),ft.size=pe(ft.size),ft.stroke=pe(ft.stroke),ft.width=pe(ft.width),ft.fill=pe(ft.fill);let vs=s.focus=Ke({},t.focus||{alpha:.3},z.focus),Tr=vs.prox>=0,_r=Tr&&ft.one,Kt=[],xr=[],Er=[];function vu(o,a){let u=ft.show(s,a);if(u instanceof HTMLElement)return Ht(u,rg),Ht(u,o.class),Cs(u,-10,-10,ie,W),A.insertBefore(u,Kt[a]),u}function wu(o,a){if(n==1||a>0){let u=n==1&&O[o.scale].time,h=o.value;o.value=u?Gp(h)?sh(he,th(h,K)):h||me:h||yy,o.label=o.label||(u?uy:cy)}if(_r||a>0){o.width=o.width==null?1:o.width,o.paths=o.paths||Oy||kg,o.fillTo=pe(o.fillTo||Sy),o.pxAlign=+ge(o.pxAlign,S),o.pxRound=dh(o.pxAlign),o.stroke=pe(o.stroke||null),o.fill=pe(o.fill||null),o._stroke=o._fill=o._paths=o._focus=null;let u=vy(Tt(1,o.width),1),h=o.points=Ke({},{size:u,width:Tt(1,u*.2),stroke:o.stroke,space:u*2,paths:Py,_stroke:null,_fill:null},o.points);h.show=pe(h.show),h.filter=pe(h.filter),h.fill=pe(h.fill),h.stroke=pe(h.stroke),h.paths=pe(h.paths),h.pxAlign=o.pxAlign}if(Ge){let u=Bo(o,a);He.splice(a,0,u[0]),gs.splice(a,0,u[1]),ae.values.push(null)}if(yt){Se.splice(a,0,null);let u=null;_r?a==0&&(u=vu(o,a)):a>0&&(u=vu(o,a)),Kt.splice(a,0,u),xr.splice(a,0,0),Er.splice(a,0,0)}ot("addSeries",a)}function Um(o,a){a=a??E.length,o=n==1?Ac(o,a,rh,ch):Ac(o,a,{},ah),E.splice(a,0,o),wu(E[a],a)}s.addSeries=Um;function Hm(o){if(E.splice(o,1),Ge){ae.values.splice(o,1),gs.splice(o,1);let a=He.splice(o,1)[0];$r(null,a.firstChild),a.remove()}yt&&(Se.splice(o,1),Kt.splice(o,1)[0].remove(),xr.splice(o,1),Er.splice(o,1)),ot("delSeries",o)}s.delSeries=Hm;let Cn=[!1,!1,!1,!1];function Ym(o,a){if(o._show=o.show,o.show){let u=o.side%2,h=O[o.scale];h==null&&(o.scale=u?E[1].scale:U,h=O[o.scale]);let g=h.time;o.size=pe(o.size),o.space=pe(o.space),o.rotate=pe(o.rotate),gn(o.incrs)&&o.incrs.forEach(x=>{!yn.has(x)&&yn.set(x,Th(x))}),o.incrs=pe(o.incrs||(h.distr==2?qg:g?F==1?zg:Gg:Qn)),o.splits=pe(o.splits||(g&&h.distr==1?Et:h.distr==3?xc:h.distr==4?hy:py)),o.stroke=pe(o.stroke),o.grid.stroke=pe(o.grid.stroke),o.ticks.stroke=pe(o.ticks.stroke),o.border.stroke=pe(o.border.stroke);let y=o.values;o.values=gn(y)&&!gn(y[0])?pe(y):g?gn(y)?eh(he,Xp(y,K)):Gp(y)?Zg(he,y):y||De:y||dy,o.filter=pe(o.filter||(h.distr>=3&&h.log==10?by:h.distr==3&&h.log==2?gy:kh)),o.font=mh(o.font),o.labelFont=mh(o.labelFont),o._size=o.size(s,null,a,0),o._space=o._rotate=o._incrs=o._found=o._splits=o._values=null,o._size>0&&(Cn[a]=!0,o._el=Xt(eg,$))}}function Wi(o,a,u,h){let[g,y,x,M]=u,N=a%2,L=0;return N==0&&(M||y)&&(L=a==0&&!g||a==2&&!x?Xe(nh.size/3):0),N==1&&(g||x)&&(L=a==1&&!y||a==3&&!M?Xe(oh.size/2):0),L}let $u=s.padding=(t.padding||[Wi,Wi,Wi,Wi]).map(o=>pe(ge(o,Wi))),tn=s._padding=$u.map((o,a)=>o(s,a,Cn,0)),pt,st=null,nt=null,Jo=n==1?E[0].idxs:null,is=null,Vi=!1;function ku(o,a){if(r=o??[],s.data=s._data=r,n==2){pt=0;for(let u=1;u<E.length;u++)pt+=r[u][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),is=r[0],pt=is.length;let u=r;if(oe==2){u=r.slice();let h=u[0]=Array(pt);for(let g=0;g<pt;g++)h[g]=g}s._data=r=u}if(Mr(!0),ot("setData"),oe==2&&(Sr=!0),a!==!1){let u=C;u.auto(s,Vi)?ka():nn(U,u.min,u.max),On=On||z.left>=0,Bt=!0,Ar()}}s.setData=ku;function ka(){Vi=!0;let o,a;n==1&&(pt>0?(st=Jo[0]=0,nt=Jo[1]=pt-1,o=r[0][st],a=r[0][nt],oe==2?(o=st,a=nt):o==a&&(oe==3?[o,a]=Bl(o,o,C.log,!1):oe==4?[o,a]=Cc(o,o,C.log,!1):C.time?a=o+Xe(86400/F):[o,a]=ql(o,a,Lc,!0))):(st=Jo[0]=o=null,nt=Jo[1]=a=null)),nn(U,o,a)}let Qo,Rr,Sa,Ta,_a,xa,Ea,Ra,Ma,Mt;function Su(o,a,u,h,g,y){o??=Op,u??=Ic,h??="butt",g??=Op,y??="round",o!=Qo&&(b.strokeStyle=Qo=o),g!=Rr&&(b.fillStyle=Rr=g),a!=Sa&&(b.lineWidth=Sa=a),y!=_a&&(b.lineJoin=_a=y),h!=xa&&(b.lineCap=xa=h),u!=Ta&&b.setLineDash(Ta=u)}function Tu(o,a,u,h){a!=Rr&&(b.fillStyle=Rr=a),o!=Ea&&(b.font=Ea=o),u!=Ra&&(b.textAlign=Ra=u),h!=Ma&&(b.textBaseline=Ma=h)}function Aa(o,a,u,h,g=0){if(h.length>0&&o.auto(s,Vi)&&(a==null||a.min==null)){let y=ge(st,0),x=ge(nt,h.length-1),M=u.min==null?bg(h,y,x,g,o.distr==3):[u.min,u.max];o.min=hs(o.min,u.min=M[0]),o.max=Tt(o.max,u.max=M[1])}}let _u={min:null,max:null};function Fm(){for(let h in O){let g=O[h];G[h]==null&&(g.min==null||G[U]!=null&&g.auto(s,Vi))&&(G[h]=_u)}for(let h in O){let g=O[h];G[h]==null&&g.from!=null&&G[g.from]!=null&&(G[h]=_u)}G[U]!=null&&Mr(!0);let o={};for(let h in G){let g=G[h];if(g!=null){let y=o[h]=ui(O[h],_g);if(g.min!=null)Ke(y,g);else if(h!=U||n==2)if(pt==0&&y.from==null){let x=y.range(s,null,null,h);y.min=x[0],y.max=x[1]}else y.min=xe,y.max=-xe}}if(pt>0){E.forEach((h,g)=>{if(n==1){let y=h.scale,x=G[y];if(x==null)return;let M=o[y];if(g==0){let N=M.range(s,M.min,M.max,y);M.min=N[0],M.max=N[1],st=ps(M.min,r[0]),nt=ps(M.max,r[0]),nt-st>1&&(r[0][st]<M.min&&st++,r[0][nt]>M.max&&nt--),h.min=is[st],h.max=is[nt]}else h.show&&h.auto&&Aa(M,x,h,r[g],h.sorted);h.idxs[0]=st,h.idxs[1]=nt}else if(g>0&&h.show&&h.auto){let[y,x]=h.facets,M=y.scale,N=x.scale,[L,I]=r[g],H=o[M],se=o[N];H!=null&&Aa(H,G[M],y,L,y.sorted),se!=null&&Aa(se,G[N],x,I,x.sorted),h.min=x.min,h.max=x.max}});for(let h in o){let g=o[h],y=G[h];if(g.from==null&&(y==null||y.min==null)){let x=g.range(s,g.min==xe?null:g.min,g.max==-xe?null:g.max,h);g.min=x[0],g.max=x[1]}}}for(let h in o){let g=o[h];if(g.from!=null){let y=o[g.from];if(y.min==null)g.min=g.max=null;else{let x=g.range(s,y.min,y.max,h);g.min=x[0],g.max=x[1]}}}let a={},u=!1;for(let h in o){let g=o[h],y=O[h];if(y.min!=g.min||y.max!=g.max){y.min=g.min,y.max=g.max;let x=y.distr;y._min=x==3?Ks(y.min):x==4?gc(y.min,y.asinh):x==100?y.fwd(y.min):y.min,y._max=x==3?Ks(y.max):x==4?gc(y.max,y.asinh):x==100?y.fwd(y.max):y.max,a[h]=u=!0}}if(u){E.forEach((h,g)=>{n==2?g>0&&a.y&&(h._paths=null):a[h.scale]&&(h._paths=null)});for(let h in a)Sr=!0,ot("setScale",h);yt&&z.left>=0&&(On=Bt=!0)}for(let h in G)G[h]=null}function qm(o){let a=_c(st-1,0,pt-1),u=_c(nt+1,0,pt-1);for(;o[a]==null&&a>0;)a--;for(;o[u]==null&&u<pt-1;)u++;return[a,u]}function jm(){if(pt>0){let o=E.some(a=>a._focus)&&Mt!=vs.alpha;o&&(b.globalAlpha=Mt=vs.alpha),E.forEach((a,u)=>{if(u>0&&a.show&&(xu(u,!1),xu(u,!0),a._paths==null)){let h=Mt;Mt!=a.alpha&&(b.globalAlpha=Mt=a.alpha);let g=n==2?[0,r[u][0].length-1]:qm(r[u]);a._paths=a.paths(s,u,g[0],g[1]),Mt!=h&&(b.globalAlpha=Mt=h)}}),E.forEach((a,u)=>{if(u>0&&a.show){let h=Mt;Mt!=a.alpha&&(b.globalAlpha=Mt=a.alpha),a._paths!=null&&Eu(u,!1);{let g=a._paths!=null?a._paths.gaps:null,y=a.points.show(s,u,st,nt,g),x=a.points.filter(s,u,y,g);(y||x)&&(a.points._paths=a.points.paths(s,u,st,nt,x),Eu(u,!0))}Mt!=h&&(b.globalAlpha=Mt=h),ot("drawSeries",u)}}),o&&(b.globalAlpha=Mt=1)}}function xu(o,a){let u=a?E[o].points:E[o];u._stroke=u.stroke(s,o),u._fill=u.fill(s,o)}function Eu(o,a){let u=a?E[o].points:E[o],{stroke:h,fill:g,clip:y,flags:x,_stroke:M=u._stroke,_fill:N=u._fill,_width:L=u.width}=u._paths;L=Ee(L*we,3);let I=null,H=L%2/2;a&&N==null&&(N=L>0?"#fff":M);let se=u.pxAlign==1&&H>0;if(se&&b.translate(H,H),!a){let ye=Lt-L/2,be=zt-L/2,ce=Rt+L,J=rs+L;I=new Path2D,I.rect(ye,be,ce,J)}a?Na(M,L,u.dash,u.cap,N,h,g,x,y):zm(o,M,L,u.dash,u.cap,N,h,g,x,I,y),se&&b.translate(-H,-H)}function zm(o,a,u,h,g,y,x,M,N,L,I){let H=!1;N!=0&&ee.forEach((se,ye)=>{if(se.series[0]==o){let be=E[se.series[1]],ce=r[se.series[1]],J=(be._paths||vo).band;gn(J)&&(J=se.dir==1?J[0]:J[1]);let B,Oe=null;be.show&&J&&yg(ce,st,nt)?(Oe=se.fill(s,ye)||y,B=be._paths.clip):J=null,Na(a,u,h,g,Oe,x,M,N,L,I,B,J),H=!0}}),H||Na(a,u,h,g,y,x,M,N,L,I)}let Ru=di|Rc;function Na(o,a,u,h,g,y,x,M,N,L,I,H){Su(o,a,u,h,g),(N||L||H)&&(b.save(),N&&b.clip(N),L&&b.clip(L)),H?(M&Ru)==Ru?(b.clip(H),I&&b.clip(I),Xo(g,x),Zo(o,y,a)):M&Rc?(Xo(g,x),b.clip(H),Zo(o,y,a)):M&di&&(b.save(),b.clip(H),I&&b.clip(I),Xo(g,x),b.restore(),Zo(o,y,a)):(Xo(g,x),Zo(o,y,a)),(N||L||H)&&b.restore()}function Zo(o,a,u){u>0&&(a instanceof Map?a.forEach((h,g)=>{b.strokeStyle=Qo=g,b.stroke(h)}):a!=null&&o&&b.stroke(a))}function Xo(o,a){a instanceof Map?a.forEach((u,h)=>{b.fillStyle=Rr=h,b.fill(u)}):a!=null&&o&&b.fill(a)}function Bm(o,a,u,h){let g=q[o],y;if(h<=0)y=[0,0];else{let x=g._space=g.space(s,o,a,u,h),M=g._incrs=g.incrs(s,o,a,u,h,x);y=Vy(a,u,M,h,x)}return g._found=y}function Oa(o,a,u,h,g,y,x,M,N,L){let I=x%2/2;S==1&&b.translate(I,I),Su(M,x,N,L,M),b.beginPath();let H,se,ye,be,ce=g+(h==0||h==3?-y:y);u==0?(se=g,be=ce):(H=g,ye=ce);for(let J=0;J<o.length;J++)a[J]!=null&&(u==0?H=ye=o[J]:se=be=o[J],b.moveTo(H,se),b.lineTo(ye,be));b.stroke(),S==1&&b.translate(-I,-I)}function Km(o){let a=!0;return q.forEach((u,h)=>{if(!u.show)return;let g=O[u.scale];if(g.min==null){u._show&&(a=!1,u._show=!1,Mr(!1));return}else u._show||(a=!1,u._show=!0,Mr(!1));let y=u.side,x=y%2,{min:M,max:N}=g,[L,I]=Bm(h,M,N,x==0?ie:W);if(I==0)return;let H=g.distr==2,se=u._splits=u.splits(s,h,M,N,L,I,H),ye=g.distr==2?se.map(B=>is[B]):se,be=g.distr==2?is[se[1]]-is[se[0]]:L,ce=u._values=u.values(s,u.filter(s,ye,h,I,be),h,I,be);u._rotate=y==2?u.rotate(s,ce,h,I):0;let J=u._size;u._size=es(u.size(s,ce,h,o)),J!=null&&u._size!=J&&(a=!1)}),a}function Gm(o){let a=!0;return $u.forEach((u,h)=>{let g=u(s,h,Cn,o);g!=tn[h]&&(a=!1),tn[h]=g}),a}function Jm(){for(let o=0;o<q.length;o++){let a=q[o];if(!a.show||!a._show)continue;let u=a.side,h=u%2,g,y,x=a.stroke(s,o),M=u==0||u==3?-1:1,[N,L]=a._found;if(a.label!=null){let $t=a.labelGap*M,Wt=Xe((a._lpos+$t)*we);Tu(a.labelFont[0],x,"center",u==2?"top":Np),b.save(),h==1?(g=y=0,b.translate(Wt,Xe(zt+rs/2)),b.rotate((u==3?-Yl:Yl)/2)):(g=Xe(Lt+Rt/2),y=Wt);let In=wh(a.label)?a.label(s,o,N,L):a.label;b.fillText(In,g,y),b.restore()}if(L==0)continue;let I=O[a.scale],H=h==0?Rt:rs,se=h==0?Lt:zt,ye=a._splits,be=I.distr==2?ye.map($t=>is[$t]):ye,ce=I.distr==2?is[ye[1]]-is[ye[0]]:N,J=a.ticks,B=a.border,Oe=J.show?J.size:0,Ye=Xe(Oe*we),lt=Xe((a.alignTo==2?a._size-Oe-a.gap:a.gap)*we),Te=a._rotate*-Yl/180,Fe=Y(a._pos*we),Dt=(Ye+lt)*M,wt=Fe+Dt;y=h==0?wt:0,g=h==1?wt:0;let Gt=a.font[0],os=a.align==1?ii:a.align==2?fc:Te>0?ii:Te<0?fc:h==0?"center":u==3?fc:ii,ks=Te||h==1?"middle":u==2?"top":Np;Tu(Gt,x,os,ks);let It=a.font[1]*a.lineGap,Jt=ye.map($t=>Y(c($t,I,H,se))),ls=a._values;for(let $t=0;$t<ls.length;$t++){let Wt=ls[$t];if(Wt!=null){h==0?g=Jt[$t]:y=Jt[$t],Wt=""+Wt;let In=Wt.indexOf(`
`)==-1?[Wt]:Wt.split(/\n/gm);for(let kt=0;kt<In.length;kt++){let Bu=In[kt];Te?(b.save(),b.translate(g,y+kt*It),b.rotate(Te),b.fillText(Bu,0,0),b.restore()):b.fillText(Bu,g,y+kt*It)}}}J.show&&Oa(Jt,J.filter(s,be,o,L,ce),h,u,Fe,Ye,Ee(J.width*we,3),J.stroke(s,o),J.dash,J.cap);let Ss=a.grid;Ss.show&&Oa(Jt,Ss.filter(s,be,o,L,ce),h,h==0?2:1,h==0?zt:Lt,h==0?rs:Rt,Ee(Ss.width*we,3),Ss.stroke(s,o),Ss.dash,Ss.cap),B.show&&Oa([Fe],[1],h==0?1:0,h==0?1:2,h==1?zt:Lt,h==1?rs:Rt,Ee(B.width*we,3),B.stroke(s,o),B.dash,B.cap)}ot("drawAxes")}function Mr(o){E.forEach((a,u)=>{u>0&&(a._paths=null,o&&(n==1?(a.min=null,a.max=null):a.facets.forEach(h=>{h.min=null,h.max=null})))})}let el=!1,Pa=!1,Ui=[];function Qm(){Pa=!1;for(let o=0;o<Ui.length;o++)ot(...Ui[o]);Ui.length=0}function Ar(){el||(Og(Mu),el=!0)}function Zm(o,a=!1){el=!0,Pa=a,o(s),Mu(),a&&Ui.length>0&&queueMicrotask(Qm)}s.batch=Zm;function Mu(){if(wa&&(Fm(),wa=!1),Sr&&(Dm(),Sr=!1),Ko){if(Le(R,ii,Re),Le(R,"top",Je),Le(R,mo,ie),Le(R,bo,W),Le(A,ii,Re),Le(A,"top",Je),Le(A,mo,ie),Le(A,bo,W),Le($,mo,Vs),Le($,bo,Mn),v.width=Xe(Vs*we),v.height=Xe(Mn*we),q.forEach(({_el:o,_show:a,_size:u,_pos:h,side:g})=>{if(o!=null)if(a){let y=g===3||g===0?u:0,x=g%2==1;Le(o,x?"left":"top",h-y),Le(o,x?"width":"height",u),Le(o,x?"top":"left",x?Je:Re),Le(o,x?"height":"width",x?W:ie),Sc(o,Zn)}else Ht(o,Zn)}),Qo=Rr=Sa=_a=xa=Ea=Ra=Ma=Ta=null,Mt=1,Fi(!0),Re!=kr||Je!=An||ie!=ys||W!=Nn){Mr(!1);let o=ie/ys,a=W/Nn;if(yt&&!On&&z.left>=0){z.left*=o,z.top*=a,Nr&&Cs(Nr,Xe(z.left),0,ie,W),Or&&Cs(Or,0,Xe(z.top),ie,W);for(let u=0;u<Kt.length;u++){let h=Kt[u];h!=null&&(xr[u]*=o,Er[u]*=a,Cs(h,es(xr[u]),es(Er[u]),ie,W))}}if(Ne.show&&!Go&&Ne.left>=0&&Ne.width>0){Ne.left*=o,Ne.width*=o,Ne.top*=a,Ne.height*=a;for(let u in Va)Le(Lr,u,Ne[u])}kr=Re,An=Je,ys=ie,Nn=W}ot("setSize"),Ko=!1}Vs>0&&Mn>0&&(b.clearRect(0,0,v.width,v.height),ot("drawClear"),re.forEach(o=>o()),ot("draw")),Ne.show&&Go&&(tl(Ne),Go=!1),yt&&On&&(Dn(null,!0,!1),On=!1),ae.show&&ae.live&&Bt&&(Ia(),Bt=!1),p||(p=!0,s.status=1,ot("ready")),Vi=!1,el=!1}s.redraw=(o,a)=>{Sr=a||!1,o!==!1?nn(U,C.min,C.max):Ar()};function Ca(o,a){let u=O[o];if(u.from==null){if(pt==0){let h=u.range(s,a.min,a.max,o);a.min=h[0],a.max=h[1]}if(a.min>a.max){let h=a.min;a.min=a.max,a.max=h}if(pt>1&&a.min!=null&&a.max!=null&&a.max-a.min<1e-16)return;o==U&&u.distr==2&&pt>0&&(a.min=ps(a.min,r[0]),a.max=ps(a.max,r[0]),a.min==a.max&&a.max++),G[o]=a,wa=!0,Ar()}}s.setScale=Ca;let La,Da,Nr,Or,Au,Nu,Pr,Cr,Ou,Pu,Ae,We,sn=!1,ht=z.drag,rt=ht.x,it=ht.y;yt&&(z.x&&(La=Xt(sg,A)),z.y&&(Da=Xt(ng,A)),C.ori==0?(Nr=La,Or=Da):(Nr=Da,Or=La),Ae=z.left,We=z.top);let Ne=s.select=Ke({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),Lr=Ne.show?Xt(tg,Ne.over?A:R):null;function tl(o,a){if(Ne.show){for(let u in o)Ne[u]=o[u],u in Va&&Le(Lr,u,o[u]);a!==!1&&ot("setSelect")}}s.setSelect=tl;function Xm(o){if(E[o].show)Ge&&Sc(He[o],Zn);else if(Ge&&Ht(He[o],Zn),yt){let u=_r?Kt[0]:Kt[o];u!=null&&Cs(u,-10,-10,ie,W)}}function nn(o,a,u){Ca(o,{min:a,max:u})}function ws(o,a,u,h){a.focus!=null&&rb(o),a.show!=null&&E.forEach((g,y)=>{y>0&&(o==y||o==null)&&(g.show=a.show,Xm(y),n==2?(nn(g.facets[0].scale,null,null),nn(g.facets[1].scale,null,null)):nn(g.scale,null,null),Ar())}),u!==!1&&ot("setSeries",o,a),h&&qi("setSeries",s,o,a)}s.setSeries=ws;function eb(o,a){Ke(ee[o],a)}function tb(o,a){o.fill=pe(o.fill||null),o.dir=ge(o.dir,-1),a=a??ee.length,ee.splice(a,0,o)}function sb(o){o==null?ee.length=0:ee.splice(o,1)}s.addBand=tb,s.setBand=eb,s.delBand=sb;function nb(o,a){E[o].alpha=a,yt&&Kt[o]!=null&&(Kt[o].style.opacity=a),Ge&&He[o]&&(He[o].style.opacity=a)}let Us,rn,Ln,Dr={focus:!0};function rb(o){if(o!=Ln){let a=o==null,u=vs.alpha!=1;E.forEach((h,g)=>{if(n==1||g>0){let y=a||g==0||g==o;h._focus=a?null:y,u&&nb(g,y?1:vs.alpha)}}),Ln=o,u&&Ar()}}Ge&&Tr&&vt(Lp,$e,o=>{z._lock||(Pn(o),Ln!=null&&ws(null,Dr,!0,ze.setSeries))});function $s(o,a,u){let h=O[a];u&&(o=o/we-(h.ori==1?Je:Re));let g=ie;h.ori==1&&(g=W,o=g-o),h.dir==-1&&(o=g-o);let y=h._min,x=h._max,M=o/g,N=y+(x-y)*M,L=h.distr;return L==3?ai(10,N):L==4?wg(N,h.asinh):L==100?h.bwd(N):N}function ib(o,a){let u=$s(o,U,a);return ps(u,r[0],st,nt)}s.valToIdx=o=>ps(o,r[0]),s.posToIdx=ib,s.posToVal=$s,s.valToPos=(o,a,u)=>O[a].ori==0?i(o,O[a],u?Rt:ie,u?Lt:0):l(o,O[a],u?rs:W,u?zt:0),s.setCursor=(o,a,u)=>{Ae=o.left,We=o.top,Dn(null,a,u)};function Cu(o,a){Le(Lr,ii,Ne.left=o),Le(Lr,mo,Ne.width=a)}function Lu(o,a){Le(Lr,"top",Ne.top=o),Le(Lr,bo,Ne.height=a)}let Hi=C.ori==0?Cu:Lu,Yi=C.ori==1?Cu:Lu;function ob(){if(Ge&&ae.live)for(let o=n==2?1:0;o<E.length;o++){if(o==0&&jt)continue;let a=ae.values[o],u=0;for(let h in a)gs[o][u++].firstChild.nodeValue=a[h]}}function Ia(o,a){if(o!=null&&(o.idxs?o.idxs.forEach((u,h)=>{Se[h]=u}):Tg(o.idx)||Se.fill(o.idx),ae.idx=Se[0]),Ge&&ae.live){for(let u=0;u<E.length;u++)(u>0||n==1&&!jt)&&lb(u,Se[u]);ob()}Bt=!1,a!==!1&&ot("setLegend")}s.setLegend=Ia;function lb(o,a){let u=E[o],h=o==0&&oe==2?is:r[o],g;jt?g=u.values(s,o,a)??en:(g=u.value(s,a==null?null:h[a],o,a),g=g==null?en:{_:g}),ae.values[o]=g}function Dn(o,a,u){Ou=Ae,Pu=We,[Ae,We]=z.move(s,Ae,We),z.left=Ae,z.top=We,yt&&(Nr&&Cs(Nr,Xe(Ae),0,ie,W),Or&&Cs(Or,0,Xe(We),ie,W));let h,g=st>nt;Us=xe,rn=null;let y=C.ori==0?ie:W,x=C.ori==1?ie:W;if(Ae<0||pt==0||g){h=z.idx=null;for(let M=0;M<E.length;M++){let N=Kt[M];N!=null&&Cs(N,-10,-10,ie,W)}Tr&&ws(null,Dr,!0,o==null&&ze.setSeries),ae.live&&(Se.fill(h),Bt=!0)}else{let M,N,L;n==1&&(M=C.ori==0?Ae:We,N=$s(M,U),h=z.idx=ps(N,r[0],st,nt),L=j(r[0][h],C,y,0));let I=-10,H=-10,se=0,ye=0,be=!0,ce="",J="";for(let B=n==2?1:0;B<E.length;B++){let Oe=E[B],Ye=Se[B],lt=Ye==null?null:n==1?r[B][Ye]:r[B][1][Ye],Te=z.dataIdx(s,B,h,N),Fe=Te==null?null:n==1?r[B][Te]:r[B][1][Te];if(Bt=Bt||Fe!=lt||Te!=Ye,Se[B]=Te,B>0&&Oe.show){let Dt=Te==null?-10:Te==h?L:j(n==1?r[0][Te]:r[B][0][Te],C,y,0),wt=Fe==null?-10:te(Fe,n==1?O[Oe.scale]:O[Oe.facets[1].scale],x,0);if(Tr&&Fe!=null){let Gt=C.ori==1?Ae:We,os=et(vs.dist(s,B,Te,wt,Gt));if(os<Us){let ks=vs.bias;if(ks!=0){let It=$s(Gt,Oe.scale),Jt=Fe>=0?1:-1,ls=It>=0?1:-1;ls==Jt&&(ls==1?ks==1?Fe>=It:Fe<=It:ks==1?Fe<=It:Fe>=It)&&(Us=os,rn=B)}else Us=os,rn=B}}if(Bt||_r){let Gt,os;C.ori==0?(Gt=Dt,os=wt):(Gt=wt,os=Dt);let ks,It,Jt,ls,Ss,$t,Wt=!0,In=ft.bbox;if(In!=null){Wt=!1;let kt=In(s,B);Jt=kt.left,ls=kt.top,ks=kt.width,It=kt.height}else Jt=Gt,ls=os,ks=It=ft.size(s,B);if($t=ft.fill(s,B),Ss=ft.stroke(s,B),_r)B==rn&&Us<=vs.prox&&(I=Jt,H=ls,se=ks,ye=It,be=Wt,ce=$t,J=Ss);else{let kt=Kt[B];kt!=null&&(xr[B]=Jt,Er[B]=ls,Yp(kt,ks,It,Wt),Up(kt,$t,Ss),Cs(kt,es(Jt),es(ls),ie,W))}}}}if(_r){let B=vs.prox,Oe=Ln==null?Us<=B:Us>B||rn!=Ln;if(Bt||Oe){let Ye=Kt[0];Ye!=null&&(xr[0]=I,Er[0]=H,Yp(Ye,se,ye,be),Up(Ye,ce,J),Cs(Ye,es(I),es(H),ie,W))}}}if(Ne.show&&sn)if(o!=null){let[M,N]=ze.scales,[L,I]=ze.match,[H,se]=o.cursor.sync.scales,ye=o.cursor.drag;if(rt=ye._x,it=ye._y,rt||it){let{left:be,top:ce,width:J,height:B}=o.select,Oe=o.scales[H].ori,Ye=o.posToVal,lt,Te,Fe,Dt,wt,Gt=M!=null&&L(M,H),os=N!=null&&I(N,se);Gt&&rt?(Oe==0?(lt=be,Te=J):(lt=ce,Te=B),Fe=O[M],Dt=j(Ye(lt,H),Fe,y,0),wt=j(Ye(lt+Te,H),Fe,y,0),Hi(hs(Dt,wt),et(wt-Dt))):Hi(0,y),os&&it?(Oe==1?(lt=be,Te=J):(lt=ce,Te=B),Fe=O[N],Dt=te(Ye(lt,se),Fe,x,0),wt=te(Ye(lt+Te,se),Fe,x,0),Yi(hs(Dt,wt),et(wt-Dt))):Yi(0,x)}else Ua()}else{let M=et(Ou-Au),N=et(Pu-Nu);if(C.ori==1){let se=M;M=N,N=se}rt=ht.x&&M>=ht.dist,it=ht.y&&N>=ht.dist;let L=ht.uni;L!=null?rt&&it&&(rt=M>=L,it=N>=L,!rt&&!it&&(N>M?it=!0:rt=!0)):ht.x&&ht.y&&(rt||it)&&(rt=it=!0);let I,H;rt&&(C.ori==0?(I=Pr,H=Ae):(I=Cr,H=We),Hi(hs(I,H),et(H-I)),it||Yi(0,x)),it&&(C.ori==1?(I=Pr,H=Ae):(I=Cr,H=We),Yi(hs(I,H),et(H-I)),rt||Hi(0,y)),!rt&&!it&&(Hi(0,0),Yi(0,0))}if(ht._x=rt,ht._y=it,o==null){if(u){if(zu!=null){let[M,N]=ze.scales;ze.values[0]=M!=null?$s(C.ori==0?Ae:We,M):null,ze.values[1]=N!=null?$s(C.ori==1?Ae:We,N):null}qi(mc,s,Ae,We,ie,W,h)}if(Tr){let M=u&&ze.setSeries,N=vs.prox;Ln==null?Us<=N&&ws(rn,Dr,!0,M):Us>N?ws(null,Dr,!0,M):rn!=Ln&&ws(rn,Dr,!0,M)}}Bt&&(ae.idx=h,Ia()),a!==!1&&ot("setCursor")}let on=null;Object.defineProperty(s,"rect",{get(){return on==null&&Fi(!1),on}});function Fi(o=!1){o?on=null:(on=A.getBoundingClientRect(),ot("syncRect",on))}function Du(o,a,u,h,g,y,x){z._lock||sn&&o!=null&&o.movementX==0&&o.movementY==0||(Wa(o,a,u,h,g,y,x,!1,o!=null),o!=null?Dn(null,!0,!0):Dn(a,!0,!1))}function Wa(o,a,u,h,g,y,x,M,N){if(on==null&&Fi(!1),Pn(o),o!=null)u=o.clientX-on.left,h=o.clientY-on.top;else{if(u<0||h<0){Ae=-10,We=-10;return}let[L,I]=ze.scales,H=a.cursor.sync,[se,ye]=H.values,[be,ce]=H.scales,[J,B]=ze.match,Oe=a.axes[0].side%2==1,Ye=C.ori==0?ie:W,lt=C.ori==1?ie:W,Te=Oe?y:g,Fe=Oe?g:y,Dt=Oe?h:u,wt=Oe?u:h;if(be!=null?u=J(L,be)?c(se,O[L],Ye,0):-10:u=Ye*(Dt/Te),ce!=null?h=B(I,ce)?c(ye,O[I],lt,0):-10:h=lt*(wt/Fe),C.ori==1){let Gt=u;u=h,h=Gt}}N&&(a==null||a.cursor.event.type==mc)&&((u<=1||u>=ie-1)&&(u=Jn(u,ie)),(h<=1||h>=W-1)&&(h=Jn(h,W))),M?(Au=u,Nu=h,[Pr,Cr]=z.move(s,u,h)):(Ae=u,We=h)}let Va={width:0,height:0,left:0,top:0};function Ua(){tl(Va,!1)}let Iu,Wu,Vu,Uu;function Hu(o,a,u,h,g,y,x){sn=!0,rt=it=ht._x=ht._y=!1,Wa(o,a,u,h,g,y,x,!0,!1),o!=null&&(vt(bc,$c,Yu,!1),qi(Pp,s,Pr,Cr,ie,W,null));let{left:M,top:N,width:L,height:I}=Ne;Iu=M,Wu=N,Vu=L,Uu=I}function Yu(o,a,u,h,g,y,x){sn=ht._x=ht._y=!1,Wa(o,a,u,h,g,y,x,!1,!0);let{left:M,top:N,width:L,height:I}=Ne,H=L>0||I>0,se=Iu!=M||Wu!=N||Vu!=L||Uu!=I;if(H&&se&&tl(Ne),ht.setScale&&H&&se){let ye=M,be=L,ce=N,J=I;if(C.ori==1&&(ye=N,be=I,ce=M,J=L),rt&&nn(U,$s(ye,U),$s(ye+be,U)),it)for(let B in O){let Oe=O[B];B!=U&&Oe.from==null&&Oe.min!=xe&&nn(B,$s(ce+J,B),$s(ce,B))}Ua()}else z.lock&&(z._lock=!z._lock,Dn(a,!0,o!=null));o!=null&&($r(bc,$c),qi(bc,s,Ae,We,ie,W,null))}function ab(o,a,u,h,g,y,x){if(z._lock)return;Pn(o);let M=sn;if(sn){let N=!0,L=!0,I=10,H,se;C.ori==0?(H=rt,se=it):(H=it,se=rt),H&&se&&(N=Ae<=I||Ae>=ie-I,L=We<=I||We>=W-I),H&&N&&(Ae=Ae<Pr?0:ie),se&&L&&(We=We<Cr?0:W),Dn(null,!0,!0),sn=!1}Ae=-10,We=-10,Se.fill(null),Dn(null,!0,!0),M&&(sn=M)}function Fu(o,a,u,h,g,y,x){z._lock||(Pn(o),ka(),Ua(),o!=null&&qi(Dp,s,Ae,We,ie,W,null))}function qu(){q.forEach(Uy),$a(s.width,s.height,!0)}Xn(Fl,li,qu);let Ir={};Ir.mousedown=Hu,Ir.mousemove=Du,Ir.mouseup=Yu,Ir.dblclick=Fu,Ir.setSeries=(o,a,u,h)=>{let g=ze.match[2];u=g(s,a,u),u!=-1&&ws(u,h,!0,!1)},yt&&(vt(Pp,A,Hu),vt(mc,A,Du),vt(Cp,A,o=>{Pn(o),Fi(!1)}),vt(Lp,A,ab),vt(Dp,A,Fu),Mc.add(s),s.syncRect=Fi);let sl=s.hooks=t.hooks||{};function ot(o,a,u){Pa?Ui.push([o,a,u]):o in sl&&sl[o].forEach(h=>{h.call(null,s,a,u)})}(t.plugins||[]).forEach(o=>{for(let a in o.hooks)sl[a]=(sl[a]||[]).concat(o.hooks[a])});let ju=(o,a,u)=>u,ze=Ke({key:null,setSeries:!1,filters:{pub:Bp,sub:Bp},scales:[U,E[1]?E[1].scale:null],match:[Kp,Kp,ju],values:[null,null]},z.sync);ze.match.length==2&&ze.match.push(ju),z.sync=ze;let zu=ze.key,Ha=qh(zu);function qi(o,a,u,h,g,y,x){ze.filters.pub(o,a,u,h,g,y,x)&&Ha.pub(o,a,u,h,g,y,x)}Ha.sub(s);function cb(o,a,u,h,g,y,x){ze.filters.sub(o,a,u,h,g,y,x)&&Ir[o](null,a,u,h,g,y,x)}s.pub=cb;function ub(){Ha.unsub(s),Mc.delete(s),Rn.clear(),Tc(Fl,li,qu),m.remove(),$e?.remove(),ot("destroy")}s.destroy=ub;function Ya(){ot("init",t,r),ku(r||t.data,!1),G[U]?Ca(U,G[U]):ka(),Go=Ne.show&&(Ne.width>0||Ne.height>0),On=Bt=!0,$a(t.width,t.height)}return E.forEach(wu),q.forEach(Ym),e?e instanceof HTMLElement?(e.appendChild(m),Ya()):e(s,Ya):Ya(),s}tt.assign=Ke;tt.fmtNum=Dc;tt.rangeNum=ql;tt.rangeLog=Bl;tt.rangeAsinh=Cc;tt.orient=tr;tt.pxRatio=we;tt.join=Ng;tt.fmtDate=Wc,tt.tzDate=Yg;tt.sync=qh;{tt.addGap=Ty,tt.clipGaps=Jl;let t=tt.paths={points:Jh};t.linear=Zh,t.stepped=Ey,t.bars=Ry,t.spline=Ay}var Hy={write:Vr,limits:qy,line:"yes",area:"yes-tint",labelRoom:48},af={write:t=>At(t,je).text,limits:(t,r)=>tt.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},sf={tall:260,low:200},nf={wide:140,narrow:100},rf=16,Bc=60,cf=60*Bc,jc=24*cf,Yy=[1,2,5,10,30,...[1,5,10,30].map(t=>t*Bc),...[1,2,4,6,12].map(t=>t*cf),...[1,2,3,7,14,30,90,180,365].map(t=>t*jc)],of="13px system-ui, sans-serif",Fy="600 13px system-ui, sans-serif",fs,bi,$o,ko,_t,zc,uf,df,pf,hf,ff,mi=class extends X{constructor(){super(...arguments);T(this,_t);this.lines=[];this.scale=Hy;T(this,fs);T(this,bi,"");T(this,$o,"");T(this,ko,new ResizeObserver(()=>f(this,fs)?.setSize(k(this,_t,zc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),f(this,ko).disconnect(),f(this,fs)?.destroy(),P(this,fs,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:i})=>{let[l,c]=[i[0],i.at(-1)];return l&&c?`${n}: from ${e(l[1])} on ${Ys(l[0])} to ${e(c[1])} now.`:""});return d`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=k(this,_t,uf).call(this),i=JSON.stringify([n,this.lines.map(({name:p,chosen:m})=>[p,m])]),l=JSON.stringify(this.lines.map(({points:p})=>[p.length,p[0],p.at(-1)]));if(i===f(this,bi)&&l===f(this,$o)&&f(this,fs))return;let c=tt.join(this.lines.map(({points:p})=>[p.map(([m])=>m/1e3),p.map(([,m])=>m)]));i===f(this,bi)&&f(this,fs)?f(this,fs).setData(c):(f(this,fs)?.destroy(),P(this,fs,new tt(k(this,_t,df).call(this,n),c,s)),f(this,ko).observe(s)),P(this,bi,i),P(this,$o,l)}};fs=new WeakMap,bi=new WeakMap,$o=new WeakMap,ko=new WeakMap,_t=new WeakSet,zc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?sf.low:sf.tall}},uf=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={ofLines:this.lines.map((n,i)=>e(this.lines.length>1?`answer-${i+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",s},df=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:of,ticks:{show:!1}};return{...k(this,_t,zc).call(this),padding:[8,s?0:lf(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(i,l,c)=>this.scale.limits(l,c)}},axes:[{...n,grid:{show:!1},space:100,incrs:Yy,size:28,values:(i,l,c,p,m)=>l.map(v=>jy(i,v)?"":By(v*1e3,m))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(i,l,c,p)=>[c,(c+p)/2,p],values:(i,l)=>l.map(c=>s&&!k(this,_t,pf).call(this,i,c)?this.scale.write(c):"")}],series:[{},...this.lines.map(({chosen:i,name:l},c)=>({label:l,stroke:e.ofLines[c],width:i?s?2.5:3:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[i=>k(this,_t,hf).call(this,i,e,s)],setCursor:[i=>k(this,_t,ff).call(this,i)]}}},pf=function({scales:e,height:s},n){let{min:i=0,max:l=1}=e.y,c=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-c)/(l-i)<rf},hf=function(e,s,n){let{ctx:i,bbox:l}=e,c=devicePixelRatio,p=this.lines.flatMap(({name:v,points:b,chosen:$},R)=>{let A=b.at(-1);return A?[{text:`${n?"":`${v} `}${this.scale.write(A[1])}`,y:e.valToPos(A[1],"y",!0),chosen:$,color:s.ofLines[R]}]:[]}).sort((v,b)=>v.y-b.y);i.save(),i.textBaseline="middle",i.textAlign="left";let m=-1/0;for(let{text:v,y:b,chosen:$,color:R}of p){let A=Math.max(b,m);m=A+rf*c,i.font=($?Fy:of).replace("13px",`${13*c}px`);let S=l.left+l.width+8*c;i.fillStyle=R,i.fillText(Ky(i,v,(lf()-8)*c),S,A)}i.restore()},ff=function(e){let{idx:s,left:n}=e.cursor,i=this.lines.findIndex(m=>m.chosen)+1,l=s==null?null:e.data[i]?.[s],c=e.over.querySelector(".hint");if(c||(c=document.createElement("span"),c.className="hint",e.over.append(c)),c.hidden=l==null,l==null||s==null)return;c.textContent=`${this.scale.write(l)} \xB7 ${Ys(e.data[0][s]*1e3)}`;let p=e.over.clientWidth-c.offsetWidth;c.style.left=`${Math.max(0,Math.min(p,(n??0)-c.offsetWidth/2))}px`},_([_e({attribute:!1})],mi.prototype,"lines",2),_([_e({attribute:!1})],mi.prototype,"scale",2),mi=_([Z("price-chart")],mi);function qy(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let i=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=i+2*n&&i+2*n<=100)return[i/100,(i+2*n)/100]}return[0,1]}var lf=()=>innerWidth<760?nf.narrow:nf.wide,jy=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),zy={second:Bi({timeStyle:"medium"}),hour:Bi({timeStyle:"short"}),day:Bi({day:"numeric",month:"short"}),month:Bi({month:"short",year:"numeric"})},By=(t,r)=>zy[r<Bc?"second":r<jc?"hour":r<28*jc?"day":"month"].format(t);function Ky(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var Qc=6e4,ea=1440*Qc,ta={Hour:60*Qc,Day:ea,Week:7*ea,Month:30*ea,All:3650*ea},mf={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},Gy=750,Jy=5,Kc=1e3,bf={step:Qc,loadedAt:0,data:{}},gi,So,Gc,vn=class extends X{constructor(){super(...arguments);T(this,So);this.markets=[];this.candles=bf;T(this,gi,"")}willUpdate(e){let s=f(this,So,Gc).map(({id:l})=>l).sort((l,c)=>l-c),n=`${s} ${this.range} ${Ki()}`;if(n===f(this,gi))return;P(this,gi,n);let i=Jc(this.chosen);gf(s,i-ta[this.range??"All"],i,Ue(this.chosen)&&i===this.chosen.closes_at).catch(()=>bf).then(l=>n===f(this,gi)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=Es(e),i=Ue(e)?d`<p class="now"><b>${Rs(e)}</b></p>`:n?d`<p class="now">
            <b class="live">${Vr(n)}</b> chance of ${fe(e,"yes")}
            ${e.series?"":dl(e)}
          </p>`:d`<p class="now">No price yet</p>`,l=f(this,So,Gc).sort((v,b)=>v.id-b.id).map(v=>({name:v.name,chosen:v===e,points:Qy(v,this.candles,ta[this.range??"All"])})),c={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},p=Jc(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),m=Object.keys(ta).find(v=>p<=ta[v])??"All";return d`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?d`<h2>Chances</h2>`:i}
        ${gt("range","Time shown",c,this.range??m,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?d`<price-chart .lines=${l}></price-chart>`:d`<p class="empty">No trades yet</p>`}
    </section>`}};gi=new WeakMap,So=new WeakSet,Gc=function(){let e=[...this.markets].sort((s,n)=>Number(Es(n))-Number(Es(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,Jy)},_([_e({attribute:!1})],vn.prototype,"markets",2),_([_e({attribute:!1})],vn.prototype,"chosen",2),_([D()],vn.prototype,"range",2),_([D()],vn.prototype,"candles",2),vn=_([Z("event-chart")],vn);function Jc(t){let r=Ve()-(Qe()-w.stream.heard);return Math.min(Ue(t)&&t.closes_at||1/0,Math.ceil(r/Kc)*Kc)}async function gf(t,r,e,s,n){let i=([,R])=>e-r<=Gy*R*1e3,[l,c]=Object.entries(mf).find(i)??["1d",mf["1d"]],p=c*1e3;if(n&&p>=n.step)return n;let m=`markets=${t}&interval=${l}&from=${r-r%p}${s?`&to=${e}`:""}`,{data:v}=await St(`/v1/candles?${m}`,Math.min(30,c)),b=Math.min(...Object.values(v).map(R=>R[0]?.[0]??1/0)),$={step:p,loadedAt:e,data:v};return b===1/0?$:gf(t,Math.max(r,b),e,s,$)}function Qy(t,{data:r,step:e,loadedAt:s},n){let[i,l]=[r[t.id]??[],Jc(t)],c=w.trades.get(t.id)?.toReversed()??[],p=i[0]?[[i[0][0],Number(i[0][1])],...i.map(([S,,,,Y])=>[Math.min(S+e,s),Number(Y)])]:c.map(({time:S,price:Y})=>[S,Number(Y)]),m=w.tickers.trail(t.id),v=[...p.filter(([S])=>S<(m[0]?.[0]??1/0)),...m],b=[],$=(S,Y)=>{let F=b.at(-1);F&&S-F[0]>1.5*Kc&&(S-F[0]>1.5*e||S>s)&&b.push([S-1,F[1]]),b.push([Math.max(S,(F?.[0]??0)+1),Y])},R=Math.max(0,v.findLastIndex(([S])=>S<=l-n));for(let[S,Y]of v.slice(R))S<=l&&$(Math.max(S,l-n),Y);let A=Ue(t)?t.last_price:Es(t);return b.length&&$(l,A===null?b.at(-1)[1]:Number(A)),b}var sa=t=>t.find(({event_kind:r,result:e,proposal:s})=>r!=="independent"&&Yn(e??s?.price??null)==="yes");function yf(t){let r=sa(t),e=r?.proposal&&{...r.proposal,price:"0"};return t.map(s=>e&&s.state==="closed"&&!s.proposal?{...s,proposal:e}:s)}var Zc=({source:t,source_url:r})=>/^https?:/i.test(r)?d`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function Zy(t){let{state:r,result:e,proposal:s}=t,n=od(t);if(n)return`${ld(n)}.`;if(e!==null){if(r==="resolved"&&Yn(e))return"Shares of the right answer were paid out into the cash of their owners.";let[i,l]=[Q(100*Number(e)),Q(100-100*Number(e))];return`Every 100 shares of ${fe(t,"yes")} paid ${i}, and of ${fe(t,"no")} ${l}, whatever they had cost.`}return r!=="closed"?"The answer is final. One moment\u2026":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`${s.cancels?"All bets are refunded":"It becomes final"}${s.final_at?` on ${_s(s.final_at)}`:""}, unless this is disputed or corrected.`:"Trading is over. The answer has not been proposed yet."}function vf(t,r){let e=w.position(t.id),s=["yes","no"].filter(i=>Number(e?.[i])).map(i=>`${Ce(e[i])} ${fe(t,i)}`),n=r.length>1&&!cl(t)&&sa(r);return d`<section class="panel answer outcome" aria-label="Answer">
    <small>${dn(t)}</small>
    <h2>${Rs(t)}</h2>
    ${n?d`<p>${n.result?"Winner":"Proposed winner"}: <b>${n.name}</b></p>`:""}
    <p>${Zy(t)}</p>
    ${s.length?d`<p>You hold ${s.join(" and ")}.</p>`:""}
    ${t.source?d`<small>Source: ${Zc(t)}</small>`:""}
    <a class="button" href="/portfolio">Your portfolio</a>
  </section>`}var Xy={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",outcome:"Outcome",source:"Source",match:"Its number for the match",rule:"Rule",result:"A YES share pays"};function ev(t){try{let r=JSON.parse(t,Ju);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function tv(t,r){return t==="result"?Q(r):t==="value"||t==="price_to_beat"?Ur(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function wf({evidence:t,up_or_down:r,sides:e}){if(!t)return"";let s=new Map(ev(t.text)),n=e?.length?`A share of ${e[0]}`:r?"An Up share":"A YES share",i=Object.entries(Xy).filter(([l])=>s.has(l));return d`<section>
    <h2>Evidence</h2>
    ${i.length?d`<dl class="facts">
            ${i.map(([l,c])=>d`<dt>${c.replace("A YES share",()=>n)}</dt>
                  <dd>${tv(l,s.get(l))}</dd>`)}
          </dl>`:d`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}function sv(t,r,e,s){let n=c=>w.orders.filter(p=>p.market===t.id&&p.side==="buy"==(p.outcome===e)).filter(p=>Math.abs(Number(p.price)-(p.side==="buy"?c:1-c))<1e-9).reduce((p,{remaining:m})=>p+Number(m),0),[i,l]=[0,0];for(let[c,p]of r.levels(e).bids){if(i>=s)break;let m=Math.min(s-i,Math.max(0,p-n(c)));i+=m,l+=m*(c-Wd(t,c,t.fee.taker_bps))}return{sold:i,total:l}}function nv(t,r,e,s){let n=w.books.get(t.id);if(!n)return"";let{sold:i,total:l}=sv(t,n,r,e);if(i<Ka/2)return d`<small>Nobody buys at the moment</small>`;let c=s?At(l-i*Number(s)):void 0,p=e-i<Ka/2?"if you sell now":`for the ${Ce(i)} that you can sell now`;return d`<b class="live">${Q(l)}</b>
    ${c&&d`<span class=${c.tone}>${c.text}</span>`}<br />
    <small>${p}${t.fee.taker_bps?", after the fee":""}</small>`}function $f(t,r){let e=w.position(t.id);return["yes","no"].filter(s=>Number(e?.[s])).map(s=>{let[n,i]=[fe(t,s),Number(e[s])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return d`<section class="panel bar ${s}">
        <p>
          <b>You hold ${Ce(i)} ${n}</b><br /><small
            >${l?`bought at ${Wr(l)} \xB7 `:""}pays ${Q(i)} if ${n}</small
          >
        </p>
        ${Ue(t)?"":d`<p>${nv(t,s,i,l)}</p>
                <button @click=${()=>r(s)}>Sell</button>`}
      </section>`})}var wi=(t,r,e)=>d`<b class=${r}>${Ce(e)} ${fe(t,r)}</b>`,wn=t=>t?d`<a href="/events/${t.event}?market=${t.id}">${t.name}</a>
        <small>${il(t)}</small>`:"",vi,sr,kf,Xc,yi=class extends X{constructor(){super(...arguments);T(this,sr);this.trouble="";T(this,vi,new Set)}render(){let{markets:e}=this,s=w.orders.filter(({market:n})=>e?.some(({id:i})=>i===n)??!0);return s.length?d`<section>
      ${e?d`<h2>Your open orders</h2>`:""}
      ${this.trouble?d`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${s.length>1&&!e?d`<button @click=${()=>k(this,sr,Xc).call(this,"",s)}>Cancel all</button>`:d`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${s.map(n=>k(this,sr,kf).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":d`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};vi=new WeakMap,sr=new WeakSet,kf=function(e){let{markets:s}=this,n=s?.find(({id:l})=>l===e.market)??w.markets.get(e.market),i=s?s.length>1?d`<small>${n?.name}</small>`:"":wn(n);return d`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${wi(n,e.outcome,e.shares)} at
        ${Nt(e.price)} ${i}
      </td>
      <td class="far">${Ce(e.filled)} of ${Ce(e.shares)}</td>
      <td>
        ${e.side==="buy"?Q(Number(e.remaining)*Number(e.price)):`${Ce(e.remaining)} ${fe(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${f(this,vi).has(e.order_id)}
          @click=${()=>k(this,sr,Xc).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},Xc=async function(e,s){this.trouble="";for(let{order_id:n}of s)f(this,vi).add(n);this.requestUpdate(),await an(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${ct(n)}`);for(let{order_id:n}of s)f(this,vi).delete(n);this.requestUpdate()},_([_e({attribute:!1})],yi.prototype,"markets",2),_([D()],yi.prototype,"trouble",2),yi=_([Z("open-orders")],yi);var $n=6,rv=34,$i=class extends X{constructor(){super(...arguments);this.outcome="yes"}render(){let e=w.books.get(this.market.id);if(!e)return Ji($n);let{bids:s,asks:n}=e.levels(this.outcome),i=[...Array($n).keys()].filter(S=>s[S]||n[S]);if(!i.length)return d`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,$n),...n.slice(0,$n)],c=qa(l.map(([S])=>S)),p=Fa(l.map(([,S])=>S)),m=([S,Y],F)=>{let E=(q,O)=>q.slice(0,O).reduce((ee,[,U])=>ee+U,0);return`${rv*E(S,F+1)/Math.max(E(S,$n),E(Y,$n))}%`},[v,b]=this.outcome==="yes"?["yes","no"]:["no","yes"],$=S=>`--tint0: var(--${v}-tint); --depth0: ${m([s,n],S)}; --tint1: var(--${b}-tint); --depth1: ${m([n,s],S)}`,R=S=>S&&Nt(S[0],c),A=S=>S&&p(S[1]);return d`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${i.map(S=>d`<tr .style=${$(S)}>
              <td>${A(s[S])}</td>
              <td class=${v}>${R(s[S])}</td>
              <td class=${b}>${R(n[S])}</td>
              <td>${A(n[S])}</td>
            </tr>`)}
      </tbody>
    </table>`}};_([_e({attribute:!1})],$i.prototype,"market",2),_([_e({attribute:!1})],$i.prototype,"outcome",2),$i=_([Z("order-book")],$i);var To=class extends X{render(){let r=w.trades.get(this.market.id);if(!r)return Ji($n);if(!r.length)return d`<p class="empty">No trades yet</p>`;let e=r.slice(0,$n),s=qa(e.map(({price:i})=>i)),n=Fa(e.map(({shares:i})=>i));return d`<table>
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
              <td>${Nt(l,s)}</td>
              <td>${Nt(1-Number(l),s)}</td>
              <td>${n(c)}</td>
            </tr>`)}
      </tbody>
    </table>`}};_([_e({attribute:!1})],To.prototype,"market",2),To=_([Z("recent-trades")],To);var Sf={invitation:"invitation",ref:"referrer"};for(let[t,r]of Object.entries(Sf)){let e=new URLSearchParams(location.search).get(t);e&&(qe[r]=e)}function Tf(){if(!w.session)return;let t=new URL(location.href);for(let[r,e]of Object.entries(Sf)){let s=!w.session.account&&qe[e]||null;s!==t.searchParams.get(r)&&(s?t.searchParams.set(r,s):t.searchParams.delete(r))}t.href!==location.href&&history.replaceState(history.state,"",t)}var iv=({target:t})=>t.dispatchEvent(new Event("connect",{bubbles:!0})),ov=()=>{js().then(({openDialog:t})=>t("",!0),()=>{})},_f=()=>d`<span class="visitor"
    ><button class="plain link" @click=${ov}>Log in</button><button class="main" @click=${iv}>Join</button></span
  >`;function xf(){return Tf(),""}var Ef=()=>ve&&Fn("name",()=>import("./name-form-EI54IRX4.js"),()=>d`<name-form></name-form>`),eu={account:()=>w.session&&w.status?Fn("account",()=>import("./account-page-37ZD24CR.js"),()=>d`<account-page></account-page>`):"",login:()=>ve&&w.status?Fn("login",()=>import("./login-page-2KW7X7GW.js"),()=>d`<login-page></login-page>`):eu.account(),members:()=>qd()?Fn("members",()=>import("./members-page-64RQVEWQ.js"),()=>d`<members-page .isFounder=${Fd()==="founder"}></members-page>`):d`<h1>Members</h1>
          <p>Only moderators see this page.</p>`};var lv=6e4,av=2e3,cv=7,uv=10,Rf;function Eo(){return!qe.referrer||!w.session?.account?Promise.resolve():Rf??=ln("/v1/rewards/referrer",{code:qe.referrer}).then(()=>{delete qe.referrer},t=>{t instanceof Vn&&t.status==="rejected"?delete qe.referrer:setTimeout(()=>Rf=void 0,av)})}var Mf=t=>`${t/100}%`,xo,nr,na,Af,ra,_o=class extends X{constructor(){super(...arguments);T(this,na);this.isCopied=!1;T(this,xo);T(this,nr,new mt(async()=>(await Eo(),Promise.all([Pe("/v1/rewards"),Pe("/v1/rewards/me")]))));T(this,ra,async()=>{let e=this.querySelector("input");try{await navigator.clipboard.writeText(e.value),this.isCopied=!0}catch{e.select()}})}connectedCallback(){super.connectedCallback(),f(this,nr).start(),P(this,xo,setInterval(()=>document.hidden||f(this,nr).start(),lv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,xo))}render(){if(!f(this,nr).value)return Ts;let[{pools:e,referrals:s},n]=f(this,nr).value;if(!e.length&&!s&&!Number(n.earned))return Ts;let i=n.days.filter(c=>!c.is_final).reduce((c,p)=>c+Number(p.liquidity)+Number(p.referral)+Number(p.refund),0),l=(c,p)=>d`<div>
        <dt>${c}</dt>
        <dd>${je(p)}</dd>
      </div>`;return d`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">Rewards</h2>
      <dl class="totals">
        ${l("Today so far",i)} ${l("To be paid",Math.max(0,Number(n.earned)-Number(n.paid)))}
        ${l("Paid to you",n.paid)}
      </dl>
      <small>Rewards are added to your cash after midnight UTC, once they reach ${Q(1)}.</small>
      ${n.days.length?dv(n):""} ${s&&n.referral_link?k(this,na,Af).call(this,s,n):""}
      ${e.length?pv(e):""}
    </section>`}};xo=new WeakMap,nr=new WeakMap,na=new WeakSet,Af=function(e,s){let n=`${Mf(e.refund_bps)} back for ${e.refund_days} days`;return d`<h3>Invite friends</h3>
      <p>
        You get ${Mf(e.share_bps)} of a friend’s fees for ${e.share_days}
        days${e.refund_bps?`, and they get ${n}`:""}. Trades among you and your friends do not count.
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label="Your referral link" .value=${s.referral_link} />
        <button @click=${f(this,ra)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </div>
      <small
        >Friends who have joined: ${td(s.friends)}.${s.is_referred?" A friend has invited you.":""}</small
      >`},ra=new WeakMap,_([D()],_o.prototype,"isCopied",2),_o=_([Z("rewards-panel")],_o);function dv({days:t}){return d`<table class="wide">
    <thead>
      <tr>
        <th>Day (UTC)</th>
        <th>Orders</th>
        <th>Friends</th>
        <th>Fees back</th>
      </tr>
    </thead>
    <tbody>
      ${t.slice(0,cv).map(r=>d`<tr>
            <td>${r.day}${r.is_final?"":d`<small>so far</small>`}</td>
            ${[r.liquidity,r.referral,r.refund].map(e=>d`<td>${Number(e)?je(e):"\u2013"}</td>`)}
          </tr>`)}
    </tbody>
  </table>`}function pv(t){let r=t.toSorted((e,s)=>Number(s.daily)-Number(e.daily)).slice(0,uv);return w.learn(r.map(({market:e})=>e)).catch(()=>{}),d`<h3>Markets that pay for open orders</h3>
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
                ${wn(w.markets.get(e.market))}
                <small>${Ce(e.min_shares)} shares or more, within ${Nt(e.max_spread)} of the middle</small>
              </td>
              <td>${je(e.daily)}</td>
            </tr>`)}
      </tbody>
    </table>`}var hv=2e3,fv=Qu+1e4,mv=6e5,Nf={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through. We keep asking until we know.",next:"Send again (it counts once)"},bv={title:"\u2715 Order not found",text:"The connection broke when you sent it, and it was not sent again. Your portfolio shows all that you hold."},su=(t,r="Try again")=>({title:"\u2715 Not placed",text:`${Ut(t)} Nothing was traded and no money moved.`,next:r}),tu=new Set,ir=Zi(za.sentOrders).map(t=>({...t,state:"unknown",report:Nf,isInTicket:!1}));ir.forEach(Lf);function Of(){za.sentOrders=JSON.stringify(ir.filter(({state:t})=>t!=="done")),as()}function rr(t,r,e){t.state!=="done"&&Object.assign(t,{state:r,report:e}),Of()}function ia(t){ir=ir.filter(r=>r!==t),Of()}function nu(t,r,e=""){let s={firstSentAt:Ve(),lastSentAt:Ve()},n=w.session?.account??0,i={order:t,market:r,account:n,key:Zu(),...s,state:"sending",isInTicket:!0};return ir.push(i),e?rr(i,"done",su(e)):Cf(i,!0),i}function Pf(t){t.state==="unknown"&&t.account===w.session?.account&&Cf(t,!1)}async function Cf(t,r){let e=Qe();rr(t,"sending");try{await Eo();let s=await at("/v1/orders",t.order,t.key,e);rr(t,"done",Qa(t.order,s,t.market))}catch(s){if(r&&s instanceof Vn&&s.status!=="unknown")return rr(t,"done",su(ct(s),s.status==="refused"?void 0:"Change the order"));t.lastSentAt=Ve(),rr(t,"unknown",Nf),Lf(t)}}async function Lf(t){if(tu.has(t))return;tu.add(t);let r=`/v1/placed-order?idempotency_key=${t.key}&from=${Math.floor(t.firstSentAt)}`,e=()=>t.state==="unknown"&&t.account===w.session?.account;for(let s=0;t.state!=="done"&&ir.includes(t);){if(await Ku(hv),!e())continue;let{lastSentAt:n}=t,i=Ve()-n;try{rr(t,"done",Qa(t.order,await Pe(r),t.market))}catch(l){if(s=l instanceof Vn&&l.code==="not_found"?s+1:0,s<2||i<fv)continue;await w.checkLogin(),e()&&t.lastSentAt===n&&rr(t,"done",i>mv?bv:su("The connection broke."))}}tu.delete(t)}var Df=()=>ir.filter(({isInTicket:t,account:r})=>!t&&r===w.session?.account).map(t=>{let{order:r,market:e,report:s}=t,n=fe(e,r.outcome),i=r.spend?`${n} for ${Q(r.spend)}`:`${Ce(r.shares)} ${n}`;return d`<div class="panel">
        <p>
          <b>${s?.title??"Sending\u2026"}</b> ${s?.text}
          <small>Your order of ${xs(t.firstSentAt)}: ${r.side} ${i}</small>
          <a href="/events/${e.event}?market=${e.id}">${dn(e)}</a>
        </p>
        ${s?d`<button class="close" aria-label="Dismiss" @click=${()=>ia(t)}>✕</button>`:""}
      </div>`});var gv=1e3,yv=3e4,vv=6e4,la=["approval_missing","approval_ended"],Wf=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Ro=t=>[...la,...Wf,Qi].includes(t?.code??""),oa=t=>JSON.stringify([t,w.session?.account??null]),If=()=>Ms()?.expires_at,Js,ms,Si,Mo,ar,ts,Ti,V,ki,Ao,or,lr,ru,iu,aa,Vf,ca,Uf,Hf,Yf,Ff,qf,jf,zf,Bf,Kf,Gf,Jf,ou,Qf,lu,xt=class extends X{constructor(){super(...arguments);T(this,V);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.isJoining=!1;this.isSheet=!1;T(this,Js,!1);T(this,ms);T(this,Si,!1);T(this,Mo,"");T(this,ar,"");T(this,ts,{order:"",state:"",time:0,waits:!1});T(this,Ti);T(this,Ao,()=>{P(this,Si,!0),Br()&&js().catch(()=>{}),this.requestUpdate()})}open(e="buy"){f(this,Ao).call(this),k(this,V,iu).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let e of["focusin","pointerdown"])this.addEventListener(e,f(this,Ao));P(this,Mo,location.pathname)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Ti)),k(this,V,lu).call(this,!1),k(this,V,ki).call(this,location.pathname!==f(this,Mo))}get answer(){return this.sent?.report??this.failure}get sending(){return this.isJoining?"Getting play money\u2026":this.sent?.state!=="sending"?"":(this.sent.order.time_in_force!=="gtc"||Number(f(this,ms)?.value.filled))&&this.market.taker_delay_ms?`Waiting ${kl(this.market)}\u2026`:"Sending\u2026"}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(s?.series&&s.event!==this.market.event||k(this,V,ki).call(this),P(this,Js,!1),this.side==="sell"&&(this.amount=f(this,V,ru))),f(this,Js)||(this.price=Vd(f(this,V,or)))}updated(){k(this,V,Vf).call(this)}render(){let{market:e,outcome:s,side:n}=this,i=fe(e,s),l=$l(f(this,V,or)),c=typeof l=="string"?void 0:k(this,V,ca).call(this,l),p=typeof l=="string"||!c?void 0:Ud(e,l,c),m=k(this,V,jf).call(this,l,c),v=b=>{b.preventDefault(),!(typeof l=="string"||this.sending||this.answer)&&(eo()||Br()?k(this,V,Jf).call(this,l):w.session?.address?w.session.account?Ro(c)?k(this,V,Kf).call(this,c):k(this,V,ou).call(this,nu(k(this,V,Uf).call(this,l),e)):zr("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0})))};return d`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${v}
      @toggle=${({newState:b})=>k(this,V,Qf).call(this,b==="open")}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[e.taker_delay_ms&&`${kl(e)} delay`,il(e)].filter(Boolean).join(" \xB7 ")}</small
          >
          <h2 aria-level=${this.isSheet?1:Ts}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?Xr(e,e):""}
      <div class="bar">
        ${gt("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,b=>k(this,V,iu).call(this,b))}
        ${gt("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,b=>{this.kind=b,k(this,V,aa).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(b=>d`<label class=${b}
              ><input
                type="radio"
                name="outcome"
                .checked=${b===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:b}))}
              /><span>${fe(e,b)}</span><b class="live">${Hn(e,b,n)}</b></label
            >`)}
      </fieldset>
      ${k(this,V,Yf).call(this,i)} ${k(this,V,Ff).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${Hd(n,i,p,w.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${k(this,V,zf).call(this,l,c)}</p>
          <button class="send" ?disabled=${!!m||!!this.sending}>
            ${this.sending||m||k(this,V,qf).call(this,c,`${n==="buy"?"Buy":"Sell"} ${i} for ${Q(p?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">${this.answer&&k(this,V,Hf).call(this,this.answer)}</div>
      </div>
    </form>`}};Js=new WeakMap,ms=new WeakMap,Si=new WeakMap,Mo=new WeakMap,ar=new WeakMap,ts=new WeakMap,Ti=new WeakMap,V=new WeakSet,ki=function(e=!0){let{sent:s}=this;this.sent=this.failure=void 0,s&&(s.isInTicket=!1,e&&s.state==="done"?ia(s):as())},Ao=new WeakMap,or=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},lr=function(){let e=w.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},ru=function(){return f(this,V,lr)?Hs(f(this,V,lr)):""},iu=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":f(this,V,ru)),this.side=e,k(this,V,aa).call(this)},aa=function(){k(this,V,ki).call(this),P(this,Js,!1),this.requestUpdate()},Vf=function(){let e=$l(f(this,V,or));if(typeof e=="string"||f(this,ts).waits||this.answer)return;let s={order:oa(e),approval:If(),price:e.price},n=JSON.stringify(s),i=`${w.books.get(this.market.id)?.version} ${w.balances?.cash} ${this.market.state}`;if(n===f(this,ts).order&&i===f(this,ts).state)return;let c=!f(this,Si)&&!w.session?.address&&k(this,V,ca).call(this,e)?yv:n===f(this,ts).order?gv:0,p=c&&f(this,ts).time+c-Qe();if(p>0){clearTimeout(f(this,Ti)),P(this,Ti,setTimeout(()=>this.requestUpdate(),p));return}P(this,ts,{order:n,state:i,time:Qe(),waits:!0}),at("/v1/orders/preview",e).then(m=>{P(this,ms,{...s,value:m}),P(this,ar,"")}).catch(m=>{P(this,ar,ct(m)),f(this,Si)&&f(this,ms)?.price!==e.price&&P(this,ms,void 0),m.status!=="rejected"&&(f(this,ts).state="")}).finally(()=>{f(this,ts).waits=!1,this.requestUpdate()})},ca=function(e){let s=f(this,ms);if(!s||Ro(s.value)&&s.approval!==If())return;let i=this.kind==="market"&&!f(this,Js)&&!(e.spend&&Ja(e,s.value))?s.price:e.price;return s.order===oa({...e,price:i})?s.value:void 0},Uf=function(e){return e.shares&&k(this,V,ca).call(this,e)?{...e,price:f(this,ms).price}:e},Hf=function({title:e,text:s,next:n="New order"}){let{sent:i}=this,l=i?.market.id!==this.market.id&&i?.market.series,c=()=>i?.state==="unknown"?Pf(i):k(this,V,aa).call(this);return d`<h3 aria-level=${this.isSheet?2:Ts}>${e}</h3>
      <p>${s} ${l?`This order was for the period until ${xs(l.ends_at)}.`:""}</p>
      ${/^[✓◐]/.test(e)?Ef():""}
      <button type="button" class="main" @click=${c}>${n}</button>`},Yf=function(e){let s=this.side==="buy",n=w.balances?.cash,i=c=>{this.amount=c,this.kind==="limit"&&P(this,Js,!0)},l=()=>{this.unit=s?"money":"shares",i(Hs(s?Math.floor(Number(n??0)*100)/100:f(this,V,lr)))};return d`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${Q(n)}`:`You hold ${Ce(f(this,V,lr))} ${e}`}</small>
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
        ${s?gt("unit","Amount in",{money:ve||"$",shares:"Shares"},this.unit,c=>this.unit=c):d`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(c=>d`<button type="button" @click=${()=>i(c)}>${c}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},Ff=function(){let e=s=>{this.price=s,P(this,Js,!0)};return d`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(Ga(f(this,V,or),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(Ga(f(this,V,or),1))}>+</button>
    </div>`},qf=function(e,s){return e?.code===Qi?"Read the terms to trade":Ro(e)?la.includes(e.code)?"Set a limit to trade":"Raise your limit":eo()||Br()?`Buy ${fe(this.market,this.outcome)} with play money`:w.session?.address?w.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"},jf=function(e,s){let{state:n}=this.market;return w.stream.state!=="live"?"Waiting for live prices":Ue(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:!w.session||!w.status||!w.books.has(this.market.id)?"One moment\u2026":w.session.account?this.side==="sell"&&Number(e.shares)>f(this,V,lr)?`You hold ${Ce(f(this,V,lr))} ${fe(this.market,this.outcome)}`:s?s.code==="insufficient_funds"?"Not enough cash":Ro(s)?"":bd(s.code)?"You can only sell":s.code!=="ok"?"Not possible now":Number(s.filled)||Number(s.rests)?"":"Nothing at this price":f(this,ar)?"Waiting for the exchange":"One moment\u2026":this.side==="sell"?"You hold no shares":""},zf=function(e,s){if(w.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(this.sending.startsWith("Waiting"))return"Orders wait briefly here, so that speed gives nobody an advantage.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!s)return f(this,ar);if(Br()&&["ok","insufficient_funds","account_missing"].includes(s.code))return k(this,V,Bf).call(this);if(s.code==="insufficient_funds"&&w.session?.address)return ve?"Buy less, or sell some shares.":d`<a href="/portfolio">Deposit</a> first, or buy less.`;if(s.code===Qi)return"Accept the exchange\u2019s terms before you buy.";if(la.includes(s.code))return"Your wallet signs once. After that, orders need no signature.";if(Wf.includes(s.code))return"This order and your open ones are above your trading limit.";if(s.code!=="ok")return Gu[s.code]??Ut(s.message);if(eo())return`You get a test wallet with ${Q(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,i]=[Number(s.filled),Number(s.rests)],l=Ja(e,s);if(n&&this.market.taker_delay_ms){let m=i?" The rest waits in the book.":l?" The rest is dropped.":"";return`Fills after ${kl(this.market)} if still on offer. You cannot cancel meanwhile.${m}`}if(i)return`${n?`${Ce(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;if(l)return`Only this much fills at ${this.price} or better. The rest is dropped.`;let[c,p]=[s.fills[0]?.price,s.fills.at(-1)?.price];return c&&p&&c!==p?`Fills now, at prices from ${Nt(c)} to ${Nt(p)}.`:n?"Fills now, from the best price on.":""},Bf=function(){return d`You join with free ${ve}, and this order is placed.
      <button type="button" class="plain link" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`},Kf=async function({code:e}){try{await ut(),e===Qi?await gd():la.includes(e)?Ms()||await Qr():await oo()}catch(s){this.failure={title:"\u2715 Not approved",text:Ut(ct(s)),next:"Try again"}}Ro(f(this,ms)?.value)&&P(this,ms,void 0),f(this,ts).order="",this.requestUpdate()},Gf=async function(){let e=this.isSheet,s=await(await js()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),s},Jf=async function(e){let[s,n,i]=[this.market,Qe(),!Br()];this.isJoining=!0;try{if(i)await ic(eo());else if(!await k(this,V,Gf).call(this))return;let l=this.market.event!==s.event&&"The period ended while you joined.",c=Qe()-n>vv&&"You have joined, but prices may have moved meanwhile.",p=i&&$l(f(this,V,or)),m=typeof p=="object"&&oa({...p,price:e.price})===oa(e);k(this,V,ou).call(this,nu(m?p:e,s,l||c||""))}catch(l){this.failure={title:"\u2715 Not placed",text:Vt(l),next:"Try again"}}finally{this.isJoining=!1}},ou=function(e){this.sent=e,this.querySelector("form")?.getClientRects().length||k(this,V,ki).call(this,!1)},Qf=function(e){k(this,V,lu).call(this,e),!(e||!this.sent)&&(this.sent.state==="done"?ia(this.sent):k(this,V,ki).call(this))},lu=function(e){this.isSheet=e,document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},_([_e({attribute:!1})],xt.prototype,"market",2),_([_e({attribute:!1})],xt.prototype,"outcome",2),_([D()],xt.prototype,"side",2),_([D()],xt.prototype,"kind",2),_([D()],xt.prototype,"unit",2),_([D()],xt.prototype,"amount",2),_([D()],xt.prototype,"price",2),_([D()],xt.prototype,"isJoining",2),_([D()],xt.prototype,"sent",2),_([D()],xt.prototype,"failure",2),_([D()],xt.prototype,"isSheet",2),xt=_([Z("order-ticket")],xt);var wv=4e3,ua,cr=class extends X{constructor(){super(...arguments);this.path="";this.name="";this.outcome="";T(this,ua,async()=>{let e=location.origin+this.path;try{return await navigator.share({title:this.name,url:e})}catch(s){if(s instanceof DOMException&&s.name==="AbortError")return}try{await navigator.clipboard.writeText(e),this.outcome="copied",setTimeout(()=>this.outcome="",wv)}catch{this.outcome="shown",await this.updateComplete,this.querySelector("input")?.select()}})}render(){return d`<button type="button" @click=${f(this,ua)}>Share</button>
      <small aria-live="polite">${this.outcome==="copied"?"Link copied":""}</small>
      ${this.outcome==="shown"?d`<input type="text" readonly aria-label="Link to copy" .value=${location.origin+this.path} />`:""}`}};ua=new WeakMap,_([_e({attribute:!1})],cr.prototype,"path",2),_([_e({attribute:!1})],cr.prototype,"name",2),_([D()],cr.prototype,"outcome",2),cr=_([Z("share-button")],cr);var Zf={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function Xf(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>Zf[n]));return r.rules_changed&&s.add("rules"),s.size?d`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:i,changed_at:l})=>d`<small>The ${Zf[n]} at first, last changed ${_s(l)}:</small>
          <p class="text">${i||"None."}</p>`)}
    ${e.length?"":d`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function em(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:i})=>i==="rules").map(({before:i})=>i),n=[...new Set([t.rules,r.rules])].filter(i=>i&&!s.includes(i));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var Qs,Zs,kn,No,Oo,qt,Po,Me,tm,au,sm,nm,ur,rm,da,im,_i=class extends X{constructor(){super(...arguments);T(this,Me);this.slug="";this.follows=!1;T(this,Qs,0);T(this,Zs,"yes");T(this,kn);T(this,No);T(this,Oo,!1);T(this,qt,new mt(()=>k(this,Me,nm).call(this)));T(this,Po,()=>{P(this,Oo,!0),f(this,qt).start()})}connectedCallback(){super.connectedCallback(),P(this,No,setInterval(()=>k(this,Me,sm).call(this),md))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(f(this,No)),(e=f(this,kn))==null||e.call(this),P(this,kn,void 0)}willUpdate(e){if(!e.has("slug"))return k(this,Me,tm).call(this);f(this,qt).value=void 0,P(this,Zs,Be("side")==="no"?"no":"yes"),f(this,qt).start()}render(){return f(this,qt).show(e=>k(this,Me,rm).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!Be("side"))return;let s=Be("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};Qs=new WeakMap,Zs=new WeakMap,kn=new WeakMap,No=new WeakMap,Oo=new WeakMap,qt=new WeakMap,Po=new WeakMap,Me=new WeakSet,tm=function(){let e=f(this,qt).value,s=e&&this.follows&&co(this.slug)?.current;if(!s||(f(this,qt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:i})=>i===f(this,Qs))]??s.markets[0];n&&k(this,Me,ur).call(this,n.id)},au=async function(){let e=f(this,Oo)||w.session?.scopes.includes("operator");if(this.follows)return(await ac(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await St(s,e?0:2),i=Number(Be("market"));return i&&!n.markets.some(({id:l})=>l===i)?St(s,0):n},sm=async function(){let e=f(this,qt).value;if(this.follows||!e?.markets.some(n=>pd(n,w.fresh(n))))return;let s=await k(this,Me,au).call(this).catch(()=>e);f(this,qt).value===e&&(f(this,qt).value=s),this.requestUpdate()},nm=async function(){let e=await k(this,Me,au).call(this),s=f(this,qt).value?f(this,Qs):Number(Be("market")),n=e.markets.find(({id:i})=>i===s)??al(e.markets)[0];return n&&this.isConnected&&k(this,Me,ur).call(this,n.id),e},ur=function(e,s=f(this,Zs)){var n;P(this,Zs,s),(e!==f(this,Qs)||!f(this,kn))&&((n=f(this,kn))==null||n.call(this),P(this,kn,w.follow(e)),P(this,Qs,e)),this.requestUpdate()},rm=function(e){Qt(Hr(e));let s=yf(e.markets.map(S=>w.fresh(S))),n=s.find(({id:S})=>S===f(this,Qs));if(!n)return d`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[i,l]=[fe(n,"yes"),fe(n,"no")],c=s.length>1,p=[ad(e),ol(e,s,_s),cd(s)],m=w.session?.scopes.includes("operator"),v=n.sides?.length?`A share of the winning team pays ${Q(1)}. In a draw, both pay ${Q(.5)}.`:"",b=(c?e:n).description||e.description||v,$=e.series?co(e.series.name):void 0,R=Ue(n)&&!(this.follows&&n.result===null),A=n.source||n.source_url?n:e;return d`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${ll(e)}
              <div>
                <small
                  >${e.category?d`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${p.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Hr(e)}</h1>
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
              .name=${Hr(e)}
              .path=${this.follows?to(this.slug):jr(e.slug)}
            ></share-button>
            ${Xf(e,n)} ${Bd(e,n,f(this,Po))}
          </section>
          ${e.series?d`<section class="panel bar">
                  ${Xr(e,n)}
                  ${$&&$.current.id!==e.id?d`<a class="button main" href=${to($.name)}>Go to the present period</a>`:d`<p class="soft">${i} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${c?d`<ul class="outcomes">
                  ${s.map(S=>k(this,Me,im).call(this,S))}
                </ul>`:""}
          ${$f(n,S=>k(this,Me,da).call(this,n.id,S,"sell"))}
          <open-orders .markets=${s}></open-orders>
          ${this.follows&&$?[$v($),wp($.past,n)]:""}
          ${wf(n.evidence?n:sa(s)??n)}
          <div class="pair">
            <section ?hidden=${R}>
              <div class="bar">
                <h2>Order book${c?` of ${n.name}`:""}</h2>
                ${gt("book","Show prices of",{yes:i,no:l},f(this,Zs),S=>k(this,Me,ur).call(this,n.id,S))}
              </div>
              <order-book .market=${n} .outcome=${f(this,Zs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${kv({...n,rules:em(e,n),source:A.source,source_url:A.source_url},n)}
        </div>
        ${m?d`<catalogue-editor .about=${e} .market=${n} @saved=${f(this,Po)}></catalogue-editor>`:R?vf(n,s):d` <order-ticket
                  .market=${n}
                  .outcome=${f(this,Zs)}
                  @outcome=${({detail:S})=>k(this,Me,ur).call(this,n.id,S)}
                ></order-ticket>`}
      </div>
      ${R||m?"":d`<div class="buy">
              ${c?d`<p>${n.name}</p>`:""}
              ${["yes","no"].map(S=>d` <button class="button ${S}" @click=${()=>k(this,Me,da).call(this,n.id,S,"buy")}>
                    Buy ${fe(n,S)} <b class="live">${Hn(n,S)}</b>
                  </button>`)}
            </div>`}`},da=function(e,s,n){k(this,Me,ur).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},im=function(e){let s=e.id===f(this,Qs);return d`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>k(this,Me,ur).call(this,e.id)}>${e.name}</button>
      </h2>
      ${hd(e)}
      ${Ue(e)?"":["yes","no"].map(n=>d`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>k(this,Me,da).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Hn(e,n)}</b>
                </button>`)}
    </li>`},_([_e({attribute:!1})],_i.prototype,"slug",2),_([_e({type:Boolean})],_i.prototype,"follows",2),_i=_([Z("event-page")],_i);function $v({past:t}){return w.learn(w.positions.map(({market:r})=>r)).catch(()=>{}),w.positions.flatMap(r=>{let e=t.find(({event:i})=>i===w.markets.get(r.market)?.event),s=["yes","no"].filter(i=>Number(r[i]));if(!e||!s.length)return[];let n=s.map(i=>`${Ce(r[i])} ${fe(w.markets.get(r.market),i)}`).join(" and ");return d`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${xs(e.ends_at)} wait for the answer.
    </p>`})}function kv(t,r){let e=Ue(r)?"The market is closed.":"when the operator closes the market.";return d`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?d`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?d`<dt>Source</dt>
              <dd>${Zc(t)}</dd>`:""}
      ${r.starts_at&&!r.series?d`<dt>Start</dt>
              <dd>${_s(r.starts_at)}.</dd>`:""}
      <dt>${Ue(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${_s(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${Q(1)} into your cash.</dd>
    </dl>
  </section>`}var lm=50,om=5,Sv=15e3,cu=()=>`payouts told ${w.session?.address}`;function am(t){qe[cu()]=JSON.stringify([...Zi(qe[cu()]),t].slice(-lm))}async function Tv(t){let r=`payouts from ${t}`,e=qe[r],s=`kind=redeem&from=${Number(e)||0}&limit=${e?lm:1}`,{data:n}=await Pe(`/v1/activity?${s}`);if(t!==w.session?.address)return[];qe[r]=String(n[0]?n[0].time+1:e??0);let i=Zi(qe[cu()]);return e?n.filter(({market:l})=>!i.includes(l)):[]}var Lo,dr,Co=class extends X{constructor(){super(...arguments);this.payouts=[];T(this,Lo,"");T(this,dr);this.readAgain=()=>{P(this,dr,void 0),this.requestUpdate()}}firstUpdated(){fd(this.readAgain)}willUpdate(){let e=w.session?.account&&w.session.address||"";e!==f(this,Lo)&&([ji(this,Lo)._,ji(this,dr)._,this.payouts]=[e,void 0,[]]),!(!e||!w.status?.history||document.hidden||f(this,dr)===Ki())&&(P(this,dr,Ki()),Tv(e).then(s=>this.payouts=[...new Map([...s,...this.payouts].map(n=>[n.market,n])).values()],()=>setTimeout(this.readAgain,Sv)))}render(){if(!this.payouts.length)return"";let e=this.payouts.slice(0,om);return w.learn(e.map(({market:s})=>s)).catch(()=>{}),d`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">Since your last visit</h2>
        <button class="close" aria-label="Dismiss" @click=${()=>this.payouts=[]}>✕</button>
      </div>
      <ul>
        ${e.map(_v)}
      </ul>
      ${this.payouts.length>om?d`<a href="/portfolio">More results are in your history</a>`:""}
    </section>`}};Lo=new WeakMap,dr=new WeakMap,_([D()],Co.prototype,"payouts",2),Co=_([Z("last-visit")],Co);function _v({market:t,amount:r}){let e=w.markets.get(t);return d`<li>
    ${e?d`<a href="/events/${e.event}?market=${e.id}">${dn(e)}</a>`:""}
    <p>${e?.result?d`<b>${Rs(e)}.</b>`:""} ${ul(r,e)}.</p>
  </li>`}var cm={profit:"Profit",volume:"Money traded"},xv=100,Ev=1e4,uu="/v1/leaderboard/me",Do,pr,Io,hr,fr,Ls,Sn,ss,um,dm,pm,pa,xi=class extends X{constructor(){super(...arguments);T(this,ss);this.sort="profit";this.trouble="";T(this,Do,!1);T(this,pr);T(this,Io);T(this,hr,[]);T(this,fr);T(this,Ls,new mt(async()=>{ve&&P(this,hr,(await St("/v1/play",5)).seasons);let e=f(this,fr)??P(this,fr,f(this,hr).find(({ended_at:n})=>!n)?.id),s=`sort=${this.sort}&limit=${xv}${e?`&season=${e}`:""}`;return St(`/v1/leaderboard?${s}`,f(this,Do)?0:5)}));T(this,Sn,new mt(()=>Pe(uu)))}connectedCallback(){super.connectedCallback(),f(this,Ls).start(),P(this,Io,setInterval(()=>document.hidden||f(this,Ls).start(),Ev))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,Io))}willUpdate(){let e=w.session?.account;e!==f(this,pr)&&(P(this,pr,e),f(this,Sn).value=void 0,e&&f(this,Sn).start())}render(){return Qt("Leaderboard"),d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${gt("sort","Rank by",cm,this.sort,e=>{this.sort=e,f(this,Ls).start()})}
          </div>
          ${f(this,hr).length?k(this,ss,um).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${ve&&`Amounts are in ${ve}.`}
          </p>
          ${f(this,Ls).show(({data:e})=>k(this,ss,dm).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${f(this,pr)?f(this,Sn).show(({name:e})=>k(this,ss,pm).call(this,e),2):d`<p>Only traders who choose to appear are listed. <a href="/portfolio">${ve?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};Do=new WeakMap,pr=new WeakMap,Io=new WeakMap,hr=new WeakMap,fr=new WeakMap,Ls=new WeakMap,Sn=new WeakMap,ss=new WeakSet,um=function(){return d`<select class="seasons" aria-label="Season" @change=${({target:s})=>{P(this,fr,Number(s.value)),f(this,Ls).value=void 0,f(this,Ls).start(),this.requestUpdate()}}>
      ${f(this,hr).map(({id:s,name:n,began_at:i,ended_at:l})=>d`<option value=${s} .selected=${s===f(this,fr)}>
            ${n}, ${l?`${cn(i)} to ${cn(l)}`:`since ${cn(i)}`}
          </option>`)}
      <option value="0" .selected=${!f(this,fr)}>All time</option>
    </select>`},dm=function(e){if(!e.length)return d`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=w.session?.scopes.includes("operator");return d`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${ve?"Traded":cm.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:i,profit:l,volume:c})=>{let{text:p,tone:m}=At(l,je),v=()=>k(this,ss,pa).call(this,at("/v1/operator/leaderboard/remove",{name:i}));return d`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${i}</bdi></b> ${i===f(this,Sn).value?.name?d`<span class="soft">(you)</span>`:""}
              ${s?d`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${m}>${p}</td>
            <td>${je(c)}</td>
          </tr>`})}
      </tbody>
    </table>`},pm=function(e){let s=n=>{n.preventDefault(),k(this,ss,pa).call(this,ln(uu,{name:this.querySelector("#name").value}))};return d`<p>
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
      ${e?d`<button @click=${()=>k(this,ss,pa).call(this,an(uu))}>Leave the leaderboard</button>`:""}`},pa=async function(e){this.trouble="",await e.catch(s=>this.trouble=Ut(ct(s))),P(this,Do,!0),await Promise.all([f(this,Ls).start(),f(this,pr)&&f(this,Sn).start()])},_([D()],xi.prototype,"sort",2),_([D()],xi.prototype,"trouble",2),xi=_([Z("leaderboard-page")],xi);var Rv=2e4,Mv=3e4,Av=3;function Nv(){if(!w.hasLostLogin)return"";let t=()=>{w.hasLostLogin=!1,as()},r=({target:e})=>e.dispatchEvent(new Event("connect",{bubbles:!0}));return d`<div class="panel">
    <p>
      <b>Your login has ended</b>
      ${navigator.cookieEnabled&&Rd()?"Your cash and shares are safe.":"Allow cookies for this site to stay logged in."}
      <button class="plain link" @click=${r}>Continue</button>
    </p>
    <button class="close" aria-label="Dismiss" @click=${t}>✕</button>
  </div>`}var Vo,du,Wo=class extends X{constructor(){super(...arguments);T(this,Vo);this.payouts=[]}connectedCallback(){super.connectedCallback(),w.listeners.add(e=>{if(e.kind!=="payout")return;if(w.status?.history&&(document.hidden||Ve()-e.time>Mv))return document.querySelector("last-visit")?.readAgain();let s=e;am(s.market),this.payouts=[...this.payouts,s].slice(-Av),setTimeout(()=>k(this,Vo,du).call(this,s),Rv)})}render(){return d`<div class="notices" role="status">
      ${Ed()}${Nv()}${Df()}
      ${this.payouts.map(e=>{w.learn([e.market]).catch(()=>{});let s=w.markets.get(e.market);return d`<div class="panel">
          <p>
            <b>${ul(e.amount,s)}</b>
            ${s?d`<a href="/events/${s.event}?market=${s.id}">${dn(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>k(this,Vo,du).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};Vo=new WeakSet,du=function(e){this.payouts=this.payouts.filter(s=>s!==e)},_([D()],Wo.prototype,"payouts",2),Wo=_([Z("page-notices")],Wo);var hm=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],Ov=["below_relay_minimum","contract_wallet_unsupported","relay_budget_used","relay_limit_reached","relayer_unavailable"],Pv=3,Cv=2e3,Lv=15e3,Dv=1e4;async function Iv(t,r,e,s){let{available:n}=await ut();return n&&!Ms()?.may_withdraw&&!await Qr()?!1:(await s(),await(n?at("/v1/withdrawals",{amount:e}):ep(t,r,e)),!0)}var ha=()=>bt()===hn;function Wv(t){let{claimed_from:r,withdrawal_seconds:e}=w.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,i=`wallet ${Fs(w.session.address)}`;return r===null?`It can be paid to ${i} about ${n} later.`:t&&t<Number(r)?`Below ${Q(r)}, you come back after about ${n} and have it paid to ${i}.`:`It arrives in ${i} by itself, about ${n} later.`}var Is,mr,Ei,Ri,Pt,Mi,Uo,Ho,Ai,bs,br,Tn,Ni,ue,fa,fm,pu,mm,hu,bm,gm,fu,ym,vm,wm,ma,$m,km,Sm,Tm,Ds=class extends X{constructor(){super(...arguments);T(this,ue);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";T(this,Is);T(this,mr,!1);T(this,Ei,!1);T(this,Ri);T(this,Pt);T(this,Mi);T(this,Uo,0);T(this,Ho,0);T(this,Ai,"");T(this,bs);T(this,br,[]);T(this,Tn,[]);T(this,Ni);T(this,ma,async e=>{e.preventDefault();let[s,n]=[bt(),Ot(this.amount)],{session:i,status:l}=w;if(!(!s||!n||!i?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{if(this.tab==="withdraw"){let c=f(this,Pt);await Iv(s,i.address,Un(n),()=>k(this,ue,bm).call(this,c))&&(this.amount="",P(this,Ri,void 0),await k(this,ue,fu).call(this),this.done=`${Q(n-Number(f(this,Pt)?.fee??0))} will be paid out.`)}else await k(this,ue,gm).call(this,s,Un(n))||(await yl(s,Un(n),c=>this.step=c),await k(this,ue,pu).call(this),this.done=`${Q(n)} is in your cash.`)}catch(c){this.trouble=Vt(c)}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),k(this,ue,fa).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Ni))}render(){let{session:e,status:s}=w;if(!s||!e?.address)return d`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;if(!s.vault)return d`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;let n={deposit:"Deposit",withdraw:"Withdraw",...s.vault.relays&&{send:"Send"}};return d`<section class="panel money" aria-label="Deposit and withdraw">
      ${qr("money","Direction",n,this.tab,i=>{this.tab=i,i==="withdraw"&&k(this,ue,hu).call(this),this.trouble=this.done="",f(this,bs)?.forgetNews()})}
      ${s.vault.relays?d`<relay-progress></relay-progress>`:""}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${k(this,ue,ym).call(this)}</div>
      ${f(this,mr)?d`<small>Your wallet is on another network. This exchange uses ${$d(s.vault.chain_id)}.</small>`:""}
      ${f(this,Mi)&&Zt()?.available===!1?d`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}. Never send USDC to that address: it would be lost.</p>`:""}
      ${f(this,Ei)?d`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${k(this,ue,km).call(this)} ${k(this,ue,Sm).call(this)} ${k(this,ue,$m).call(this)}
    </section>`}};Is=new WeakMap,mr=new WeakMap,Ei=new WeakMap,Ri=new WeakMap,Pt=new WeakMap,Mi=new WeakMap,Uo=new WeakMap,Ho=new WeakMap,Ai=new WeakMap,bs=new WeakMap,br=new WeakMap,Tn=new WeakMap,Ni=new WeakMap,ue=new WeakSet,fa=async function(){await Promise.all([k(this,ue,pu).call(this),k(this,ue,fu).call(this),k(this,ue,mm).call(this),k(this,ue,fm).call(this),(!f(this,Pt)||this.tab==="withdraw"&&Qe()>=f(this,Ho))&&k(this,ue,hu).call(this)]),clearTimeout(f(this,Ni)),this.isConnected&&P(this,Ni,setTimeout(()=>k(this,ue,fa).call(this),Cv))},fm=async function(){let e=w.status?.vault;f(this,bs)||!e||!(e.relays||ha())||(P(this,bs,await vl(import("./relay-forms-DLNH6HKM.js")).catch(s=>{P(this,Ai,Vt(s))})),this.requestUpdate())},pu=async function(){let[e,s]=[bt(),w.session?.address];if(!(!e||ha()||!s||!w.status?.vault)){try{P(this,Is,await xd(e,s)),P(this,mr,f(this,Is)===void 0)}catch{P(this,Is,void 0),P(this,mr,!1)}f(this,mr)||(f(this,Mi)??P(this,Mi,await wl(e,s).catch(()=>{}))),this.requestUpdate()}},mm=async function(){!w.session?.account||Qe()<f(this,Uo)||(P(this,Uo,Qe()+Lv),await ut().catch(()=>{}))},hu=async function(){!w.session?.account||!w.status?.vault||(P(this,Ho,Qe()+Dv),P(this,Pt,await Pe("/v1/withdrawal-terms").catch(()=>f(this,Pt))),this.requestUpdate())},bm=async function(e){if(P(this,Pt,await Pe("/v1/withdrawal-terms")),Number(f(this,Pt).fee)>Number(e.fee))throw new Error(`The fee has just risen to ${rl(f(this,Pt).fee)}. Nothing was withdrawn.`)},gm=async function(e,s){if(!f(this,bs)||!w.status?.vault?.relays||f(this,Mi)||jn(e))return!1;try{return await f(this,bs).pay(e,s),!0}catch(n){if(Ov.includes(String(bl(n))))return!1;throw n}},fu=async function(){if(!w.session?.account||!w.status?.vault)return;let e=`${w.session.account} ${w.balances?.cash}`;if(!f(this,br).length&&!f(this,Ei)&&e===f(this,Ri))return;let s=await Pe("/v1/withdrawals").catch(()=>{});P(this,br,s?.data??f(this,br)),this.tab==="withdraw"&&s?.paid[0]&&s.paid[0].id!==f(this,Tn)[0]?.id&&(this.done=""),P(this,Tn,s?.paid??f(this,Tn)),P(this,Ei,!s),P(this,Ri,e),this.requestUpdate()},ym=function(){return this.tab==="send"||this.tab==="deposit"&&ha()?!f(this,bs)&&f(this,Ai)?d`<p role="alert">${f(this,Ai)}</p>`:f(this,bs)?this.tab==="send"?d`<wallet-transfer></wallet-transfer>`:d`<passkey-deposit></passkey-deposit>`:d`<div class="bars"><span></span><span></span></div>`:d`<form @submit=${f(this,ma)}>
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
      ${this.tab==="deposit"?k(this,ue,vm).call(this):k(this,ue,wm).call(this)}
      <p class="note" role="status">${this.trouble||this.done}</p>
    </form>`},vm=function(){let e=w.session.address,s=Ot(this.amount),n=s&&f(this,Is)!==void 0&&s>f(this,Is),i=bt()?n?"Your wallet holds less":s?`Deposit ${Q(s)}`:"Enter an amount":"Open the wallet first";return d` <small
        >Wallet ${Fs(e)}${f(this,Is)===void 0?"":` holds ${Ce(f(this,Is))}`}</small
      >
      ${this.step?ja([...hm.slice(0,-1),_d()],this.step):""}
      <button
        class="main"
        ?disabled=${this.works||f(this,bs)?.isPaying()||!s||!!n||!bt()}
      >
        ${this.works?hm[this.step||1]:i}
      </button>`},wm=function(){let e=Number(w.balances?.cash??0),[s,n]=[Number(f(this,Pt)?.minimum??0),Number(f(this,Pt)?.fee??0)],i=Ot(this.amount)??0,l=i>=e&&!Number(w.balances?.locked),p=[[!i,"Enter an amount"],[i>e,"More than your cash"],[i<s&&!l,"Less than the minimum"],[i<=n,"Not more than the fee"],[ha()&&i-n<Number(w.status.vault.claimed_from),"Too little to arrive by itself"],[!bt(),"Open the wallet first"]].find(([m])=>m)?.[1];return d` <small>
        You can withdraw up to ${Q(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${rl(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${Hs(e)}. Your agents must have none.`:""}
        ${Wv(Math.max(0,i-n))}
      </small>
      ${n?d`<p>The fee is ${rl(n)}.${p?"":d` You receive <b>${Q(i-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!f(this,Pt)||!!p}>
        ${this.works?"Confirm in your wallet":p??`Withdraw ${Q(i)}`}
      </button>`},ma=new WeakMap,$m=function(){let[e,s]=[Ms(),Zt()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/_l,i=()=>{xl(0).catch(l=>this.trouble=Vt(l))};return d`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${Q(e.budget)} ${n===1?"a day":`in ${Ce(n*24)} hours`}, until ${cn(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${Q(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${oo}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&d`<button @click=${i}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},km=function(){let e=f(this,br);return e.length?d`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],i=["In the next payout",s.payable_at?`Safety wait until ${nd(s.payable_at)}`:"Safety wait","Paid to your wallet"];return d`<p><b>${Q(s.amount)}</b></p>
          ${ja(i,n)}
          ${s.automatic?d`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?d`<button class="main" ?disabled=${this.works||!bt()} @click=${()=>k(this,ue,Tm).call(this,s)}>Have ${Q(s.amount)} paid</button>`:""}`})}
    </div>`:""},Sm=function(){return f(this,Tn).length?d`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${f(this,Tn).slice(0,Pv).map(({amount:e,transaction:s})=>d`<p>
              <b>${Q(e)}</b> <small title=${s}>Transaction ${Fs(s)}</small>
            </p>`)}
    </div>`:""},Tm=async function({id:e}){this.trouble=this.done="",this.works=!0,await Sd(bt(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=Vt(s)),this.works=!1,await k(this,ue,fa).call(this)},_([D()],Ds.prototype,"tab",2),_([D()],Ds.prototype,"amount",2),_([D()],Ds.prototype,"step",2),_([D()],Ds.prototype,"works",2),_([D()],Ds.prototype,"trouble",2),_([D()],Ds.prototype,"done",2),Ds=_([Z("money-panel")],Ds);var mu=864e5,Vv={Day:mu,Week:7*mu,Month:30*mu,All:1/0},Uv={Day:"Day",Week:"Week",Month:"Month",All:"All"},gr,yr,Oi,ba,_m,Yo=class extends X{constructor(){super(...arguments);T(this,ba);this.range="All";T(this,gr,[]);T(this,yr,new mt(async()=>{let e=Ve();return{now:e,...await Pe(`/v1/profit?from=${Math.max(0,e-Vv[this.range])}`)}}));T(this,Oi,({kind:e})=>{if(e!=="fill"&&e!=="payout"||f(this,gr).length>1)return;let s=()=>{f(this,gr).shift(),f(this,yr).start()};f(this,gr).push(setTimeout(s,Gi),setTimeout(s,5*Gi))})}connectedCallback(){super.connectedCallback(),w.listeners.add(f(this,Oi)),f(this,yr).start(),f(this,Oi).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),w.listeners.delete(f(this,Oi)),f(this,gr).splice(0).forEach(clearTimeout)}render(){return d`<section class="panel profit" aria-label="Realized profit">
      ${f(this,yr).show(e=>k(this,ba,_m).call(this,e),2)}
    </section>`}};gr=new WeakMap,yr=new WeakMap,Oi=new WeakMap,ba=new WeakSet,_m=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),i=[],l=(m,v)=>i.push([Math.max(m,(i.at(-1)?.[0]??0)+1),v]);for(let[m,v]of e)i.length&&l(m-1,i.at(-1)[1]),l(m,Number(v)-n);let{text:c,tone:p}=At(i.at(-1)?.[1]??0);return i.length&&l(s,i.at(-1)[1]),d`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${p}>${c}</dd>
          </div>
        </dl>
        ${gt("profit-range","Time shown",Uv,this.range,m=>{this.range=m,f(this,yr).start()})}
      </div>
      ${e.length>1?d`<price-chart .scale=${af} .lines=${[{name:"Profit",chosen:!0,points:i}]}></price-chart>`:d`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},_([D()],Yo.prototype,"range",2),Yo=_([Z("profit-chart")],Yo);var xm=pl(class extends hl{constructor(t){if(super(t),t.type!==qs.PROPERTY&&t.type!==qs.ATTRIBUTE&&t.type!==qs.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!vd(t))throw Error("`live` bindings can only contain a single expression")}render(t){return t}update(t,[r]){if(r===Wn||r===Ts)return r;let e=t.element,s=t.name;if(t.type===qs.PROPERTY){if(r===e[s])return Wn}else if(t.type===qs.BOOLEAN_ATTRIBUTE){if(!!r===e.hasAttribute(s))return Wn}else if(t.type===qs.ATTRIBUTE&&e.getAttribute(s)===r+"")return Wn;return fl(t),r}});var Em="/v1/privacy",Fo,_n,ga,Rm,Pi=class extends X{constructor(){super(...arguments);T(this,ga);this.trouble="";T(this,Fo);T(this,_n,new mt(()=>Pe(Em)))}willUpdate(){let e=w.session?.account;e!==f(this,Fo)&&(P(this,Fo,e),f(this,_n).value=void 0,e&&f(this,_n).start())}render(){let e=f(this,_n).value;if(!e)return"";let s=this.asked??e.public_positions;return d`<label class="option"
        ><input
          type="checkbox"
          .checked=${xm(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>k(this,ga,Rm).call(this,!s)}
        /><span
          ><b>Make my positions public</b><br /><small
            >Anybody who knows your wallet’s address can then see your shares, their cost and their profit. Bots written
            for Polymarket need this.</small
          ></span
        ></label
      >
      ${this.trouble&&d`<p class="down" role="alert">${this.trouble}</p>`}`}};Fo=new WeakMap,_n=new WeakMap,ga=new WeakSet,Rm=async function(e){this.trouble="",this.asked=e;try{f(this,_n).value=await ln(Em,{public_positions:e})}catch(s){this.trouble=Ut(ct(s)),await f(this,_n).start()}this.asked=void 0},_([D()],Pi.prototype,"trouble",2),_([D()],Pi.prototype,"asked",2),Pi=_([Z("public-positions")],Pi);var Hv=1e4,Mm=({subaccount:t})=>Number(t.cash)+Number(t.positions_value),bu=()=>{ut().catch(()=>{})},jo,xn,Ci,Li,Di,zo,Xs,gu,Am,Nm,qo=class extends X{constructor(){super(...arguments);T(this,Xs);this.tab="positions";T(this,jo);T(this,xn,[]);T(this,Ci,null);T(this,Li,new mt(()=>k(this,Xs,gu).call(this,null)));T(this,Di);T(this,zo,({kind:e})=>{e==="transfer"&&bu(),!(this.tab!=="history"||f(this,Di))&&P(this,Di,setTimeout(()=>{P(this,Di,void 0),f(this,Li).start()},Gi))})}connectedCallback(){super.connectedCallback(),w.listeners.add(f(this,zo)),Zt()&&bu(),P(this,jo,setInterval(()=>document.hidden||!As()?.some(Mm)||bu(),Hv))}disconnectedCallback(){super.disconnectedCallback(),w.listeners.delete(f(this,zo)),clearInterval(f(this,jo))}render(){Qt("Portfolio");let{session:e,balances:s,positions:n,orders:i}=w;if(e&&!e.address)return d`<h1>Portfolio</h1>
        <p class="empty">
          ${ve?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${ve?"Join":"Connect wallet"}
          </button>
        </p>`;ve&&js().catch(()=>{});let l=[...n,...i,...f(this,xn)].flatMap(({market:E})=>E??[]);w.learn(l).catch(()=>{});let c=n.flatMap(Yv),p=c.reduce((E,{held:q,now:O,paid:ee})=>E+q*(O??ee??0),0),m=c.reduce((E,{held:q,now:O,paid:ee})=>E+(O!==null&&ee!==null?q*(O-ee):0),0),v=(As()??[]).reduce((E,q)=>E+Mm(q),0),b=c.some(({paid:E})=>E!==null),{text:$,tone:R}=At(m,je),[A,S,Y]=[s?.cash,s?.locked,s?.withdrawing].map(Number),F=(E,q,O="")=>d`<div>
        <dt>${E}</dt>
        <dd class=${O}>${s||!e?.account?q:"\u2013"}</dd>
      </div>`;return d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?d`<small>Wallet ${Fs(e.address)} · <a href="/account">Your account</a> · <a href="/agents">Your agents</a> · <button class="plain link" @click=${()=>w.leave()}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${F("All together",je((A||0)+(S||0)+(Y||0)+p+v),"live")}
            ${F("Cash to trade with",je(A||0))} ${F("Set aside in orders",je(S||0))}
            ${v?F("With your agents",je(v)):""}
            ${b?F("Profit on your shares",$,`${R} live`):""}
          </dl>
          ${e?.account&&w.status?.history?d`<profit-chart></profit-chart>`:""}
          ${qr("portfolio","Portfolio",{positions:`Positions ${c.length||""}`,orders:`Open orders ${i.length||""}`,history:"History"},this.tab,E=>k(this,Xs,Am).call(this,E))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>Fv(c),orders:()=>d`<open-orders></open-orders>`,history:()=>w.status?.history?f(this,Li).show(()=>k(this,Xs,Nm).call(this)):d`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
          ${this.tab==="positions"&&!ve?d`<public-positions></public-positions>`:""}
        </section>
      </div>
      ${ve?d`<play-panel></play-panel>`:d`<money-panel></money-panel>`}
      ${e?.account?Fr(e.account,d`<rewards-panel></rewards-panel>`):""}
    </div>`}};jo=new WeakMap,xn=new WeakMap,Ci=new WeakMap,Li=new WeakMap,Di=new WeakMap,zo=new WeakMap,Xs=new WeakSet,gu=async function(e){let{data:s,next_cursor:n}=await Pe(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return P(this,xn,e?[...f(this,xn),...s]:s),P(this,Ci,n),this.requestUpdate(),!0},Am=function(e){this.tab=e,e==="history"&&f(this,Li).start()},Nm=function(){return f(this,xn).length?d`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${f(this,xn).map(e=>d`<tr>
                <td>${jv(e)}<small>${Ys(e.time)}</small></td>
                <td>${At(e.amount,je).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${f(this,Ci)?d`<p class="empty"><button @click=${()=>k(this,Xs,gu).call(this,f(this,Ci))}>Show more</button></p>`:""}`:d`<p class="empty">
        Nothing yet. Every trade, payout${ve?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},_([D()],qo.prototype,"tab",2),qo=_([Z("portfolio-page")],qo);function Yv(t){let r=w.markets.get(t.market),e=r&&w.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let i=(e&&dd(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:i?Number(i):null}})}function Fv(t){return t.length?d`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:i})=>{let l=n!==null&&i!==null?At(s*(i-n),je):void 0,c=w.markets.get(r),p=c&&w.fresh(c),m=p&&Ue(p),v=p&&!m&&ud(p,e),b=[m&&Rs(p),n!==null&&`bought at ${Wr(n)}`,i!==null&&v&&`now ${Wr(i)}`,i!==null&&!v&&p?.last_price&&!p.result&&`last traded at ${Wr(i)}`,p&&!m&&!v&&"nobody buys at the moment"];return d`<tr>
          <td>
            ${wi(c,e,s)} ${wn(c)}<small>${b.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${je(s)}</td>
          <td>
            <b class="live">${i===null?"\u2013":je(s*i)}</b
            >${l&&d`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${m?"":d`<a class="button" href=${`/events/${c?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:d`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var qv={get deposit(){return ve?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function jv({kind:t,side:r,outcome:e,shares:s,price:n,market:i,amount:l}){let c=i?w.markets.get(i):void 0;return t==="withdrawal"?ve?"Taken back after a cancelled question":Number(l)>0?"Withdrawal came back":w.session?.address?`Withdrawal to ${Fs(w.session.address)}`:"Withdrawal":t==="redeem"?d`${zv(c,n,s,l)} ${wn(c)}`:t==="fill"&&e&&s&&n?d`${r==="buy"?"Bought":"Sold"} ${wi(c,e,s)} at ${Nt(n)}
    ${wn(c)}`:d`${qv[t]??(Number(l)<0?"Paid":"Received")} ${wn(c)}`}function zv(t,r,e,s){let n=Yn(r);return!n||!e?r?`Paid out at ${Nt(r)} for ${fe(t,"yes")}`:"Paid out":Number(s)?d`Paid out ${wi(t,n,s)}`:d`Lost ${wi(t,n==="yes"?"no":"yes",e)}`}var Bv=7,va=document.documentElement;qe.theme&&(va.dataset.theme=qe.theme);function Kv(){va.dataset.theme=qe.theme=Ad()?"light":"dark",as()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",un);var En,Om,Pm,Cm,ya=class extends X{constructor(){super(...arguments);T(this,En)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",Yd),this.addEventListener("connect",()=>{ve?js().then(({openDialog:e})=>e(),()=>{}):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",as),w.start()}render(){let[e="events"]=Za();Eo();let s=w.session?.scopes.includes("operator"),n=(i,l,c)=>d`<a href=${l} aria-current=${c?"page":Ts}>${i}</a>`;return d` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${qn.name}, all events">${Nd()}<span>${qn.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${w.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":d`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
          ${jd()}
        </nav>
        ${k(this,En,Om).call(this)} ${k(this,En,Pm).call(this)}
        <button class="theme" aria-label="Change theme" @click=${Kv}></button>
      </header>
      <main id="main" tabindex="-1">
        ${Gd()}${xf()}<access-notice></access-notice><last-visit></last-visit>${k(this,En,Cm).call(this,e)}
      </main>
      ${Od()}
      <connect-dialog></connect-dialog>
      <page-notices></page-notices>`}};En=new WeakSet,Om=function(){let{state:e,heard:s}=w.stream;e==="live"?delete va.dataset.connection:va.dataset.connection=e;let i={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Qe()-s)/1e3)} s old`}[e];return d`<span class="connection" role="status">${i}</span>`},Pm=function(){let{session:e,balances:s}=w;if(!e)return"";if(e.scopes.includes("operator"))return d`<button class="plain link" @click=${()=>w.leave()}>Log out</button>`;if(ve&&!e.account)return _f();if(!e.address)return d`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`;let n=ve&&ve.length<=Bv?ve:"Cash";return d`<a class="cash" href="/portfolio"
      >${s?d`${n} <b>${je(s.cash)}</b>`:Fs(e.address)}</a
    >`},Cm=function(e){let[,s]=Za();if(e==="events"&&s)return d`<event-page .slug=${s}></event-page>`;if(e==="series"&&s)return d`<event-page follows .slug=${s}></event-page>`;if(e==="leaderboard")return d`<leaderboard-page></leaderboard-page>`;if(e==="portfolio")return d`<portfolio-page></portfolio-page>`;if(e==="agents")return d`<agents-page></agents-page>`;if(e==="operator")return Fn("operator",()=>import("./operator-page-ROKVJ5KD.js"),()=>d`<operator-page></operator-page>`);if(e==="events")return d`<event-list></event-list>`;let n={...eu,...Kd};return Object.hasOwn(n,e)?n[e]():(Qt("Not found"),d`<h1>There is no such page</h1>
      <p><button @click=${()=>zr("/")}>All events</button></p>`)},ya=_([Z("quorumbook-page")],ya);export{ya as Page};

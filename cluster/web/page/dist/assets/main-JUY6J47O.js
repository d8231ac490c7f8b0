import{a as Od,b as Pd,c as Cd,d as Qa,e as Ld,f as $l,g as Dd}from"./chunk-JBHCHQS4.js";import{a as tp,b as sp,c as np,d as rp,e as op,f as ip}from"./chunk-6QNVOB2S.js";import{a as zr,b as bt}from"./chunk-ZKKSNP7T.js";import{a as ud,b as Xo,c as xd,d as Ed,e as Rd}from"./chunk-SGAAKTPS.js";import{a as js,b as ml,c as gl,d as Md,e as qr,f as hn,g as bl,h as Ad,i as yl,j as jr}from"./chunk-24SWSH5A.js";import{a as nc,b as Ge,c as Br,d as ni,e as Kr,f as Zt,g as ep}from"./chunk-6FGY4WRZ.js";import{a as Gr,c as zs,d as lp}from"./chunk-FZCLLHEJ.js";import{a as jn,b as Ud,c as Hd,d as Yd,e as Fd}from"./chunk-APHMPWI7.js";import{a as ec,b as Gd,c as Jd,d as tc,e as Tl,f as Qd,g as Zd,h as Xd,i as sc,j as _l,k as Ht}from"./chunk-FGCC7HHS.js";import{a as Nd,c as vl,e as wl,f as Fe,g as Za,h as Vd,i as ei,j as fn,k as qd,m as ti,n as jd,o as zd,p as gt,q as si,r as zn,s as Xa,t as Bd,u as Kd,v as Sl,w as Ut}from"./chunk-37ZAXZML.js";import{a as Z,b as _e,c as D}from"./chunk-VRD6FXUS.js";import{a as Id,b as kl,c as qn,d as Wd}from"./chunk-W6SE7CYO.js";import{$ as hd,A as an,Aa as Fn,B as cn,Ba as pl,C as Ke,Ca as Rs,D as Ys,Da as hl,Ea as Sd,F as ve,Fa as fl,G as Ko,Ga as Jo,H as Q,Ha as Td,I as ze,Ia as Qo,J as dd,Ja as _d,Ka as y,L as ll,La as Zo,M as At,Ma as mt,N as pd,O as De,P as Ga,Q as Nt,R as Ja,S as Ur,T as Hr,U as Hn,V as Ot,X as Go,Y as Fs,Z as un,_ as _s,a as _,aa as xs,b as f,ba as fd,c as T,ca as Yr,d as P,da as qs,e as k,ea as Vt,f as Bo,fa as dn,ga as md,ha as X,i as d,ia as gd,j as ol,ja as bd,k as Un,ka as fe,l as Ts,la as Fr,ma as al,n as Ce,na as yd,oa as vd,p as ld,pa as cl,q as Me,qa as pn,r as Ka,ra as ul,s as ad,sa as dl,t as Hs,u as il,ua as wd,v as Vr,va as $d,w as Le,wa as Yn,x as St,xa as Es,y as cd,ya as He,z as ct,za as kd}from"./chunk-6YXEL2WO.js";var ap=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},xl=ml(class extends gl{constructor(t){if(super(t),t.type!==js.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],o=[],l=0;for(let c of t)n[l]=s?s(c,l):l,o[l]=e(c,l),l++;return{values:o,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=Ad(t),{values:o,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,o;let c=this.ut??=[],p=[],m,v,g=0,$=n.length-1,R=0,A=o.length-1;for(;g<=$&&R<=A;)if(n[g]===null)g++;else if(n[$]===null)$--;else if(c[g]===l[R])p[R]=hn(n[g],o[R]),g++,R++;else if(c[$]===l[A])p[A]=hn(n[$],o[A]),$--,A--;else if(c[g]===l[A])p[A]=hn(n[g],o[A]),qr(t,p[A+1],n[g]),g++,A--;else if(c[$]===l[R])p[R]=hn(n[$],o[R]),qr(t,n[g],n[$]),$--,R++;else if(m===void 0&&(m=ap(l,R,A),v=ap(c,g,$)),m.has(c[g]))if(m.has(c[$])){let S=v.get(l[R]),Y=S!==void 0?n[S]:null;if(Y===null){let F=qr(t,n[g]);hn(F,o[R]),p[R]=F}else p[R]=hn(Y,o[R]),qr(t,n[g],Y),n[S]=null;R++}else yl(n[$]),$--;else yl(n[g]),g++;for(;R<=A;){let S=qr(t,p[A+1]);hn(S,o[R]),p[R++]=S}for(;g<=$;){let S=n[g++];S!==null&&yl(S)}return this.ut=l,bl(t,p),Un}});var up="quorumbook";function dp(){try{indexedDB.deleteDatabase(up)}catch{}}var cp=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(up,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let o=r(n.result.transaction("keys",t).objectStore("keys"));o.onsuccess=()=>e(o.result),o.onerror=()=>s(o.error)}});async function kg(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await cp("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await cp("readwrite",c=>c.put(l,r))}let s=Xa(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Le("/v1/withdrawal-keys"),o=n.some(l=>l.public_key===s&&(l.expires_at??1/0)>Ce());if(!o){await wl(t,r,y.status.vault.chain_id);let l=await ct("/v1/withdrawal-keys/prepare",{public_key:s}),c=JSON.stringify(l.typed_data),p=await t.request({method:"eth_signTypedData_v4",params:[r,c]});await ct("/v1/withdrawal-keys",{registration:l.registration,signature:p})}return{key:e.privateKey,publicKey:s,isNew:!o}}async function pp(t,r,e,s=Me()){let{key:n,publicKey:o,isNew:l}=await kg(t,r),c=l?Me():s,{id:p,challenge:m}=await ct("/v1/withdrawals/prepare",{amount:e,public_key:o}),v=Bd(m),g=Xa(new Uint8Array(await crypto.subtle.sign("Ed25519",n,v)));await ct("/v1/withdrawals",{id:p,signature:g},Vr(),c)}var ri={budget:500,days:90},Rl=864e5,Sg=3e4,Tg=36e5,El,_g=0,Xt=()=>El?.account===y.session?.account?El?.value:void 0,Ms=()=>Xt()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Ce());async function ut(){let t=y.session.account,r=++_g,e=await Le("/v1/approvals");return r>(El?.request??0)&&(El={account:t,value:e,request:r}),e.available&&dp(),Vt(),e}function xg(t,r){if(!(t.account===0&&(r.slot==="new"?Number(t.slot)>0:t.slot===(r.slot??0))&&t.ownSubaccount===(r.deposit!==void 0)&&Number(t.moveToSubaccountUsdc)===Number(r.deposit??0)&&Number(t.budgetUsdc)===Number(r.budget)&&Number(t.periodSeconds)*1e3>=Rl&&Math.abs(Number(t.expiry)/1e6-Number(r.expires_at))<1e3))throw new Error("The server has prepared another approval than yours. Nothing was signed.")}async function oi(t,r,e){let s=y.session.address,n=await ct("/v1/approvals/prepare",r),{approval:o,chain_id:l,transaction:c}=n;t===fn&&xg(n.typed_data.message,r),l&&await wl(t,s,l);let p;l&&c&&await Sl(t,s)?await Cd(t,l,[c],e):p=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let m=Ce()+(p?Sg:Tg);for(;;)try{let v=await ct("/v1/approvals",{approval:o,signature:p});return await ut(),v}catch(v){if(!(v instanceof Hs)||v.status==="rejected"||Ce()>m)throw v;await Od()}}var rc=(t,r)=>({budget:t.toFixed(2),expires_at:Ce()+Math.round(r*Rl)});async function Ml(t){await cn(`/v1/approvals/${t}`),await ut()}var Eg=36e5,oc="agent-name",cs=t=>t.state!=="ended",As=()=>Xt()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(cs(r))-Number(cs(t))||r.expires_at-t.expires_at),Bn=t=>t.keys[0]?.label||cs(t)&&Fe[oc]||`Agent ${t.slot}`;async function Al(t,r){let{slot:e}=t,s=await ct("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});delete Fe[oc];for(let{id:n}of t.keys)await cn(`/v1/api-keys/${n}`);return await ut().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function hp(t,{name:r,amount:e,hours:s,budget:n},o,l){let c=o&&await Al(o,r);o||(Fe[oc]=r);let p=()=>({slot:o?.slot??"new",deposit:Hn(e),budget:Hn(n),expires_at:Ce()+Math.round(s*Eg)}),m=await Rd(()=>oi(t,p(),l));return c&&m.account===o.account?c:Al(m,r)}var Rg=5,fp=24*366,Mg=64,mn,ic,lc,Nl,us=class extends X{constructor(){super(...arguments);T(this,mn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";T(this,Nl,async e=>{e.preventDefault();let s=k(this,mn,lc).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=As()?.find(c=>c.slot===this.ended?.slot),o=()=>{this.waits="The network confirms, as for a deposit"},l=await hp(gt(),s,n,o);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ut().catch(()=>{});let l=As()?.some(c=>cs(c)&&Bn(c)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=Ut(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?Bn(this.ended):"")}render(){let e=k(this,mn,lc).call(this),s=(n,o,l)=>d`<div>
        <label for="agent-${n}"><b>${o}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${Mg}
          autocomplete="off"
          .value=${n==="budget"?f(this,mn,ic):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[n]=c.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return d`<form class="panel money" aria-labelledby="agent-form" @submit=${f(this,Nl)}>
      <h2 id="agent-form">${this.ended?`Start ${Bn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount",`Amount in ${Ko()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget",`Budget in ${Ko()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${Q(e.amount)}`)}
        </button>
        ${this.ended?d`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};mn=new WeakSet,ic=function(){let e=Ot(this.amount);return this.budget??(e?Ys(Rg*e):"")},lc=function(){let[e,s,n,o]=[this.name.trim(),Ot(this.amount),Ot(this.hours),Ot(f(this,mn,ic))];return gt()?e?/^\d+$/.test(e)?"Use a letter in the name":As()?.some(l=>cs(l)&&Bn(l)===e)?"An agent has this name":s?s>Number(y.balances?.cash??1/0)?"Not enough cash":!n||n>fp?`Enter up to ${fp} hours`:o?{name:e,amount:s,hours:n,budget:o}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},Nl=new WeakMap,_([_e({attribute:!1})],us.prototype,"ended",2),_([D()],us.prototype,"name",2),_([D()],us.prototype,"amount",2),_([D()],us.prototype,"hours",2),_([D()],us.prototype,"budget",2),_([D()],us.prototype,"waits",2),_([D()],us.prototype,"trouble",2),us=_([Z("agent-form")],us);var mp=["-P","-m","quorumbook.client.agent"],Ag={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},Ng={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},gp=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Jr,bp,yp,Ns=class extends X{constructor(){super(...arguments);T(this,Jr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=k(this,Jr,bp).call(this),s=(o,l,c)=>d`<label class="option"
        ><input type="checkbox" .checked=${this[o]} @change=${()=>this[o]=!this[o]} /><span
          ><b>${l}</b><br /><small>${c}</small></span
        ></label
      >`,n=y.status?.test_wallet||y.status?.play?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return d`<section class="panel agent-setup" aria-labelledby="agent-setup">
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
      <div class="scroll">${zr("client","Client",Ag,this.client,o=>this.client=o)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Ng[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>k(this,Jr,yp).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Jr=new WeakSet,bp=function(){let e=this.python.trim()||"python3",s=[...mp,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},o={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:o},null,2):this.client==="shell"?Object.entries(n).map(([l,c])=>`export ${l}=${gp(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:o}}),"END",`openclaw skills install "$(${gp(e)} ${mp.join(" ")} --skill)" --force`].join(`
`)},yp=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},_([_e({attribute:!1})],Ns.prototype,"made",2),_([D()],Ns.prototype,"client",2),_([D()],Ns.prototype,"python",2),_([D()],Ns.prototype,"realMoney",2),_([D()],Ns.prototype,"confirms",2),_([D()],Ns.prototype,"copied",2),Ns=_([Z("agent-setup")],Ns);var Og=3e3,Pg={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Kn,Qr,Zr,dt,ac,vp,wp,$p,kp,Sp,cc,Bs=class extends X{constructor(){super(...arguments);T(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";T(this,Kn,new Map);T(this,Qr);T(this,Zr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Zr))}willUpdate(){Zt("Agents"),y.session?.account!==f(this,Qr)&&(P(this,Qr,y.session?.account),this.made=this.ended=void 0,f(this,Kn).clear(),k(this,dt,ac).call(this))}render(){return d`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${k(this,dt,vp).call(this)}`}};Kn=new WeakMap,Qr=new WeakMap,Zr=new WeakMap,dt=new WeakSet,ac=async function(){if(f(this,Qr)){try{await ut();for(let e of As()??[])!cs(e)&&f(this,Kn).has(e.slot)||f(this,Kn).set(e.slot,(await Le(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${Ht(Ke(e))}`}this.requestUpdate(),clearTimeout(f(this,Zr)),this.isConnected&&P(this,Zr,setTimeout(()=>k(this,dt,ac).call(this),Og))}},vp=function(){let[{session:e},s,{made:n}]=[y,As(),this],o=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?d`<p class="empty">
        <button class="main" @click=${o}>${ve?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?d`<p class="empty">
        <a href="/portfolio">${ve?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:s?Xt().available?d`<div class="split agents">
      <div>
        ${n&&jr(n,d`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":d`<p class="panel empty">You have no agents yet.</p>`}
        ${xl(s,l=>l.slot,l=>k(this,dt,wp).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:d`<p class="empty">This exchange does not offer agents yet.</p>`:Zo(4)},wp=function(e){let{slot:s,subaccount:n}=e,[o,l,c]=[Bn(e),At(n.result),cs(e)],p=(m,v,g="")=>d`<div>
        <dt>${m}</dt>
        <dd class=${g}>${v}</dd>
      </div>`;return d`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${o}</h2>
          <small>${c?`Runs until ${_s(e.expires_at)}`:"Ended"} · got ${Q(n.deposited)}</small>
        </div>
        <div class="actions">${k(this,dt,$p).call(this,e,o)}</div>
      </div>
      <dl class="totals">
        ${p("Result",l.text,l.tone)}
        ${c?p("Cash",Q(n.cash)):p("Returned to you",Q(n.returned))}
        ${p("In shares",Q(n.positions_value))}
        ${c?p("Budget left",Q(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?d`<p>Nobody else bids for ${De(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${k(this,dt,kp).call(this,e)} ${k(this,dt,Sp).call(this,f(this,Kn).get(s))}
      ${this.trouble.slot===s?d`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},$p=function(e,s){let{slot:n}=e,o=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await Al(e,s))},c=async()=>{await Ml(n),this.made?.slot===n&&(this.made=void 0)};return cs(e)?d`<button ?disabled=${this.busy===n} @click=${()=>k(this,dt,cc).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>k(this,dt,cc).call(this,n,c)}>Stop</button>`:d`<button @click=${o}>Start again</button>`},kp=function(e){return e.state==="other_broker"?d`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:cs(e)?e.keys.length?"":d`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?d`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},Sp=function(e){return e?e.length?d`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:o,message:l})=>d`<li>
              <small>${Fs(s)}</small><br />Tried to ${n}. <b>${Pg[o]??Ht(l)}</b>
            </li>`)}
      </ul>
    </details>`:d`<small>No refused attempts.</small>`:""},cc=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${Ht(Ke(n))} Try again.`}),this.busy=0},_([D()],Bs.prototype,"made",2),_([D()],Bs.prototype,"ended",2),_([D()],Bs.prototype,"busy",2),_([D()],Bs.prototype,"trouble",2),_([D()],Bs.prototype,"outdated",2),Bs=_([Z("agents-page")],Bs);var Tp=3650,ii,li,Ol,Pl,Ks=class extends X{constructor(){super(...arguments);this.budget=Ys(Ms()?.budget??ri.budget);this.days=String(ri.days);this.waits="";this.trouble="";this.closed=()=>{};T(this,ii,!1);T(this,li,()=>this.querySelector("dialog").close());T(this,Ol,()=>{this.remove(),this.closed(f(this,ii))});T(this,Pl,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=rc(Ot(this.budget),Ot(this.days));await oi(gt(),s,()=>this.waits="The network confirms, as for a deposit"),P(this,ii,!0),f(this,li).call(this)}catch(s){this.trouble=Ut(s)}this.waits=""})}firstUpdated(){ud(this.querySelector("dialog"))}render(){let[e,s]=[Ot(this.budget),Ot(this.days)],n=gt()?e?!s||s>Tp?`Enter up to ${Tp} days`:"":"Enter an amount":"Open the wallet first",o=(l,c)=>d`<label for="approval-${l}"><b>${c}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:p})=>this[l]=p.value}
        />`;return d`<dialog class="panel" aria-labelledby="approval" @close=${f(this,Ol)}>
      <form class="money" @submit=${f(this,Pl)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${f(this,li)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${o("budget",`Limit in ${Ko()} a day`)} ${o("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};ii=new WeakMap,li=new WeakMap,Ol=new WeakMap,Pl=new WeakMap,_([D()],Ks.prototype,"budget",2),_([D()],Ks.prototype,"days",2),_([D()],Ks.prototype,"waits",2),_([D()],Ks.prototype,"trouble",2),Ks=_([Z("approval-dialog")],Ks);var ai=()=>new Promise(t=>{let r=new Ks;r.closed=t,document.body.append(r)});async function Xr(){let t=gt();return!t||t===fn||Xt()?.required&&!zn(t)?ai():(await oi(t,rc(ri.budget,ri.days)),!0)}var Cg="1000";async function uc(t){await Kd(t),zn(t)&&(y.session?.account||await $l(t,Cg,()=>{}),(await ut()).required&&!Ms()&&await Xr())}function Lg(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return d`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>d`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function Dg(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?d`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:d`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var ci,Os,_p,Cl,eo,Ll,xp,Gn=class extends X{constructor(){super(...arguments);T(this,Os);this.waits="";this.isUnsupported=!1;this.trouble="";T(this,ci);T(this,eo,()=>this.querySelector("dialog")?.close());T(this,Ll,e=>{e.target===e.currentTarget&&f(this,eo).call(this)})}updated(){let e=y.session?.account;e&&e!==f(this,ci)&&ut().catch(()=>{}),P(this,ci,e)}open(){this.trouble="",ti()&&kl(import("./passkey-XVNHIO2R.js")).catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=zd();return d`<dialog class="panel connect" aria-labelledby="connect" @click=${f(this,Ll)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${f(this,eo)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${ti()?k(this,Os,_p).call(this):y.status?.passkeys?Dg():""}
      ${e.map(s=>k(this,Os,Cl).call(this,s.name,zn(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!ti()))}
      ${y.status?.test_wallet?d`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||ti())?Lg():""}
    </dialog>`}};ci=new WeakMap,Os=new WeakSet,_p=function(){let[e,s]=["Waiting for the passkey\u2026",jd()],n=k(this,Os,Cl).call(this,"Sign up with a passkey",e,qd,!s),o=k(this,Os,Cl).call(this,"Log in with your passkey",e,()=>fn,s);return d`${s?[o,n]:[n,o]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},Cl=function(e,s,n,o){return d`<button
      class=${o?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>k(this,Os,xp).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},eo=new WeakMap,Ll=new WeakMap,xp=async function(e,s){this.waits=e,this.trouble="";try{await uc(await s()),f(this,eo).call(this)}catch(n){this.trouble=Ut(n),this.isUnsupported||=vl(n)==="passkey_unsupported"}this.waits=""},_([D()],Gn.prototype,"waits",2),_([D()],Gn.prototype,"isUnsupported",2),_([D()],Gn.prototype,"trouble",2),Gn=_([Z("connect-dialog")],Gn);var Ig=1e4,Ep=new Map,dc,Rp;function Mp(t){return dc??=y.stream.subscribe("live_prices",void 0,({data:r})=>{for(let e of r)Ep.set(e.series,e);dn()}),clearTimeout(Rp),Rp=setTimeout(()=>{dc?.(),dc=void 0},Ig),Ep.get(t)}var ui=1e3,Wg=6e4,Vg=15e3,pc=new Map;async function hc(t,r=1){let e=pc.get(t)??{askedAt:0,waits:!1};pc.set(t,Object.assign(e,{askedAt:Me(),waits:!0}));try{return e.series=await St(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,dn()}}function di(t){let{series:r,askedAt:e=-1/0,waits:s=!1}=pc.get(t)??{},n=Ce(),o=r?Math.min(Wg,Math.max(ui,(n-Ug(r,n))/10)):3*ui;return!s&&Me()-e>=o&&hc(t).catch(()=>{}),md(ui-n%ui),r}function Ug({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(o=>He(y.fresh(o)))?e-10*ui:e>=s&&t.markets.some(o=>o.price_to_beat===null)?s:r.find(({results:o})=>o.includes(null))?.ends_at??0}function to({series:t},r){let[e,{starts_at:s,ends_at:n}]=[Ce(),t],[o,l]=e<s?["Starts in",s-e]:["Ends in",n-e],c=l>0&&!He(r);return d`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Yr(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    ${c?Hg(Mp(t.name),r.price_to_beat,s):""}
    <div>
      <dt>${c?o:"Ended"}</dt>
      <dd><span role="timer">${c?fd(l):xs(n)}</span></dd>
    </div>
  </dl>`}function Hg(t,r,e){if(!t)return"";let s=Ce()-t.time,n=Math.max(...[t.value,r??""].map(p=>p.split(".")[1]?.length??0)),o=r&&t.time>=e?Number(t.value)-Number(r):void 0,[l,c]=o?o>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return d`<div>
    <dt>${s<Vg?"Price now":`At ${xs(t.time)}`}</dt>
    <dd class="live ${c}">
      ${Yr(t.value)}
      <small
        >${o===void 0?"\xA0":`${l} ${Yr(Math.abs(o).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function Ap({results:t},r){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let e=t.filter(s=>Number(s)===1).length;return t.length>1?[String(e),`${e} of ${t.length} YES`,e?"yes":"no"]:e?["\u25B2",fe(r,"yes"),"yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC",fe(r,"no"),"no"]}var Np=(t,r,e)=>{let s=t.slice(0,r).reverse().map(o=>Ap(o,e)),n=`Last results: ${s.map(([,o])=>o).join(", ")||"none yet"}`;return d`<span class="signs" role="img" aria-label=${n}
    >${s.map(([o,,l])=>d`<i class=${l}>${o}</i>`)}</span
  >`},Op=(t,r)=>t.length?d`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(e=>{let[s,n,o]=Ap(e,r);return d`<li>
              <a class=${o} href=${Br(e.slug)}
                ><small>${xs(e.ends_at)}</small>
                <b
                  >${o&&e.results.length===1?d`<span aria-hidden="true">${s}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Yg=200,Dl=6e4,Fg=.1,[Pp,fc]=[100,40],pi=new Map,mc=[],Il=Dl;function qg(t){let r=pi.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(Dl,e/20);y.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(Il=Math.min(Il,s)),pi.set(t.id,Object.assign(r,{askedAt:performance.now()})),mc.push(t.id)===1&&setTimeout(Cp));let n=He(t)?t.result:Es(t),o=n===null?r.prices:[...r.prices,Number(n)];return o.length===1?[...o,...o]:o}async function Cp(){for(let[s,{askedAt:n}]of pi)performance.now()-n>10*Dl&&pi.delete(s);let t=cd(mc.splice(0,Yg)),r=Math.ceil(Il/2e3);Il=Dl,mc.length&&setTimeout(Cp);let{data:e}=await St(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))pi.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});dn()}function Wl(t){let r=t.map(qg),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,o]=[(e+s)/2,Math.max(Fg,s-e)],l=m=>m.map((v,g)=>[Pp*g/(m.length-1),fc*(.5-.9*(v-n)/o)]).map(([v,g],$)=>`${$?"L":"M"}${v.toFixed(1)} ${g.toFixed(1)}`).join(""),[c=[],...p]=r;return d`<svg class="spark" viewBox="0 0 ${Pp} ${fc}" preserveAspectRatio="none" aria-hidden="true">
    ${c.length&&!p.length?ol`<path class="area" d="${l(c)}V${fc}H0z"/>`:""}
    ${p.map(m=>ol`<path class="other" d="${l(m)}"/>`)} ${ol`<path d="${l(c)}"/>`}
  </svg>`}var jg=2,zg=6;function Lp(t,r){let e=r?t.series?.name:void 0,s=e?di(e):void 0,n=s?.current??t,o=m=>e?ni(e,m):Br(n.slug,m),l=dl(n.markets).slice(0,jg).map(m=>y.fresh(!e&&y.markets.get(m.id)||m));e||y.learnResults(l);let c=(n.market_count??n.markets.length)-l.length,p=n.markets.length===1?l[0].volume:n.volume;return d`<li class="card">
    <header>
      ${ul(n)}
      <h2><a href=${o()}>${Fr(n)}</a></h2>
    </header>
    ${e&&l[0]?to(n,l[0]):""}
    ${n.markets.length===1?Bg(l[0],o):Kg(l,o)}
    <footer>
      <span>${pd(p)} traded${c?` \xB7 ${c} more`:""}</span>
      ${e?Np(s?.past??[],zg,l[0]):d`<span>${cl(n,l,un)}</span>`}
    </footer>
  </li>`}var Dp=t=>{let r=Es(t);return r?Hr(r):"\u2013"};function Bg(t,r){if(He(t))return d`${Wl([t])}${Ip(t,"Result: ")}`;let e=o=>d`<a class="button ${o}" href=${r({side:o})}
      >${fe(t,o)} <b class="live">${Yn(t,o)}</b></a
    >`,s=t.up_or_down||t.sides?.length,n=Es(t)?s?`chance of ${fe(t,"yes")}`:!t.series&&fl(t)||"chance":"No price yet";return d`<div class="trend">
      <p><b class="live">${Dp(t)}</b><small>${n}</small></p>
      ${Wl([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Kg(t,r){let e=(s,n)=>d`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return d`${Wl(t)}
    <ul class="leading">
      ${t.map(s=>d`<li>
            <span>${s.name}</span>
            ${He(s)?Ip(s):d`<b class="live">${Dp(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function Ip(t,r=""){let e=Rs(t),s=pl(t)?void 0:Fn(t.result);return d`<p class="result ${s??""}">${s?r:""}${e}</p>`}var Gg={"":"Open",closed:"Awaiting answer",over:"Resolved"},Jg={"":"Most traded",closing:"Closing soon",new:"New"},Qg=24,Zg=10,Xg=200,eb=5e3,tb=6,gn=()=>Ge("state")||"open",bc=()=>gn()==="open"||gn()==="over"&&!Ge("search")&&!Ge("periods"),so=({id:t,series:r})=>r&&gn()==="open"?r.name:t;async function gc(t){let r=Ge("sort")||(gn()==="open"?"volume":"new"),e=new URLSearchParams({state:gn(),sort:r,periods:bc()?"current":"all"});for(let n of["search","category"])Ge(n)&&e.set(n,Ge(n));let s={data:[],next_cursor:t};for(let n=0;n<Zg;n++){s.next_cursor&&e.set("cursor",s.next_cursor);let o=await St(`/v1/cards?${e}&limit=${Qg}`,5);if(Object.assign(s,o),o.data.length||!o.next_cursor)break}return s}var ro,hi,Ul,oo,io,Jn,fi,Ps,Xe,Wp,Vp,no,yc,Up,Hp,Vl=class extends X{constructor(){super(...arguments);T(this,Xe);T(this,ro);T(this,hi);T(this,Ul,0);T(this,oo,!1);T(this,io,"");T(this,Jn,new mt(async()=>({state:gn(),...await gc(null)})));T(this,fi,new mt(async()=>(await St("/v1/categories",30)).data));T(this,Ps,()=>{P(this,oo,!1),f(this,Jn).start(),f(this,fi).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",f(this,Ps)),addEventListener("popstate",f(this,Ps)),P(this,hi,setInterval(()=>k(this,Xe,Wp).call(this),eb)),f(this,Ps).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",f(this,Ps)),removeEventListener("popstate",f(this,Ps)),clearInterval(f(this,hi)),clearTimeout(f(this,ro))}render(){Zt();let e=[...(f(this,fi).current()??[]).map(({name:o})=>o),Ge("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(o=>[o,o]))},n=({target:o})=>{clearTimeout(f(this,ro)),P(this,ro,setTimeout(()=>k(this,Xe,no).call(this,{search:o.value.trim()}),Xg))};return d`<form class="find" role="search" @submit=${o=>o.preventDefault()}>
        <div class="intro">
          ${Ud?d`<b class="site-name">${jn.name}</b>`:""}
          <h1>${jn.headline||"What will happen?"}</h1>
          <p>
            ${jn.description||`Buy shares in the answer you believe. Each pays ${Q(1)} if you are right.`}
          </p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${Ge("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?bt("category","Category",s,Ge("category"),o=>k(this,Xe,no).call(this,{category:o})):""}
        </div>
        <div class="selects">
          ${k(this,Xe,yc).call(this,"state","Which events",Gg)}
          ${gn()==="open"?k(this,Xe,yc).call(this,"sort","Order of the events",Jg):""}
        </div>
      </form>
      ${rp()}
      ${gn()==="over"&&!Ge("search")?d`<p class="periods">
              <button class="plain link" @click=${()=>k(this,Xe,no).call(this,{periods:bc()?"all":""})}>
                ${bc()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${f(this,Jn).show(o=>k(this,Xe,Up).call(this,o,o.state==="open"),8)}`}};ro=new WeakMap,hi=new WeakMap,Ul=new WeakMap,oo=new WeakMap,io=new WeakMap,Jn=new WeakMap,fi=new WeakMap,Ps=new WeakMap,Xe=new WeakSet,Wp=async function(){let e=f(this,Jn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++Bo(this,Ul)._%tb)return;let{data:s}=await gc(null).catch(()=>e);if(e!==f(this,Jn).value)return;if(s.length&&!e.data.length)return f(this,Ps).call(this);let n=new Map(s.map(o=>[so(o),o]));for(let o of e.data)o.volume=n.get(so(o))?.volume??o.volume,n.delete(so(o));P(this,oo,n.size>0),this.requestUpdate()},Vp=async function(e){P(this,io,"");try{let{data:s,...n}=await gc(e.next_cursor),o=new Set(e.data.map(so));e.data.push(...s.filter(l=>!o.has(so(l)))),Object.assign(e,n)}catch(s){P(this,io,Ke(s))}this.requestUpdate()},no=function(e){let s=new URLSearchParams(location.search);for(let[n,o]of Object.entries(e))o?s.set(n,o):s.delete(n);Kr(`/${s.size?`?${s}`:""}`,!0)},yc=function(e,s,n){return d`<select
      aria-label=${s}
      @change=${({target:o})=>k(this,Xe,no).call(this,{[e]:o.value})}
    >
      ${Object.entries(n).map(([o,l])=>d`<option value=${o} .selected=${o===Ge(e)}>${l}</option>`)}
    </select>`},Up=function(e,s){return!e.data.length&&!e.next_cursor?k(this,Xe,Hp).call(this,s):d`${f(this,oo)?d`<p class="news"><button class="main" @click=${f(this,Ps)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${xl(e.data,so,n=>Lp(n,s))}
      </ul>
      ${e.next_cursor?d`<p class="empty">
              <button @click=${()=>k(this,Xe,Vp).call(this,e)}>Show more events</button>
              <small role="alert">${f(this,io)}</small>
            </p>`:""}`},Hp=function(e){let[s,n]=Ge("search")||Ge("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return d`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?d`<p><button @click=${()=>k(this,Xe,no).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},Vl=_([Z("event-list")],Vl);var sb={category:"Category",source:"Source",source_url:"Address of the source"},nb={description:"Description",rules:"Rules"},Hl,bn=class extends X{constructor(){super(...arguments);this.kind="event";this.note="";T(this,Hl,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await an(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(o){this.note=Ke(o)}})}render(){let{kind:e,about:s,market:n}=this,o=e==="event"?s:n;return d`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${bt("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${o.name}</small>
      ${jr(`${e} ${o.id}`,d`<form @submit=${f(this,Hl)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${o.name} /></label>
          ${Object.entries(nb).map(([l,c])=>d`<label>${c}<textarea name=${l} rows="4" .value=${o[l]}></textarea></label>`)}
          ${Object.entries(sb).map(([l,c])=>d`<label>${c}<input type="text" name=${l} .value=${o[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};Hl=new WeakMap,_([_e({attribute:!1})],bn.prototype,"about",2),_([_e({attribute:!1})],bn.prototype,"market",2),_([D()],bn.prototype,"kind",2),_([D()],bn.prototype,"note",2),bn=_([Z("catalogue-editor")],bn);var rb="uplot",ob="u-hz",ib="u-vt",lb="u-title",ab="u-wrap",cb="u-under",ub="u-over",db="u-axis",Xn="u-off",pb="u-select",hb="u-cursor-x",fb="u-cursor-y",mb="u-cursor-pt",gb="u-legend",bb="u-live",yb="u-inline",vb="u-series",wb="u-marker",Yp="u-label",$b="u-value",gi="width",bi="height";var Fp="bottom",lo="left",vc="right",Dc="#000",qp=Dc+"0",wc="mousemove",jp="mousedown",$c="mouseup",zp="mouseenter",Bp="mouseleave",Kp="dblclick",kb="resize",Sb="scroll",Gp="change",zl="dppxchange",Ic="--",mo=typeof window<"u",xc=mo?document:null,co=mo?window:null,Tb=mo?navigator:null,we,Yl;function Ec(){let t=devicePixelRatio;we!=t&&(we=t,Yl&&Mc(Gp,Yl,Ec),Yl=matchMedia(`(min-resolution: ${we-.001}dppx) and (max-resolution: ${we+.001}dppx)`),er(Gp,Yl,Ec),co.dispatchEvent(new CustomEvent(zl)))}function Yt(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function Rc(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Ie(t,r,e){t.style[r]=e+"px"}function ds(t,r,e,s){let n=xc.createElement(t);return r!=null&&Yt(n,r),e?.insertBefore(n,s),n}function es(t,r){return ds("div",t,r)}var Jp=new WeakMap;function Cs(t,r,e,s,n){let o="translate("+r+"px,"+e+"px)",l=Jp.get(t);o!=l&&(t.style.transform=o,Jp.set(t,o),r<0||e<0||r>s||e>n?Yt(t,Xn):Rc(t,Xn))}var Qp=new WeakMap;function Zp(t,r,e){let s=r+e,n=Qp.get(t);s!=n&&(Qp.set(t,s),t.style.background=r,t.style.borderColor=e)}var Xp=new WeakMap;function eh(t,r,e,s){let n=r+""+e,o=Xp.get(t);n!=o&&(Xp.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var Wc={passive:!0},_b={...Wc,capture:!0};function er(t,r,e,s){r.addEventListener(t,e,s?_b:Wc)}function Mc(t,r,e,s){r.removeEventListener(t,e,Wc)}mo&&Ec();function ps(t,r,e,s){let n;e=e||0,s=s||r.length-1;let o=s<=2147483647;for(;s-e>1;)n=o?e+s>>1:Ft((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function Rh(t){return(e,s,n)=>{let o=-1,l=-1;for(let c=s;c<=n;c++)if(t(e[c])){o=c;break}for(let c=n;c>=s;c--)if(t(e[c])){l=c;break}return[o,l]}}var Mh=t=>t!=null,Ah=t=>t!=null&&t>0,Gl=Rh(Mh),xb=Rh(Ah);function Eb(t,r,e,s=0,n=!1){let o=n?xb:Gl,l=n?Ah:Mh;[r,e]=o(t,r,e);let c=t[r],p=t[r];if(r>-1)if(s==1)c=t[r],p=t[e];else if(s==-1)c=t[e],p=t[r];else for(let m=r;m<=e;m++){let v=t[m];l(v)&&(v<c?c=v:v>p&&(p=v))}return[c??xe,p??-xe]}function Jl(t,r,e,s){let n=nh(t),o=nh(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?Gs:Nh,c=n==1?Ft:ts,p=o==1?ts:Ft,m=c(l(tt(t))),v=p(l(tt(r))),g=uo(e,m),$=uo(e,v);return e==10&&(m<0&&(g=Ee(g,-m)),v<0&&($=Ee($,-v))),s||e==2?(t=g*n,r=$*o):(t=Lh(t,g),r=Ql(r,$)),[t,r]}function Vc(t,r,e,s){let n=Jl(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var Uc=.1,th={mode:3,pad:Uc},vi={pad:0,soft:null,mode:0},Rb={min:vi,max:vi};function Bl(t,r,e,s){return Zl(e)?sh(t,r,e):(vi.pad=e,vi.soft=s?0:null,vi.mode=s?3:0,sh(t,r,Rb))}function be(t,r){return t??r}function Mb(t,r,e){for(r=be(r,0),e=be(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function sh(t,r,e){let s=e.min,n=e.max,o=be(s.pad,0),l=be(n.pad,0),c=be(s.hard,-xe),p=be(n.hard,xe),m=be(s.soft,xe),v=be(n.soft,-xe),g=be(s.mode,0),$=be(n.mode,0),R=r-t,A=Gs(R),S=Tt(tt(t),tt(r)),Y=Gs(S),F=tt(Y-A);(R<1e-24||F>10)&&(R=0,(t==0||r==0)&&(R=1e-24,g==2&&m!=xe&&(o=0),$==2&&v!=-xe&&(l=0)));let E=R||S||1e3,q=Gs(E),O=uo(10,Ft(q)),ee=E*(R==0?t==0?.1:1:o),U=Ee(Lh(t-ee,O/10),24),le=t>=m&&(g==1||g==3&&U<=m||g==2&&U>=m)?m:xe,re=Tt(c,U<le&&t>=le?le:hs(le,U)),de=E*(R==0?r==0?.1:1:l),ne=Ee(Ql(r+de,O/10),24),C=r<=v&&($==1||$==3&&ne>=v||$==2&&ne<=v)?v:-xe,ie=hs(p,ne>C&&r<=C?C:Tt(C,ne));return re==ie&&re==0&&(ie=100),[re,ie]}var Ab=new Intl.NumberFormat(mo?Tb.language:"en-US"),Hc=t=>Ab.format(t),qt=Math,jl=qt.PI,tt=qt.abs,Ft=qt.floor,et=qt.round,ts=qt.ceil,hs=qt.min,Tt=qt.max,uo=qt.pow,nh=qt.sign,Gs=qt.log10,Nh=qt.log2,Nb=(t,r=1)=>qt.sinh(t)*r,kc=(t,r=1)=>qt.asinh(t/r),xe=1/0;function rh(t){return(Gs((t^t>>31)-(t>>31))|0)+1}function Ac(t,r,e){return hs(Tt(t,r),e)}function Oh(t){return typeof t=="function"}function pe(t){return Oh(t)?t:()=>t}var Ob=()=>{},Ph=t=>t,Ch=(t,r)=>r,Pb=t=>null,oh=t=>!0,ih=(t,r)=>t==r,Cb=/\.\d*?(?=9{6,}|0{6,})/gm,tr=t=>{if(Ih(t)||vn.has(t))return t;let r=`${t}`,e=r.match(Cb);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,o]=r.split("e");return+`${tr(n)}e${o}`}return Ee(t,s)};function Qn(t,r){return tr(Ee(tr(t/r))*r)}function Ql(t,r){return tr(ts(tr(t/r))*r)}function Lh(t,r){return tr(Ft(tr(t/r))*r)}function Ee(t,r=0){if(Ih(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return et(s)/e}var vn=new Map;function Dh(t){return((""+t).split(".")[1]||"").length}function $i(t,r,e,s){let n=[],o=s.map(Dh);for(let l=r;l<e;l++){let c=tt(l),p=Ee(uo(t,l),c);for(let m=0;m<s.length;m++){let v=t==10?+`${s[m]}e${l}`:s[m]*p,g=(l>=0?0:c)+(l>=o[m]?0:o[m]),$=t==10?v:Ee(v,g);n.push($),vn.set($,g)}}return n}var wi={},Yc=[],po=[null,null],yn=Array.isArray,Ih=Number.isInteger,Lb=t=>t===void 0;function lh(t){return typeof t=="string"}function Zl(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function Db(t){return t!=null&&typeof t=="object"}var Ib=Object.getPrototypeOf(Uint8Array),Wh="__proto__";function ho(t,r=Zl){let e;if(yn(t)){let s=t.find(n=>n!=null);if(yn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=ho(t[n],r)}else e=t.slice()}else if(t instanceof Ib)e=t.slice();else if(r(t)){e={};for(let s in t)s!=Wh&&(e[s]=ho(t[s],r))}else e=t;return e}function Je(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=Wh&&(Zl(t[n])?Je(t[n],ho(s[n])):t[n]=ho(s[n]))}return t}var Wb=0,Vb=1,Ub=2;function Hb(t,r,e){for(let s=0,n,o=-1;s<r.length;s++){let l=r[s];if(l>o){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[o=n++]=null}}}function Yb(t,r){if(jb(t)){let l=t[0].slice();for(let c=1;c<t.length;c++)l.push(...t[c].slice(1));return zb(l[0])||(l=qb(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let p=t[l][0],m=p.length;for(let v=0;v<m;v++)e.add(p[v])}let s=[Array.from(e).sort((l,c)=>l-c)],n=s[0].length,o=new Map;for(let l=0;l<n;l++)o.set(s[0][l],l);for(let l=0;l<t.length;l++){let c=t[l],p=c[0];for(let m=1;m<c.length;m++){let v=c[m],g=Array(n).fill(void 0),$=r?r[l][m]:Vb,R=[];for(let A=0;A<v.length;A++){let S=v[A],Y=o.get(p[A]);S===null?$!=Wb&&(g[Y]=S,$==Ub&&R.push(Y)):g[Y]=S}Hb(g,R,n),s.push(g)}}return s}var Fb=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function qb(t){let r=t[0],e=r.length,s=Array(e);for(let o=0;o<s.length;o++)s[o]=o;s.sort((o,l)=>r[o]-r[l]);let n=[];for(let o=0;o<t.length;o++){let l=t[o],c=Array(e);for(let p=0;p<e;p++)c[p]=l[s[p]];n.push(c)}return n}function jb(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let o=0;o<e;o++)if(n[o]!=r[o])return!1}}return!0}function zb(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let o=Tt(1,Ft((n-s+1)/r));for(let l=t[s],c=s+o;c<=n;c+=o){let p=t[c];if(p!=null){if(p<=l)return!1;l=p}}return!0}var Vh=["January","February","March","April","May","June","July","August","September","October","November","December"],Uh=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Hh(t){return t.slice(0,3)}var Bb=Uh.map(Hh),Kb=Vh.map(Hh),Gb={MMMM:Vh,MMM:Kb,WWWW:Uh,WWW:Bb};function mi(t){return(t<10?"0":"")+t}function Jb(t){return(t<10?"00":t<100?"0":"")+t}var Qb={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>mi(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>mi(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>mi(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>mi(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>mi(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>Jb(t.getMilliseconds())};function Fc(t,r){r=r||Gb;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?Qb[n[1]]:n[0]);return o=>{let l="";for(let c=0;c<e.length;c++)l+=typeof e[c]=="string"?e[c]:e[c](o,r);return l}}var Zb=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Xb(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Zb?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var Yh=t=>t%1==0,Kl=[1,2,2.5,5],ey=$i(10,-32,0,Kl),Fh=$i(10,0,32,Kl),ty=Fh.filter(Yh),Zn=ey.concat(Fh),qc=`
`,qh="{YYYY}",ah=qc+qh,jh="{M}/{D}",yi=qc+jh,Fl=yi+"/{YY}",zh="{aa}",sy="{h}:{mm}",ao=sy+zh,ch=qc+ao,uh=":{ss}",ke=null;function Bh(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,o=n*30,l=n*365,p=(t==1?$i(10,0,3,Kl).filter(Yh):$i(10,-3,0,Kl)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,o,o*2,o*3,o*4,o*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),m=[[l,qh,ke,ke,ke,ke,ke,ke,1],[n*28,"{MMM}",ah,ke,ke,ke,ke,ke,1],[n,jh,ah,ke,ke,ke,ke,ke,1],[s,"{h}"+zh,Fl,ke,yi,ke,ke,ke,1],[e,ao,Fl,ke,yi,ke,ke,ke,1],[r,uh,Fl+" "+ao,ke,yi+" "+ao,ke,ch,ke,1],[t,uh+".{fff}",Fl+" "+ao,ke,yi+" "+ao,ke,ch,ke,1]];function v(g){return($,R,A,S,Y,F)=>{let E=[],q=Y>=l,O=Y>=o&&Y<l,ee=g(A),U=Ee(ee*t,3),le=Sc(ee.getFullYear(),q?0:ee.getMonth(),O||q?1:ee.getDate()),re=Ee(le*t,3);if(O||q){let de=O?Y/o:0,ne=q?Y/l:0,C=U==re?U:Ee(Sc(le.getFullYear()+ne,le.getMonth()+de,1)*t,3),ie=new Date(et(C/t)),j=ie.getFullYear(),te=ie.getMonth();for(let G=0;C<=S;G++){let he=Sc(j+ne*G,te+de*G,1),K=he-g(Ee(he*t,3));C=Ee((+he+K)*t,3),C<=S&&E.push(C)}}else{let de=Y>=n?n:Y,ne=Ft(A)-Ft(U),C=re+ne+Ql(U-re,de);E.push(C);let ie=g(C),j=ie.getHours()+ie.getMinutes()/e+ie.getSeconds()/s,te=Y/s,G=$.axes[R]._space,he=F/G;for(;C=Ee(C+Y,t==1?0:3),!(C>S);)if(te>1){let K=Ft(Ee(j+te,6))%24,me=g(C).getHours()-K;me>1&&(me=-1),C-=me*s,j=(j+te)%24;let Se=E[E.length-1];Ee((C-Se)/Y,3)*he>=.7&&E.push(C)}else E.push(C)}return E}}return[p,m,v]}var[ny,ry,oy]=Bh(1),[iy,ly,ay]=Bh(.001);$i(2,-53,53,[1]);function dh(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function ph(t,r){return(e,s,n,o,l)=>{let c=r.find(A=>l>=A[0])||r[r.length-1],p,m,v,g,$,R;return s.map(A=>{let S=t(A),Y=S.getFullYear(),F=S.getMonth(),E=S.getDate(),q=S.getHours(),O=S.getMinutes(),ee=S.getSeconds(),U=Y!=p&&c[2]||F!=m&&c[3]||E!=v&&c[4]||q!=g&&c[5]||O!=$&&c[6]||ee!=R&&c[7]||c[1];return p=Y,m=F,v=E,g=q,$=O,R=ee,U(S)})}}function cy(t,r){let e=Fc(r);return(s,n,o,l,c)=>n.map(p=>e(t(p)))}function Sc(t,r,e){return new Date(t,r,e)}function hh(t,r){return r(t)}var uy="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function fh(t,r){return(e,s,n,o)=>o==null?Ic:r(t(s))}function dy(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function py(t,r){return t.series[r].fill(t,r)}var hy={show:!0,live:!0,isolate:!1,mount:Ob,markers:{show:!0,width:2,stroke:dy,fill:py,dash:"solid"},idx:null,idxs:null,values:[]};function fy(t,r){let e=t.cursor.points,s=es(),n=e.size(t,r);Ie(s,gi,n),Ie(s,bi,n);let o=n/-2;Ie(s,"marginLeft",o),Ie(s,"marginTop",o);let l=e.width(t,r,n);return l&&Ie(s,"borderWidth",l),s}function my(t,r){let e=t.series[r].points;return e._fill||e._stroke}function gy(t,r){let e=t.series[r].points;return e._stroke||e._fill}function by(t,r){return t.series[r].points.size}var Tc=[0,0];function yy(t,r,e){return Tc[0]=r,Tc[1]=e,Tc}function ql(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function _c(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var vy={show:!0,x:!0,y:!0,lock:!1,move:yy,points:{one:!1,show:fy,size:by,width:0,stroke:gy,fill:my},bind:{mousedown:ql,mouseup:ql,click:ql,dblclick:ql,mousemove:_c,mouseleave:_c,mouseenter:_c},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Kh={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},jc=Je({},Kh,{filter:Ch}),Gh=Je({},jc,{size:10}),Jh=Je({},Kh,{show:!1}),zc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Qh="bold "+zc,Zh=1.5,mh={show:!0,scale:"x",stroke:Dc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Qh,side:2,grid:jc,ticks:Gh,border:Jh,font:zc,lineGap:Zh,rotate:0},wy="Value",$y="Time",gh={show:!0,scale:"x",auto:!1,sorted:1,min:xe,max:-xe,idxs:[]};function ky(t,r,e,s,n){return r.map(o=>o==null?"":Hc(o))}function Sy(t,r,e,s,n,o,l){let c=[],p=vn.get(n)||0;e=l?e:Ee(Ql(e,n),p);for(let m=e;m<=s;m=Ee(m+n,p))c.push(Object.is(m,-0)?0:m);return c}function Nc(t,r,e,s,n,o,l){let c=[],p=t.scales[t.axes[r].scale].log,m=p==10?Gs:Nh,v=Ft(m(e));n=uo(p,v),p==10&&(n=Zn[ps(n,Zn)]);let g=e,$=n*p;p==10&&($=Zn[ps($,Zn)]);do c.push(g),g=g+n,p==10&&!vn.has(g)&&(g=Ee(g,vn.get(n))),g>=$&&(n=g,$=n*p,p==10&&($=Zn[ps($,Zn)]));while(g<=s);return c}function Ty(t,r,e,s,n,o,l){let p=t.scales[t.axes[r].scale].asinh,m=s>p?Nc(t,r,Tt(p,e),s,n):[p],v=s>=0&&e<=0?[0]:[];return(e<-p?Nc(t,r,Tt(p,-s),-e,n):[p]).reverse().map($=>-$).concat(v,m)}var Xh=/./,_y=/[12357]/,xy=/[125]/,bh=/1/,Oc=(t,r,e,s)=>t.map((n,o)=>r==4&&n==0||o%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function Ey(t,r,e,s,n){let o=t.axes[e],l=o.scale,c=t.scales[l],p=t.valToPos,m=o._space,v=p(10,l),g=p(9,l)-v>=m?Xh:p(7,l)-v>=m?_y:p(5,l)-v>=m?xy:bh;if(g==bh){let $=tt(p(1,l)-v);if($<m)return Oc(r.slice().reverse(),c.distr,g,ts(m/$)).reverse()}return Oc(r,c.distr,g,1)}function Ry(t,r,e,s,n){let o=t.axes[e],l=o.scale,c=o._space,p=t.valToPos,m=tt(p(1,l)-p(2,l));return m<c?Oc(r.slice().reverse(),3,Xh,ts(c/m)).reverse():r}function My(t,r,e,s){return s==null?Ic:r==null?"":Hc(r)}var yh={show:!0,scale:"y",stroke:Dc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Qh,side:3,grid:jc,ticks:Gh,border:Jh,font:zc,lineGap:Zh,rotate:0};function Ay(t,r){let e=3+(t||1)*2;return Ee(e*r,3)}function Ny(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],o=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),c=tt(l-o),p=t.series[r],m=c/(p.points.space*we);return s[1]-s[0]<=m}var vh={scale:null,auto:!0,sorted:0,min:xe,max:-xe},ef=(t,r,e,s,n)=>n,wh={show:!0,auto:!0,sorted:0,gaps:ef,alpha:1,facets:[Je({},vh,{scale:"x"}),Je({},vh,{scale:"y"})]},$h={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:ef,alpha:1,points:{show:Ny,filter:null},values:null,min:xe,max:-xe,idxs:[],path:null,clip:null};function Oy(t,r,e,s,n){return e/10}var tf={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},Py=Je({},tf,{time:!1,ori:1}),kh={};function sf(t,r){let e=kh[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,o,l,c,p,m){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(s,n,o,l,c,p,m)}},t!=null&&(kh[t]=e)),e}var fo=1,Pc=2;function sr(t,r,e){let s=t.mode,n=t.series[r],o=s==2?t._data[r]:t._data,l=t.scales,c=t.bbox,p=o[0],m=s==2?o[1]:o[r],v=s==2?l[n.facets[0].scale]:l[t.series[0].scale],g=s==2?l[n.facets[1].scale]:l[n.scale],$=c.left,R=c.top,A=c.width,S=c.height,Y=t.valToPosH,F=t.valToPosV;return v.ori==0?e(n,p,m,v,g,Y,F,$,R,A,S,ea,go,sa,rf,lf):e(n,p,m,v,g,F,Y,R,$,S,A,ta,bo,Gc,of,af)}function Bc(t,r){let e=0,s=0,n=be(t.bands,Yc);for(let o=0;o<n.length;o++){let l=n[o];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function Cy(t,r,e,s,n){let o=t.mode,l=t.series[r],c=o==2?l.facets[1].scale:l.scale,p=t.scales[c];return n==-1?p.min:n==1?p.max:p.distr==3?p.dir==1?p.min:p.max:0}function Js(t,r,e,s,n,o){return sr(t,r,(l,c,p,m,v,g,$,R,A,S,Y)=>{let F=l.pxRound,E=m.dir*(m.ori==0?1:-1),q=m.ori==0?go:bo,O,ee;E==1?(O=e,ee=s):(O=s,ee=e);let U=F(g(c[O],m,S,R)),le=F($(p[O],v,Y,A)),re=F(g(c[ee],m,S,R)),de=F($(o==1?v.max:v.min,v,Y,A)),ne=new Path2D(n);return q(ne,re,de),q(ne,U,de),q(ne,U,le),ne})}function Xl(t,r,e,s,n,o){let l=null;if(t.length>0){l=new Path2D;let c=r==0?sa:Gc,p=e;for(let g=0;g<t.length;g++){let $=t[g];if($[1]>$[0]){let R=$[0]-p;R>0&&c(l,p,s,R,s+o),p=$[1]}}let m=e+n-p,v=10;m>0&&c(l,p,s-v/2,m,s+o+v)}return l}function Ly(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function Kc(t,r,e,s,n,o,l){let c=[],p=t.length;for(let m=n==1?e:s;m>=e&&m<=s;m+=n)if(r[m]===null){let g=m,$=m;if(n==1)for(;++m<=s&&r[m]===null;)$=m;else for(;--m>=e&&r[m]===null;)$=m;let R=o(t[g]),A=$==g?R:o(t[$]),S=g-n;R=l<=0&&S>=0&&S<p?o(t[S]):R;let F=$+n;A=l>=0&&F>=0&&F<p?o(t[F]):A,A>=R&&c.push([R,A])}return c}function Sh(t){return t==0?Ph:t==1?et:r=>Qn(r,t)}function nf(t){let r=t==0?ea:ta,e=t==0?(n,o,l,c,p,m)=>{n.arcTo(o,l,c,p,m)}:(n,o,l,c,p,m)=>{n.arcTo(l,o,p,c,m)},s=t==0?(n,o,l,c,p)=>{n.rect(o,l,c,p)}:(n,o,l,c,p)=>{n.rect(l,o,p,c)};return(n,o,l,c,p,m=0,v=0)=>{m==0&&v==0?s(n,o,l,c,p):(m=hs(m,c/2,p/2),v=hs(v,c/2,p/2),r(n,o+m,l),e(n,o+c,l,o+c,l+p,m),e(n,o+c,l+p,o,l+p,v),e(n,o,l+p,o,l,v),e(n,o,l,o+c,l,m),n.closePath())}}var ea=(t,r,e)=>{t.moveTo(r,e)},ta=(t,r,e)=>{t.moveTo(e,r)},go=(t,r,e)=>{t.lineTo(r,e)},bo=(t,r,e)=>{t.lineTo(e,r)},sa=nf(0),Gc=nf(1),rf=(t,r,e,s,n,o)=>{t.arc(r,e,s,n,o)},of=(t,r,e,s,n,o)=>{t.arc(e,r,s,n,o)},lf=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(r,e,s,n,o,l)},af=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(e,r,n,s,l,o)};function cf(t){return(r,e,s,n,o)=>sr(r,e,(l,c,p,m,v,g,$,R,A,S,Y)=>{let{pxRound:F,points:E}=l,q,O;m.ori==0?(q=ea,O=rf):(q=ta,O=of);let ee=Ee(E.width*we,3),U=(E.size-E.width)/2*we,le=Ee(U*2,3),re=new Path2D,de=new Path2D,{left:ne,top:C,width:ie,height:j}=r.bbox;sa(de,ne-le,C-le,ie+le*2,j+le*2);let te=G=>{if(p[G]!=null){let he=F(g(c[G],m,S,R)),K=F($(p[G],v,Y,A));q(re,he+U,K),O(re,he,K,U,0,jl*2)}};if(o)o.forEach(te);else for(let G=s;G<=n;G++)te(G);return{stroke:ee>0?re:null,fill:re,clip:de,flags:fo|Pc}})}function uf(t){return(r,e,s,n,o,l)=>{s!=n&&(o!=s&&l!=s&&t(r,e,s),o!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var Dy=uf(go),Iy=uf(bo);function df(t){let r=be(t?.alignGaps,0);return(e,s,n,o)=>sr(e,s,(l,c,p,m,v,g,$,R,A,S,Y)=>{[n,o]=Gl(p,n,o);let F=l.pxRound,E=j=>F(g(j,m,S,R)),q=j=>F($(j,v,Y,A)),O,ee;m.ori==0?(O=go,ee=Dy):(O=bo,ee=Iy);let U=m.dir*(m.ori==0?1:-1),le={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:fo},re=le.stroke,de=!1;if(o-n>=S*4){let j=z=>e.posToVal(z,m.key,!0),te=null,G=null,he,K,Et,We=E(c[U==1?n:o]),me=E(c[n]),Se=E(c[o]),ae=j(U==1?me+1:Se-1);for(let z=U==1?n:o;z>=n&&z<=o;z+=U){let Qe=c[z],Ve=(U==1?Qe<ae:Qe>ae)?We:E(Qe),$e=p[z];Ve==We?$e!=null?(K=$e,te==null?(O(re,Ve,q(K)),he=te=G=K):K<te?te=K:K>G&&(G=K)):$e===null&&(de=!0):(te!=null&&ee(re,We,q(te),q(G),q(he),q(K)),$e!=null?(K=$e,O(re,Ve,q(K)),te=G=he=K):(te=G=null,$e===null&&(de=!0)),We=Ve,ae=j(We+U))}te!=null&&te!=G&&Et!=We&&ee(re,We,q(te),q(G),q(he),q(K))}else for(let j=U==1?n:o;j>=n&&j<=o;j+=U){let te=p[j];te===null?de=!0:te!=null&&O(re,E(c[j]),q(te))}let[C,ie]=Bc(e,s);if(l.fill!=null||C!=0){let j=le.fill=new Path2D(re),te=l.fillTo(e,s,l.min,l.max,C),G=q(te),he=E(c[n]),K=E(c[o]);U==-1&&([K,he]=[he,K]),O(j,K,G),O(j,he,G)}if(!l.spanGaps){let j=[];de&&j.push(...Kc(c,p,n,o,U,E,r)),le.gaps=j=l.gaps(e,s,n,o,j),le.clip=Xl(j,m.ori,R,A,S,Y)}return ie!=0&&(le.band=ie==2?[Js(e,s,n,o,re,-1),Js(e,s,n,o,re,1)]:Js(e,s,n,o,re,ie)),le})}function Wy(t){let r=be(t.align,1),e=be(t.ascDesc,!1),s=be(t.alignGaps,0),n=be(t.extend,!1);return(o,l,c,p)=>sr(o,l,(m,v,g,$,R,A,S,Y,F,E,q)=>{[c,p]=Gl(g,c,p);let O=m.pxRound,{left:ee,width:U}=o.bbox,le=me=>O(A(me,$,E,Y)),re=me=>O(S(me,R,q,F)),de=$.ori==0?go:bo,ne={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:fo},C=ne.stroke,ie=$.dir*($.ori==0?1:-1),j=re(g[ie==1?c:p]),te=le(v[ie==1?c:p]),G=te,he=te;n&&r==-1&&(he=ee,de(C,he,j)),de(C,te,j);for(let me=ie==1?c:p;me>=c&&me<=p;me+=ie){let Se=g[me];if(Se==null)continue;let ae=le(v[me]),z=re(Se);r==1?de(C,ae,j):de(C,G,z),de(C,ae,z),j=z,G=ae}let K=G;n&&r==1&&(K=ee+U,de(C,K,j));let[Et,We]=Bc(o,l);if(m.fill!=null||Et!=0){let me=ne.fill=new Path2D(C),Se=m.fillTo(o,l,m.min,m.max,Et),ae=re(Se);de(me,K,ae),de(me,he,ae)}if(!m.spanGaps){let me=[];me.push(...Kc(v,g,c,p,ie,le,s));let Se=m.width*we/2,ae=e||r==1?Se:-Se,z=e||r==-1?-Se:Se;me.forEach(Qe=>{Qe[0]+=ae,Qe[1]+=z}),ne.gaps=me=m.gaps(o,l,c,p,me),ne.clip=Xl(me,$.ori,Y,F,E,q)}return We!=0&&(ne.band=We==2?[Js(o,l,c,p,C,-1),Js(o,l,c,p,C,1)]:Js(o,l,c,p,C,We)),ne})}function Th(t,r,e,s,n,o,l=xe){if(t.length>1){let c=null;for(let p=0,m=1/0;p<t.length;p++)if(r[p]!==void 0){if(c!=null){let v=tt(t[p]-t[c]);v<m&&(m=v,l=tt(e(t[p],s,n,o)-e(t[c],s,n,o)))}c=p}}return l}function Vy(t){t=t||wi;let r=be(t.size,[.6,xe,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let o=pe(n),l=1-r[0],c=be(r[1],xe),p=be(r[2],1),m=be(t.disp,wi),v=be(t.each,R=>{}),{fill:g,stroke:$}=m;return(R,A,S,Y)=>sr(R,A,(F,E,q,O,ee,U,le,re,de,ne,C)=>{let ie=F.pxRound,j=e,te=s*we,G=c*we,he=p*we,K,Et;O.ori==0?[K,Et]=o(R,A):[Et,K]=o(R,A);let We=O.dir*(O.ori==0?1:-1),me=O.ori==0?sa:Gc,Se=O.ori==0?v:(V,Re,Ze,Sr,On,ys,Pn)=>{v(V,Re,Ze,On,Sr,Pn,ys)},ae=be(R.bands,Yc).find(V=>V.series[0]==A),z=ae!=null?ae.dir:0,Qe=F.fillTo(R,A,F.min,F.max,z),yt=ie(le(Qe,ee,C,de)),Ve,$e,rs,Ct=ne,Ye=ie(F.width*we),bs=!1,Ws=null,zt=null,tn=null,wr=null;g!=null&&(Ye==0||$!=null)&&(bs=!0,Ws=g.values(R,A,S,Y),zt=new Map,new Set(Ws).forEach(V=>{V!=null&&zt.set(V,new Path2D)}),Ye>0&&(tn=$.values(R,A,S,Y),wr=new Map,new Set(tn).forEach(V=>{V!=null&&wr.set(V,new Path2D)})));let{x0:$r,size:Vo}=m;if($r!=null&&Vo!=null){j=1,E=$r.values(R,A,S,Y),$r.unit==2&&(E=E.map(Ze=>R.posToVal(re+Ze*ne,O.key,!0)));let V=Vo.values(R,A,S,Y);Vo.unit==2?$e=V[0]*ne:$e=U(V[0],O,ne,re)-U(0,O,ne,re),Ct=Th(E,q,U,O,ne,re,Ct),rs=Ct-$e+te}else Ct=Th(E,q,U,O,ne,re,Ct),rs=Ct*l+te,$e=Ct-rs;rs<1&&(rs=0),Ye>=$e/2&&(Ye=0),rs<5&&(ie=Ph);let Gi=rs>0,An=Ct-rs-(Gi?Ye:0);$e=ie(Ac(An,he,G)),Ve=(j==0?$e/2:j==We?0:$e)-j*We*((j==0?te/2:0)+(Gi?Ye/2:0));let vt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},kr=bs?null:new Path2D,Vs=null;if(ae!=null)Vs=R.data[ae.series[1]];else{let{y0:V,y1:Re}=m;V!=null&&Re!=null&&(q=Re.values(R,A,S,Y),Vs=V.values(R,A,S,Y))}let Nn=K*$e,oe=Et*$e;for(let V=We==1?S:Y;V>=S&&V<=Y;V+=We){let Re=q[V];if(Re==null)continue;if(Vs!=null){let Rt=Vs[V]??0;if(Re-Rt==0)continue;yt=le(Rt,ee,C,de)}let Ze=O.distr!=2||m!=null?E[V]:V,Sr=U(Ze,O,ne,re),On=le(be(Re,Qe),ee,C,de),ys=ie(Sr-Ve),Pn=ie(Tt(On,yt)),Lt=ie(hs(On,yt)),Bt=Pn-Lt;if(Re!=null){let Rt=Re<0?oe:Nn,os=Re<0?Nn:oe;bs?(Ye>0&&tn[V]!=null&&me(wr.get(tn[V]),ys,Lt+Ft(Ye/2),$e,Tt(0,Bt-Ye),Rt,os),Ws[V]!=null&&me(zt.get(Ws[V]),ys,Lt+Ft(Ye/2),$e,Tt(0,Bt-Ye),Rt,os)):me(kr,ys,Lt+Ft(Ye/2),$e,Tt(0,Bt-Ye),Rt,os),Se(R,A,V,ys-Ye/2,Lt,$e+Ye,Bt)}}return Ye>0?vt.stroke=bs?wr:kr:bs||(vt._fill=F.width==0?F._fill:F._stroke??F._fill,vt.width=0),vt.fill=bs?zt:kr,vt})}function Uy(t,r){let e=be(r?.alignGaps,0);return(s,n,o,l)=>sr(s,n,(c,p,m,v,g,$,R,A,S,Y,F)=>{[o,l]=Gl(m,o,l);let E=c.pxRound,q=K=>E($(K,v,Y,A)),O=K=>E(R(K,g,F,S)),ee,U,le;v.ori==0?(ee=ea,le=go,U=lf):(ee=ta,le=bo,U=af);let re=v.dir*(v.ori==0?1:-1),de=q(p[re==1?o:l]),ne=de,C=[],ie=[];for(let K=re==1?o:l;K>=o&&K<=l;K+=re)if(m[K]!=null){let We=p[K],me=q(We);C.push(ne=me),ie.push(O(m[K]))}let j={stroke:t(C,ie,ee,le,U,E),fill:null,clip:null,band:null,gaps:null,flags:fo},te=j.stroke,[G,he]=Bc(s,n);if(c.fill!=null||G!=0){let K=j.fill=new Path2D(te),Et=c.fillTo(s,n,c.min,c.max,G),We=O(Et);le(K,ne,We),le(K,de,We)}if(!c.spanGaps){let K=[];K.push(...Kc(p,m,o,l,re,q,e)),j.gaps=K=c.gaps(s,n,o,l,K),j.clip=Xl(K,v.ori,A,S,Y,F)}return he!=0&&(j.band=he==2?[Js(s,n,o,l,te,-1),Js(s,n,o,l,te,1)]:Js(s,n,o,l,te,he)),j})}function Hy(t){return Uy(Yy,t)}function Yy(t,r,e,s,n,o){let l=t.length;if(l<2)return null;let c=new Path2D;if(e(c,t[0],r[0]),l==2)s(c,t[1],r[1]);else{let p=Array(l),m=Array(l-1),v=Array(l-1),g=Array(l-1);for(let $=0;$<l-1;$++)v[$]=r[$+1]-r[$],g[$]=t[$+1]-t[$],m[$]=v[$]/g[$];p[0]=m[0];for(let $=1;$<l-1;$++)m[$]===0||m[$-1]===0||m[$-1]>0!=m[$]>0?p[$]=0:(p[$]=3*(g[$-1]+g[$])/((2*g[$]+g[$-1])/m[$-1]+(g[$]+2*g[$-1])/m[$]),isFinite(p[$])||(p[$]=0));p[l-1]=m[l-2];for(let $=0;$<l-1;$++)n(c,t[$]+g[$]/3,r[$]+p[$]*g[$]/3,t[$+1]-g[$]/3,r[$+1]-p[$+1]*g[$]/3,t[$+1],r[$+1])}return c}var Cc=new Set;function _h(){for(let t of Cc)t.syncRect(!0)}mo&&(er(kb,co,_h),er(Sb,co,_h,!0),er(zl,co,()=>{st.pxRatio=we}));var Fy=df(),qy=cf();function xh(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((o,l)=>Lc(o,l,r,e))}function jy(t,r){return t.map((e,s)=>s==0?{}:Je({},r,e))}function Lc(t,r,e,s){return Je({},r==0?e:s,t)}function pf(t,r,e){return r==null?po:[r,e]}var zy=pf;function By(t,r,e){return r==null?po:Bl(r,e,Uc,!0)}function hf(t,r,e,s){return r==null?po:Jl(r,e,t.scales[s].log,!1)}var Ky=hf;function ff(t,r,e,s){return r==null?po:Vc(r,e,t.scales[s].log,!1)}var Gy=ff;function Jy(t,r,e,s,n){let o=Tt(rh(t),rh(r)),l=r-t,c=ps(n/s*l,e);do{let p=e[c],m=s*p/l;if(m>=n&&o+(p<5?vn.get(p):0)<=17)return[p,m]}while(++c<e.length);return[0,0]}function Eh(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=et((e=+n)*we))+"px"),[t,r,e]}function Qy(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=Ee(r[2]*we,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function st(t,r,e){let s={mode:be(t.mode,1)},n=s.mode;function o(i,a,u,h){let b=a.valToPct(i);return h+u*(a.dir==-1?1-b:b)}function l(i,a,u,h){let b=a.valToPct(i);return h+u*(a.dir==-1?b:1-b)}function c(i,a,u,h){return a.ori==0?o(i,a,u,h):l(i,a,u,h)}s.valToPosH=o,s.valToPosV=l;let p=!1;s.status=0;let m=s.root=es(rb);if(t.id!=null&&(m.id=t.id),Yt(m,t.class),t.title){let i=es(lb,m);i.textContent=t.title}let v=ds("canvas"),g=s.ctx=v.getContext("2d"),$=es(ab,m);er("click",$,i=>{i.target===A&&(Ne!=Cr||Ue!=Lr)&&ht.click(s,i)},!0);let R=s.under=es(cb,$);$.appendChild(v);let A=s.over=es(ub,$);t=ho(t);let S=+be(t.pxAlign,1),Y=Sh(S);(t.plugins||[]).forEach(i=>{i.opts&&(t=i.opts(s,t)||t)});let F=t.ms||.001,E=s.series=n==1?xh(t.series||[],gh,$h,!1):jy(t.series||[null],wh),q=s.axes=xh(t.axes||[],mh,yh,!0),O=s.scales={},ee=s.bands=t.bands||[];ee.forEach(i=>{i.fill=pe(i.fill||null),i.dir=be(i.dir,-1)});let U=n==2?E[1].facets[0].scale:E[0].scale,le={axes:lg,series:sg},re=(t.drawOrder||["axes","series"]).map(i=>le[i]);function de(i){let a=i.distr==3?u=>Gs(u>0?u:i.clamp(s,u,i.min,i.max,i.key)):i.distr==4?u=>kc(u,i.asinh):i.distr==100?u=>i.fwd(u):u=>u;return u=>{let h=a(u),{_min:b,_max:w}=i,x=w-b;return(h-b)/x}}function ne(i){let a=O[i];if(a==null){let u=(t.scales||wi)[i]||wi;if(u.from!=null){ne(u.from);let h=Je({},O[u.from],u,{key:i});h.valToPct=de(h),O[i]=h}else{a=O[i]=Je({},i==U?tf:Py,u),a.key=i;let h=a.time,b=a.range,w=yn(b);if((i!=U||n==2&&!h)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?th:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?th:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&Zl(b))){let x=b;b=(M,N,L)=>N==null?po:Bl(N,L,x)}a.range=pe(b||(h?zy:i==U?a.distr==3?Ky:a.distr==4?Gy:pf:a.distr==3?hf:a.distr==4?ff:By)),a.auto=pe(w?!1:a.auto),a.clamp=pe(a.clamp||Oy),a._min=a._max=null,a.valToPct=de(a)}}}ne("x"),ne("y"),n==1&&E.forEach(i=>{ne(i.scale)}),q.forEach(i=>{ne(i.scale)});for(let i in t.scales)ne(i);let C=O[U],ie=C.distr,j,te;C.ori==0?(Yt(m,ob),j=o,te=l):(Yt(m,ib),j=l,te=o);let G={};for(let i in O){let a=O[i];(a.min!=null||a.max!=null)&&(G[i]={min:a.min,max:a.max},a.min=a.max=null)}let he=t.tzDate||(i=>new Date(et(i/F))),K=t.fmtDate||Fc,Et=F==1?oy(he):ay(he),We=ph(he,dh(F==1?ry:ly,K)),me=fh(he,hh(uy,K)),Se=[],ae=s.legend=Je({},hy,t.legend),z=s.cursor=Je({},vy,{drag:{y:n==2}},t.cursor),Qe=ae.show,yt=z.show,Ve=ae.markers;ae.idxs=Se,Ve.width=pe(Ve.width),Ve.dash=pe(Ve.dash),Ve.stroke=pe(Ve.stroke),Ve.fill=pe(Ve.fill);let $e,rs,Ct,Ye=[],bs=[],Ws,zt=!1,tn={};if(ae.live){let i=E[1]?E[1].values:null;zt=i!=null,Ws=zt?i(s,1,0):{_:0};for(let a in Ws)tn[a]=Ic}if(Qe)if($e=ds("table",gb,m),Ct=ds("tbody",null,$e),ae.mount(s,$e),zt){rs=ds("thead",null,$e,Ct);let i=ds("tr",null,rs);ds("th",null,i);for(var wr in Ws)ds("th",Yp,i).textContent=wr}else Yt($e,yb),ae.live&&Yt($e,bb);let $r={show:!0},Vo={show:!1};function Gi(i,a){if(a==0&&(zt||!ae.live||n==2))return po;let u=[],h=ds("tr",vb,Ct,Ct.childNodes[a]);Yt(h,i.class),i.show||Yt(h,Xn);let b=ds("th",null,h);if(Ve.show){let M=es(wb,b);if(a>0){let N=Ve.width(s,a);N&&(M.style.border=N+"px "+Ve.dash(s,a)+" "+Ve.stroke(s,a)),M.style.background=Ve.fill(s,a)}}let w=es(Yp,b);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.label,a>0&&(Ve.show||(w.style.color=i.width>0?Ve.stroke(s,a):Ve.fill(s,a)),vt("click",b,M=>{if(z._lock)return;Ln(M);let N=E.indexOf(i);if((M.ctrlKey||M.metaKey)!=ae.isolate){let L=E.some((I,H)=>H>0&&H!=N&&I.show);E.forEach((I,H)=>{H>0&&ws(H,L?H==N?$r:Vo:$r,!0,Be.setSeries)})}else ws(N,{show:!i.show},!0,Be.setSeries)},!1),_r&&vt(zp,b,M=>{z._lock||(Ln(M),ws(E.indexOf(i),Ir,!0,Be.setSeries))},!1));for(var x in Ws){let M=ds("td",$b,h);M.textContent="--",u.push(M)}return[h,u]}let An=new Map;function vt(i,a,u,h=!0){let b=An.get(a)||{},w=z.bind[i](s,a,u,h);w&&(er(i,a,b[i]=w),An.set(a,b))}function kr(i,a,u){let h=An.get(a)||{};for(let b in h)(i==null||b==i)&&(Mc(b,a,h[b]),delete h[b]);i==null&&An.delete(a)}let Vs=0,Nn=0,oe=0,V=0,Re=0,Ze=0,Sr=Re,On=Ze,ys=oe,Pn=V,Lt=0,Bt=0,Rt=0,os=0;s.bbox={};let _a=!1,Ji=!1,Tr=!1,Cn=!1,Qi=!1,Kt=!1;function xa(i,a,u){(u||i!=s.width||a!=s.height)&&Nu(i,a),Ar(!1),Tr=!0,Ji=!0,Nr()}function Nu(i,a){s.width=Vs=oe=i,s.height=Nn=V=a,Re=Ze=0,Gm(),Jm();let u=s.bbox;Lt=u.left=Qn(Re*we,.5),Bt=u.top=Qn(Ze*we,.5),Rt=u.width=Qn(oe*we,.5),os=u.height=Qn(V*we,.5)}let zm=3;function Bm(){let i=!1,a=0;for(;!i;){a++;let u=og(a),h=ig(a);i=a==zm||u&&h,i||(Nu(s.width,s.height),Ji=!0)}}function Km({width:i,height:a}){xa(i,a)}s.setSize=Km;function Gm(){let i=!1,a=!1,u=!1,h=!1;q.forEach((b,w)=>{if(b.show&&b._show){let{side:x,_size:M}=b,N=x%2,L=b.label!=null?b.labelSize:0,I=M+L;I>0&&(N?(oe-=I,x==3?(Re+=I,h=!0):u=!0):(V-=I,x==0?(Ze+=I,i=!0):a=!0))}}),Dn[0]=i,Dn[1]=u,Dn[2]=a,Dn[3]=h,oe-=sn[1]+sn[3],Re+=sn[3],V-=sn[2]+sn[0],Ze+=sn[0]}function Jm(){let i=Re+oe,a=Ze+V,u=Re,h=Ze;function b(w,x){switch(w){case 1:return i+=x,i-x;case 2:return a+=x,a-x;case 3:return u-=x,u+x;case 0:return h-=x,h+x}}q.forEach((w,x)=>{if(w.show&&w._show){let M=w.side;w._pos=b(M,w._size),w.label!=null&&(w._lpos=b(M,w.labelSize))}})}if(z.dataIdx==null){let i=z.hover,a=i.skip=new Set(i.skip??[]);a.add(void 0);let u=i.prox=pe(i.prox),h=i.bias??=0;z.dataIdx=(b,w,x,M)=>{if(w==0)return x;let N=x,L=u(b,w,x,M)??xe,I=L>=0&&L<xe,H=C.ori==0?oe:V,se=z.left,ye=r[0],ge=r[w];if(a.has(ge[x])){N=null;let ce=null,J=null,B;if(h==0||h==-1)for(B=x;ce==null&&B-- >0;)a.has(ge[B])||(ce=B);if(h==0||h==1)for(B=x;J==null&&B++<ge.length;)a.has(ge[B])||(J=B);if(ce!=null||J!=null)if(I){let Pe=ce==null?-1/0:j(ye[ce],C,H,0),qe=J==null?1/0:j(ye[J],C,H,0),at=se-Pe,Te=qe-se;at<=Te?at<=L&&(N=ce):Te<=L&&(N=J)}else N=J==null?ce:ce==null?J:x-ce<=J-x?ce:J}else I&&tt(se-j(ye[x],C,H,0))>L&&(N=null);return N}}let Ln=i=>{z.event=i};z.idxs=Se,z._lock=!1;let ft=z.points;ft.show=pe(ft.show),ft.size=pe(ft.size),ft.stroke=pe(ft.stroke),ft.width=pe(ft.width),ft.fill=pe(ft.fill);let vs=s.focus=Je({},t.focus||{alpha:.3},z.focus),_r=vs.prox>=0,xr=_r&&ft.one,Gt=[],Er=[],Rr=[];function Ou(i,a){let u=ft.show(s,a);if(u instanceof HTMLElement)return Yt(u,mb),Yt(u,i.class),Cs(u,-10,-10,oe,V),A.insertBefore(u,Gt[a]),u}function Pu(i,a){if(n==1||a>0){let u=n==1&&O[i.scale].time,h=i.value;i.value=u?lh(h)?fh(he,hh(h,K)):h||me:h||My,i.label=i.label||(u?$y:wy)}if(xr||a>0){i.width=i.width==null?1:i.width,i.paths=i.paths||Fy||Pb,i.fillTo=pe(i.fillTo||Cy),i.pxAlign=+be(i.pxAlign,S),i.pxRound=Sh(i.pxAlign),i.stroke=pe(i.stroke||null),i.fill=pe(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let u=Ay(Tt(1,i.width),1),h=i.points=Je({},{size:u,width:Tt(1,u*.2),stroke:i.stroke,space:u*2,paths:qy,_stroke:null,_fill:null},i.points);h.show=pe(h.show),h.filter=pe(h.filter),h.fill=pe(h.fill),h.stroke=pe(h.stroke),h.paths=pe(h.paths),h.pxAlign=i.pxAlign}if(Qe){let u=Gi(i,a);Ye.splice(a,0,u[0]),bs.splice(a,0,u[1]),ae.values.push(null)}if(yt){Se.splice(a,0,null);let u=null;xr?a==0&&(u=Ou(i,a)):a>0&&(u=Ou(i,a)),Gt.splice(a,0,u),Er.splice(a,0,0),Rr.splice(a,0,0)}lt("addSeries",a)}function Qm(i,a){a=a??E.length,i=n==1?Lc(i,a,gh,$h):Lc(i,a,{},wh),E.splice(a,0,i),Pu(E[a],a)}s.addSeries=Qm;function Zm(i){if(E.splice(i,1),Qe){ae.values.splice(i,1),bs.splice(i,1);let a=Ye.splice(i,1)[0];kr(null,a.firstChild),a.remove()}yt&&(Se.splice(i,1),Gt.splice(i,1)[0].remove(),Er.splice(i,1),Rr.splice(i,1)),lt("delSeries",i)}s.delSeries=Zm;let Dn=[!1,!1,!1,!1];function Xm(i,a){if(i._show=i.show,i.show){let u=i.side%2,h=O[i.scale];h==null&&(i.scale=u?E[1].scale:U,h=O[i.scale]);let b=h.time;i.size=pe(i.size),i.space=pe(i.space),i.rotate=pe(i.rotate),yn(i.incrs)&&i.incrs.forEach(x=>{!vn.has(x)&&vn.set(x,Dh(x))}),i.incrs=pe(i.incrs||(h.distr==2?ty:b?F==1?ny:iy:Zn)),i.splits=pe(i.splits||(b&&h.distr==1?Et:h.distr==3?Nc:h.distr==4?Ty:Sy)),i.stroke=pe(i.stroke),i.grid.stroke=pe(i.grid.stroke),i.ticks.stroke=pe(i.ticks.stroke),i.border.stroke=pe(i.border.stroke);let w=i.values;i.values=yn(w)&&!yn(w[0])?pe(w):b?yn(w)?ph(he,dh(w,K)):lh(w)?cy(he,w):w||We:w||ky,i.filter=pe(i.filter||(h.distr>=3&&h.log==10?Ey:h.distr==3&&h.log==2?Ry:Ch)),i.font=Eh(i.font),i.labelFont=Eh(i.labelFont),i._size=i.size(s,null,a,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Dn[a]=!0,i._el=es(db,$))}}function Uo(i,a,u,h){let[b,w,x,M]=u,N=a%2,L=0;return N==0&&(M||w)&&(L=a==0&&!b||a==2&&!x?et(mh.size/3):0),N==1&&(b||x)&&(L=a==1&&!w||a==3&&!M?et(yh.size/2):0),L}let Cu=s.padding=(t.padding||[Uo,Uo,Uo,Uo]).map(i=>pe(be(i,Uo))),sn=s._padding=Cu.map((i,a)=>i(s,a,Dn,0)),pt,nt=null,rt=null,Zi=n==1?E[0].idxs:null,is=null,Ho=!1;function Lu(i,a){if(r=i??[],s.data=s._data=r,n==2){pt=0;for(let u=1;u<E.length;u++)pt+=r[u][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),is=r[0],pt=is.length;let u=r;if(ie==2){u=r.slice();let h=u[0]=Array(pt);for(let b=0;b<pt;b++)h[b]=b}s._data=r=u}if(Ar(!0),lt("setData"),ie==2&&(Tr=!0),a!==!1){let u=C;u.auto(s,Ho)?Ea():rn(U,u.min,u.max),Cn=Cn||z.left>=0,Kt=!0,Nr()}}s.setData=Lu;function Ea(){Ho=!0;let i,a;n==1&&(pt>0?(nt=Zi[0]=0,rt=Zi[1]=pt-1,i=r[0][nt],a=r[0][rt],ie==2?(i=nt,a=rt):i==a&&(ie==3?[i,a]=Jl(i,i,C.log,!1):ie==4?[i,a]=Vc(i,i,C.log,!1):C.time?a=i+et(86400/F):[i,a]=Bl(i,a,Uc,!0))):(nt=Zi[0]=i=null,rt=Zi[1]=a=null)),rn(U,i,a)}let Xi,Mr,Ra,Ma,Aa,Na,Oa,Pa,Ca,Mt;function Du(i,a,u,h,b,w){i??=qp,u??=Yc,h??="butt",b??=qp,w??="round",i!=Xi&&(g.strokeStyle=Xi=i),b!=Mr&&(g.fillStyle=Mr=b),a!=Ra&&(g.lineWidth=Ra=a),w!=Aa&&(g.lineJoin=Aa=w),h!=Na&&(g.lineCap=Na=h),u!=Ma&&g.setLineDash(Ma=u)}function Iu(i,a,u,h){a!=Mr&&(g.fillStyle=Mr=a),i!=Oa&&(g.font=Oa=i),u!=Pa&&(g.textAlign=Pa=u),h!=Ca&&(g.textBaseline=Ca=h)}function La(i,a,u,h,b=0){if(h.length>0&&i.auto(s,Ho)&&(a==null||a.min==null)){let w=be(nt,0),x=be(rt,h.length-1),M=u.min==null?Eb(h,w,x,b,i.distr==3):[u.min,u.max];i.min=hs(i.min,u.min=M[0]),i.max=Tt(i.max,u.max=M[1])}}let Wu={min:null,max:null};function eg(){for(let h in O){let b=O[h];G[h]==null&&(b.min==null||G[U]!=null&&b.auto(s,Ho))&&(G[h]=Wu)}for(let h in O){let b=O[h];G[h]==null&&b.from!=null&&G[b.from]!=null&&(G[h]=Wu)}G[U]!=null&&Ar(!0);let i={};for(let h in G){let b=G[h];if(b!=null){let w=i[h]=ho(O[h],Db);if(b.min!=null)Je(w,b);else if(h!=U||n==2)if(pt==0&&w.from==null){let x=w.range(s,null,null,h);w.min=x[0],w.max=x[1]}else w.min=xe,w.max=-xe}}if(pt>0){E.forEach((h,b)=>{if(n==1){let w=h.scale,x=G[w];if(x==null)return;let M=i[w];if(b==0){let N=M.range(s,M.min,M.max,w);M.min=N[0],M.max=N[1],nt=ps(M.min,r[0]),rt=ps(M.max,r[0]),rt-nt>1&&(r[0][nt]<M.min&&nt++,r[0][rt]>M.max&&rt--),h.min=is[nt],h.max=is[rt]}else h.show&&h.auto&&La(M,x,h,r[b],h.sorted);h.idxs[0]=nt,h.idxs[1]=rt}else if(b>0&&h.show&&h.auto){let[w,x]=h.facets,M=w.scale,N=x.scale,[L,I]=r[b],H=i[M],se=i[N];H!=null&&La(H,G[M],w,L,w.sorted),se!=null&&La(se,G[N],x,I,x.sorted),h.min=x.min,h.max=x.max}});for(let h in i){let b=i[h],w=G[h];if(b.from==null&&(w==null||w.min==null)){let x=b.range(s,b.min==xe?null:b.min,b.max==-xe?null:b.max,h);b.min=x[0],b.max=x[1]}}}for(let h in i){let b=i[h];if(b.from!=null){let w=i[b.from];if(w.min==null)b.min=b.max=null;else{let x=b.range(s,w.min,w.max,h);b.min=x[0],b.max=x[1]}}}let a={},u=!1;for(let h in i){let b=i[h],w=O[h];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let x=w.distr;w._min=x==3?Gs(w.min):x==4?kc(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?Gs(w.max):x==4?kc(w.max,w.asinh):x==100?w.fwd(w.max):w.max,a[h]=u=!0}}if(u){E.forEach((h,b)=>{n==2?b>0&&a.y&&(h._paths=null):a[h.scale]&&(h._paths=null)});for(let h in a)Tr=!0,lt("setScale",h);yt&&z.left>=0&&(Cn=Kt=!0)}for(let h in G)G[h]=null}function tg(i){let a=Ac(nt-1,0,pt-1),u=Ac(rt+1,0,pt-1);for(;i[a]==null&&a>0;)a--;for(;i[u]==null&&u<pt-1;)u++;return[a,u]}function sg(){if(pt>0){let i=E.some(a=>a._focus)&&Mt!=vs.alpha;i&&(g.globalAlpha=Mt=vs.alpha),E.forEach((a,u)=>{if(u>0&&a.show&&(Vu(u,!1),Vu(u,!0),a._paths==null)){let h=Mt;Mt!=a.alpha&&(g.globalAlpha=Mt=a.alpha);let b=n==2?[0,r[u][0].length-1]:tg(r[u]);a._paths=a.paths(s,u,b[0],b[1]),Mt!=h&&(g.globalAlpha=Mt=h)}}),E.forEach((a,u)=>{if(u>0&&a.show){let h=Mt;Mt!=a.alpha&&(g.globalAlpha=Mt=a.alpha),a._paths!=null&&Uu(u,!1);{let b=a._paths!=null?a._paths.gaps:null,w=a.points.show(s,u,nt,rt,b),x=a.points.filter(s,u,w,b);(w||x)&&(a.points._paths=a.points.paths(s,u,nt,rt,x),Uu(u,!0))}Mt!=h&&(g.globalAlpha=Mt=h),lt("drawSeries",u)}}),i&&(g.globalAlpha=Mt=1)}}function Vu(i,a){let u=a?E[i].points:E[i];u._stroke=u.stroke(s,i),u._fill=u.fill(s,i)}function Uu(i,a){let u=a?E[i].points:E[i],{stroke:h,fill:b,clip:w,flags:x,_stroke:M=u._stroke,_fill:N=u._fill,_width:L=u.width}=u._paths;L=Ee(L*we,3);let I=null,H=L%2/2;a&&N==null&&(N=L>0?"#fff":M);let se=u.pxAlign==1&&H>0;if(se&&g.translate(H,H),!a){let ye=Lt-L/2,ge=Bt-L/2,ce=Rt+L,J=os+L;I=new Path2D,I.rect(ye,ge,ce,J)}a?Da(M,L,u.dash,u.cap,N,h,b,x,w):ng(i,M,L,u.dash,u.cap,N,h,b,x,I,w),se&&g.translate(-H,-H)}function ng(i,a,u,h,b,w,x,M,N,L,I){let H=!1;N!=0&&ee.forEach((se,ye)=>{if(se.series[0]==i){let ge=E[se.series[1]],ce=r[se.series[1]],J=(ge._paths||wi).band;yn(J)&&(J=se.dir==1?J[0]:J[1]);let B,Pe=null;ge.show&&J&&Mb(ce,nt,rt)?(Pe=se.fill(s,ye)||w,B=ge._paths.clip):J=null,Da(a,u,h,b,Pe,x,M,N,L,I,B,J),H=!0}}),H||Da(a,u,h,b,w,x,M,N,L,I)}let Hu=fo|Pc;function Da(i,a,u,h,b,w,x,M,N,L,I,H){Du(i,a,u,h,b),(N||L||H)&&(g.save(),N&&g.clip(N),L&&g.clip(L)),H?(M&Hu)==Hu?(g.clip(H),I&&g.clip(I),tl(b,x),el(i,w,a)):M&Pc?(tl(b,x),g.clip(H),el(i,w,a)):M&fo&&(g.save(),g.clip(H),I&&g.clip(I),tl(b,x),g.restore(),el(i,w,a)):(tl(b,x),el(i,w,a)),(N||L||H)&&g.restore()}function el(i,a,u){u>0&&(a instanceof Map?a.forEach((h,b)=>{g.strokeStyle=Xi=b,g.stroke(h)}):a!=null&&i&&g.stroke(a))}function tl(i,a){a instanceof Map?a.forEach((u,h)=>{g.fillStyle=Mr=h,g.fill(u)}):a!=null&&i&&g.fill(a)}function rg(i,a,u,h){let b=q[i],w;if(h<=0)w=[0,0];else{let x=b._space=b.space(s,i,a,u,h),M=b._incrs=b.incrs(s,i,a,u,h,x);w=Jy(a,u,M,h,x)}return b._found=w}function Ia(i,a,u,h,b,w,x,M,N,L){let I=x%2/2;S==1&&g.translate(I,I),Du(M,x,N,L,M),g.beginPath();let H,se,ye,ge,ce=b+(h==0||h==3?-w:w);u==0?(se=b,ge=ce):(H=b,ye=ce);for(let J=0;J<i.length;J++)a[J]!=null&&(u==0?H=ye=i[J]:se=ge=i[J],g.moveTo(H,se),g.lineTo(ye,ge));g.stroke(),S==1&&g.translate(-I,-I)}function og(i){let a=!0;return q.forEach((u,h)=>{if(!u.show)return;let b=O[u.scale];if(b.min==null){u._show&&(a=!1,u._show=!1,Ar(!1));return}else u._show||(a=!1,u._show=!0,Ar(!1));let w=u.side,x=w%2,{min:M,max:N}=b,[L,I]=rg(h,M,N,x==0?oe:V);if(I==0)return;let H=b.distr==2,se=u._splits=u.splits(s,h,M,N,L,I,H),ye=b.distr==2?se.map(B=>is[B]):se,ge=b.distr==2?is[se[1]]-is[se[0]]:L,ce=u._values=u.values(s,u.filter(s,ye,h,I,ge),h,I,ge);u._rotate=w==2?u.rotate(s,ce,h,I):0;let J=u._size;u._size=ts(u.size(s,ce,h,i)),J!=null&&u._size!=J&&(a=!1)}),a}function ig(i){let a=!0;return Cu.forEach((u,h)=>{let b=u(s,h,Dn,i);b!=sn[h]&&(a=!1),sn[h]=b}),a}function lg(){for(let i=0;i<q.length;i++){let a=q[i];if(!a.show||!a._show)continue;let u=a.side,h=u%2,b,w,x=a.stroke(s,i),M=u==0||u==3?-1:1,[N,L]=a._found;if(a.label!=null){let $t=a.labelGap*M,Wt=et((a._lpos+$t)*we);Iu(a.labelFont[0],x,"center",u==2?"top":Fp),g.save(),h==1?(b=w=0,g.translate(Wt,et(Bt+os/2)),g.rotate((u==3?-jl:jl)/2)):(b=et(Lt+Rt/2),w=Wt);let Vn=Oh(a.label)?a.label(s,i,N,L):a.label;g.fillText(Vn,b,w),g.restore()}if(L==0)continue;let I=O[a.scale],H=h==0?Rt:os,se=h==0?Lt:Bt,ye=a._splits,ge=I.distr==2?ye.map($t=>is[$t]):ye,ce=I.distr==2?is[ye[1]]-is[ye[0]]:N,J=a.ticks,B=a.border,Pe=J.show?J.size:0,qe=et(Pe*we),at=et((a.alignTo==2?a._size-Pe-a.gap:a.gap)*we),Te=a._rotate*-jl/180,je=Y(a._pos*we),Dt=(qe+at)*M,wt=je+Dt;w=h==0?wt:0,b=h==1?wt:0;let Jt=a.font[0],ls=a.align==1?lo:a.align==2?vc:Te>0?lo:Te<0?vc:h==0?"center":u==3?vc:lo,ks=Te||h==1?"middle":u==2?"top":Fp;Iu(Jt,x,ls,ks);let It=a.font[1]*a.lineGap,Qt=ye.map($t=>Y(c($t,I,H,se))),as=a._values;for(let $t=0;$t<as.length;$t++){let Wt=as[$t];if(Wt!=null){h==0?b=Qt[$t]:w=Qt[$t],Wt=""+Wt;let Vn=Wt.indexOf(`
`)==-1?[Wt]:Wt.split(/\n/gm);for(let kt=0;kt<Vn.length;kt++){let id=Vn[kt];Te?(g.save(),g.translate(b,w+kt*It),g.rotate(Te),g.fillText(id,0,0),g.restore()):g.fillText(id,b,w+kt*It)}}}J.show&&Ia(Qt,J.filter(s,ge,i,L,ce),h,u,je,qe,Ee(J.width*we,3),J.stroke(s,i),J.dash,J.cap);let Ss=a.grid;Ss.show&&Ia(Qt,Ss.filter(s,ge,i,L,ce),h,h==0?2:1,h==0?Bt:Lt,h==0?os:Rt,Ee(Ss.width*we,3),Ss.stroke(s,i),Ss.dash,Ss.cap),B.show&&Ia([je],[1],h==0?1:0,h==0?1:2,h==1?Bt:Lt,h==1?os:Rt,Ee(B.width*we,3),B.stroke(s,i),B.dash,B.cap)}lt("drawAxes")}function Ar(i){E.forEach((a,u)=>{u>0&&(a._paths=null,i&&(n==1?(a.min=null,a.max=null):a.facets.forEach(h=>{h.min=null,h.max=null})))})}let sl=!1,Wa=!1,Yo=[];function ag(){Wa=!1;for(let i=0;i<Yo.length;i++)lt(...Yo[i]);Yo.length=0}function Nr(){sl||(Fb(Yu),sl=!0)}function cg(i,a=!1){sl=!0,Wa=a,i(s),Yu(),a&&Yo.length>0&&queueMicrotask(ag)}s.batch=cg;function Yu(){if(_a&&(eg(),_a=!1),Tr&&(Bm(),Tr=!1),Ji){if(Ie(R,lo,Re),Ie(R,"top",Ze),Ie(R,gi,oe),Ie(R,bi,V),Ie(A,lo,Re),Ie(A,"top",Ze),Ie(A,gi,oe),Ie(A,bi,V),Ie($,gi,Vs),Ie($,bi,Nn),v.width=et(Vs*we),v.height=et(Nn*we),q.forEach(({_el:i,_show:a,_size:u,_pos:h,side:b})=>{if(i!=null)if(a){let w=b===3||b===0?u:0,x=b%2==1;Ie(i,x?"left":"top",h-w),Ie(i,x?"width":"height",u),Ie(i,x?"top":"left",x?Ze:Re),Ie(i,x?"height":"width",x?V:oe),Rc(i,Xn)}else Yt(i,Xn)}),Xi=Mr=Ra=Aa=Na=Oa=Pa=Ca=Ma=null,Mt=1,jo(!0),Re!=Sr||Ze!=On||oe!=ys||V!=Pn){Ar(!1);let i=oe/ys,a=V/Pn;if(yt&&!Cn&&z.left>=0){z.left*=i,z.top*=a,Or&&Cs(Or,et(z.left),0,oe,V),Pr&&Cs(Pr,0,et(z.top),oe,V);for(let u=0;u<Gt.length;u++){let h=Gt[u];h!=null&&(Er[u]*=i,Rr[u]*=a,Cs(h,ts(Er[u]),ts(Rr[u]),oe,V))}}if(Oe.show&&!Qi&&Oe.left>=0&&Oe.width>0){Oe.left*=i,Oe.width*=i,Oe.top*=a,Oe.height*=a;for(let u in qa)Ie(Dr,u,Oe[u])}Sr=Re,On=Ze,ys=oe,Pn=V}lt("setSize"),Ji=!1}Vs>0&&Nn>0&&(g.clearRect(0,0,v.width,v.height),lt("drawClear"),re.forEach(i=>i()),lt("draw")),Oe.show&&Qi&&(nl(Oe),Qi=!1),yt&&Cn&&(Wn(null,!0,!1),Cn=!1),ae.show&&ae.live&&Kt&&(Ya(),Kt=!1),p||(p=!0,s.status=1,lt("ready")),Ho=!1,sl=!1}s.redraw=(i,a)=>{Tr=a||!1,i!==!1?rn(U,C.min,C.max):Nr()};function Va(i,a){let u=O[i];if(u.from==null){if(pt==0){let h=u.range(s,a.min,a.max,i);a.min=h[0],a.max=h[1]}if(a.min>a.max){let h=a.min;a.min=a.max,a.max=h}if(pt>1&&a.min!=null&&a.max!=null&&a.max-a.min<1e-16)return;i==U&&u.distr==2&&pt>0&&(a.min=ps(a.min,r[0]),a.max=ps(a.max,r[0]),a.min==a.max&&a.max++),G[i]=a,_a=!0,Nr()}}s.setScale=Va;let Ua,Ha,Or,Pr,Fu,qu,Cr,Lr,ju,zu,Ne,Ue,nn=!1,ht=z.drag,ot=ht.x,it=ht.y;yt&&(z.x&&(Ua=es(hb,A)),z.y&&(Ha=es(fb,A)),C.ori==0?(Or=Ua,Pr=Ha):(Or=Ha,Pr=Ua),Ne=z.left,Ue=z.top);let Oe=s.select=Je({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),Dr=Oe.show?es(pb,Oe.over?A:R):null;function nl(i,a){if(Oe.show){for(let u in i)Oe[u]=i[u],u in qa&&Ie(Dr,u,i[u]);a!==!1&&lt("setSelect")}}s.setSelect=nl;function ug(i){if(E[i].show)Qe&&Rc(Ye[i],Xn);else if(Qe&&Yt(Ye[i],Xn),yt){let u=xr?Gt[0]:Gt[i];u!=null&&Cs(u,-10,-10,oe,V)}}function rn(i,a,u){Va(i,{min:a,max:u})}function ws(i,a,u,h){a.focus!=null&&mg(i),a.show!=null&&E.forEach((b,w)=>{w>0&&(i==w||i==null)&&(b.show=a.show,ug(w),n==2?(rn(b.facets[0].scale,null,null),rn(b.facets[1].scale,null,null)):rn(b.scale,null,null),Nr())}),u!==!1&&lt("setSeries",i,a),h&&zo("setSeries",s,i,a)}s.setSeries=ws;function dg(i,a){Je(ee[i],a)}function pg(i,a){i.fill=pe(i.fill||null),i.dir=be(i.dir,-1),a=a??ee.length,ee.splice(a,0,i)}function hg(i){i==null?ee.length=0:ee.splice(i,1)}s.addBand=pg,s.setBand=dg,s.delBand=hg;function fg(i,a){E[i].alpha=a,yt&&Gt[i]!=null&&(Gt[i].style.opacity=a),Qe&&Ye[i]&&(Ye[i].style.opacity=a)}let Us,on,In,Ir={focus:!0};function mg(i){if(i!=In){let a=i==null,u=vs.alpha!=1;E.forEach((h,b)=>{if(n==1||b>0){let w=a||b==0||b==i;h._focus=a?null:w,u&&fg(b,w?1:vs.alpha)}}),In=i,u&&Nr()}}Qe&&_r&&vt(Bp,$e,i=>{z._lock||(Ln(i),In!=null&&ws(null,Ir,!0,Be.setSeries))});function $s(i,a,u){let h=O[a];u&&(i=i/we-(h.ori==1?Ze:Re));let b=oe;h.ori==1&&(b=V,i=b-i),h.dir==-1&&(i=b-i);let w=h._min,x=h._max,M=i/b,N=w+(x-w)*M,L=h.distr;return L==3?uo(10,N):L==4?Nb(N,h.asinh):L==100?h.bwd(N):N}function gg(i,a){let u=$s(i,U,a);return ps(u,r[0],nt,rt)}s.valToIdx=i=>ps(i,r[0]),s.posToIdx=gg,s.posToVal=$s,s.valToPos=(i,a,u)=>O[a].ori==0?o(i,O[a],u?Rt:oe,u?Lt:0):l(i,O[a],u?os:V,u?Bt:0),s.setCursor=(i,a,u)=>{Ne=i.left,Ue=i.top,Wn(null,a,u)};function Bu(i,a){Ie(Dr,lo,Oe.left=i),Ie(Dr,gi,Oe.width=a)}function Ku(i,a){Ie(Dr,"top",Oe.top=i),Ie(Dr,bi,Oe.height=a)}let Fo=C.ori==0?Bu:Ku,qo=C.ori==1?Bu:Ku;function bg(){if(Qe&&ae.live)for(let i=n==2?1:0;i<E.length;i++){if(i==0&&zt)continue;let a=ae.values[i],u=0;for(let h in a)bs[i][u++].firstChild.nodeValue=a[h]}}function Ya(i,a){if(i!=null&&(i.idxs?i.idxs.forEach((u,h)=>{Se[h]=u}):Lb(i.idx)||Se.fill(i.idx),ae.idx=Se[0]),Qe&&ae.live){for(let u=0;u<E.length;u++)(u>0||n==1&&!zt)&&yg(u,Se[u]);bg()}Kt=!1,a!==!1&&lt("setLegend")}s.setLegend=Ya;function yg(i,a){let u=E[i],h=i==0&&ie==2?is:r[i],b;zt?b=u.values(s,i,a)??tn:(b=u.value(s,a==null?null:h[a],i,a),b=b==null?tn:{_:b}),ae.values[i]=b}function Wn(i,a,u){ju=Ne,zu=Ue,[Ne,Ue]=z.move(s,Ne,Ue),z.left=Ne,z.top=Ue,yt&&(Or&&Cs(Or,et(Ne),0,oe,V),Pr&&Cs(Pr,0,et(Ue),oe,V));let h,b=nt>rt;Us=xe,on=null;let w=C.ori==0?oe:V,x=C.ori==1?oe:V;if(Ne<0||pt==0||b){h=z.idx=null;for(let M=0;M<E.length;M++){let N=Gt[M];N!=null&&Cs(N,-10,-10,oe,V)}_r&&ws(null,Ir,!0,i==null&&Be.setSeries),ae.live&&(Se.fill(h),Kt=!0)}else{let M,N,L;n==1&&(M=C.ori==0?Ne:Ue,N=$s(M,U),h=z.idx=ps(N,r[0],nt,rt),L=j(r[0][h],C,w,0));let I=-10,H=-10,se=0,ye=0,ge=!0,ce="",J="";for(let B=n==2?1:0;B<E.length;B++){let Pe=E[B],qe=Se[B],at=qe==null?null:n==1?r[B][qe]:r[B][1][qe],Te=z.dataIdx(s,B,h,N),je=Te==null?null:n==1?r[B][Te]:r[B][1][Te];if(Kt=Kt||je!=at||Te!=qe,Se[B]=Te,B>0&&Pe.show){let Dt=Te==null?-10:Te==h?L:j(n==1?r[0][Te]:r[B][0][Te],C,w,0),wt=je==null?-10:te(je,n==1?O[Pe.scale]:O[Pe.facets[1].scale],x,0);if(_r&&je!=null){let Jt=C.ori==1?Ne:Ue,ls=tt(vs.dist(s,B,Te,wt,Jt));if(ls<Us){let ks=vs.bias;if(ks!=0){let It=$s(Jt,Pe.scale),Qt=je>=0?1:-1,as=It>=0?1:-1;as==Qt&&(as==1?ks==1?je>=It:je<=It:ks==1?je<=It:je>=It)&&(Us=ls,on=B)}else Us=ls,on=B}}if(Kt||xr){let Jt,ls;C.ori==0?(Jt=Dt,ls=wt):(Jt=wt,ls=Dt);let ks,It,Qt,as,Ss,$t,Wt=!0,Vn=ft.bbox;if(Vn!=null){Wt=!1;let kt=Vn(s,B);Qt=kt.left,as=kt.top,ks=kt.width,It=kt.height}else Qt=Jt,as=ls,ks=It=ft.size(s,B);if($t=ft.fill(s,B),Ss=ft.stroke(s,B),xr)B==on&&Us<=vs.prox&&(I=Qt,H=as,se=ks,ye=It,ge=Wt,ce=$t,J=Ss);else{let kt=Gt[B];kt!=null&&(Er[B]=Qt,Rr[B]=as,eh(kt,ks,It,Wt),Zp(kt,$t,Ss),Cs(kt,ts(Qt),ts(as),oe,V))}}}}if(xr){let B=vs.prox,Pe=In==null?Us<=B:Us>B||on!=In;if(Kt||Pe){let qe=Gt[0];qe!=null&&(Er[0]=I,Rr[0]=H,eh(qe,se,ye,ge),Zp(qe,ce,J),Cs(qe,ts(I),ts(H),oe,V))}}}if(Oe.show&&nn)if(i!=null){let[M,N]=Be.scales,[L,I]=Be.match,[H,se]=i.cursor.sync.scales,ye=i.cursor.drag;if(ot=ye._x,it=ye._y,ot||it){let{left:ge,top:ce,width:J,height:B}=i.select,Pe=i.scales[H].ori,qe=i.posToVal,at,Te,je,Dt,wt,Jt=M!=null&&L(M,H),ls=N!=null&&I(N,se);Jt&&ot?(Pe==0?(at=ge,Te=J):(at=ce,Te=B),je=O[M],Dt=j(qe(at,H),je,w,0),wt=j(qe(at+Te,H),je,w,0),Fo(hs(Dt,wt),tt(wt-Dt))):Fo(0,w),ls&&it?(Pe==1?(at=ge,Te=J):(at=ce,Te=B),je=O[N],Dt=te(qe(at,se),je,x,0),wt=te(qe(at+Te,se),je,x,0),qo(hs(Dt,wt),tt(wt-Dt))):qo(0,x)}else ja()}else{let M=tt(ju-Fu),N=tt(zu-qu);if(C.ori==1){let se=M;M=N,N=se}ot=ht.x&&M>=ht.dist,it=ht.y&&N>=ht.dist;let L=ht.uni;L!=null?ot&&it&&(ot=M>=L,it=N>=L,!ot&&!it&&(N>M?it=!0:ot=!0)):ht.x&&ht.y&&(ot||it)&&(ot=it=!0);let I,H;ot&&(C.ori==0?(I=Cr,H=Ne):(I=Lr,H=Ue),Fo(hs(I,H),tt(H-I)),it||qo(0,x)),it&&(C.ori==1?(I=Cr,H=Ne):(I=Lr,H=Ue),qo(hs(I,H),tt(H-I)),ot||Fo(0,w)),!ot&&!it&&(Fo(0,0),qo(0,0))}if(ht._x=ot,ht._y=it,i==null){if(u){if(od!=null){let[M,N]=Be.scales;Be.values[0]=M!=null?$s(C.ori==0?Ne:Ue,M):null,Be.values[1]=N!=null?$s(C.ori==1?Ne:Ue,N):null}zo(wc,s,Ne,Ue,oe,V,h)}if(_r){let M=u&&Be.setSeries,N=vs.prox;In==null?Us<=N&&ws(on,Ir,!0,M):Us>N?ws(null,Ir,!0,M):on!=In&&ws(on,Ir,!0,M)}}Kt&&(ae.idx=h,Ya()),a!==!1&&lt("setCursor")}let ln=null;Object.defineProperty(s,"rect",{get(){return ln==null&&jo(!1),ln}});function jo(i=!1){i?ln=null:(ln=A.getBoundingClientRect(),lt("syncRect",ln))}function Gu(i,a,u,h,b,w,x){z._lock||nn&&i!=null&&i.movementX==0&&i.movementY==0||(Fa(i,a,u,h,b,w,x,!1,i!=null),i!=null?Wn(null,!0,!0):Wn(a,!0,!1))}function Fa(i,a,u,h,b,w,x,M,N){if(ln==null&&jo(!1),Ln(i),i!=null)u=i.clientX-ln.left,h=i.clientY-ln.top;else{if(u<0||h<0){Ne=-10,Ue=-10;return}let[L,I]=Be.scales,H=a.cursor.sync,[se,ye]=H.values,[ge,ce]=H.scales,[J,B]=Be.match,Pe=a.axes[0].side%2==1,qe=C.ori==0?oe:V,at=C.ori==1?oe:V,Te=Pe?w:b,je=Pe?b:w,Dt=Pe?h:u,wt=Pe?u:h;if(ge!=null?u=J(L,ge)?c(se,O[L],qe,0):-10:u=qe*(Dt/Te),ce!=null?h=B(I,ce)?c(ye,O[I],at,0):-10:h=at*(wt/je),C.ori==1){let Jt=u;u=h,h=Jt}}N&&(a==null||a.cursor.event.type==wc)&&((u<=1||u>=oe-1)&&(u=Qn(u,oe)),(h<=1||h>=V-1)&&(h=Qn(h,V))),M?(Fu=u,qu=h,[Cr,Lr]=z.move(s,u,h)):(Ne=u,Ue=h)}let qa={width:0,height:0,left:0,top:0};function ja(){nl(qa,!1)}let Ju,Qu,Zu,Xu;function ed(i,a,u,h,b,w,x){nn=!0,ot=it=ht._x=ht._y=!1,Fa(i,a,u,h,b,w,x,!0,!1),i!=null&&(vt($c,xc,td,!1),zo(jp,s,Cr,Lr,oe,V,null));let{left:M,top:N,width:L,height:I}=Oe;Ju=M,Qu=N,Zu=L,Xu=I}function td(i,a,u,h,b,w,x){nn=ht._x=ht._y=!1,Fa(i,a,u,h,b,w,x,!1,!0);let{left:M,top:N,width:L,height:I}=Oe,H=L>0||I>0,se=Ju!=M||Qu!=N||Zu!=L||Xu!=I;if(H&&se&&nl(Oe),ht.setScale&&H&&se){let ye=M,ge=L,ce=N,J=I;if(C.ori==1&&(ye=N,ge=I,ce=M,J=L),ot&&rn(U,$s(ye,U),$s(ye+ge,U)),it)for(let B in O){let Pe=O[B];B!=U&&Pe.from==null&&Pe.min!=xe&&rn(B,$s(ce+J,B),$s(ce,B))}ja()}else z.lock&&(z._lock=!z._lock,Wn(a,!0,i!=null));i!=null&&(kr($c,xc),zo($c,s,Ne,Ue,oe,V,null))}function vg(i,a,u,h,b,w,x){if(z._lock)return;Ln(i);let M=nn;if(nn){let N=!0,L=!0,I=10,H,se;C.ori==0?(H=ot,se=it):(H=it,se=ot),H&&se&&(N=Ne<=I||Ne>=oe-I,L=Ue<=I||Ue>=V-I),H&&N&&(Ne=Ne<Cr?0:oe),se&&L&&(Ue=Ue<Lr?0:V),Wn(null,!0,!0),nn=!1}Ne=-10,Ue=-10,Se.fill(null),Wn(null,!0,!0),M&&(nn=M)}function sd(i,a,u,h,b,w,x){z._lock||(Ln(i),Ea(),ja(),i!=null&&zo(Kp,s,Ne,Ue,oe,V,null))}function nd(){q.forEach(Qy),xa(s.width,s.height,!0)}er(zl,co,nd);let Wr={};Wr.mousedown=ed,Wr.mousemove=Gu,Wr.mouseup=td,Wr.dblclick=sd,Wr.setSeries=(i,a,u,h)=>{let b=Be.match[2];u=b(s,a,u),u!=-1&&ws(u,h,!0,!1)},yt&&(vt(jp,A,ed),vt(wc,A,Gu),vt(zp,A,i=>{Ln(i),jo(!1)}),vt(Bp,A,vg),vt(Kp,A,sd),Cc.add(s),s.syncRect=jo);let rl=s.hooks=t.hooks||{};function lt(i,a,u){Wa?Yo.push([i,a,u]):i in rl&&rl[i].forEach(h=>{h.call(null,s,a,u)})}(t.plugins||[]).forEach(i=>{for(let a in i.hooks)rl[a]=(rl[a]||[]).concat(i.hooks[a])});let rd=(i,a,u)=>u,Be=Je({key:null,setSeries:!1,filters:{pub:oh,sub:oh},scales:[U,E[1]?E[1].scale:null],match:[ih,ih,rd],values:[null,null]},z.sync);Be.match.length==2&&Be.match.push(rd),z.sync=Be;let od=Be.key,za=sf(od);function zo(i,a,u,h,b,w,x){Be.filters.pub(i,a,u,h,b,w,x)&&za.pub(i,a,u,h,b,w,x)}za.sub(s);function wg(i,a,u,h,b,w,x){Be.filters.sub(i,a,u,h,b,w,x)&&Wr[i](null,a,u,h,b,w,x)}s.pub=wg;function $g(){za.unsub(s),Cc.delete(s),An.clear(),Mc(zl,co,nd),m.remove(),$e?.remove(),lt("destroy")}s.destroy=$g;function Ba(){lt("init",t,r),Lu(r||t.data,!1),G[U]?Va(U,G[U]):Ea(),Qi=Oe.show&&(Oe.width>0||Oe.height>0),Cn=Kt=!0,xa(t.width,t.height)}return E.forEach(Pu),q.forEach(Xm),e?e instanceof HTMLElement?(e.appendChild(m),Ba()):e(s,Ba):Ba(),s}st.assign=Je;st.fmtNum=Hc;st.rangeNum=Bl;st.rangeLog=Jl;st.rangeAsinh=Vc;st.orient=sr;st.pxRatio=we;st.join=Yb;st.fmtDate=Fc,st.tzDate=Xb;st.sync=sf;{st.addGap=Ly,st.clipGaps=Xl;let t=st.paths={points:cf};t.linear=df,t.stepped=Wy,t.bars=Vy,t.spline=Hy}var Zy={write:Hr,limits:tv,line:"yes",area:"yes-tint",labelRoom:48},wf={write:t=>At(t,ze).text,limits:(t,r)=>st.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},mf={tall:260,low:200},gf={wide:140,narrow:100},bf=16,Zc=60,$f=60*Zc,Jc=24*$f,Xy=[1,2,5,10,30,...[1,5,10,30].map(t=>t*Zc),...[1,2,4,6,12].map(t=>t*$f),...[1,2,3,7,14,30,90,180,365].map(t=>t*Jc)],yf="13px system-ui, sans-serif",ev="600 13px system-ui, sans-serif",fs,vo,ki,Si,_t,Qc,kf,Sf,Tf,_f,xf,yo=class extends X{constructor(){super(...arguments);T(this,_t);this.lines=[];this.scale=Zy;T(this,fs);T(this,vo,"");T(this,ki,"");T(this,Si,new ResizeObserver(()=>f(this,fs)?.setSize(k(this,_t,Qc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),f(this,Si).disconnect(),f(this,fs)?.destroy(),P(this,fs,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:o})=>{let[l,c]=[o[0],o.at(-1)];return l&&c?`${n}: from ${e(l[1])} on ${Fs(l[0])} to ${e(c[1])} now.`:""});return d`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=k(this,_t,kf).call(this),o=JSON.stringify([n,this.lines.map(({name:p,chosen:m})=>[p,m])]),l=JSON.stringify(this.lines.map(({points:p})=>[p.length,p[0],p.at(-1)]));if(o===f(this,vo)&&l===f(this,ki)&&f(this,fs))return;let c=st.join(this.lines.map(({points:p})=>[p.map(([m])=>m/1e3),p.map(([,m])=>m)]));o===f(this,vo)&&f(this,fs)?f(this,fs).setData(c):(f(this,fs)?.destroy(),P(this,fs,new st(k(this,_t,Sf).call(this,n),c,s)),f(this,Si).observe(s)),P(this,vo,o),P(this,ki,l)}};fs=new WeakMap,vo=new WeakMap,ki=new WeakMap,Si=new WeakMap,_t=new WeakSet,Qc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?mf.low:mf.tall}},kf=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={ofLines:this.lines.map((n,o)=>e(this.lines.length>1?`answer-${o+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",s},Sf=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:yf,ticks:{show:!1}};return{...k(this,_t,Qc).call(this),padding:[8,s?0:vf(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(o,l,c)=>this.scale.limits(l,c)}},axes:[{...n,grid:{show:!1},space:100,incrs:Xy,size:28,values:(o,l,c,p,m)=>l.map(v=>sv(o,v)?"":rv(v*1e3,m))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(o,l,c,p)=>[c,(c+p)/2,p],values:(o,l)=>l.map(c=>s&&!k(this,_t,Tf).call(this,o,c)?this.scale.write(c):"")}],series:[{},...this.lines.map(({chosen:o,name:l},c)=>({label:l,stroke:e.ofLines[c],width:o?s?2.5:3:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[o=>k(this,_t,_f).call(this,o,e,s)],setCursor:[o=>k(this,_t,xf).call(this,o)]}}},Tf=function({scales:e,height:s},n){let{min:o=0,max:l=1}=e.y,c=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-c)/(l-o)<bf},_f=function(e,s,n){let{ctx:o,bbox:l}=e,c=devicePixelRatio,p=this.lines.flatMap(({name:v,points:g,chosen:$},R)=>{let A=g.at(-1);return A?[{text:`${n?"":`${v} `}${this.scale.write(A[1])}`,y:e.valToPos(A[1],"y",!0),chosen:$,color:s.ofLines[R]}]:[]}).sort((v,g)=>v.y-g.y);o.save(),o.textBaseline="middle",o.textAlign="left";let m=-1/0;for(let{text:v,y:g,chosen:$,color:R}of p){let A=Math.max(g,m);m=A+bf*c,o.font=($?ev:yf).replace("13px",`${13*c}px`);let S=l.left+l.width+8*c;o.fillStyle=R,o.fillText(ov(o,v,(vf()-8)*c),S,A)}o.restore()},xf=function(e){let{idx:s,left:n}=e.cursor,o=this.lines.findIndex(m=>m.chosen)+1,l=s==null?null:e.data[o]?.[s],c=e.over.querySelector(".hint");if(c||(c=document.createElement("span"),c.className="hint",e.over.append(c)),c.hidden=l==null,l==null||s==null)return;c.textContent=`${this.scale.write(l)} \xB7 ${Fs(e.data[0][s]*1e3)}`;let p=e.over.clientWidth-c.offsetWidth;c.style.left=`${Math.max(0,Math.min(p,(n??0)-c.offsetWidth/2))}px`},_([_e({attribute:!1})],yo.prototype,"lines",2),_([_e({attribute:!1})],yo.prototype,"scale",2),yo=_([Z("price-chart")],yo);function tv(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let o=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=o+2*n&&o+2*n<=100)return[o/100,(o+2*n)/100]}return[0,1]}var vf=()=>innerWidth<760?gf.narrow:gf.wide,sv=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),nv={second:Go({timeStyle:"medium"}),hour:Go({timeStyle:"short"}),day:Go({day:"numeric",month:"short"}),month:Go({month:"short",year:"numeric"})},rv=(t,r)=>nv[r<Zc?"second":r<Jc?"hour":r<28*Jc?"day":"month"].format(t);function ov(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var su=6e4,na=1440*su,ra={Hour:60*su,Day:na,Week:7*na,Month:30*na,All:3650*na},Ef={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},iv=750,lv=5,av=5e3,Xc=1e3,Rf={step:su,loadedAt:0,data:{}},$n,Ti,eu,wn=class extends X{constructor(){super(...arguments);T(this,Ti);this.markets=[];this.candles=Rf;T(this,$n,"")}willUpdate(e){let s=f(this,Ti,eu).map(({id:l})=>l).sort((l,c)=>l-c),n=`${s} ${this.range} ${Jo()}`;if(n===f(this,$n))return;P(this,$n,n);let o=tu(this.chosen);Mf(s,o-ra[this.range??"All"],o,He(this.chosen)&&o===this.chosen.closes_at).catch(()=>(y.status?.history&&setTimeout(()=>n===f(this,$n)&&P(this,$n,""),av),Rf)).then(l=>n===f(this,$n)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=Es(e),o=He(e)?d`<p class="now"><b>${Rs(e)}</b></p>`:n?d`<p class="now">
            <b class="live">${Hr(n)}</b> chance of ${fe(e,"yes")}
            ${e.series?"":fl(e)}
          </p>`:d`<p class="now">No price yet</p>`,l=f(this,Ti,eu).sort((v,g)=>v.id-g.id).map(v=>({name:v.name,chosen:v===e,points:cv(v,this.candles,ra[this.range??"All"])})),c={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},p=tu(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),m=Object.keys(ra).find(v=>p<=ra[v])??"All";return d`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?d`<h2>Chances</h2>`:o}
        ${bt("range","Time shown",c,this.range??m,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?d`<price-chart .lines=${l}></price-chart>`:d`<p class="empty">No trades yet</p>`}
    </section>`}};$n=new WeakMap,Ti=new WeakSet,eu=function(){let e=[...this.markets].sort((s,n)=>Number(Es(n))-Number(Es(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,lv)},_([_e({attribute:!1})],wn.prototype,"markets",2),_([_e({attribute:!1})],wn.prototype,"chosen",2),_([D()],wn.prototype,"range",2),_([D()],wn.prototype,"candles",2),wn=_([Z("event-chart")],wn);function tu(t){let r=Ce()-(Me()-y.stream.heard);return Math.min(He(t)&&t.closes_at||1/0,Math.ceil(r/Xc)*Xc)}async function Mf(t,r,e,s,n){let o=([,R])=>e-r<=iv*R*1e3,[l,c]=Object.entries(Ef).find(o)??["1d",Ef["1d"]],p=c*1e3;if(n&&p>=n.step)return n;let m=`markets=${t}&interval=${l}&from=${r-r%p}${s?`&to=${e}`:""}`,{data:v}=await St(`/v1/candles?${m}`,Math.min(30,c)),g=Math.min(...Object.values(v).map(R=>R[0]?.[0]??1/0)),$={step:p,loadedAt:e,data:v};return g===1/0?$:Mf(t,Math.max(r,g),e,s,$)}function cv(t,{data:r,step:e,loadedAt:s},n){let[o,l]=[r[t.id]??[],tu(t)],c=y.trades.get(t.id)?.toReversed()??[],p=o[0]?[[o[0][0],Number(o[0][1])],...o.map(([S,,,,Y])=>[Math.min(S+e,s),Number(Y)])]:c.map(({time:S,price:Y})=>[S,Number(Y)]),m=y.tickers.trail(t.id),v=[...p.filter(([S])=>S<(m[0]?.[0]??1/0)),...m],g=[],$=(S,Y)=>{let F=g.at(-1);F&&S-F[0]>1.5*Xc&&(S-F[0]>1.5*e||S>s)&&g.push([S-1,F[1]]),g.push([Math.max(S,(F?.[0]??0)+1),Y])},R=Math.max(0,v.findLastIndex(([S])=>S<=l-n));for(let[S,Y]of v.slice(R))S<=l&&$(Math.max(S,l-n),Y);let A=He(t)?t.last_price:Es(t);return g.length&&$(l,A===null?g.at(-1)[1]:Number(A)),g}var oa=t=>t.find(({event_kind:r,result:e,proposal:s})=>r!=="independent"&&Fn(e??s?.price??null)==="yes");function Af(t){let r=oa(t),e=r?.proposal&&{...r.proposal,price:"0"};return t.map(s=>e&&s.state==="closed"&&!s.proposal?{...s,proposal:e}:s)}var nu=({source:t,source_url:r})=>/^https?:/i.test(r)?d`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function uv(t){let{state:r,result:e,proposal:s}=t,n=gd(t);if(n)return`${bd(n)}.`;if(e!==null){if(r==="resolved"&&Fn(e))return"Shares of the right answer were paid out into the cash of their owners.";let[o,l]=[Q(100*Number(e)),Q(100-100*Number(e))];return`Every 100 shares of ${fe(t,"yes")} paid ${o}, and of ${fe(t,"no")} ${l}, whatever they had cost.`}return r!=="closed"?"The answer is final. One moment\u2026":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`${s.cancels?"All bets are refunded":"It becomes final"}${s.final_at?` on ${_s(s.final_at)}`:""}, unless this is disputed or corrected.`:"Trading is over. The answer has not been proposed yet."}function Nf(t,r){let e=y.position(t.id),s=["yes","no"].filter(o=>Number(e?.[o])).map(o=>`${De(e[o])} ${fe(t,o)}`),n=r.length>1&&!pl(t)&&oa(r);return d`<section class="panel answer outcome" aria-label="Answer">
    <small>${pn(t)}</small>
    <h2>${Rs(t)}</h2>
    ${n?d`<p>${n.result?"Winner":"Proposed winner"}: <b>${n.name}</b></p>`:""}
    <p>${uv(t)}</p>
    ${s.length?d`<p>You hold ${s.join(" and ")}.</p>`:""}
    ${t.source?d`<small>Source: ${nu(t)}</small>`:""}
    <a class="button" href="/portfolio">Your portfolio</a>
  </section>`}var dv={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",outcome:"Outcome",source:"Source",match:"Its number for the match",rule:"Rule",result:"A YES share pays"};function pv(t){try{let r=JSON.parse(t,ad);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function hv(t,r){return t==="result"?Q(r):t==="value"||t==="price_to_beat"?Yr(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function Of({evidence:t,up_or_down:r,sides:e}){if(!t)return"";let s=new Map(pv(t.text)),n=e?.length?`A share of ${e[0]}`:r?"An Up share":"A YES share",o=Object.entries(dv).filter(([l])=>s.has(l));return d`<section>
    <h2>Evidence</h2>
    ${o.length?d`<dl class="facts">
            ${o.map(([l,c])=>d`<dt>${c.replace("A YES share",()=>n)}</dt>
                  <dd>${hv(l,s.get(l))}</dd>`)}
          </dl>`:d`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}function fv(t,r,e,s){let n=c=>y.orders.filter(p=>p.market===t.id&&p.side==="buy"==(p.outcome===e)).filter(p=>Math.abs(Number(p.price)-(p.side==="buy"?c:1-c))<1e-9).reduce((p,{remaining:m})=>p+Number(m),0),[o,l]=[0,0];for(let[c,p]of r.levels(e).bids){if(o>=s)break;let m=Math.min(s-o,Math.max(0,p-n(c)));o+=m,l+=m*(c-Gd(t,c,t.fee.taker_bps))}return{sold:o,total:l}}function mv(t,r,e,s){let n=y.books.get(t.id);if(!n)return"";let{sold:o,total:l}=fv(t,n,r,e);if(o<ec/2)return d`<small>Nobody buys at the moment</small>`;let c=s?At(l-o*Number(s)):void 0,p=e-o<ec/2?"if you sell now":`for the ${De(o)} that you can sell now`;return d`<b class="live">${Q(l)}</b>
    ${c&&d`<span class=${c.tone}>${c.text}</span>`}<br />
    <small>${p}${t.fee.taker_bps?", after the fee":""}</small>`}function Pf(t,r){let e=y.position(t.id);return["yes","no"].filter(s=>Number(e?.[s])).map(s=>{let[n,o]=[fe(t,s),Number(e[s])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return d`<section class="panel bar ${s}">
        <p>
          <b>You hold ${De(o)} ${n}</b><br /><small
            >${l?`bought at ${Ur(l)} \xB7 `:""}pays ${Q(o)} if ${n}</small
          >
        </p>
        ${He(t)?"":d`<p>${mv(t,s,o,l)}</p>
                <button @click=${()=>r(s)}>Sell</button>`}
      </section>`})}var ko=(t,r,e)=>d`<b class=${r}>${De(e)} ${fe(t,r)}</b>`,kn=t=>t?d`<a href="/events/${t.event}?market=${t.id}">${t.name}</a>
        <small>${al(t)}</small>`:"",$o,nr,Cf,ru,wo=class extends X{constructor(){super(...arguments);T(this,nr);this.trouble="";T(this,$o,new Set)}render(){let{markets:e}=this,s=y.orders.filter(({market:n})=>e?.some(({id:o})=>o===n)??!0);return s.length?d`<section>
      ${e?d`<h2>Your open orders</h2>`:""}
      ${this.trouble?d`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${s.length>1&&!e?d`<button @click=${()=>k(this,nr,ru).call(this,"",s)}>Cancel all</button>`:d`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${s.map(n=>k(this,nr,Cf).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":d`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};$o=new WeakMap,nr=new WeakSet,Cf=function(e){let{markets:s}=this,n=s?.find(({id:l})=>l===e.market)??y.markets.get(e.market),o=s?s.length>1?d`<small>${n?.name}</small>`:"":kn(n);return d`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${ko(n,e.outcome,e.shares)} at
        ${Nt(e.price)} ${o}
      </td>
      <td class="far">${De(e.filled)} of ${De(e.shares)}</td>
      <td>
        ${e.side==="buy"?Q(Number(e.remaining)*Number(e.price)):`${De(e.remaining)} ${fe(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${f(this,$o).has(e.order_id)}
          @click=${()=>k(this,nr,ru).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},ru=async function(e,s){this.trouble="";for(let{order_id:n}of s)f(this,$o).add(n);this.requestUpdate(),await cn(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${Ke(n)}`);for(let{order_id:n}of s)f(this,$o).delete(n);this.requestUpdate()},_([_e({attribute:!1})],wo.prototype,"markets",2),_([D()],wo.prototype,"trouble",2),wo=_([Z("open-orders")],wo);var Sn=6,gv=34,So=class extends X{constructor(){super(...arguments);this.outcome="yes"}render(){let e=y.books.get(this.market.id);if(!e)return Zo(Sn);let{bids:s,asks:n}=e.levels(this.outcome),o=[...Array(Sn).keys()].filter(S=>s[S]||n[S]);if(!o.length)return d`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,Sn),...n.slice(0,Sn)],c=Ja(l.map(([S])=>S)),p=Ga(l.map(([,S])=>S)),m=([S,Y],F)=>{let E=(q,O)=>q.slice(0,O).reduce((ee,[,U])=>ee+U,0);return`${gv*E(S,F+1)/Math.max(E(S,Sn),E(Y,Sn))}%`},[v,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],$=S=>`--tint0: var(--${v}-tint); --depth0: ${m([s,n],S)}; --tint1: var(--${g}-tint); --depth1: ${m([n,s],S)}`,R=S=>S&&Nt(S[0],c),A=S=>S&&p(S[1]);return d`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${o.map(S=>d`<tr .style=${$(S)}>
              <td>${A(s[S])}</td>
              <td class=${v}>${R(s[S])}</td>
              <td class=${g}>${R(n[S])}</td>
              <td>${A(n[S])}</td>
            </tr>`)}
      </tbody>
    </table>`}};_([_e({attribute:!1})],So.prototype,"market",2),_([_e({attribute:!1})],So.prototype,"outcome",2),So=_([Z("order-book")],So);var _i=class extends X{render(){let r=y.trades.get(this.market.id);if(!r)return Zo(Sn);if(!r.length)return d`<p class="empty">No trades yet</p>`;let e=r.slice(0,Sn),s=Ja(e.map(({price:o})=>o)),n=Ga(e.map(({shares:o})=>o));return d`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>${fe(this.market,"yes")}</th>
          <th>${fe(this.market,"no")}</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:o,price:l,shares:c})=>d`<tr>
              <td>${Fs(o)}</td>
              <td>${Nt(l,s)}</td>
              <td>${Nt(1-Number(l),s)}</td>
              <td>${n(c)}</td>
            </tr>`)}
      </tbody>
    </table>`}};_([_e({attribute:!1})],_i.prototype,"market",2),_i=_([Z("recent-trades")],_i);var Lf={invitation:"invitation",ref:"referrer"};for(let[t,r]of Object.entries(Lf)){let e=new URLSearchParams(location.search).get(t);e&&(Fe[r]=e)}function Df(){if(!y.session)return;let t=new URL(location.href);for(let[r,e]of Object.entries(Lf)){let s=!y.session.account&&Fe[e]||null;s!==t.searchParams.get(r)&&(s?t.searchParams.set(r,s):t.searchParams.delete(r))}t.href!==location.href&&history.replaceState(history.state,"",t)}var bv=({target:t})=>t.dispatchEvent(new Event("connect",{bubbles:!0})),yv=()=>{zs().then(({openDialog:t})=>t("",!0),()=>{})},If=()=>d`<span class="visitor"
    ><button class="plain link" @click=${yv}>Log in</button><button class="main" @click=${bv}>Join</button></span
  >`;function Wf(){return Df(),""}var Vf=()=>ve&&qn("name",()=>import("./name-form-MHZQMF5P.js"),()=>d`<name-form></name-form>`),ou={account:()=>y.session&&y.status?qn("account",()=>import("./account-page-QXN5MALH.js"),()=>d`<account-page></account-page>`):"",login:()=>ve&&y.status?qn("login",()=>import("./login-page-CEUK6QV2.js"),()=>d`<login-page></login-page>`):ou.account(),members:()=>sp()?qn("members",()=>import("./members-page-EGDIF5IO.js"),()=>d`<members-page .isFounder=${tp()==="founder"}></members-page>`):d`<h1>Members</h1>
          <p>Only moderators see this page.</p>`};var vv=6e4,wv=2e3,$v=7,kv=10,Uf;function Ri(){return!Fe.referrer||!y.session?.account?Promise.resolve():Uf??=an("/v1/rewards/referrer",{code:Fe.referrer}).then(()=>{delete Fe.referrer},t=>{t instanceof Hs&&t.status==="rejected"?delete Fe.referrer:setTimeout(()=>Uf=void 0,wv)})}var Hf=t=>`${t/100}%`,Ei,rr,ia,Yf,la,xi=class extends X{constructor(){super(...arguments);T(this,ia);this.isCopied=!1;T(this,Ei);T(this,rr,new mt(async()=>(await Ri(),Promise.all([Le("/v1/rewards"),Le("/v1/rewards/me")]))));T(this,la,async()=>{let e=this.querySelector("input");try{await navigator.clipboard.writeText(e.value),this.isCopied=!0}catch{e.select()}})}connectedCallback(){super.connectedCallback(),f(this,rr).start(),P(this,Ei,setInterval(()=>document.hidden||f(this,rr).start(),vv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,Ei))}render(){if(!f(this,rr).value)return Ts;let[{pools:e,referrals:s},n]=f(this,rr).value;if(!e.length&&!s&&!Number(n.earned))return Ts;let o=n.days.filter(c=>!c.is_final).reduce((c,p)=>c+Number(p.liquidity)+Number(p.referral)+Number(p.refund),0),l=(c,p)=>d`<div>
        <dt>${c}</dt>
        <dd>${ze(p)}</dd>
      </div>`;return d`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">Rewards</h2>
      <dl class="totals">
        ${l("Today so far",o)} ${l("To be paid",Math.max(0,Number(n.earned)-Number(n.paid)))}
        ${l("Paid to you",n.paid)}
      </dl>
      <small>Rewards are added to your cash after midnight UTC, once they reach ${Q(1)}.</small>
      ${n.days.length?Sv(n):""} ${s&&n.referral_link?k(this,ia,Yf).call(this,s,n):""}
      ${e.length?Tv(e):""}
    </section>`}};Ei=new WeakMap,rr=new WeakMap,ia=new WeakSet,Yf=function(e,s){let n=`${Hf(e.refund_bps)} back for ${e.refund_days} days`;return d`<h3>Invite friends</h3>
      <p>
        You get ${Hf(e.share_bps)} of a friend’s fees for ${e.share_days}
        days${e.refund_bps?`, and they get ${n}`:""}. Trades among you and your friends do not count.
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label="Your referral link" .value=${s.referral_link} />
        <button @click=${f(this,la)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </div>
      <small
        >Friends who have joined: ${dd(s.friends)}.${s.is_referred?" A friend has invited you.":""}</small
      >`},la=new WeakMap,_([D()],xi.prototype,"isCopied",2),xi=_([Z("rewards-panel")],xi);function Sv({days:t}){return d`<table class="wide">
    <thead>
      <tr>
        <th>Day (UTC)</th>
        <th>Orders</th>
        <th>Friends</th>
        <th>Fees back</th>
      </tr>
    </thead>
    <tbody>
      ${t.slice(0,$v).map(r=>d`<tr>
            <td>${r.day}${r.is_final?"":d`<small>so far</small>`}</td>
            ${[r.liquidity,r.referral,r.refund].map(e=>d`<td>${Number(e)?ze(e):"\u2013"}</td>`)}
          </tr>`)}
    </tbody>
  </table>`}function Tv(t){let r=t.toSorted((e,s)=>Number(s.daily)-Number(e.daily)).slice(0,kv);return y.learn(r.map(({market:e})=>e)).catch(()=>{}),d`<h3>Markets that pay for open orders</h3>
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
                ${kn(y.markets.get(e.market))}
                <small>${De(e.min_shares)} shares or more, within ${Nt(e.max_spread)} of the middle</small>
              </td>
              <td>${ze(e.daily)}</td>
            </tr>`)}
      </tbody>
    </table>`}var _v=2e3,xv=1e5,Ev=6e5,lu={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through. We keep asking until we know.",next:"Keep asking in the background"},Rv={title:"\u2715 Order not found",text:"The connection broke when you sent it, and it was not sent again. Your portfolio shows all that you hold."},au=(t,r="Try again")=>({title:"\u2715 Not placed",text:`${Ht(t)} Nothing was traded and no money moved.`,next:r}),iu=new Set,ir=ei(Za.sentOrders).map(t=>({...t,state:"unknown",report:lu,isInTicket:!1}));ir.forEach(zf);function Ff(){Za.sentOrders=JSON.stringify(ir.filter(({state:t})=>t!=="done")),Vt()}function or(t,r,e){t.state!=="done"&&Object.assign(t,{state:r,report:e}),Ff()}function aa(t){ir=ir.filter(r=>r!==t),Ff()}function cu(t,r,e=""){let s={firstSentAt:Ce(),lastSentAt:Ce()},n=y.session?.account??0,o={order:t,market:r,account:n,key:Vr(),...s,state:"sending",isInTicket:!0};return ir.push(o),e?or(o,"done",au(e)):jf(o,!0),o}var uu=t=>t.state==="unknown"&&t.account===y.session?.account&&Ce()-t.firstSentAt<xv,du=t=>t.state==="unknown"&&t.account!==y.session?.account?{...lu,text:"Your order may have gone through. Log in again to see what became of it."}:t.report;function qf(t){uu(t)?jf(t,!1):Vt()}async function jf(t,r){let e=Me();t.lastSentAt=Ce(),or(t,"sending");try{await Ri();let s=await ct("/v1/orders",t.order,t.key,e);or(t,"done",sc(t.order,s,t.market))}catch(s){if(r&&s instanceof Hs&&s.status!=="unknown")return or(t,"done",au(Ke(s),s.status==="refused"?void 0:"Change the order"));or(t,"unknown",lu),zf(t)}}async function zf(t){if(iu.has(t))return;iu.add(t);let r=`/v1/placed-order?idempotency_key=${t.key}&from=${Math.floor(t.firstSentAt)}`,e=()=>t.state==="unknown"&&t.account===y.session?.account;for(let s=0;t.state!=="done"&&ir.includes(t);){if(await ld(_v),!e())continue;let{lastSentAt:n}=t,o=Ce()-n;try{or(t,"done",sc(t.order,await Le(r),t.market))}catch(l){if(s=l instanceof Hs&&l.code==="not_found"?s+1:0,s<2||o<il)continue;await y.checkLogin(),e()&&t.lastSentAt===n&&or(t,"done",o>Ev?Rv:au("The connection broke."))}}iu.delete(t)}var Bf=()=>ir.filter(({isInTicket:t,account:r})=>!t&&(r===y.session?.account||y.hasLostLogin)).map(t=>{let[{order:r,market:e},s]=[t,du(t)],n=fe(e,r.outcome),o=r.spend?`${n} for ${Q(r.spend)}`:`${De(r.shares)} ${n}`;return d`<div class="panel">
        <p>
          <b>${s?.title??"Sending\u2026"}</b> ${s?.text}
          <small>Your order of ${xs(t.firstSentAt)}: ${r.side} ${o}</small>
          <a href="/events/${e.event}?market=${e.id}">${pn(e)}</a>
        </p>
        ${s?d`<button class="close" aria-label="Dismiss" @click=${()=>aa(t)}>✕</button>`:""}
      </div>`});var Mv=1e3,Av=3e4,Nv=6e4,ua=["approval_missing","approval_ended"],Gf=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],Mi=t=>[...ua,...Gf,Xo].includes(t?.code??""),ca=t=>JSON.stringify([t,y.session?.account??null]),Kf=()=>Ms()?.expires_at,Qs,ms,_o,Ai,cr,ss,xo,W,To,Ni,lr,ar,pu,hu,da,Jf,pa,fu,Qf,Zf,Xf,em,tm,sm,nm,rm,om,im,mu,lm,gu,xt=class extends X{constructor(){super(...arguments);T(this,W);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.isJoining=!1;this.isSheet=!1;T(this,Qs,!1);T(this,ms);T(this,_o,!1);T(this,Ai,"");T(this,cr,"");T(this,ss,{order:"",state:"",time:0,waits:!1});T(this,xo);T(this,Ni,()=>{P(this,_o,!0),Gr()&&zs().catch(()=>{}),this.requestUpdate()})}open(e="buy"){f(this,Ni).call(this),k(this,W,hu).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let e of["focusin","pointerdown"])this.addEventListener(e,f(this,Ni));P(this,Ai,location.pathname)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,xo)),k(this,W,gu).call(this,!1),k(this,W,To).call(this,location.pathname!==f(this,Ai))}get answer(){return this.sent?du(this.sent):this.failure}get sending(){return this.isJoining?"Getting play money\u2026":this.sent?.state!=="sending"?"":(this.sent.order.time_in_force!=="gtc"||Number(f(this,ms)?.value.filled))&&this.market.taker_delay_ms?`Waiting ${_l(this.market)}\u2026`:"Sending\u2026"}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(s?.series&&s.event!==this.market.event||k(this,W,To).call(this),P(this,Qs,!1),this.side==="sell"&&(this.amount=f(this,W,pu))),f(this,Qs)||(this.price=Jd(f(this,W,lr)))}updated(){k(this,W,Jf).call(this)}render(){let{market:e,outcome:s,side:n}=this,o=fe(e,s),l=Tl(f(this,W,lr)),c=typeof l=="string"?void 0:k(this,W,pa).call(this,l),p=typeof l=="string"||!c?void 0:Qd(e,l,c),m=k(this,W,tm).call(this,l,c),v=g=>{g.preventDefault(),!(typeof l=="string"||this.sending||this.answer)&&(!y.hasLostLogin&&(si()||Gr())?k(this,W,im).call(this,k(this,W,fu).call(this,l)):y.session?.address?y.session.account?Mi(c)?k(this,W,rm).call(this,c):k(this,W,mu).call(this,cu(k(this,W,fu).call(this,l),e)):Kr("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0})))};return d`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${v}
      @toggle=${({newState:g})=>k(this,W,lm).call(this,g==="open")}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[e.taker_delay_ms&&`${_l(e)} delay`,al(e)].filter(Boolean).join(" \xB7 ")}</small
          >
          <h2 aria-level=${this.isSheet?1:Ts}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?to(e,e):""}
      <div class="bar">
        ${bt("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,g=>k(this,W,hu).call(this,g))}
        ${bt("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,g=>{this.kind=g,k(this,W,da).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(g=>d`<label class=${g}
              ><input
                type="radio"
                name="outcome"
                .checked=${g===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:g}))}
              /><span>${fe(e,g)}</span><b class="live">${Yn(e,g,n)}</b></label
            >`)}
      </fieldset>
      ${k(this,W,Zf).call(this,o)} ${k(this,W,Xf).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${Xd(n,o,p,y.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${k(this,W,sm).call(this,l,c)}</p>
          <button class="send" ?disabled=${!!m||!!this.sending}>
            ${this.sending||m||k(this,W,em).call(this,c,`${n==="buy"?"Buy":"Sell"} ${o} for ${Q(p?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">${this.answer&&k(this,W,Qf).call(this,this.answer)}</div>
      </div>
    </form>`}};Qs=new WeakMap,ms=new WeakMap,_o=new WeakMap,Ai=new WeakMap,cr=new WeakMap,ss=new WeakMap,xo=new WeakMap,W=new WeakSet,To=function(e=!0){let{sent:s}=this;this.sent=this.failure=void 0,s&&(s.isInTicket=!1,e&&s.state==="done"?aa(s):Vt())},Ni=new WeakMap,lr=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},ar=function(){let e=y.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},pu=function(){return f(this,W,ar)?Ys(f(this,W,ar)):""},hu=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":f(this,W,pu)),this.side=e,k(this,W,da).call(this)},da=function(){k(this,W,To).call(this),P(this,Qs,!1),this.requestUpdate()},Jf=function(){let e=Tl(f(this,W,lr));if(typeof e=="string"||f(this,ss).waits||this.answer||!y.books.has(this.market.id))return;let s={order:ca(e),approval:Kf(),price:e.price},n=JSON.stringify(s),o=`${y.books.get(this.market.id)?.version} ${y.balances?.cash} ${this.market.state}`;if(n===f(this,ss).order&&o===f(this,ss).state)return;let c=!f(this,_o)&&!y.session?.address&&k(this,W,pa).call(this,e)?Av:n===f(this,ss).order?Mv:0,p=c&&f(this,ss).time+c-Me();if(p>0){clearTimeout(f(this,xo)),P(this,xo,setTimeout(()=>this.requestUpdate(),p));return}P(this,ss,{order:n,state:o,time:Me(),waits:!0}),ct("/v1/orders/preview",e).then(m=>{P(this,ms,{...s,value:m}),P(this,cr,"")}).catch(m=>{P(this,cr,Ke(m)),f(this,_o)&&f(this,ms)?.price!==e.price&&P(this,ms,void 0),m.status!=="rejected"&&(f(this,ss).state="")}).finally(()=>{f(this,ss).waits=!1,this.requestUpdate()})},pa=function(e){let s=f(this,ms);if(!s||Mi(s.value)&&s.approval!==Kf())return;let n=this.kind==="market"&&!f(this,Qs)?s.price:e.price;return s.order===ca({...e,price:n})?s.value:void 0},fu=function(e){let{price:s}=k(this,W,pa).call(this,e)?f(this,ms):e;return Number(s)<Number(e.price)===(e.side==="buy")?{...e,price:s}:e},Qf=function({title:e,text:s,next:n="New order"}){let{sent:o}=this,l=o?.market.id!==this.market.id&&o?.market.series,[c,p]=o&&uu(o)?["Send again (it counts once)",()=>qf(o)]:s===Id?["Load the page again",()=>location.reload()]:[n,()=>k(this,W,da).call(this)];return d`<h3 aria-level=${this.isSheet?2:Ts}>${e}</h3>
      <p>${s} ${l?`This order was for the period until ${xs(l.ends_at)}.`:""}</p>
      ${/^[✓◐]/.test(e)?Vf():""}
      <button type="button" class="main" @click=${p}>${c}</button>`},Zf=function(e){let s=this.side==="buy",n=y.balances?.cash,o=c=>{this.amount=c,this.kind==="limit"&&P(this,Qs,!0)},l=()=>{this.unit=s?"money":"shares",o(Ys(s?Math.floor(Number(n??0)*100)/100:f(this,W,ar)))};return d`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${Q(n)}`:`You hold ${De(f(this,W,ar))} ${e}`}</small>
      </div>
      <div class="amount">
        <input
          type="text"
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          .value=${this.amount}
          @input=${({target:c})=>o(c.value)}
        />
        ${s?bt("unit","Amount in",{money:ve||"$",shares:"Shares"},this.unit,c=>this.unit=c):d`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(c=>d`<button type="button" @click=${()=>o(c)}>${c}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},Xf=function(){let e=s=>{this.price=s,P(this,Qs,!0)};return d`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(tc(f(this,W,lr),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(tc(f(this,W,lr),1))}>+</button>
    </div>`},em=function(e,s){return y.hasLostLogin?"Log in to trade":e?.code===Xo?"Read the terms to trade":Mi(e)?ua.includes(e.code)?"Set a limit to trade":"Raise your limit":si()||Gr()?`Buy ${fe(this.market,this.outcome)} with play money`:y.session?.address?y.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"},tm=function(e,s){let{state:n}=this.market;return y.stream.state!=="live"?"Waiting for live prices":He(this.market)?"Trading is over":n==="halted"?"Trading is paused":n==="created"||n==="uncrossing"?"Trading has not begun":typeof e=="string"?e==="Set a price"&&this.kind==="market"?`Nobody ${this.side==="buy"?"sells":"buys"} now`:e:!y.session||!y.status?"One moment\u2026":y.hasLostLogin?"":!y.session.account&&this.side==="sell"?"You hold no shares":this.side==="sell"&&Number(e.shares)>f(this,W,ar)?`You hold ${De(f(this,W,ar))} ${fe(this.market,this.outcome)}`:s?y.session.account?s.code==="insufficient_funds"?"Not enough cash":Mi(s)?"":xd(s.code)?"You can only sell":s.code!=="ok"?"Not possible now":Number(s.filled)||Number(s.rests)?"":"Nothing at this price":"":f(this,cr)?"Waiting for the exchange":"One moment\u2026"},sm=function(e,s){if(y.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(y.hasLostLogin)return Ka.login_required;if(this.sending.startsWith("Waiting"))return"Orders wait briefly here, so that speed gives nobody an advantage.";if(typeof e=="string")return e==="Set a price"&&this.kind==="market"?"Choose Limit, and set a price that others can accept.":"";if(!s)return f(this,cr);if(Gr()&&["ok","insufficient_funds","account_missing"].includes(s.code))return k(this,W,nm).call(this);if(s.code==="insufficient_funds"&&y.session?.address)return ve?"Buy less, or sell some shares.":d`<a href="/portfolio">Deposit</a> first, or buy less.`;if(s.code===Xo)return"Accept the exchange\u2019s terms before you buy.";if(ua.includes(s.code))return"Your wallet signs once. After that, orders need no signature.";if(Gf.includes(s.code))return"This order and your open ones are above your trading limit.";if(s.code!=="ok")return Ka[s.code]??Ht(s.message);if(si())return`You get a test wallet with ${Q(1e3)} of play money, and this order is placed.`;if(this.market.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[n,o]=[Number(s.filled),Number(s.rests)],l=Zd(e,s);if(n&&this.market.taker_delay_ms){let m=o?" The rest waits in the book.":l?" The rest is dropped.":"";return`Fills after ${_l(this.market)} if still on offer. You cannot cancel meanwhile.${m}`}if(o)return`${n?`${De(n)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;if(l)return`Only this much fills at ${this.price} or better. The rest is dropped.`;let[c,p]=[s.fills[0]?.price,s.fills.at(-1)?.price];return c&&p&&c!==p?`Fills now, at prices from ${Nt(c)} to ${Nt(p)}.`:n?"Fills now, from the best price on.":""},nm=function(){return d`You join with free ${ve}, and this order is placed.
      <button type="button" class="plain link" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`},rm=async function({code:e}){try{await ut(),e===Xo?await Ed():ua.includes(e)?Ms()||await Xr():await ai()}catch(s){this.failure={title:"\u2715 Not approved",text:Ht(Ke(s)),next:"Try again"}}Mi(f(this,ms)?.value)&&P(this,ms,void 0),f(this,ss).order="",this.requestUpdate()},om=async function(){let e=this.isSheet,s=await(await zs()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),s},im=async function(e){let[s,n,o]=[this.market,Me(),!Gr()];this.isJoining=!0;try{if(o)await uc(si());else if(!await k(this,W,om).call(this))return;let l=this.market.event!==s.event&&"The period ended while you joined.",c=(!this.isConnected||this.market.id!==s.id)&&"You left the order while you joined.",p=Me()-n>Nv&&"You have joined, but prices may have moved meanwhile.",m=o&&Tl(f(this,W,lr)),v=typeof m=="object"&&ca({...m,price:e.price})===ca(e);k(this,W,mu).call(this,cu(v?m:e,s,l||c||p||""))}catch(l){this.failure={title:"\u2715 Not placed",text:Ut(l),next:"Try again"}}finally{this.isJoining=!1}},mu=function(e){this.sent=e,this.querySelector("form")?.getClientRects().length||k(this,W,To).call(this,!1)},lm=function(e){k(this,W,gu).call(this,e),!(e||!this.sent)&&(this.sent.state==="done"?aa(this.sent):k(this,W,To).call(this))},gu=function(e){this.isSheet=e,document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},_([_e({attribute:!1})],xt.prototype,"market",2),_([_e({attribute:!1})],xt.prototype,"outcome",2),_([D()],xt.prototype,"side",2),_([D()],xt.prototype,"kind",2),_([D()],xt.prototype,"unit",2),_([D()],xt.prototype,"amount",2),_([D()],xt.prototype,"price",2),_([D()],xt.prototype,"isJoining",2),_([D()],xt.prototype,"sent",2),_([D()],xt.prototype,"failure",2),_([D()],xt.prototype,"isSheet",2),xt=_([Z("order-ticket")],xt);var Ov=4e3,ha,ur=class extends X{constructor(){super(...arguments);this.path="";this.name="";this.outcome="";T(this,ha,async()=>{let e=location.origin+this.path;try{return await navigator.share({title:this.name,url:e})}catch(s){if(s instanceof DOMException&&s.name==="AbortError")return}try{await navigator.clipboard.writeText(e),this.outcome="copied",setTimeout(()=>this.outcome="",Ov)}catch{this.outcome="shown",await this.updateComplete,this.querySelector("input")?.select()}})}render(){return d`<button type="button" @click=${f(this,ha)}>Share</button>
      <small aria-live="polite">${this.outcome==="copied"?"Link copied":""}</small>
      ${this.outcome==="shown"?d`<input type="text" readonly aria-label="Link to copy" .value=${location.origin+this.path} />`:""}`}};ha=new WeakMap,_([_e({attribute:!1})],ur.prototype,"path",2),_([_e({attribute:!1})],ur.prototype,"name",2),_([D()],ur.prototype,"outcome",2),ur=_([Z("share-button")],ur);var am={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function cm(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>am[n]));return r.rules_changed&&s.add("rules"),s.size?d`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:o,changed_at:l})=>d`<small>The ${am[n]} at first, last changed ${_s(l)}:</small>
          <p class="text">${o||"None."}</p>`)}
    ${e.length?"":d`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function um(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:o})=>o==="rules").map(({before:o})=>o),n=[...new Set([t.rules,r.rules])].filter(o=>o&&!s.includes(o));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var Zs,Xs,Tn,Oi,Pi,jt,Ci,Ae,dm,bu,pm,hm,dr,fm,fa,mm,Eo=class extends X{constructor(){super(...arguments);T(this,Ae);this.slug="";this.follows=!1;T(this,Zs,0);T(this,Xs,"yes");T(this,Tn);T(this,Oi);T(this,Pi,!1);T(this,jt,new mt(()=>k(this,Ae,hm).call(this)));T(this,Ci,()=>{P(this,Pi,!0),f(this,jt).start()})}connectedCallback(){super.connectedCallback(),P(this,Oi,setInterval(()=>k(this,Ae,pm).call(this),_d))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(f(this,Oi)),(e=f(this,Tn))==null||e.call(this),P(this,Tn,void 0)}willUpdate(e){if(!e.has("slug"))return k(this,Ae,dm).call(this);f(this,jt).value=void 0,P(this,Xs,Ge("side")==="no"?"no":"yes"),f(this,jt).start()}render(){return f(this,jt).show(e=>k(this,Ae,fm).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!Ge("side"))return;let s=Ge("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};Zs=new WeakMap,Xs=new WeakMap,Tn=new WeakMap,Oi=new WeakMap,Pi=new WeakMap,jt=new WeakMap,Ci=new WeakMap,Ae=new WeakSet,dm=function(){let e=f(this,jt).value,s=e&&this.follows&&di(this.slug)?.current;if(!s||(f(this,jt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:o})=>o===f(this,Zs))]??s.markets[0];n&&k(this,Ae,dr).call(this,n.id)},bu=async function(){let e=f(this,Pi)||y.session?.scopes.includes("operator");if(this.follows)return(await hc(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await St(s,e?0:2),o=Number(Ge("market"));return o&&!n.markets.some(({id:l})=>l===o)?St(s,0):n},pm=async function(){let e=f(this,jt).value;if(this.follows||!e?.markets.some(n=>kd(n,y.fresh(n))))return;let s=await k(this,Ae,bu).call(this).catch(()=>e);f(this,jt).value===e&&(f(this,jt).value=s),this.requestUpdate()},hm=async function(){let e=await k(this,Ae,bu).call(this),s=f(this,jt).value?f(this,Zs):Number(Ge("market")),n=e.markets.find(({id:o})=>o===s)??dl(e.markets)[0];return n&&this.isConnected&&k(this,Ae,dr).call(this,n.id),e},dr=function(e,s=f(this,Xs)){var n;P(this,Xs,s),(e!==f(this,Zs)||!f(this,Tn))&&((n=f(this,Tn))==null||n.call(this),P(this,Tn,y.follow(e)),P(this,Zs,e)),this.requestUpdate()},fm=function(e){Zt(Fr(e));let s=Af(e.markets.map(S=>y.fresh(S))),n=s.find(({id:S})=>S===f(this,Zs));if(!n)return d`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[o,l]=[fe(n,"yes"),fe(n,"no")],c=s.length>1,p=[yd(e),cl(e,s,_s),vd(s)],m=y.session?.scopes.includes("operator"),v=n.sides?.length?`A share of the winning team pays ${Q(1)}. In a draw, both pay ${Q(.5)}.`:"",g=(c?e:n).description||e.description||v,$=e.series?di(e.series.name):void 0,R=He(n)&&!(this.follows&&n.result===null),A=n.source||n.source_url?n:e;return d`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${ul(e)}
              <div>
                <small
                  >${e.category?d`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${p.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Fr(e)}</h1>
              </div>
            </header>
            <p>
              <span
                >${g||(e.kind==="independent"?`${o} pays ${Q(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${l} pays ${Q(1)}.`:`Exactly one answer wins. Its YES pays ${Q(1)}, and so does NO of every other answer.`)}</span
              >
              <a href="#rules">Full rules</a>
            </p>
            ${c&&n.description&&n.description!==g?d`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            <share-button
              .name=${Fr(e)}
              .path=${this.follows?ni(this.slug):Br(e.slug)}
            ></share-button>
            ${cm(e,n)} ${op(e,n,f(this,Ci))}
          </section>
          ${e.series?d`<section class="panel bar">
                  ${to(e,n)}
                  ${$&&$.current.id!==e.id?d`<a class="button main" href=${ni($.name)}>Go to the present period</a>`:d`<p class="soft">${o} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${c?d`<ul class="outcomes">
                  ${s.map(S=>k(this,Ae,mm).call(this,S))}
                </ul>`:""}
          ${Pf(n,S=>k(this,Ae,fa).call(this,n.id,S,"sell"))}
          <open-orders .markets=${s}></open-orders>
          ${this.follows&&$?[Pv($),Op($.past,n)]:""}
          ${Of(n.evidence?n:oa(s)??n)}
          <div class="pair">
            <section ?hidden=${R}>
              <div class="bar">
                <h2>Order book${c?` of ${n.name}`:""}</h2>
                ${bt("book","Show prices of",{yes:o,no:l},f(this,Xs),S=>k(this,Ae,dr).call(this,n.id,S))}
              </div>
              <order-book .market=${n} .outcome=${f(this,Xs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${Cv({...n,rules:um(e,n),source:A.source,source_url:A.source_url},n)}
        </div>
        ${m?d`<catalogue-editor .about=${e} .market=${n} @saved=${f(this,Ci)}></catalogue-editor>`:R?Nf(n,s):d` <order-ticket
                  .market=${n}
                  .outcome=${f(this,Xs)}
                  @outcome=${({detail:S})=>k(this,Ae,dr).call(this,n.id,S)}
                ></order-ticket>`}
      </div>
      ${R||m?"":d`<div class="buy">
              ${c?d`<p>${n.name}</p>`:""}
              ${["yes","no"].map(S=>d` <button class="button ${S}" @click=${()=>k(this,Ae,fa).call(this,n.id,S,"buy")}>
                    Buy ${fe(n,S)} <b class="live">${Yn(n,S)}</b>
                  </button>`)}
            </div>`}`},fa=function(e,s,n){k(this,Ae,dr).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},mm=function(e){let s=e.id===f(this,Zs);return d`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>k(this,Ae,dr).call(this,e.id)}>${e.name}</button>
      </h2>
      ${Sd(e)}
      ${He(e)?"":["yes","no"].map(n=>d`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>k(this,Ae,fa).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Yn(e,n)}</b>
                </button>`)}
    </li>`},_([_e({attribute:!1})],Eo.prototype,"slug",2),_([_e({type:Boolean})],Eo.prototype,"follows",2),Eo=_([Z("event-page")],Eo);function Pv({past:t}){return y.learn(y.positions.map(({market:r})=>r)).catch(()=>{}),y.positions.flatMap(r=>{let e=t.find(({event:o})=>o===y.markets.get(r.market)?.event),s=["yes","no"].filter(o=>Number(r[o]));if(!e||!s.length)return[];let n=s.map(o=>`${De(r[o])} ${fe(y.markets.get(r.market),o)}`).join(" and ");return d`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${xs(e.ends_at)} wait for the answer.
    </p>`})}function Cv(t,r){let e=He(r)?"The market is closed.":"when the operator closes the market.";return d`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?d`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?d`<dt>Source</dt>
              <dd>${nu(t)}</dd>`:""}
      ${r.starts_at&&!r.series?d`<dt>Start</dt>
              <dd>${_s(r.starts_at)}.</dd>`:""}
      <dt>${He(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${_s(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${Q(1)} into your cash.</dd>
    </dl>
  </section>`}var bm=50,gm=5,Lv=15e3,yu=()=>`payouts from ${y.session?.address}`,vu=()=>`payouts shown ${y.session?.address}`;function ym(t){Fe[vu()]=JSON.stringify([...ei(Fe[vu()]),t].slice(-bm))}async function Dv(t){let r=Fe[yu()],e=`kind=redeem&from=${Number(r)||0}&limit=${r?bm:1}`,{data:s}=await Le(`/v1/activity?${e}`);if(t!==y.session?.address)return[];let n=ei(Fe[vu()]),o=r?s.filter(({market:l})=>!n.includes(l)):[];return o.length||wu(s),o}function wu(t){Fe[yu()]=String(Math.max(Number(Fe[yu()])||0,...t.map(({time:r})=>r+1)))}var Di,pr,ma,Li=class extends X{constructor(){super(...arguments);this.payouts=[];T(this,Di,"");T(this,pr);this.readAgain=()=>{P(this,pr,void 0),this.requestUpdate()};T(this,ma,()=>{wu(this.payouts),this.payouts=[]})}firstUpdated(){Td(this.readAgain)}willUpdate(){let e=y.session?.account&&y.session.address||"";e!==f(this,Di)&&([Bo(this,Di)._,Bo(this,pr)._,this.payouts]=[e,void 0,[]]),!(!e||!y.status?.history||document.hidden||f(this,pr)===Jo())&&(P(this,pr,Jo()),Dv(e).then(s=>this.payouts=[...new Map([...s,...this.payouts].map(n=>[n.market,n])).values()],()=>setTimeout(this.readAgain,Lv)))}updated(){(this.querySelector("section")?.getBoundingClientRect().top??-1)>=0&&!document.hidden&&!document.querySelector(":popover-open, dialog[open]")&&wu(this.payouts)}render(){if(!this.payouts.length)return"";let e=this.payouts.slice(0,gm);return y.learn(e.map(({market:s})=>s)).catch(()=>{}),d`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">Since your last visit</h2>
        <button class="close" aria-label="Dismiss" @click=${f(this,ma)}>✕</button>
      </div>
      <ul>
        ${e.map(Iv)}
      </ul>
      ${this.payouts.length>gm?d`<a href="/portfolio">More results are in your history</a>`:""}
    </section>`}};Di=new WeakMap,pr=new WeakMap,ma=new WeakMap,_([D()],Li.prototype,"payouts",2),Li=_([Z("last-visit")],Li);function Iv({market:t,amount:r}){let e=y.markets.get(t);return d`<li>
    ${e?d`<a href="/events/${e.event}?market=${e.id}">${pn(e)}</a>`:""}
    <p>${e?.result?d`<b>${Rs(e)}.</b>`:""} ${hl(r,e)}.</p>
  </li>`}var vm={profit:"Profit",volume:"Money traded"},Wv=100,Vv=1e4,$u="/v1/leaderboard/me",Ii,hr,Wi,fr,mr,Ls,_n,ns,wm,$m,km,ga,Ro=class extends X{constructor(){super(...arguments);T(this,ns);this.sort="profit";this.trouble="";T(this,Ii,!1);T(this,hr);T(this,Wi);T(this,fr,[]);T(this,mr);T(this,Ls,new mt(async()=>{ve&&P(this,fr,(await St("/v1/play",5)).seasons);let e=f(this,mr)??P(this,mr,f(this,fr).find(({ended_at:n})=>!n)?.id),s=`sort=${this.sort}&limit=${Wv}${e?`&season=${e}`:""}`;return St(`/v1/leaderboard?${s}`,f(this,Ii)?0:5)}));T(this,_n,new mt(()=>Le($u)))}connectedCallback(){super.connectedCallback(),f(this,Ls).start(),P(this,Wi,setInterval(()=>document.hidden||f(this,Ls).start(),Vv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,Wi))}willUpdate(){let e=y.session?.account;e!==f(this,hr)&&(P(this,hr,e),f(this,_n).value=void 0,e&&f(this,_n).start())}render(){return Zt("Leaderboard"),d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${bt("sort","Rank by",vm,this.sort,e=>{this.sort=e,f(this,Ls).start()})}
          </div>
          ${f(this,fr).length?k(this,ns,wm).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${ve&&`Amounts are in ${ve}.`}
          </p>
          ${f(this,Ls).show(({data:e})=>k(this,ns,$m).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${f(this,hr)?f(this,_n).show(({name:e})=>k(this,ns,km).call(this,e),2):d`<p>Only traders who choose to appear are listed. <a href="/portfolio">${ve?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};Ii=new WeakMap,hr=new WeakMap,Wi=new WeakMap,fr=new WeakMap,mr=new WeakMap,Ls=new WeakMap,_n=new WeakMap,ns=new WeakSet,wm=function(){return d`<select class="seasons" aria-label="Season" @change=${({target:s})=>{P(this,mr,Number(s.value)),f(this,Ls).value=void 0,f(this,Ls).start(),this.requestUpdate()}}>
      ${f(this,fr).map(({id:s,name:n,began_at:o,ended_at:l})=>d`<option value=${s} .selected=${s===f(this,mr)}>
            ${n}, ${l?`${un(o)} to ${un(l)}`:`since ${un(o)}`}
          </option>`)}
      <option value="0" .selected=${!f(this,mr)}>All time</option>
    </select>`},$m=function(e){if(!e.length)return d`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=y.session?.scopes.includes("operator");return d`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${ve?"Traded":vm.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:o,profit:l,volume:c})=>{let{text:p,tone:m}=At(l,ze),v=()=>k(this,ns,ga).call(this,ct("/v1/operator/leaderboard/remove",{name:o}));return d`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${o}</bdi></b> ${o===f(this,_n).value?.name?d`<span class="soft">(you)</span>`:""}
              ${s?d`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${m}>${p}</td>
            <td>${ze(c)}</td>
          </tr>`})}
      </tbody>
    </table>`},km=function(e){let s=n=>{n.preventDefault(),k(this,ns,ga).call(this,an($u,{name:this.querySelector("#name").value}))};return d`<p>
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
      ${e?d`<button @click=${()=>k(this,ns,ga).call(this,cn($u))}>Leave the leaderboard</button>`:""}`},ga=async function(e){this.trouble="",await e.catch(s=>this.trouble=Ht(Ke(s))),P(this,Ii,!0),await Promise.all([f(this,Ls).start(),f(this,hr)&&f(this,_n).start()])},_([D()],Ro.prototype,"sort",2),_([D()],Ro.prototype,"trouble",2),Ro=_([Z("leaderboard-page")],Ro);var Uv=2e4,Hv=3e4,Yv=3,ku="";function Su(t=""){ku=t,Vt()}var ba=()=>y.leave().then(()=>Su(),t=>Su(Ke(t))),Fv=()=>ku&&d`<div class="panel">
    <p><b>You may still be logged in</b> ${ku}</p>
    <button class="close" aria-label="Dismiss" @click=${()=>Su()}>✕</button>
  </div>`;function qv(){if(!y.hasLostLogin)return"";let t=()=>{y.hasLostLogin=!1,Vt()},r=({target:e})=>e.dispatchEvent(new Event("connect",{bubbles:!0}));return d`<div class="panel">
    <p>
      <b>Your login has ended</b>
      ${navigator.cookieEnabled&&Vd()?"Your cash and shares are safe.":"Allow cookies for this site to stay logged in."}
      <button class="plain link" @click=${r}>Continue</button>
    </p>
    <button class="close" aria-label="Dismiss" @click=${t}>✕</button>
  </div>`}var Ui,Tu,Vi=class extends X{constructor(){super(...arguments);T(this,Ui);this.payouts=[]}connectedCallback(){super.connectedCallback(),y.listeners.add(e=>{if(e.kind!=="payout")return;if(y.status?.history&&(document.hidden||Ce()-e.time>Hv))return document.querySelector("last-visit")?.readAgain();let s=e;ym(s.market),this.payouts=[...this.payouts,s].slice(-Yv),setTimeout(()=>k(this,Ui,Tu).call(this,s),Uv)})}render(){return d`<div class="notices" role="status">
      ${Wd()}${qv()}${Fv()}${Bf()}
      ${this.payouts.map(e=>{y.learn([e.market]).catch(()=>{});let s=y.markets.get(e.market);return d`<div class="panel">
          <p>
            <b>${hl(e.amount,s)}</b>
            ${s?d`<a href="/events/${s.event}?market=${s.id}">${pn(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>k(this,Ui,Tu).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};Ui=new WeakSet,Tu=function(e){this.payouts=this.payouts.filter(s=>s!==e)},_([D()],Vi.prototype,"payouts",2),Vi=_([Z("page-notices")],Vi);var Sm=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],jv=["below_relay_minimum","contract_wallet_unsupported","relay_budget_used","relay_limit_reached","relayer_unavailable"],zv=3,Bv=2e3,Kv=15e3,Gv=1e4,Tm="The connection broke, and your withdrawal may have gone through. Check your cash before you try again.",Hi=0;async function Jv(t,r,e,s){let n=Me(),{available:o}=await ut();if(o&&!Ms()?.may_withdraw){if(!await Xr())return!1;n=Me()}await s();try{await(o?ct("/v1/withdrawals",{amount:e},Vr(),n):pp(t,r,e,n))}catch(l){throw l instanceof Hs&&l.status==="unknown"?(Hi=Me()+il,new Error(Tm,{cause:l})):l}return!0}var ya=()=>gt()===fn;function Qv(t){let{claimed_from:r,withdrawal_seconds:e}=y.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,o=`wallet ${qs(y.session.address)}`;return r===null?`It can be paid to ${o} about ${n} later.`:t&&t<Number(r)?`Below ${Q(r)}, you come back after about ${n} and have it paid to ${o}.`:`It arrives in ${o} by itself, about ${n} later.`}var Is,gr,Mo,Ao,Pt,No,Yi,Fi,Oo,gs,br,xn,Po,ue,va,_m,_u,xm,xu,Em,Rm,Eu,Mm,Am,Nm,wa,Om,Pm,Cm,Lm,Ds=class extends X{constructor(){super(...arguments);T(this,ue);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";T(this,Is);T(this,gr,!1);T(this,Mo,!1);T(this,Ao);T(this,Pt);T(this,No);T(this,Yi,0);T(this,Fi,0);T(this,Oo,"");T(this,gs);T(this,br,[]);T(this,xn,[]);T(this,Po);T(this,wa,async e=>{e.preventDefault();let[s,n]=[gt(),Ot(this.amount)],{session:o,status:l}=y;if(!(!s||!n||!o?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{if(this.tab==="withdraw"){let c=f(this,Pt);await Jv(s,o.address,Hn(n),()=>k(this,ue,Em).call(this,c))&&(this.amount="",P(this,Ao,void 0),await k(this,ue,Eu).call(this),this.done=`${Q(n-Number(f(this,Pt)?.fee??0))} will be paid out.`)}else await k(this,ue,Rm).call(this,s,Hn(n))||(await $l(s,Hn(n),c=>this.step=c),await k(this,ue,_u).call(this),this.done=`${Q(n)} is in your cash.`)}catch(c){this.trouble=Ut(c),this.trouble===Tm&&(this.amount="")}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),k(this,ue,va).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Po))}render(){let{session:e,status:s}=y;if(!s||!e?.address)return d`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;if(!s.vault)return d`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;let n={deposit:"Deposit",withdraw:"Withdraw",...s.vault.relays&&{send:"Send"}};return d`<section class="panel money" aria-label="Deposit and withdraw">
      ${zr("money","Direction",n,this.tab,o=>{this.tab=o,o==="withdraw"&&k(this,ue,xu).call(this),this.trouble=this.done="",f(this,gs)?.forgetNews()})}
      ${s.vault.relays?d`<relay-progress></relay-progress>`:""}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${k(this,ue,Mm).call(this)}</div>
      ${f(this,gr)?d`<small>Your wallet is on another network. This exchange uses ${Nd(s.vault.chain_id)}.</small>`:""}
      ${f(this,No)&&Xt()?.available===!1?d`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}. Never send USDC to that address: it would be lost.</p>`:""}
      ${f(this,Mo)?d`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${k(this,ue,Pm).call(this)} ${k(this,ue,Cm).call(this)} ${k(this,ue,Om).call(this)}
    </section>`}};Is=new WeakMap,gr=new WeakMap,Mo=new WeakMap,Ao=new WeakMap,Pt=new WeakMap,No=new WeakMap,Yi=new WeakMap,Fi=new WeakMap,Oo=new WeakMap,gs=new WeakMap,br=new WeakMap,xn=new WeakMap,Po=new WeakMap,ue=new WeakSet,va=async function(){await Promise.all([k(this,ue,_u).call(this),k(this,ue,Eu).call(this),k(this,ue,xm).call(this),k(this,ue,_m).call(this),(!f(this,Pt)||this.tab==="withdraw"&&Me()>=f(this,Fi))&&k(this,ue,xu).call(this)]),clearTimeout(f(this,Po)),this.isConnected&&P(this,Po,setTimeout(()=>k(this,ue,va).call(this),Bv))},_m=async function(){let e=y.status?.vault;f(this,gs)||!e||!(e.relays||ya())||(P(this,gs,await kl(import("./relay-forms-X4KHLYOC.js")).catch(s=>{P(this,Oo,Ut(s))})),this.requestUpdate())},_u=async function(){let[e,s]=[gt(),y.session?.address];if(!(!e||ya()||!s||!y.status?.vault)){try{P(this,Is,await Dd(e,s)),P(this,gr,f(this,Is)===void 0)}catch{P(this,Is,void 0),P(this,gr,!1)}f(this,gr)||(f(this,No)??P(this,No,await Sl(e,s).catch(()=>{}))),this.requestUpdate()}},xm=async function(){!y.session?.account||Me()<f(this,Yi)||(P(this,Yi,Me()+Kv),await ut().catch(()=>{}))},xu=async function(){!y.session?.account||!y.status?.vault||(P(this,Fi,Me()+Gv),P(this,Pt,await Le("/v1/withdrawal-terms").catch(()=>f(this,Pt))),this.requestUpdate())},Em=async function(e){if(P(this,Pt,await Le("/v1/withdrawal-terms")),Number(f(this,Pt).fee)>Number(e.fee))throw new Error(`The fee has just risen to ${ll(f(this,Pt).fee)}. Nothing was withdrawn.`)},Rm=async function(e,s){if(!f(this,gs)||!y.status?.vault?.relays||f(this,No)||zn(e))return!1;try{return await f(this,gs).pay(e,s),!0}catch(n){if(jv.includes(String(vl(n))))return!1;throw n}},Eu=async function(){if(!y.session?.account||!y.status?.vault)return;let e=`${y.session.account} ${y.balances?.cash}`;if(!f(this,br).length&&!f(this,Mo)&&!Hi&&e===f(this,Ao))return;let s=Me(),n=await Le("/v1/withdrawals").catch(()=>{});P(this,br,n?.data??f(this,br)),this.tab==="withdraw"&&n?.paid[0]&&n.paid[0].id!==f(this,xn)[0]?.id&&(this.done=""),P(this,xn,n?.paid??f(this,xn)),n&&s>Hi&&(Hi=0),P(this,Mo,!n),P(this,Ao,e),this.requestUpdate()},Mm=function(){return this.tab==="send"||this.tab==="deposit"&&ya()?!f(this,gs)&&f(this,Oo)?d`<p role="alert">${f(this,Oo)}</p>`:f(this,gs)?this.tab==="send"?d`<wallet-transfer></wallet-transfer>`:d`<passkey-deposit></passkey-deposit>`:d`<div class="bars"><span></span><span></span></div>`:d`<form @submit=${f(this,wa)}>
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
      ${this.tab==="deposit"?k(this,ue,Am).call(this):k(this,ue,Nm).call(this)}
      <p class="note" role="status">${this.trouble||this.done}</p>
    </form>`},Am=function(){let e=y.session.address,s=Ot(this.amount),n=s&&f(this,Is)!==void 0&&s>f(this,Is),o=gt()?n?"Your wallet holds less":s?`Deposit ${Q(s)}`:"Enter an amount":"Open the wallet first";return d` <small
        >Wallet ${qs(e)}${f(this,Is)===void 0?"":` holds ${De(f(this,Is))}`}</small
      >
      ${this.step?Qa([...Sm.slice(0,-1),Ld()],this.step):""}
      <button
        class="main"
        ?disabled=${this.works||f(this,gs)?.isPaying()||!s||!!n||!gt()}
      >
        ${this.works?Sm[this.step||1]:o}
      </button>`},Nm=function(){let e=Number(y.balances?.cash??0),[s,n]=[Number(f(this,Pt)?.minimum??0),Number(f(this,Pt)?.fee??0)],o=Ot(this.amount)??0,l=o>=e&&!Number(y.balances?.locked),p=[[Hi>0,"Checking your last withdrawal\u2026"],[!o,"Enter an amount"],[o>e,"More than your cash"],[o<s&&!l,"Less than the minimum"],[o<=n,"Not more than the fee"],[ya()&&o-n<Number(y.status.vault.claimed_from),"Too little to arrive by itself"],[!gt(),"Open the wallet first"]].find(([m])=>m)?.[1];return d` <small>
        You can withdraw up to ${Q(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${ll(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${Ys(e)}. Your agents must have none.`:""}
        ${Qv(Math.max(0,o-n))}
      </small>
      ${n?d`<p>The fee is ${ll(n)}.${p?"":d` You receive <b>${Q(o-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!f(this,Pt)||!!p}>
        ${this.works?"Confirm in your wallet":p??`Withdraw ${Q(o)}`}
      </button>`},wa=new WeakMap,Om=function(){let[e,s]=[Ms(),Xt()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/Rl,o=()=>{Ml(0).catch(l=>this.trouble=Ut(l))};return d`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${Q(e.budget)} ${n===1?"a day":`in ${De(n*24)} hours`}, until ${un(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${Q(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${ai}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&d`<button @click=${o}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},Pm=function(){let e=f(this,br);return e.length?d`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],o=["In the next payout",s.payable_at?`Safety wait until ${hd(s.payable_at)}`:"Safety wait","Paid to your wallet"];return d`<p><b>${Q(s.amount)}</b></p>
          ${Qa(o,n)}
          ${s.automatic?d`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?d`<button class="main" ?disabled=${this.works||!gt()} @click=${()=>k(this,ue,Lm).call(this,s)}>Have ${Q(s.amount)} paid</button>`:""}`})}
    </div>`:""},Cm=function(){return f(this,xn).length?d`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${f(this,xn).slice(0,zv).map(({amount:e,transaction:s})=>d`<p>
              <b>${Q(e)}</b> <small title=${s}>Transaction ${qs(s)}</small>
            </p>`)}
    </div>`:""},Lm=async function({id:e}){this.trouble=this.done="",this.works=!0,await Pd(gt(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=Ut(s)),this.works=!1,await k(this,ue,va).call(this)},_([D()],Ds.prototype,"tab",2),_([D()],Ds.prototype,"amount",2),_([D()],Ds.prototype,"step",2),_([D()],Ds.prototype,"works",2),_([D()],Ds.prototype,"trouble",2),_([D()],Ds.prototype,"done",2),Ds=_([Z("money-panel")],Ds);var Ru=864e5,Zv={Day:Ru,Week:7*Ru,Month:30*Ru,All:1/0},Xv={Day:"Day",Week:"Week",Month:"Month",All:"All"},yr,vr,Co,$a,Dm,qi=class extends X{constructor(){super(...arguments);T(this,$a);this.range="All";T(this,yr,[]);T(this,vr,new mt(async()=>{let e=Ce();return{now:e,...await Le(`/v1/profit?from=${Math.max(0,e-Zv[this.range])}`)}}));T(this,Co,({kind:e})=>{if(e!=="fill"&&e!=="payout"||f(this,yr).length>1)return;let s=()=>{f(this,yr).shift(),f(this,vr).start()};f(this,yr).push(setTimeout(s,Qo),setTimeout(s,5*Qo))})}connectedCallback(){super.connectedCallback(),y.listeners.add(f(this,Co)),f(this,vr).start(),f(this,Co).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),y.listeners.delete(f(this,Co)),f(this,yr).splice(0).forEach(clearTimeout)}render(){return d`<section class="panel profit" aria-label="Realized profit">
      ${f(this,vr).show(e=>k(this,$a,Dm).call(this,e),2)}
    </section>`}};yr=new WeakMap,vr=new WeakMap,Co=new WeakMap,$a=new WeakSet,Dm=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),o=[],l=(m,v)=>o.push([Math.max(m,(o.at(-1)?.[0]??0)+1),v]);for(let[m,v]of e)o.length&&l(m-1,o.at(-1)[1]),l(m,Number(v)-n);let{text:c,tone:p}=At(o.at(-1)?.[1]??0);return o.length&&l(s,o.at(-1)[1]),d`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${p}>${c}</dd>
          </div>
        </dl>
        ${bt("profit-range","Time shown",Xv,this.range,m=>{this.range=m,f(this,vr).start()})}
      </div>
      ${e.length>1?d`<price-chart .scale=${wf} .lines=${[{name:"Profit",chosen:!0,points:o}]}></price-chart>`:d`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},_([D()],qi.prototype,"range",2),qi=_([Z("profit-chart")],qi);var Im=ml(class extends gl{constructor(t){if(super(t),t.type!==js.PROPERTY&&t.type!==js.ATTRIBUTE&&t.type!==js.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!Md(t))throw Error("`live` bindings can only contain a single expression")}render(t){return t}update(t,[r]){if(r===Un||r===Ts)return r;let e=t.element,s=t.name;if(t.type===js.PROPERTY){if(r===e[s])return Un}else if(t.type===js.BOOLEAN_ATTRIBUTE){if(!!r===e.hasAttribute(s))return Un}else if(t.type===js.ATTRIBUTE&&e.getAttribute(s)===r+"")return Un;return bl(t),r}});var Wm="/v1/privacy",ji,En,ka,Vm,Lo=class extends X{constructor(){super(...arguments);T(this,ka);this.trouble="";T(this,ji);T(this,En,new mt(()=>Le(Wm)))}willUpdate(){let e=y.session?.account;e!==f(this,ji)&&(P(this,ji,e),f(this,En).value=void 0,e&&f(this,En).start())}render(){let e=f(this,En).value;if(!e)return"";let s=this.asked??e.public_positions;return d`<label class="option"
        ><input
          type="checkbox"
          .checked=${Im(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>k(this,ka,Vm).call(this,!s)}
        /><span
          ><b>Make my positions public</b><br /><small
            >Anybody who knows your wallet’s address can then see your shares, their cost and their profit. Bots written
            for Polymarket need this.</small
          ></span
        ></label
      >
      ${this.trouble&&d`<p class="down" role="alert">${this.trouble}</p>`}`}};ji=new WeakMap,En=new WeakMap,ka=new WeakSet,Vm=async function(e){this.trouble="",this.asked=e;try{f(this,En).value=await an(Wm,{public_positions:e})}catch(s){this.trouble=Ht(Ke(s)),await f(this,En).start()}this.asked=void 0},_([D()],Lo.prototype,"trouble",2),_([D()],Lo.prototype,"asked",2),Lo=_([Z("public-positions")],Lo);var ew=1e4,Um=({subaccount:t})=>Number(t.cash)+Number(t.positions_value),Mu=()=>{ut().catch(()=>{})},Bi,Rn,Do,Io,Wo,Ki,en,Au,Hm,Ym,zi=class extends X{constructor(){super(...arguments);T(this,en);this.tab="positions";T(this,Bi);T(this,Rn,[]);T(this,Do,null);T(this,Io,new mt(()=>k(this,en,Au).call(this,null)));T(this,Wo);T(this,Ki,({kind:e})=>{e==="transfer"&&Mu(),!(this.tab!=="history"||f(this,Wo))&&P(this,Wo,setTimeout(()=>{P(this,Wo,void 0),f(this,Io).start()},Qo))})}connectedCallback(){super.connectedCallback(),y.listeners.add(f(this,Ki)),Xt()&&Mu(),P(this,Bi,setInterval(()=>document.hidden||!As()?.some(Um)||Mu(),ew))}disconnectedCallback(){super.disconnectedCallback(),y.listeners.delete(f(this,Ki)),clearInterval(f(this,Bi))}render(){Zt("Portfolio");let{session:e,balances:s,positions:n,orders:o}=y;if(e&&!e.address)return d`<h1>Portfolio</h1>
        <p class="empty">
          ${ve?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${ve?"Join":"Connect wallet"}
          </button>
        </p>`;ve&&zs().catch(()=>{});let l=[...n,...o,...f(this,Rn)].flatMap(({market:E})=>E??[]);y.learn(l).catch(()=>{});let c=n.flatMap(tw),p=c.reduce((E,{held:q,now:O,paid:ee})=>E+q*(O??ee??0),0),m=c.reduce((E,{held:q,now:O,paid:ee})=>E+(O!==null&&ee!==null?q*(O-ee):0),0),v=(As()??[]).reduce((E,q)=>E+Um(q),0),g=c.some(({paid:E})=>E!==null),{text:$,tone:R}=At(m,ze),[A,S,Y]=[s?.cash,s?.locked,s?.withdrawing].map(Number),F=(E,q,O="")=>d`<div>
        <dt>${E}</dt>
        <dd class=${O}>${s||!e?.account?q:"\u2013"}</dd>
      </div>`;return d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?d`<small>Wallet ${qs(e.address)} · <a href="/account">Your account</a> · <a href="/agents">Your agents</a> · <button class="plain link" @click=${ba}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${F("All together",ze((A||0)+(S||0)+(Y||0)+p+v),"live")}
            ${F("Cash to trade with",ze(A||0))} ${F("Set aside in orders",ze(S||0))}
            ${v?F("With your agents",ze(v)):""}
            ${g?F("Profit on your shares",$,`${R} live`):""}
          </dl>
          ${e?.account&&y.status?.history?d`<profit-chart></profit-chart>`:""}
          ${zr("portfolio","Portfolio",{positions:`Positions ${c.length||""}`,orders:`Open orders ${o.length||""}`,history:"History"},this.tab,E=>k(this,en,Hm).call(this,E))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>sw(c),orders:()=>d`<open-orders></open-orders>`,history:()=>y.status?.history?f(this,Io).show(()=>k(this,en,Ym).call(this)):d`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
          ${this.tab==="positions"&&!ve?d`<public-positions></public-positions>`:""}
        </section>
      </div>
      ${ve?d`<play-panel></play-panel>`:d`<money-panel></money-panel>`}
      ${e?.account?jr(e.account,d`<rewards-panel></rewards-panel>`):""}
    </div>`}};Bi=new WeakMap,Rn=new WeakMap,Do=new WeakMap,Io=new WeakMap,Wo=new WeakMap,Ki=new WeakMap,en=new WeakSet,Au=async function(e){let{data:s,next_cursor:n}=await Le(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return P(this,Rn,e?[...f(this,Rn),...s]:s),P(this,Do,n),this.requestUpdate(),!0},Hm=function(e){this.tab=e,e==="history"&&f(this,Io).start()},Ym=function(){return f(this,Rn).length?d`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${f(this,Rn).map(e=>d`<tr>
                <td>${rw(e)}<small>${Fs(e.time)}</small></td>
                <td>${At(e.amount,ze).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${f(this,Do)?d`<p class="empty"><button @click=${()=>k(this,en,Au).call(this,f(this,Do))}>Show more</button></p>`:""}`:d`<p class="empty">
        Nothing yet. Every trade, payout${ve?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},_([D()],zi.prototype,"tab",2),zi=_([Z("portfolio-page")],zi);function tw(t){let r=y.markets.get(t.market),e=r&&y.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let o=(e&&$d(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:o?Number(o):null}})}function sw(t){return t.length?d`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:o})=>{let l=n!==null&&o!==null?At(s*(o-n),ze):void 0,c=y.markets.get(r),p=c&&y.fresh(c),m=p&&He(p),v=p&&!m&&wd(p,e),g=[m&&Rs(p),n!==null&&`bought at ${Ur(n)}`,o!==null&&v&&`now ${Ur(o)}`,o!==null&&!v&&p?.last_price&&!p.result&&`last traded at ${Ur(o)}`,p&&!m&&!v&&"nobody buys at the moment"];return d`<tr>
          <td>
            ${ko(c,e,s)} ${kn(c)}<small>${g.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${ze(s)}</td>
          <td>
            <b class="live">${o===null?"\u2013":ze(s*o)}</b
            >${l&&d`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${m?"":d`<a class="button" href=${`/events/${c?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:d`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var nw={get deposit(){return ve?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function rw({kind:t,side:r,outcome:e,shares:s,price:n,market:o,amount:l}){let c=o?y.markets.get(o):void 0;return t==="withdrawal"?ve?"Taken back after a cancelled question":Number(l)>0?"Withdrawal came back":y.session?.address?`Withdrawal to ${qs(y.session.address)}`:"Withdrawal":t==="redeem"?d`${ow(c,n,s,l)} ${kn(c)}`:t==="fill"&&e&&s&&n?d`${r==="buy"?"Bought":"Sold"} ${ko(c,e,s)} at ${Nt(n)}
    ${kn(c)}`:d`${nw[t]??(Number(l)<0?"Paid":"Received")} ${kn(c)}`}function ow(t,r,e,s){let n=Fn(r);return!n||!e?r?`Paid out at ${Nt(r)} for ${fe(t,"yes")}`:"Paid out":Number(s)?d`Paid out ${ko(t,n,s)}`:d`Lost ${ko(t,n==="yes"?"no":"yes",e)}`}var iw=7,Ta=document.documentElement;Fe.theme&&(Ta.dataset.theme=Fe.theme);function lw(){Ta.dataset.theme=Fe.theme=Hd()?"light":"dark",Vt()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",dn);var Mn,Fm,qm,jm,Sa=class extends X{constructor(){super(...arguments);T(this,Mn)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",ep),this.addEventListener("connect",()=>{ve?zs().then(({openDialog:e})=>e(),()=>{}):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",Vt),y.start()}render(){let[e="events"]=nc();Ri();let s=y.session?.scopes.includes("operator"),n=(o,l,c)=>d`<a href=${l} aria-current=${c?"page":Ts}>${o}</a>`;return d` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${jn.name}, all events">${Yd()}<span>${jn.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${y.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":d`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
          ${np()}
        </nav>
        ${k(this,Mn,Fm).call(this)} ${k(this,Mn,qm).call(this)}
        <button class="theme" aria-label="Change theme" @click=${lw}></button>
      </header>
      <main id="main" tabindex="-1">
        ${lp()}${Wf()}<access-notice></access-notice><last-visit></last-visit>${k(this,Mn,jm).call(this,e)}
      </main>
      ${Fd()}
      <connect-dialog></connect-dialog>
      <page-notices></page-notices>`}};Mn=new WeakSet,Fm=function(){let{state:e,heard:s}=y.stream;e==="live"?delete Ta.dataset.connection:Ta.dataset.connection=e;let o={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Me()-s)/1e3)} s old`}[e];return d`<span class="connection" role="status">${o}</span>`},qm=function(){let{session:e,balances:s}=y;if(!e)return"";if(e.scopes.includes("operator"))return d`<button class="plain link" @click=${ba}>Log out</button>`;if(ve&&!e.account)return If();if(!e.address)return d`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`;let n=ve&&ve.length<=iw?ve:"Cash";return d`<a class="cash" href="/portfolio"
      >${s?d`${n} <b>${ze(s.cash)}</b>`:qs(e.address)}</a
    >`},jm=function(e){let[,s]=nc();if(e==="events"&&s)return d`<event-page .slug=${s}></event-page>`;if(e==="series"&&s)return d`<event-page follows .slug=${s}></event-page>`;if(e==="leaderboard")return d`<leaderboard-page></leaderboard-page>`;if(e==="portfolio")return d`<portfolio-page></portfolio-page>`;if(e==="agents")return d`<agents-page></agents-page>`;if(e==="operator")return qn("operator",()=>import("./operator-page-MCZAMCSE.js"),()=>d`<operator-page></operator-page>`);if(e==="events")return d`<event-list></event-list>`;let n={...ou,...ip};return Object.hasOwn(n,e)?n[e]():(Zt("Not found"),d`<h1>There is no such page</h1>
      <p><button @click=${()=>Kr("/")}>All events</button></p>`)},Sa=_([Z("quorumbook-page")],Sa);export{Sa as Page};

import{a as Dd,b as Id,c as Wd,d as xl,e as sc,f as El,g as Vd,h as Rl,i as Ud}from"./chunk-TMRJXKAG.js";import{a as rp,b as op,c as ip,d as lp,e as ap,f as cp}from"./chunk-4LTWLS4F.js";import{a as zr,b as bt}from"./chunk-NRUHDIDY.js";import{a as md,b as qn,c as Md,d as Nd,e as Od}from"./chunk-NLNH2NF4.js";import{a as qs,b as wl,c as $l,d as Pd,e as Br,f as pn,g as kl,h as Cd,i as Sl,j as Kr}from"./chunk-ODV6R5PO.js";import{a as lc,b as Ge,c as Gr,d as ni,e as Jr,f as Zt,g as np}from"./chunk-NI7SLFT5.js";import{a as zn,c as Bs,d as up}from"./chunk-T3MZBDVI.js";import{a as Kn,b as Fd,c as qd,d as Bd,e as Kd}from"./chunk-TM2WUDPL.js";import{a as rc,b as Zd,c as Xd,d as oc,e as ti,f as ep,g as tp,h as sp,i as ic,j as si,k as Pt}from"./chunk-4EJOF2X5.js";import{a as ec,c as Tl,e as _l,f as Ye,g as tc,h as Ld,i as Xo,j as hn,k as jd,m as ei,n as zd,o as Gd,p as ft,q as jr,r as jn,s as nc,t as Jd,u as Qd,v as Ml,w as Ht}from"./chunk-6C6O3FD6.js";import{a as Z,b as xe,c as D}from"./chunk-LURBRU2V.js";import{a as Hd,b as Al,c as Bn,d as Yd}from"./chunk-EYSWTGEH.js";import{a as Zo,b as gt}from"./chunk-SSWG2F2R.js";import{$ as yd,A as ln,Aa as Fn,B as an,Ba as bl,C as Ke,Ca as Ms,D as xs,Da as yl,Ea as Ed,F as me,Fa as vl,G as zo,Ga as Jo,H as G,Ha as Rd,I as je,Ia as Qo,J as gd,Ja as Ad,Ka as y,L as dl,M as Mt,N as bd,O as Ne,P as Za,Q as Nt,R as Xa,S as Hr,T as Yr,U as Hn,V as Ot,X as Go,Y as Ys,Z as cn,_ as Es,a as T,aa as Rs,b as f,ba as vd,c as _,ca as Fr,d as C,da as Fs,e as k,ea as Ut,f as jo,fa as un,ga as wd,ha as X,i as d,ia as $d,j as cl,ja as pl,k as Un,ka as fe,l as _s,la as qr,ma as hl,n as De,na as kd,oa as Sd,p as pd,pa as fl,q as Se,qa as dn,r as Qa,ra as ml,s as hd,sa as gl,t as Hs,u as ul,ua as Td,v as Ur,va as _d,w as Me,wa as Yn,x as St,xa as As,y as fd,ya as He,z as ct,za as xd}from"./chunk-LBEBO2O2.js";var dp=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},Nl=wl(class extends $l{constructor(t){if(super(t),t.type!==qs.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],o=[],l=0;for(let c of t)n[l]=s?s(c,l):l,o[l]=e(c,l),l++;return{values:o,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=Cd(t),{values:o,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,o;let c=this.ut??=[],p=[],m,v,g=0,w=n.length-1,E=0,M=o.length-1;for(;g<=w&&E<=M;)if(n[g]===null)g++;else if(n[w]===null)w--;else if(c[g]===l[E])p[E]=pn(n[g],o[E]),g++,E++;else if(c[w]===l[M])p[M]=pn(n[w],o[M]),w--,M--;else if(c[g]===l[M])p[M]=pn(n[g],o[M]),Br(t,p[M+1],n[g]),g++,M--;else if(c[w]===l[E])p[E]=pn(n[w],o[E]),Br(t,n[g],n[w]),w--,E++;else if(m===void 0&&(m=dp(l,E,M),v=dp(c,g,w)),m.has(c[g]))if(m.has(c[w])){let S=v.get(l[E]),H=S!==void 0?n[S]:null;if(H===null){let Y=Br(t,n[g]);pn(Y,o[E]),p[E]=Y}else p[E]=pn(H,o[E]),Br(t,n[g],H),n[S]=null;E++}else Sl(n[w]),w--;else Sl(n[g]),g++;for(;E<=M;){let S=Br(t,p[M+1]);pn(S,o[E]),p[E++]=S}for(;g<=w;){let S=n[g++];S!==null&&Sl(S)}return this.ut=l,kl(t,p),Un}});var hp="quorumbook";function fp(){try{indexedDB.deleteDatabase(hp)}catch{}}var pp=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(hp,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let o=r(n.result.transaction("keys",t).objectStore("keys"));o.onsuccess=()=>e(o.result),o.onerror=()=>s(o.error)}});async function kg(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await pp("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await pp("readwrite",c=>c.put(l,r))}let s=nc(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await Me("/v1/withdrawal-keys"),o=n.some(l=>l.public_key===s&&(l.expires_at??1/0)>De());if(!o){await _l(t,r,y.status.vault.chain_id);let l=await ct("/v1/withdrawal-keys/prepare",{public_key:s}),c=JSON.stringify(l.typed_data),p=await t.request({method:"eth_signTypedData_v4",params:[r,c]});await ct("/v1/withdrawal-keys",{registration:l.registration,signature:p})}return{key:e.privateKey,publicKey:s,isNew:!o}}async function mp(t,r,e,s=Se()){let{key:n,publicKey:o,isNew:l}=await kg(t,r),c=l?Se():s,{id:p,challenge:m}=await ct("/v1/withdrawals/prepare",{amount:e,public_key:o}),v=Jd(m),g=nc(new Uint8Array(await crypto.subtle.sign("Ed25519",n,v)));await ct("/v1/withdrawals",{id:p,signature:g},Ur(),c)}var ri={budget:500,days:90},Pl=864e5,Sg=3e4,Tg=36e5,Ol,_g=0,Xt=()=>Ol?.account===y.session?.account?Ol?.value:void 0,ds=()=>Xt()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>De());async function ut(){let t=y.session.account,r=++_g,e=await Me("/v1/approvals");return r>(Ol?.request??0)&&(Ol={account:t,value:e,request:r}),e.available&&fp(),Ut(),e}function xg(t,r){if(!(t.account===0&&(r.slot==="new"?Number(t.slot)>0:t.slot===(r.slot??0))&&t.ownSubaccount===(r.deposit!==void 0)&&Number(t.moveToSubaccountUsdc)===Number(r.deposit??0)&&Number(t.budgetUsdc)===Number(r.budget)&&Number(t.periodSeconds)*1e3>=Pl&&Math.abs(Number(t.expiry)/1e6-Number(r.expires_at))<1e3))throw new Error("The server has prepared another approval than yours. Nothing was signed.")}async function oi(t,r,e){let s=y.session.address,n=await ct("/v1/approvals/prepare",r),{approval:o,chain_id:l,transaction:c}=n;t===hn&&xg(n.typed_data.message,r),l&&await _l(t,s,l);let p;l&&c&&await Ml(t,s)?await Wd(t,l,[c],e):p=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let m=De()+(p?Sg:Tg);for(;;)try{let v=await ct("/v1/approvals",{approval:o,signature:p});return await ut(),v}catch(v){if(!(v instanceof Hs)||v.status==="rejected"||De()>m)throw v;await Dd()}}var ac=(t,r)=>({budget:t.toFixed(2),expires_at:De()+Math.round(r*Pl)});async function Cl(t){await an(`/v1/approvals/${t}`),await ut()}var Eg=36e5,cc="agent-name",ps=t=>t.state!=="ended",Ns=()=>Xt()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(ps(r))-Number(ps(t))||r.expires_at-t.expires_at),Gn=t=>t.keys[0]?.label||ps(t)&&Ye[cc]||`Agent ${t.slot}`;async function Ll(t,r){let{slot:e}=t,s=await ct("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});delete Ye[cc];for(let{id:n}of t.keys)await an(`/v1/api-keys/${n}`);return await ut().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function gp(t,{name:r,amount:e,hours:s,budget:n},o,l){let c=o&&await Ll(o,r);o||(Ye[cc]=r);let p=()=>({slot:o?.slot??"new",deposit:Hn(e),budget:Hn(n),expires_at:De()+Math.round(s*Eg)}),m=await Od(()=>oi(t,p(),l));return c&&m.account===o.account?c:Ll(m,r)}var Rg=5,bp=24*366,Ag=64,fn,uc,dc,Dl,hs=class extends X{constructor(){super(...arguments);_(this,fn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";_(this,Dl,async e=>{e.preventDefault();let s=k(this,fn,dc).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=Ns()?.find(c=>c.slot===this.ended?.slot),o=()=>{this.waits="The network confirms, as for a deposit"},l=await gp(ft(),s,n,o);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ut().catch(()=>{});let l=Ns()?.some(c=>ps(c)&&Gn(c)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=Ht(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?Gn(this.ended):"")}render(){let e=k(this,fn,dc).call(this),s=(n,o,l)=>d`<div>
        <label for="agent-${n}"><b>${o}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${Ag}
          autocomplete="off"
          .value=${n==="budget"?f(this,fn,uc):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[n]=c.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return d`<form class="panel money" aria-labelledby="agent-form" @submit=${f(this,Dl)}>
      <h2 id="agent-form">${this.ended?`Start ${Gn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount",`Amount in ${zo()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget",`Budget in ${zo()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${G(e.amount)}`)}
        </button>
        ${this.ended?d`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};fn=new WeakSet,uc=function(){let e=Ot(this.amount);return this.budget??(e?xs(Rg*e):"")},dc=function(){let[e,s,n,o]=[this.name.trim(),Ot(this.amount),Ot(this.hours),Ot(f(this,fn,uc))];return ft()?e?/^\d+$/.test(e)?"Use a letter in the name":Ns()?.some(l=>ps(l)&&Gn(l)===e)?"An agent has this name":s?s>Number(y.balances?.cash??1/0)?"Not enough cash":!n||n>bp?`Enter up to ${bp} hours`:o?{name:e,amount:s,hours:n,budget:o}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},Dl=new WeakMap,T([xe({attribute:!1})],hs.prototype,"ended",2),T([D()],hs.prototype,"name",2),T([D()],hs.prototype,"amount",2),T([D()],hs.prototype,"hours",2),T([D()],hs.prototype,"budget",2),T([D()],hs.prototype,"waits",2),T([D()],hs.prototype,"trouble",2),hs=T([Z("agent-form")],hs);var yp=["-P","-m","quorumbook.client.agent"],Mg={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},Ng={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},vp=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Qr,wp,$p,Os=class extends X{constructor(){super(...arguments);_(this,Qr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=k(this,Qr,wp).call(this),s=(o,l,c)=>d`<label class="option"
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
      <div class="scroll">${zr("client","Client",Mg,this.client,o=>this.client=o)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Ng[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>k(this,Qr,$p).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Qr=new WeakSet,wp=function(){let e=this.python.trim()||"python3",s=[...yp,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},o={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:o},null,2):this.client==="shell"?Object.entries(n).map(([l,c])=>`export ${l}=${vp(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:o}}),"END",`openclaw skills install "$(${vp(e)} ${yp.join(" ")} --skill)" --force`].join(`
`)},$p=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},T([xe({attribute:!1})],Os.prototype,"made",2),T([D()],Os.prototype,"client",2),T([D()],Os.prototype,"python",2),T([D()],Os.prototype,"realMoney",2),T([D()],Os.prototype,"confirms",2),T([D()],Os.prototype,"copied",2),Os=T([Z("agent-setup")],Os);var Og=3e3,Pg={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Jn,Zr,Xr,dt,pc,kp,Sp,Tp,_p,xp,hc,Ks=class extends X{constructor(){super(...arguments);_(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";_(this,Jn,new Map);_(this,Zr);_(this,Xr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Xr))}willUpdate(){Zt("Agents"),y.session?.account!==f(this,Zr)&&(C(this,Zr,y.session?.account),this.made=this.ended=void 0,f(this,Jn).clear(),k(this,dt,pc).call(this))}render(){return d`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${k(this,dt,kp).call(this)}`}};Jn=new WeakMap,Zr=new WeakMap,Xr=new WeakMap,dt=new WeakSet,pc=async function(){if(f(this,Zr)){try{await ut();for(let e of Ns()??[])!ps(e)&&f(this,Jn).has(e.slot)||f(this,Jn).set(e.slot,(await Me(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${Pt(Ke(e))}`}this.requestUpdate(),clearTimeout(f(this,Xr)),this.isConnected&&C(this,Xr,setTimeout(()=>k(this,dt,pc).call(this),Og))}},kp=function(){let[{session:e},s,{made:n}]=[y,Ns(),this],o=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?d`<p class="empty">
        <button class="main" @click=${o}>${me?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?d`<p class="empty">
        <a href="/portfolio">${me?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:s?Xt().available?d`<div class="split agents">
      <div>
        ${n&&Kr(n,d`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":d`<p class="panel empty">You have no agents yet.</p>`}
        ${Nl(s,l=>l.slot,l=>k(this,dt,Sp).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:d`<p class="empty">This exchange does not offer agents yet.</p>`:Zo(4)},Sp=function(e){let{slot:s,subaccount:n}=e,[o,l,c]=[Gn(e),Mt(n.result),ps(e)],p=(m,v,g="")=>d`<div>
        <dt>${m}</dt>
        <dd class=${g}>${v}</dd>
      </div>`;return d`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${o}</h2>
          <small>${c?`Runs until ${Es(e.expires_at)}`:"Ended"} · got ${G(n.deposited)}</small>
        </div>
        <div class="actions">${k(this,dt,Tp).call(this,e,o)}</div>
      </div>
      <dl class="totals">
        ${p("Result",l.text,l.tone)}
        ${c?p("Cash",G(n.cash)):p("Returned to you",G(n.returned))}
        ${p("In shares",G(n.positions_value))}
        ${c?p("Budget left",G(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?d`<p>Nobody else bids for ${Ne(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${k(this,dt,_p).call(this,e)} ${k(this,dt,xp).call(this,f(this,Jn).get(s))}
      ${this.trouble.slot===s?d`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},Tp=function(e,s){let{slot:n}=e,o=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await Ll(e,s))},c=async()=>{await Cl(n),this.made?.slot===n&&(this.made=void 0)};return ps(e)?d`<button ?disabled=${this.busy===n} @click=${()=>k(this,dt,hc).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>k(this,dt,hc).call(this,n,c)}>Stop</button>`:d`<button @click=${o}>Start again</button>`},_p=function(e){return e.state==="other_broker"?d`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:ps(e)?e.keys.length?"":d`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?d`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},xp=function(e){return e?e.length?d`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:o,message:l})=>d`<li>
              <small>${Ys(s)}</small><br />Tried to ${n}. <b>${Pg[o]??Pt(l)}</b>
            </li>`)}
      </ul>
    </details>`:d`<small>No refused attempts.</small>`:""},hc=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${Pt(Ke(n))} Try again.`}),this.busy=0},T([D()],Ks.prototype,"made",2),T([D()],Ks.prototype,"ended",2),T([D()],Ks.prototype,"busy",2),T([D()],Ks.prototype,"trouble",2),T([D()],Ks.prototype,"outdated",2),Ks=T([Z("agents-page")],Ks);var Ep=3650,ii,li,Il,Wl,js=class extends X{constructor(){super(...arguments);this.budget=xs(ds()?.budget??ri.budget);this.days=String(ri.days);this.waits="";this.trouble="";this.closed=()=>{};_(this,ii,!1);_(this,li,()=>this.querySelector("dialog").close());_(this,Il,()=>{this.remove(),this.closed(f(this,ii))});_(this,Wl,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=ac(Ot(this.budget),Ot(this.days));await oi(ft(),s,()=>this.waits="The network confirms, as for a deposit"),C(this,ii,!0),f(this,li).call(this)}catch(s){this.trouble=Ht(s)}this.waits=""})}firstUpdated(){md(this.querySelector("dialog"))}render(){let[e,s]=[Ot(this.budget),Ot(this.days)],n=ft()?e?!s||s>Ep?`Enter up to ${Ep} days`:"":"Enter an amount":"Open the wallet first",o=(l,c)=>d`<label for="approval-${l}"><b>${c}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:p})=>this[l]=p.value}
        />`;return d`<dialog class="panel" aria-labelledby="approval" @close=${f(this,Il)}>
      <form class="money" @submit=${f(this,Wl)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${f(this,li)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${o("budget",`Limit in ${zo()} a day`)} ${o("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};ii=new WeakMap,li=new WeakMap,Il=new WeakMap,Wl=new WeakMap,T([D()],js.prototype,"budget",2),T([D()],js.prototype,"days",2),T([D()],js.prototype,"waits",2),T([D()],js.prototype,"trouble",2),js=T([Z("approval-dialog")],js);var ai=()=>new Promise(t=>{let r=new js;r.closed=t,document.body.append(r)});async function eo(){let t=ft();return!t||t===hn||Xt()?.required&&!jn(t)?ai():(await oi(t,ac(ri.budget,ri.days)),!0)}var Cg="1000";async function fc(t){await Qd(t),jn(t)&&(y.session?.account||await Rl(t,Cg,()=>{}),(await ut()).required&&!ds()&&await eo())}function Lg(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return d`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>d`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function Dg(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?d`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:d`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var ci,Ps,Rp,Vl,to,Ul,Ap,Qn=class extends X{constructor(){super(...arguments);_(this,Ps);this.waits="";this.isUnsupported=!1;this.trouble="";_(this,ci);_(this,to,()=>this.querySelector("dialog")?.close());_(this,Ul,e=>{e.target===e.currentTarget&&f(this,to).call(this)})}updated(){let e=y.session?.account;e&&e!==f(this,ci)&&ut().catch(()=>{}),C(this,ci,e)}open(){this.trouble="",ei()&&Al(import("./passkey-J6N4KH2P.js")).catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=Gd();return d`<dialog class="panel connect" aria-labelledby="connect" @click=${f(this,Ul)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${f(this,to)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${ei()?k(this,Ps,Rp).call(this):y.status?.passkeys?Dg():""}
      ${e.map(s=>k(this,Ps,Vl).call(this,s.name,jn(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!ei()))}
      ${y.status?.test_wallet?d`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||ei())?Lg():""}
    </dialog>`}};ci=new WeakMap,Ps=new WeakSet,Rp=function(){let[e,s]=["Waiting for the passkey\u2026",zd()],n=k(this,Ps,Vl).call(this,"Sign up with a passkey",e,jd,!s),o=k(this,Ps,Vl).call(this,"Log in with your passkey",e,()=>hn,s);return d`${s?[o,n]:[n,o]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},Vl=function(e,s,n,o){return d`<button
      class=${o?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>k(this,Ps,Ap).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},to=new WeakMap,Ul=new WeakMap,Ap=async function(e,s){this.waits=e,this.trouble="";try{await fc(await s()),f(this,to).call(this)}catch(n){this.trouble=Ht(n),this.isUnsupported||=Tl(n)==="passkey_unsupported"}this.waits=""},T([D()],Qn.prototype,"waits",2),T([D()],Qn.prototype,"isUnsupported",2),T([D()],Qn.prototype,"trouble",2),Qn=T([Z("connect-dialog")],Qn);var Hl=t=>t.find(({event_kind:r,result:e,proposal:s})=>r!=="independent"&&Fn(e??s?.price??null)==="yes");function Yl(t){let r=Hl(t),e=r?.proposal&&{...r.proposal,price:"0"};return t.map(s=>e&&s.state==="closed"&&!s.proposal?{...s,proposal:e}:s)}var mc=({source:t,source_url:r})=>/^https?:/i.test(r)?d`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function Ig(t){let{state:r,result:e,proposal:s}=t,n=$d(t);if(n)return`${pl(n)}.`;if(e!==null){if(r==="resolved"&&Fn(e))return"Shares of the right answer were paid out into the cash of their owners.";let[o,l]=[G(100*Number(e)),G(100-100*Number(e))];return`Every 100 shares of ${fe(t,"yes")} paid ${o}, and of ${fe(t,"no")} ${l}, whatever they had cost.`}return r!=="closed"?"The answer is final. One moment\u2026":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`${s.cancels?"All bets are refunded":"It becomes final"}${s.final_at?` on ${Es(s.final_at)}`:""}, unless this is disputed or corrected.`:"Trading is over. The answer has not been proposed yet."}function Mp(t,r){let e=y.position(t.id),s=["yes","no"].filter(o=>Number(e?.[o])).map(o=>`${Ne(e[o])} ${fe(t,o)}`),n=r.length>1&&!bl(t)&&Hl(r);return d`<section class="panel answer outcome" aria-label="Answer">
    <small>${dn(t)}</small>
    <h2>${Ms(t)}</h2>
    ${n?d`<p>${n.result?"Winner":"Proposed winner"}: <b>${n.name}</b></p>`:""}
    <p>${Ig(t)}</p>
    ${s.length?d`<p>You hold ${s.join(" and ")}.</p>`:""}
    ${t.source?d`<small>Source: ${mc(t)}</small>`:""}
    <a class="button" href="/portfolio">Your portfolio</a>
  </section>`}var Wg=1e4,Np=new Map,gc,Op;function Pp(t){return gc??=y.stream.subscribe("live_prices",void 0,({data:r})=>{for(let e of r)Np.set(e.series,e);un()}),clearTimeout(Op),Op=setTimeout(()=>{gc?.(),gc=void 0},Wg),Np.get(t)}var ui=1e3,Vg=6e4,Ug=15e3,bc=new Map;async function yc(t,r=1){let e=bc.get(t)??{askedAt:0,waits:!1};bc.set(t,Object.assign(e,{askedAt:Se(),waits:!0}));try{return e.series=await St(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,un()}}function di(t){let{series:r,askedAt:e=-1/0,waits:s=!1}=bc.get(t)??{},n=De(),o=r?Math.min(Vg,Math.max(ui,(n-Hg(r,n))/10)):3*ui;return!s&&Se()-e>=o&&yc(t).catch(()=>{}),wd(ui-n%ui),r}function Hg({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(o=>He(y.fresh(o)))?e-10*ui:e>=s&&t.markets.some(o=>o.price_to_beat===null)?s:r.find(({results:o})=>o.includes(null))?.ends_at??0}function so({series:t},r){let[e,{starts_at:s,ends_at:n}]=[De(),t],[o,l]=e<s?["Starts in",s-e]:["Ends in",n-e],c=l>0&&!He(r);return d`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Fr(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    ${c?Yg(Pp(t.name),r.price_to_beat,s):""}
    <div>
      <dt>${c?o:"Ended"}</dt>
      <dd><span role="timer">${c?vd(l):Rs(n)}</span></dd>
    </div>
  </dl>`}function Yg(t,r,e){if(!t)return"";let s=De()-t.time,n=Math.max(...[t.value,r??""].map(p=>p.split(".")[1]?.length??0)),o=r&&t.time>=e?Number(t.value)-Number(r):void 0,[l,c]=o?o>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return d`<div>
    <dt>${s<Ug?"Price now":`At ${Rs(t.time)}`}</dt>
    <dd class="live ${c}">
      ${Fr(t.value)}
      <small
        >${o===void 0?"\xA0":`${l} ${Fr(Math.abs(o).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function Cp({results:t},r){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let e=t.filter(s=>Number(s)===1).length;return t.length>1?[String(e),`${e} of ${t.length} YES`,e?"yes":"no"]:e?["\u25B2",fe(r,"yes"),"yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC",fe(r,"no"),"no"]}var Lp=(t,r,e)=>{let s=t.slice(0,r).reverse().map(o=>Cp(o,e)),n=`Last results: ${s.map(([,o])=>o).join(", ")||"none yet"}`;return d`<span class="signs" role="img" aria-label=${n}
    >${s.map(([o,,l])=>d`<i class=${l}>${o}</i>`)}</span
  >`},Dp=(t,r)=>t.length?d`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(e=>{let[s,n,o]=Cp(e,r);return d`<li>
              <a class=${o} href=${Gr(e.slug)}
                ><small>${Rs(e.ends_at)}</small>
                <b
                  >${o&&e.results.length===1?d`<span aria-hidden="true">${s}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Fg=200,Fl=6e4,qg=.1,[Ip,vc]=[100,40],pi=new Map,wc=[],ql=Fl;function Bg(t){let r=pi.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(Fl,e/20);y.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(ql=Math.min(ql,s)),pi.set(t.id,Object.assign(r,{askedAt:performance.now()})),wc.push(t.id)===1&&setTimeout(Wp));let n=He(t)?t.result:As(t),o=n===null?r.prices:[...r.prices,Number(n)];return o.length===1?[...o,...o]:o}async function Wp(){for(let[s,{askedAt:n}]of pi)performance.now()-n>10*Fl&&pi.delete(s);let t=fd(wc.splice(0,Fg)),r=Math.ceil(ql/2e3);ql=Fl,wc.length&&setTimeout(Wp);let{data:e}=await St(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))pi.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});un()}function Bl(t){let r=t.map(Bg),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,o]=[(e+s)/2,Math.max(qg,s-e)],l=m=>m.map((v,g)=>[Ip*g/(m.length-1),vc*(.5-.9*(v-n)/o)]).map(([v,g],w)=>`${w?"L":"M"}${v.toFixed(1)} ${g.toFixed(1)}`).join(""),[c=[],...p]=r;return d`<svg class="spark" viewBox="0 0 ${Ip} ${vc}" preserveAspectRatio="none" aria-hidden="true">
    ${c.length&&!p.length?cl`<path class="area" d="${l(c)}V${vc}H0z"/>`:""}
    ${p.map(m=>cl`<path class="other" d="${l(m)}"/>`)} ${cl`<path d="${l(c)}"/>`}
  </svg>`}var Kg=2,jg=6;function Vp(t,r){let e=r?t.series?.name:void 0,s=e?di(e):void 0,n=s?.current??t,o=m=>e?ni(e,m):Gr(n.slug,m),l=gl(n.markets).slice(0,Kg).map(m=>y.fresh(!e&&y.markets.get(m.id)||m));e||y.learnResults(l);let c=(n.market_count??n.markets.length)-l.length,p=n.markets.length===1?l[0].volume:n.volume;return d`<li class="card">
    <header>
      ${ml(n)}
      <h2><a href=${o()}>${qr(n)}</a></h2>
    </header>
    ${e&&l[0]?so(n,l[0]):""}
    ${n.markets.length===1?zg(l[0],o):Gg(Yl(l),o)}
    <footer>
      <span>${bd(p)} traded${c?` \xB7 ${c} more`:""}</span>
      ${e?Lp(s?.past??[],jg,l[0]):d`<span>${fl(n,l,cn)}</span>`}
    </footer>
  </li>`}var Up=t=>{let r=As(t);return r?Yr(r):"\u2013"};function zg(t,r){if(He(t))return d`${Bl([t])}${Hp(t,"Result: ")}`;let e=o=>d`<a class="button ${o}" href=${r({side:o})}
      >${fe(t,o)} <b class="live">${Yn(t,o)}</b></a
    >`,s=t.up_or_down||t.sides?.length,n=As(t)?s?`chance of ${fe(t,"yes")}`:!t.series&&vl(t)||"chance":"No price yet";return d`<div class="trend">
      <p><b class="live">${Up(t)}</b><small>${n}</small></p>
      ${Bl([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Gg(t,r){let e=(s,n)=>d`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return d`${Bl(t)}
    <ul class="leading">
      ${t.map(s=>d`<li>
            <span>${s.name}</span>
            ${He(s)?Hp(s):d`<b class="live">${Up(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function Hp(t,r=""){let e=Ms(t),s=bl(t)?void 0:Fn(t.result);return d`<p class="result ${s??""}">${s?r:""}${e}</p>`}var Jg={"":"Open",closed:"Awaiting answer",over:"Resolved"},Qg={"":"Most traded",closing:"Closing soon",new:"New"},Zg=24,Xg=10,eb=200,tb=5e3,sb=6,mn=()=>Ge("state")||"open",kc=()=>mn()==="open"||mn()==="over"&&!Ge("search")&&!Ge("periods"),no=({id:t,series:r})=>r&&mn()==="open"?r.name:t;async function $c(t){let r=Ge("sort")||(mn()==="open"?"volume":"new"),e=new URLSearchParams({state:mn(),sort:r,periods:kc()?"current":"all"});for(let n of["search","category"])Ge(n)&&e.set(n,Ge(n));let s={data:[],next_cursor:t};for(let n=0;n<Xg;n++){s.next_cursor&&e.set("cursor",s.next_cursor);let o=await St(`/v1/cards?${e}&limit=${Zg}`,5);if(Object.assign(s,o),o.data.length||!o.next_cursor)break}return s}var oo,hi,jl,io,lo,Zn,fi,Cs,Xe,Yp,Fp,ro,Sc,qp,Bp,Kl=class extends X{constructor(){super(...arguments);_(this,Xe);_(this,oo);_(this,hi);_(this,jl,0);_(this,io,!1);_(this,lo,"");_(this,Zn,new gt(async()=>({state:mn(),...await $c(null)})));_(this,fi,new gt(async()=>(await St("/v1/categories",30)).data));_(this,Cs,()=>{C(this,io,!1),f(this,Zn).start(),f(this,fi).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",f(this,Cs)),addEventListener("popstate",f(this,Cs)),C(this,hi,setInterval(()=>k(this,Xe,Yp).call(this),tb)),f(this,Cs).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",f(this,Cs)),removeEventListener("popstate",f(this,Cs)),clearInterval(f(this,hi)),clearTimeout(f(this,oo))}render(){Zt();let e=[...(f(this,fi).current()??[]).map(({name:o})=>o),Ge("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(o=>[o,o]))},n=({target:o})=>{clearTimeout(f(this,oo)),C(this,oo,setTimeout(()=>k(this,Xe,ro).call(this,{search:o.value.trim()}),eb))};return d`<form class="find" role="search" @submit=${o=>o.preventDefault()}>
        <div class="intro">
          ${Fd?d`<b class="site-name">${Kn.name}</b>`:""}
          <h1>${Kn.headline||"What will happen?"}</h1>
          <p>
            ${Kn.description||`Buy shares in the answer you believe. Each pays ${G(1)} if you are right.`}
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
          ${e.length?bt("category","Category",s,Ge("category"),o=>k(this,Xe,ro).call(this,{category:o})):""}
        </div>
        <div class="selects">
          ${k(this,Xe,Sc).call(this,"state","Which events",Jg)}
          ${mn()==="open"?k(this,Xe,Sc).call(this,"sort","Order of the events",Qg):""}
        </div>
      </form>
      ${lp()}
      ${mn()==="over"&&!Ge("search")?d`<p class="periods">
              <button class="plain link" @click=${()=>k(this,Xe,ro).call(this,{periods:kc()?"all":""})}>
                ${kc()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${f(this,Zn).show(o=>k(this,Xe,qp).call(this,o,o.state==="open"),8)}`}};oo=new WeakMap,hi=new WeakMap,jl=new WeakMap,io=new WeakMap,lo=new WeakMap,Zn=new WeakMap,fi=new WeakMap,Cs=new WeakMap,Xe=new WeakSet,Yp=async function(){let e=f(this,Zn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++jo(this,jl)._%sb)return;let{data:s}=await $c(null).catch(()=>e);if(e!==f(this,Zn).value)return;if(s.length&&!e.data.length)return f(this,Cs).call(this);let n=new Map(s.map(o=>[no(o),o]));for(let o of e.data)o.volume=n.get(no(o))?.volume??o.volume,n.delete(no(o));C(this,io,n.size>0),this.requestUpdate()},Fp=async function(e){C(this,lo,"");try{let{data:s,...n}=await $c(e.next_cursor),o=new Set(e.data.map(no));e.data.push(...s.filter(l=>!o.has(no(l)))),Object.assign(e,n)}catch(s){C(this,lo,Ke(s))}this.requestUpdate()},ro=function(e){let s=new URLSearchParams(location.search);for(let[n,o]of Object.entries(e))o?s.set(n,o):s.delete(n);Jr(`/${s.size?`?${s}`:""}`,!0)},Sc=function(e,s,n){return d`<select
      aria-label=${s}
      @change=${({target:o})=>k(this,Xe,ro).call(this,{[e]:o.value})}
    >
      ${Object.entries(n).map(([o,l])=>d`<option value=${o} .selected=${o===Ge(e)}>${l}</option>`)}
    </select>`},qp=function(e,s){return!e.data.length&&!e.next_cursor?k(this,Xe,Bp).call(this,s):d`${f(this,io)?d`<p class="news"><button class="main" @click=${f(this,Cs)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${Nl(e.data,no,n=>Vp(n,s))}
      </ul>
      ${e.next_cursor?d`<p class="empty">
              <button @click=${()=>k(this,Xe,Fp).call(this,e)}>Show more events</button>
              <small role="alert">${f(this,lo)}</small>
            </p>`:""}`},Bp=function(e){let[s,n]=Ge("search")||Ge("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return d`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?d`<p><button @click=${()=>k(this,Xe,ro).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},Kl=T([Z("event-list")],Kl);var nb={category:"Category",source:"Source",source_url:"Address of the source"},rb={description:"Description",rules:"Rules"},zl,gn=class extends X{constructor(){super(...arguments);this.kind="event";this.note="";_(this,zl,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await ln(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(o){this.note=Ke(o)}})}render(){let{kind:e,about:s,market:n}=this,o=e==="event"?s:n;return d`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${bt("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${o.name}</small>
      ${Kr(`${e} ${o.id}`,d`<form @submit=${f(this,zl)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${o.name} /></label>
          ${Object.entries(rb).map(([l,c])=>d`<label>${c}<textarea name=${l} rows="4" .value=${o[l]}></textarea></label>`)}
          ${Object.entries(nb).map(([l,c])=>d`<label>${c}<input type="text" name=${l} .value=${o[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};zl=new WeakMap,T([xe({attribute:!1})],gn.prototype,"about",2),T([xe({attribute:!1})],gn.prototype,"market",2),T([D()],gn.prototype,"kind",2),T([D()],gn.prototype,"note",2),gn=T([Z("catalogue-editor")],gn);var ob="uplot",ib="u-hz",lb="u-vt",ab="u-title",cb="u-wrap",ub="u-under",db="u-over",pb="u-axis",tr="u-off",hb="u-select",fb="u-cursor-x",mb="u-cursor-y",gb="u-cursor-pt",bb="u-legend",yb="u-live",vb="u-inline",wb="u-series",$b="u-marker",Kp="u-label",kb="u-value",gi="width",bi="height";var jp="bottom",ao="left",Tc="right",Hc="#000",zp=Hc+"0",_c="mousemove",Gp="mousedown",xc="mouseup",Jp="mouseenter",Qp="mouseleave",Zp="dblclick",Sb="resize",Tb="scroll",Xp="change",Xl="dppxchange",Yc="--",go=typeof window<"u",Nc=go?document:null,uo=go?window:null,_b=go?navigator:null,we,Gl;function Oc(){let t=devicePixelRatio;we!=t&&(we=t,Gl&&Cc(Xp,Gl,Oc),Gl=matchMedia(`(min-resolution: ${we-.001}dppx) and (max-resolution: ${we+.001}dppx)`),sr(Xp,Gl,Oc),uo.dispatchEvent(new CustomEvent(Xl)))}function Yt(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function Pc(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Ie(t,r,e){t.style[r]=e+"px"}function fs(t,r,e,s){let n=Nc.createElement(t);return r!=null&&Yt(n,r),e?.insertBefore(n,s),n}function es(t,r){return fs("div",t,r)}var eh=new WeakMap;function Ls(t,r,e,s,n){let o="translate("+r+"px,"+e+"px)",l=eh.get(t);o!=l&&(t.style.transform=o,eh.set(t,o),r<0||e<0||r>s||e>n?Yt(t,tr):Pc(t,tr))}var th=new WeakMap;function sh(t,r,e){let s=r+e,n=th.get(t);s!=n&&(th.set(t,s),t.style.background=r,t.style.borderColor=e)}var nh=new WeakMap;function rh(t,r,e,s){let n=r+""+e,o=nh.get(t);n!=o&&(nh.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var Fc={passive:!0},xb={...Fc,capture:!0};function sr(t,r,e,s){r.addEventListener(t,e,s?xb:Fc)}function Cc(t,r,e,s){r.removeEventListener(t,e,Fc)}go&&Oc();function ms(t,r,e,s){let n;e=e||0,s=s||r.length-1;let o=s<=2147483647;for(;s-e>1;)n=o?e+s>>1:Ft((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function Oh(t){return(e,s,n)=>{let o=-1,l=-1;for(let c=s;c<=n;c++)if(t(e[c])){o=c;break}for(let c=n;c>=s;c--)if(t(e[c])){l=c;break}return[o,l]}}var Ph=t=>t!=null,Ch=t=>t!=null&&t>0,sa=Oh(Ph),Eb=Oh(Ch);function Rb(t,r,e,s=0,n=!1){let o=n?Eb:sa,l=n?Ch:Ph;[r,e]=o(t,r,e);let c=t[r],p=t[r];if(r>-1)if(s==1)c=t[r],p=t[e];else if(s==-1)c=t[e],p=t[r];else for(let m=r;m<=e;m++){let v=t[m];l(v)&&(v<c?c=v:v>p&&(p=v))}return[c??Ee,p??-Ee]}function na(t,r,e,s){let n=lh(t),o=lh(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?zs:Lh,c=n==1?Ft:ts,p=o==1?ts:Ft,m=c(l(tt(t))),v=p(l(tt(r))),g=po(e,m),w=po(e,v);return e==10&&(m<0&&(g=Re(g,-m)),v<0&&(w=Re(w,-v))),s||e==2?(t=g*n,r=w*o):(t=Vh(t,g),r=ra(r,w)),[t,r]}function qc(t,r,e,s){let n=na(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var Bc=.1,oh={mode:3,pad:Bc},vi={pad:0,soft:null,mode:0},Ab={min:vi,max:vi};function ea(t,r,e,s){return oa(e)?ih(t,r,e):(vi.pad=e,vi.soft=s?0:null,vi.mode=s?3:0,ih(t,r,Ab))}function ye(t,r){return t??r}function Mb(t,r,e){for(r=ye(r,0),e=ye(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function ih(t,r,e){let s=e.min,n=e.max,o=ye(s.pad,0),l=ye(n.pad,0),c=ye(s.hard,-Ee),p=ye(n.hard,Ee),m=ye(s.soft,Ee),v=ye(n.soft,-Ee),g=ye(s.mode,0),w=ye(n.mode,0),E=r-t,M=zs(E),S=Tt(tt(t),tt(r)),H=zs(S),Y=tt(H-M);(E<1e-24||Y>10)&&(E=0,(t==0||r==0)&&(E=1e-24,g==2&&m!=Ee&&(o=0),w==2&&v!=-Ee&&(l=0)));let R=E||S||1e3,F=zs(R),O=po(10,Ft(F)),ee=R*(E==0?t==0?.1:1:o),V=Re(Vh(t-ee,O/10),24),ae=t>=m&&(g==1||g==3&&V<=m||g==2&&V>=m)?m:Ee,oe=Tt(c,V<ae&&t>=ae?ae:gs(ae,V)),de=R*(E==0?r==0?.1:1:l),re=Re(ra(r+de,O/10),24),P=r<=v&&(w==1||w==3&&re>=v||w==2&&re<=v)?v:-Ee,le=gs(p,re>P&&r<=P?P:Tt(P,re));return oe==le&&oe==0&&(le=100),[oe,le]}var Nb=new Intl.NumberFormat(go?_b.language:"en-US"),Kc=t=>Nb.format(t),qt=Math,Zl=qt.PI,tt=qt.abs,Ft=qt.floor,et=qt.round,ts=qt.ceil,gs=qt.min,Tt=qt.max,po=qt.pow,lh=qt.sign,zs=qt.log10,Lh=qt.log2,Ob=(t,r=1)=>qt.sinh(t)*r,Ec=(t,r=1)=>qt.asinh(t/r),Ee=1/0;function ah(t){return(zs((t^t>>31)-(t>>31))|0)+1}function Lc(t,r,e){return gs(Tt(t,r),e)}function Dh(t){return typeof t=="function"}function pe(t){return Dh(t)?t:()=>t}var Pb=()=>{},Ih=t=>t,Wh=(t,r)=>r,Cb=t=>null,ch=t=>!0,uh=(t,r)=>t==r,Lb=/\.\d*?(?=9{6,}|0{6,})/gm,nr=t=>{if(Hh(t)||yn.has(t))return t;let r=`${t}`,e=r.match(Lb);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,o]=r.split("e");return+`${nr(n)}e${o}`}return Re(t,s)};function Xn(t,r){return nr(Re(nr(t/r))*r)}function ra(t,r){return nr(ts(nr(t/r))*r)}function Vh(t,r){return nr(Ft(nr(t/r))*r)}function Re(t,r=0){if(Hh(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return et(s)/e}var yn=new Map;function Uh(t){return((""+t).split(".")[1]||"").length}function $i(t,r,e,s){let n=[],o=s.map(Uh);for(let l=r;l<e;l++){let c=tt(l),p=Re(po(t,l),c);for(let m=0;m<s.length;m++){let v=t==10?+`${s[m]}e${l}`:s[m]*p,g=(l>=0?0:c)+(l>=o[m]?0:o[m]),w=t==10?v:Re(v,g);n.push(w),yn.set(w,g)}}return n}var wi={},jc=[],ho=[null,null],bn=Array.isArray,Hh=Number.isInteger,Db=t=>t===void 0;function dh(t){return typeof t=="string"}function oa(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function Ib(t){return t!=null&&typeof t=="object"}var Wb=Object.getPrototypeOf(Uint8Array),Yh="__proto__";function fo(t,r=oa){let e;if(bn(t)){let s=t.find(n=>n!=null);if(bn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=fo(t[n],r)}else e=t.slice()}else if(t instanceof Wb)e=t.slice();else if(r(t)){e={};for(let s in t)s!=Yh&&(e[s]=fo(t[s],r))}else e=t;return e}function Je(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=Yh&&(oa(t[n])?Je(t[n],fo(s[n])):t[n]=fo(s[n]))}return t}var Vb=0,Ub=1,Hb=2;function Yb(t,r,e){for(let s=0,n,o=-1;s<r.length;s++){let l=r[s];if(l>o){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[o=n++]=null}}}function Fb(t,r){if(Kb(t)){let l=t[0].slice();for(let c=1;c<t.length;c++)l.push(...t[c].slice(1));return jb(l[0])||(l=Bb(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let p=t[l][0],m=p.length;for(let v=0;v<m;v++)e.add(p[v])}let s=[Array.from(e).sort((l,c)=>l-c)],n=s[0].length,o=new Map;for(let l=0;l<n;l++)o.set(s[0][l],l);for(let l=0;l<t.length;l++){let c=t[l],p=c[0];for(let m=1;m<c.length;m++){let v=c[m],g=Array(n).fill(void 0),w=r?r[l][m]:Ub,E=[];for(let M=0;M<v.length;M++){let S=v[M],H=o.get(p[M]);S===null?w!=Vb&&(g[H]=S,w==Hb&&E.push(H)):g[H]=S}Yb(g,E,n),s.push(g)}}return s}var qb=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function Bb(t){let r=t[0],e=r.length,s=Array(e);for(let o=0;o<s.length;o++)s[o]=o;s.sort((o,l)=>r[o]-r[l]);let n=[];for(let o=0;o<t.length;o++){let l=t[o],c=Array(e);for(let p=0;p<e;p++)c[p]=l[s[p]];n.push(c)}return n}function Kb(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let o=0;o<e;o++)if(n[o]!=r[o])return!1}}return!0}function jb(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let o=Tt(1,Ft((n-s+1)/r));for(let l=t[s],c=s+o;c<=n;c+=o){let p=t[c];if(p!=null){if(p<=l)return!1;l=p}}return!0}var Fh=["January","February","March","April","May","June","July","August","September","October","November","December"],qh=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Bh(t){return t.slice(0,3)}var zb=qh.map(Bh),Gb=Fh.map(Bh),Jb={MMMM:Fh,MMM:Gb,WWWW:qh,WWW:zb};function mi(t){return(t<10?"0":"")+t}function Qb(t){return(t<10?"00":t<100?"0":"")+t}var Zb={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>mi(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>mi(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>mi(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>mi(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>mi(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>Qb(t.getMilliseconds())};function zc(t,r){r=r||Jb;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?Zb[n[1]]:n[0]);return o=>{let l="";for(let c=0;c<e.length;c++)l+=typeof e[c]=="string"?e[c]:e[c](o,r);return l}}var Xb=new Intl.DateTimeFormat().resolvedOptions().timeZone;function ey(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==Xb?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var Kh=t=>t%1==0,ta=[1,2,2.5,5],ty=$i(10,-32,0,ta),jh=$i(10,0,32,ta),sy=jh.filter(Kh),er=ty.concat(jh),Gc=`
`,zh="{YYYY}",ph=Gc+zh,Gh="{M}/{D}",yi=Gc+Gh,Jl=yi+"/{YY}",Jh="{aa}",ny="{h}:{mm}",co=ny+Jh,hh=Gc+co,fh=":{ss}",ke=null;function Qh(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,o=n*30,l=n*365,p=(t==1?$i(10,0,3,ta).filter(Kh):$i(10,-3,0,ta)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,o,o*2,o*3,o*4,o*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),m=[[l,zh,ke,ke,ke,ke,ke,ke,1],[n*28,"{MMM}",ph,ke,ke,ke,ke,ke,1],[n,Gh,ph,ke,ke,ke,ke,ke,1],[s,"{h}"+Jh,Jl,ke,yi,ke,ke,ke,1],[e,co,Jl,ke,yi,ke,ke,ke,1],[r,fh,Jl+" "+co,ke,yi+" "+co,ke,hh,ke,1],[t,fh+".{fff}",Jl+" "+co,ke,yi+" "+co,ke,hh,ke,1]];function v(g){return(w,E,M,S,H,Y)=>{let R=[],F=H>=l,O=H>=o&&H<l,ee=g(M),V=Re(ee*t,3),ae=Rc(ee.getFullYear(),F?0:ee.getMonth(),O||F?1:ee.getDate()),oe=Re(ae*t,3);if(O||F){let de=O?H/o:0,re=F?H/l:0,P=V==oe?V:Re(Rc(ae.getFullYear()+re,ae.getMonth()+de,1)*t,3),le=new Date(et(P/t)),q=le.getFullYear(),te=le.getMonth();for(let z=0;P<=S;z++){let he=Rc(q+re*z,te+de*z,1),j=he-g(Re(he*t,3));P=Re((+he+j)*t,3),P<=S&&R.push(P)}}else{let de=H>=n?n:H,re=Ft(M)-Ft(V),P=oe+re+ra(V-oe,de);R.push(P);let le=g(P),q=le.getHours()+le.getMinutes()/e+le.getSeconds()/s,te=H/s,z=w.axes[E]._space,he=Y/z;for(;P=Re(P+H,t==1?0:3),!(P>S);)if(te>1){let j=Ft(Re(q+te,6))%24,ge=g(P).getHours()-j;ge>1&&(ge=-1),P-=ge*s,q=(q+te)%24;let Te=R[R.length-1];Re((P-Te)/H,3)*he>=.7&&R.push(P)}else R.push(P)}return R}}return[p,m,v]}var[ry,oy,iy]=Qh(1),[ly,ay,cy]=Qh(.001);$i(2,-53,53,[1]);function mh(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function gh(t,r){return(e,s,n,o,l)=>{let c=r.find(M=>l>=M[0])||r[r.length-1],p,m,v,g,w,E;return s.map(M=>{let S=t(M),H=S.getFullYear(),Y=S.getMonth(),R=S.getDate(),F=S.getHours(),O=S.getMinutes(),ee=S.getSeconds(),V=H!=p&&c[2]||Y!=m&&c[3]||R!=v&&c[4]||F!=g&&c[5]||O!=w&&c[6]||ee!=E&&c[7]||c[1];return p=H,m=Y,v=R,g=F,w=O,E=ee,V(S)})}}function uy(t,r){let e=zc(r);return(s,n,o,l,c)=>n.map(p=>e(t(p)))}function Rc(t,r,e){return new Date(t,r,e)}function bh(t,r){return r(t)}var dy="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function yh(t,r){return(e,s,n,o)=>o==null?Yc:r(t(s))}function py(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function hy(t,r){return t.series[r].fill(t,r)}var fy={show:!0,live:!0,isolate:!1,mount:Pb,markers:{show:!0,width:2,stroke:py,fill:hy,dash:"solid"},idx:null,idxs:null,values:[]};function my(t,r){let e=t.cursor.points,s=es(),n=e.size(t,r);Ie(s,gi,n),Ie(s,bi,n);let o=n/-2;Ie(s,"marginLeft",o),Ie(s,"marginTop",o);let l=e.width(t,r,n);return l&&Ie(s,"borderWidth",l),s}function gy(t,r){let e=t.series[r].points;return e._fill||e._stroke}function by(t,r){let e=t.series[r].points;return e._stroke||e._fill}function yy(t,r){return t.series[r].points.size}var Ac=[0,0];function vy(t,r,e){return Ac[0]=r,Ac[1]=e,Ac}function Ql(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function Mc(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var wy={show:!0,x:!0,y:!0,lock:!1,move:vy,points:{one:!1,show:my,size:yy,width:0,stroke:by,fill:gy},bind:{mousedown:Ql,mouseup:Ql,click:Ql,dblclick:Ql,mousemove:Mc,mouseleave:Mc,mouseenter:Mc},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Zh={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Jc=Je({},Zh,{filter:Wh}),Xh=Je({},Jc,{size:10}),ef=Je({},Zh,{show:!1}),Qc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',tf="bold "+Qc,sf=1.5,vh={show:!0,scale:"x",stroke:Hc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:tf,side:2,grid:Jc,ticks:Xh,border:ef,font:Qc,lineGap:sf,rotate:0},$y="Value",ky="Time",wh={show:!0,scale:"x",auto:!1,sorted:1,min:Ee,max:-Ee,idxs:[]};function Sy(t,r,e,s,n){return r.map(o=>o==null?"":Kc(o))}function Ty(t,r,e,s,n,o,l){let c=[],p=yn.get(n)||0;e=l?e:Re(ra(e,n),p);for(let m=e;m<=s;m=Re(m+n,p))c.push(Object.is(m,-0)?0:m);return c}function Dc(t,r,e,s,n,o,l){let c=[],p=t.scales[t.axes[r].scale].log,m=p==10?zs:Lh,v=Ft(m(e));n=po(p,v),p==10&&(n=er[ms(n,er)]);let g=e,w=n*p;p==10&&(w=er[ms(w,er)]);do c.push(g),g=g+n,p==10&&!yn.has(g)&&(g=Re(g,yn.get(n))),g>=w&&(n=g,w=n*p,p==10&&(w=er[ms(w,er)]));while(g<=s);return c}function _y(t,r,e,s,n,o,l){let p=t.scales[t.axes[r].scale].asinh,m=s>p?Dc(t,r,Tt(p,e),s,n):[p],v=s>=0&&e<=0?[0]:[];return(e<-p?Dc(t,r,Tt(p,-s),-e,n):[p]).reverse().map(w=>-w).concat(v,m)}var nf=/./,xy=/[12357]/,Ey=/[125]/,$h=/1/,Ic=(t,r,e,s)=>t.map((n,o)=>r==4&&n==0||o%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function Ry(t,r,e,s,n){let o=t.axes[e],l=o.scale,c=t.scales[l],p=t.valToPos,m=o._space,v=p(10,l),g=p(9,l)-v>=m?nf:p(7,l)-v>=m?xy:p(5,l)-v>=m?Ey:$h;if(g==$h){let w=tt(p(1,l)-v);if(w<m)return Ic(r.slice().reverse(),c.distr,g,ts(m/w)).reverse()}return Ic(r,c.distr,g,1)}function Ay(t,r,e,s,n){let o=t.axes[e],l=o.scale,c=o._space,p=t.valToPos,m=tt(p(1,l)-p(2,l));return m<c?Ic(r.slice().reverse(),3,nf,ts(c/m)).reverse():r}function My(t,r,e,s){return s==null?Yc:r==null?"":Kc(r)}var kh={show:!0,scale:"y",stroke:Hc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:tf,side:3,grid:Jc,ticks:Xh,border:ef,font:Qc,lineGap:sf,rotate:0};function Ny(t,r){let e=3+(t||1)*2;return Re(e*r,3)}function Oy(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],o=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),c=tt(l-o),p=t.series[r],m=c/(p.points.space*we);return s[1]-s[0]<=m}var Sh={scale:null,auto:!0,sorted:0,min:Ee,max:-Ee},rf=(t,r,e,s,n)=>n,Th={show:!0,auto:!0,sorted:0,gaps:rf,alpha:1,facets:[Je({},Sh,{scale:"x"}),Je({},Sh,{scale:"y"})]},_h={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:rf,alpha:1,points:{show:Oy,filter:null},values:null,min:Ee,max:-Ee,idxs:[],path:null,clip:null};function Py(t,r,e,s,n){return e/10}var of={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},Cy=Je({},of,{time:!1,ori:1}),xh={};function lf(t,r){let e=xh[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,o,l,c,p,m){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(s,n,o,l,c,p,m)}},t!=null&&(xh[t]=e)),e}var mo=1,Wc=2;function rr(t,r,e){let s=t.mode,n=t.series[r],o=s==2?t._data[r]:t._data,l=t.scales,c=t.bbox,p=o[0],m=s==2?o[1]:o[r],v=s==2?l[n.facets[0].scale]:l[t.series[0].scale],g=s==2?l[n.facets[1].scale]:l[n.scale],w=c.left,E=c.top,M=c.width,S=c.height,H=t.valToPosH,Y=t.valToPosV;return v.ori==0?e(n,p,m,v,g,H,Y,w,E,M,S,la,bo,ca,cf,df):e(n,p,m,v,g,Y,H,E,w,S,M,aa,yo,eu,uf,pf)}function Zc(t,r){let e=0,s=0,n=ye(t.bands,jc);for(let o=0;o<n.length;o++){let l=n[o];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function Ly(t,r,e,s,n){let o=t.mode,l=t.series[r],c=o==2?l.facets[1].scale:l.scale,p=t.scales[c];return n==-1?p.min:n==1?p.max:p.distr==3?p.dir==1?p.min:p.max:0}function Gs(t,r,e,s,n,o){return rr(t,r,(l,c,p,m,v,g,w,E,M,S,H)=>{let Y=l.pxRound,R=m.dir*(m.ori==0?1:-1),F=m.ori==0?bo:yo,O,ee;R==1?(O=e,ee=s):(O=s,ee=e);let V=Y(g(c[O],m,S,E)),ae=Y(w(p[O],v,H,M)),oe=Y(g(c[ee],m,S,E)),de=Y(w(o==1?v.max:v.min,v,H,M)),re=new Path2D(n);return F(re,oe,de),F(re,V,de),F(re,V,ae),re})}function ia(t,r,e,s,n,o){let l=null;if(t.length>0){l=new Path2D;let c=r==0?ca:eu,p=e;for(let g=0;g<t.length;g++){let w=t[g];if(w[1]>w[0]){let E=w[0]-p;E>0&&c(l,p,s,E,s+o),p=w[1]}}let m=e+n-p,v=10;m>0&&c(l,p,s-v/2,m,s+o+v)}return l}function Dy(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function Xc(t,r,e,s,n,o,l){let c=[],p=t.length;for(let m=n==1?e:s;m>=e&&m<=s;m+=n)if(r[m]===null){let g=m,w=m;if(n==1)for(;++m<=s&&r[m]===null;)w=m;else for(;--m>=e&&r[m]===null;)w=m;let E=o(t[g]),M=w==g?E:o(t[w]),S=g-n;E=l<=0&&S>=0&&S<p?o(t[S]):E;let Y=w+n;M=l>=0&&Y>=0&&Y<p?o(t[Y]):M,M>=E&&c.push([E,M])}return c}function Eh(t){return t==0?Ih:t==1?et:r=>Xn(r,t)}function af(t){let r=t==0?la:aa,e=t==0?(n,o,l,c,p,m)=>{n.arcTo(o,l,c,p,m)}:(n,o,l,c,p,m)=>{n.arcTo(l,o,p,c,m)},s=t==0?(n,o,l,c,p)=>{n.rect(o,l,c,p)}:(n,o,l,c,p)=>{n.rect(l,o,p,c)};return(n,o,l,c,p,m=0,v=0)=>{m==0&&v==0?s(n,o,l,c,p):(m=gs(m,c/2,p/2),v=gs(v,c/2,p/2),r(n,o+m,l),e(n,o+c,l,o+c,l+p,m),e(n,o+c,l+p,o,l+p,v),e(n,o,l+p,o,l,v),e(n,o,l,o+c,l,m),n.closePath())}}var la=(t,r,e)=>{t.moveTo(r,e)},aa=(t,r,e)=>{t.moveTo(e,r)},bo=(t,r,e)=>{t.lineTo(r,e)},yo=(t,r,e)=>{t.lineTo(e,r)},ca=af(0),eu=af(1),cf=(t,r,e,s,n,o)=>{t.arc(r,e,s,n,o)},uf=(t,r,e,s,n,o)=>{t.arc(e,r,s,n,o)},df=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(r,e,s,n,o,l)},pf=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(e,r,n,s,l,o)};function hf(t){return(r,e,s,n,o)=>rr(r,e,(l,c,p,m,v,g,w,E,M,S,H)=>{let{pxRound:Y,points:R}=l,F,O;m.ori==0?(F=la,O=cf):(F=aa,O=uf);let ee=Re(R.width*we,3),V=(R.size-R.width)/2*we,ae=Re(V*2,3),oe=new Path2D,de=new Path2D,{left:re,top:P,width:le,height:q}=r.bbox;ca(de,re-ae,P-ae,le+ae*2,q+ae*2);let te=z=>{if(p[z]!=null){let he=Y(g(c[z],m,S,E)),j=Y(w(p[z],v,H,M));F(oe,he+V,j),O(oe,he,j,V,0,Zl*2)}};if(o)o.forEach(te);else for(let z=s;z<=n;z++)te(z);return{stroke:ee>0?oe:null,fill:oe,clip:de,flags:mo|Wc}})}function ff(t){return(r,e,s,n,o,l)=>{s!=n&&(o!=s&&l!=s&&t(r,e,s),o!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var Iy=ff(bo),Wy=ff(yo);function mf(t){let r=ye(t?.alignGaps,0);return(e,s,n,o)=>rr(e,s,(l,c,p,m,v,g,w,E,M,S,H)=>{[n,o]=sa(p,n,o);let Y=l.pxRound,R=q=>Y(g(q,m,S,E)),F=q=>Y(w(q,v,H,M)),O,ee;m.ori==0?(O=bo,ee=Iy):(O=yo,ee=Wy);let V=m.dir*(m.ori==0?1:-1),ae={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:mo},oe=ae.stroke,de=!1;if(o-n>=S*4){let q=B=>e.posToVal(B,m.key,!0),te=null,z=null,he,j,Et,We=R(c[V==1?n:o]),ge=R(c[n]),Te=R(c[o]),ce=q(V==1?ge+1:Te-1);for(let B=V==1?n:o;B>=n&&B<=o;B+=V){let Qe=c[B],Ve=(V==1?Qe<ce:Qe>ce)?We:R(Qe),$e=p[B];Ve==We?$e!=null?(j=$e,te==null?(O(oe,Ve,F(j)),he=te=z=j):j<te?te=j:j>z&&(z=j)):$e===null&&(de=!0):(te!=null&&ee(oe,We,F(te),F(z),F(he),F(j)),$e!=null?(j=$e,O(oe,Ve,F(j)),te=z=he=j):(te=z=null,$e===null&&(de=!0)),We=Ve,ce=q(We+V))}te!=null&&te!=z&&Et!=We&&ee(oe,We,F(te),F(z),F(he),F(j))}else for(let q=V==1?n:o;q>=n&&q<=o;q+=V){let te=p[q];te===null?de=!0:te!=null&&O(oe,R(c[q]),F(te))}let[P,le]=Zc(e,s);if(l.fill!=null||P!=0){let q=ae.fill=new Path2D(oe),te=l.fillTo(e,s,l.min,l.max,P),z=F(te),he=R(c[n]),j=R(c[o]);V==-1&&([j,he]=[he,j]),O(q,j,z),O(q,he,z)}if(!l.spanGaps){let q=[];de&&q.push(...Xc(c,p,n,o,V,R,r)),ae.gaps=q=l.gaps(e,s,n,o,q),ae.clip=ia(q,m.ori,E,M,S,H)}return le!=0&&(ae.band=le==2?[Gs(e,s,n,o,oe,-1),Gs(e,s,n,o,oe,1)]:Gs(e,s,n,o,oe,le)),ae})}function Vy(t){let r=ye(t.align,1),e=ye(t.ascDesc,!1),s=ye(t.alignGaps,0),n=ye(t.extend,!1);return(o,l,c,p)=>rr(o,l,(m,v,g,w,E,M,S,H,Y,R,F)=>{[c,p]=sa(g,c,p);let O=m.pxRound,{left:ee,width:V}=o.bbox,ae=ge=>O(M(ge,w,R,H)),oe=ge=>O(S(ge,E,F,Y)),de=w.ori==0?bo:yo,re={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:mo},P=re.stroke,le=w.dir*(w.ori==0?1:-1),q=oe(g[le==1?c:p]),te=ae(v[le==1?c:p]),z=te,he=te;n&&r==-1&&(he=ee,de(P,he,q)),de(P,te,q);for(let ge=le==1?c:p;ge>=c&&ge<=p;ge+=le){let Te=g[ge];if(Te==null)continue;let ce=ae(v[ge]),B=oe(Te);r==1?de(P,ce,q):de(P,z,B),de(P,ce,B),q=B,z=ce}let j=z;n&&r==1&&(j=ee+V,de(P,j,q));let[Et,We]=Zc(o,l);if(m.fill!=null||Et!=0){let ge=re.fill=new Path2D(P),Te=m.fillTo(o,l,m.min,m.max,Et),ce=oe(Te);de(ge,j,ce),de(ge,he,ce)}if(!m.spanGaps){let ge=[];ge.push(...Xc(v,g,c,p,le,ae,s));let Te=m.width*we/2,ce=e||r==1?Te:-Te,B=e||r==-1?-Te:Te;ge.forEach(Qe=>{Qe[0]+=ce,Qe[1]+=B}),re.gaps=ge=m.gaps(o,l,c,p,ge),re.clip=ia(ge,w.ori,H,Y,R,F)}return We!=0&&(re.band=We==2?[Gs(o,l,c,p,P,-1),Gs(o,l,c,p,P,1)]:Gs(o,l,c,p,P,We)),re})}function Rh(t,r,e,s,n,o,l=Ee){if(t.length>1){let c=null;for(let p=0,m=1/0;p<t.length;p++)if(r[p]!==void 0){if(c!=null){let v=tt(t[p]-t[c]);v<m&&(m=v,l=tt(e(t[p],s,n,o)-e(t[c],s,n,o)))}c=p}}return l}function Uy(t){t=t||wi;let r=ye(t.size,[.6,Ee,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let o=pe(n),l=1-r[0],c=ye(r[1],Ee),p=ye(r[2],1),m=ye(t.disp,wi),v=ye(t.each,E=>{}),{fill:g,stroke:w}=m;return(E,M,S,H)=>rr(E,M,(Y,R,F,O,ee,V,ae,oe,de,re,P)=>{let le=Y.pxRound,q=e,te=s*we,z=c*we,he=p*we,j,Et;O.ori==0?[j,Et]=o(E,M):[Et,j]=o(E,M);let We=O.dir*(O.ori==0?1:-1),ge=O.ori==0?ca:eu,Te=O.ori==0?v:(W,Ae,Ze,Tr,On,vs,Pn)=>{v(W,Ae,Ze,On,Tr,Pn,vs)},ce=ye(E.bands,jc).find(W=>W.series[0]==M),B=ce!=null?ce.dir:0,Qe=Y.fillTo(E,M,Y.min,Y.max,B),yt=le(ae(Qe,ee,P,de)),Ve,$e,is,Lt=re,Fe=le(Y.width*we),ys=!1,Ws=null,Kt=null,en=null,$r=null;g!=null&&(Fe==0||w!=null)&&(ys=!0,Ws=g.values(E,M,S,H),Kt=new Map,new Set(Ws).forEach(W=>{W!=null&&Kt.set(W,new Path2D)}),Fe>0&&(en=w.values(E,M,S,H),$r=new Map,new Set(en).forEach(W=>{W!=null&&$r.set(W,new Path2D)})));let{x0:kr,size:Vo}=m;if(kr!=null&&Vo!=null){q=1,R=kr.values(E,M,S,H),kr.unit==2&&(R=R.map(Ze=>E.posToVal(oe+Ze*re,O.key,!0)));let W=Vo.values(E,M,S,H);Vo.unit==2?$e=W[0]*re:$e=V(W[0],O,re,oe)-V(0,O,re,oe),Lt=Rh(R,F,V,O,re,oe,Lt),is=Lt-$e+te}else Lt=Rh(R,F,V,O,re,oe,Lt),is=Lt*l+te,$e=Lt-is;is<1&&(is=0),Fe>=$e/2&&(Fe=0),is<5&&(le=Ih);let Xi=is>0,Mn=Lt-is-(Xi?Fe:0);$e=le(Lc(Mn,he,z)),Ve=(q==0?$e/2:q==We?0:$e)-q*We*((q==0?te/2:0)+(Xi?Fe/2:0));let vt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Sr=ys?null:new Path2D,Vs=null;if(ce!=null)Vs=E.data[ce.series[1]];else{let{y0:W,y1:Ae}=m;W!=null&&Ae!=null&&(F=Ae.values(E,M,S,H),Vs=W.values(E,M,S,H))}let Nn=j*$e,ie=Et*$e;for(let W=We==1?S:H;W>=S&&W<=H;W+=We){let Ae=F[W];if(Ae==null)continue;if(Vs!=null){let Rt=Vs[W]??0;if(Ae-Rt==0)continue;yt=ae(Rt,ee,P,de)}let Ze=O.distr!=2||m!=null?R[W]:W,Tr=V(Ze,O,re,oe),On=ae(ye(Ae,Qe),ee,P,de),vs=le(Tr-Ve),Pn=le(Tt(On,yt)),Dt=le(gs(On,yt)),jt=Pn-Dt;if(Ae!=null){let Rt=Ae<0?ie:Nn,ls=Ae<0?Nn:ie;ys?(Fe>0&&en[W]!=null&&ge($r.get(en[W]),vs,Dt+Ft(Fe/2),$e,Tt(0,jt-Fe),Rt,ls),Ws[W]!=null&&ge(Kt.get(Ws[W]),vs,Dt+Ft(Fe/2),$e,Tt(0,jt-Fe),Rt,ls)):ge(Sr,vs,Dt+Ft(Fe/2),$e,Tt(0,jt-Fe),Rt,ls),Te(E,M,W,vs-Fe/2,Dt,$e+Fe,jt)}}return Fe>0?vt.stroke=ys?$r:Sr:ys||(vt._fill=Y.width==0?Y._fill:Y._stroke??Y._fill,vt.width=0),vt.fill=ys?Kt:Sr,vt})}function Hy(t,r){let e=ye(r?.alignGaps,0);return(s,n,o,l)=>rr(s,n,(c,p,m,v,g,w,E,M,S,H,Y)=>{[o,l]=sa(m,o,l);let R=c.pxRound,F=j=>R(w(j,v,H,M)),O=j=>R(E(j,g,Y,S)),ee,V,ae;v.ori==0?(ee=la,ae=bo,V=df):(ee=aa,ae=yo,V=pf);let oe=v.dir*(v.ori==0?1:-1),de=F(p[oe==1?o:l]),re=de,P=[],le=[];for(let j=oe==1?o:l;j>=o&&j<=l;j+=oe)if(m[j]!=null){let We=p[j],ge=F(We);P.push(re=ge),le.push(O(m[j]))}let q={stroke:t(P,le,ee,ae,V,R),fill:null,clip:null,band:null,gaps:null,flags:mo},te=q.stroke,[z,he]=Zc(s,n);if(c.fill!=null||z!=0){let j=q.fill=new Path2D(te),Et=c.fillTo(s,n,c.min,c.max,z),We=O(Et);ae(j,re,We),ae(j,de,We)}if(!c.spanGaps){let j=[];j.push(...Xc(p,m,o,l,oe,F,e)),q.gaps=j=c.gaps(s,n,o,l,j),q.clip=ia(j,v.ori,M,S,H,Y)}return he!=0&&(q.band=he==2?[Gs(s,n,o,l,te,-1),Gs(s,n,o,l,te,1)]:Gs(s,n,o,l,te,he)),q})}function Yy(t){return Hy(Fy,t)}function Fy(t,r,e,s,n,o){let l=t.length;if(l<2)return null;let c=new Path2D;if(e(c,t[0],r[0]),l==2)s(c,t[1],r[1]);else{let p=Array(l),m=Array(l-1),v=Array(l-1),g=Array(l-1);for(let w=0;w<l-1;w++)v[w]=r[w+1]-r[w],g[w]=t[w+1]-t[w],m[w]=v[w]/g[w];p[0]=m[0];for(let w=1;w<l-1;w++)m[w]===0||m[w-1]===0||m[w-1]>0!=m[w]>0?p[w]=0:(p[w]=3*(g[w-1]+g[w])/((2*g[w]+g[w-1])/m[w-1]+(g[w]+2*g[w-1])/m[w]),isFinite(p[w])||(p[w]=0));p[l-1]=m[l-2];for(let w=0;w<l-1;w++)n(c,t[w]+g[w]/3,r[w]+p[w]*g[w]/3,t[w+1]-g[w]/3,r[w+1]-p[w+1]*g[w]/3,t[w+1],r[w+1])}return c}var Vc=new Set;function Ah(){for(let t of Vc)t.syncRect(!0)}go&&(sr(Sb,uo,Ah),sr(Tb,uo,Ah,!0),sr(Xl,uo,()=>{st.pxRatio=we}));var qy=mf(),By=hf();function Mh(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((o,l)=>Uc(o,l,r,e))}function Ky(t,r){return t.map((e,s)=>s==0?{}:Je({},r,e))}function Uc(t,r,e,s){return Je({},r==0?e:s,t)}function gf(t,r,e){return r==null?ho:[r,e]}var jy=gf;function zy(t,r,e){return r==null?ho:ea(r,e,Bc,!0)}function bf(t,r,e,s){return r==null?ho:na(r,e,t.scales[s].log,!1)}var Gy=bf;function yf(t,r,e,s){return r==null?ho:qc(r,e,t.scales[s].log,!1)}var Jy=yf;function Qy(t,r,e,s,n){let o=Tt(ah(t),ah(r)),l=r-t,c=ms(n/s*l,e);do{let p=e[c],m=s*p/l;if(m>=n&&o+(p<5?yn.get(p):0)<=17)return[p,m]}while(++c<e.length);return[0,0]}function Nh(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=et((e=+n)*we))+"px"),[t,r,e]}function Zy(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=Re(r[2]*we,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function st(t,r,e){let s={mode:ye(t.mode,1)},n=s.mode;function o(i,a,u,h){let b=a.valToPct(i);return h+u*(a.dir==-1?1-b:b)}function l(i,a,u,h){let b=a.valToPct(i);return h+u*(a.dir==-1?b:1-b)}function c(i,a,u,h){return a.ori==0?o(i,a,u,h):l(i,a,u,h)}s.valToPosH=o,s.valToPosV=l;let p=!1;s.status=0;let m=s.root=es(ob);if(t.id!=null&&(m.id=t.id),Yt(m,t.class),t.title){let i=es(ab,m);i.textContent=t.title}let v=fs("canvas"),g=s.ctx=v.getContext("2d"),w=es(cb,m);sr("click",w,i=>{i.target===M&&(Pe!=Lr||Ue!=Dr)&&ht.click(s,i)},!0);let E=s.under=es(ub,w);w.appendChild(v);let M=s.over=es(db,w);t=fo(t);let S=+ye(t.pxAlign,1),H=Eh(S);(t.plugins||[]).forEach(i=>{i.opts&&(t=i.opts(s,t)||t)});let Y=t.ms||.001,R=s.series=n==1?Mh(t.series||[],wh,_h,!1):Ky(t.series||[null],Th),F=s.axes=Mh(t.axes||[],vh,kh,!0),O=s.scales={},ee=s.bands=t.bands||[];ee.forEach(i=>{i.fill=pe(i.fill||null),i.dir=ye(i.dir,-1)});let V=n==2?R[1].facets[0].scale:R[0].scale,ae={axes:lg,series:sg},oe=(t.drawOrder||["axes","series"]).map(i=>ae[i]);function de(i){let a=i.distr==3?u=>zs(u>0?u:i.clamp(s,u,i.min,i.max,i.key)):i.distr==4?u=>Ec(u,i.asinh):i.distr==100?u=>i.fwd(u):u=>u;return u=>{let h=a(u),{_min:b,_max:$}=i,x=$-b;return(h-b)/x}}function re(i){let a=O[i];if(a==null){let u=(t.scales||wi)[i]||wi;if(u.from!=null){re(u.from);let h=Je({},O[u.from],u,{key:i});h.valToPct=de(h),O[i]=h}else{a=O[i]=Je({},i==V?of:Cy,u),a.key=i;let h=a.time,b=a.range,$=bn(b);if((i!=V||n==2&&!h)&&($&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?oh:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?oh:{mode:1,hard:b[1],soft:b[1]}},$=!1),!$&&oa(b))){let x=b;b=(A,N,L)=>N==null?ho:ea(N,L,x)}a.range=pe(b||(h?jy:i==V?a.distr==3?Gy:a.distr==4?Jy:gf:a.distr==3?bf:a.distr==4?yf:zy)),a.auto=pe($?!1:a.auto),a.clamp=pe(a.clamp||Py),a._min=a._max=null,a.valToPct=de(a)}}}re("x"),re("y"),n==1&&R.forEach(i=>{re(i.scale)}),F.forEach(i=>{re(i.scale)});for(let i in t.scales)re(i);let P=O[V],le=P.distr,q,te;P.ori==0?(Yt(m,ib),q=o,te=l):(Yt(m,lb),q=l,te=o);let z={};for(let i in O){let a=O[i];(a.min!=null||a.max!=null)&&(z[i]={min:a.min,max:a.max},a.min=a.max=null)}let he=t.tzDate||(i=>new Date(et(i/Y))),j=t.fmtDate||zc,Et=Y==1?iy(he):cy(he),We=gh(he,mh(Y==1?oy:ay,j)),ge=yh(he,bh(dy,j)),Te=[],ce=s.legend=Je({},fy,t.legend),B=s.cursor=Je({},wy,{drag:{y:n==2}},t.cursor),Qe=ce.show,yt=B.show,Ve=ce.markers;ce.idxs=Te,Ve.width=pe(Ve.width),Ve.dash=pe(Ve.dash),Ve.stroke=pe(Ve.stroke),Ve.fill=pe(Ve.fill);let $e,is,Lt,Fe=[],ys=[],Ws,Kt=!1,en={};if(ce.live){let i=R[1]?R[1].values:null;Kt=i!=null,Ws=Kt?i(s,1,0):{_:0};for(let a in Ws)en[a]=Yc}if(Qe)if($e=fs("table",bb,m),Lt=fs("tbody",null,$e),ce.mount(s,$e),Kt){is=fs("thead",null,$e,Lt);let i=fs("tr",null,is);fs("th",null,i);for(var $r in Ws)fs("th",Kp,i).textContent=$r}else Yt($e,vb),ce.live&&Yt($e,yb);let kr={show:!0},Vo={show:!1};function Xi(i,a){if(a==0&&(Kt||!ce.live||n==2))return ho;let u=[],h=fs("tr",wb,Lt,Lt.childNodes[a]);Yt(h,i.class),i.show||Yt(h,tr);let b=fs("th",null,h);if(Ve.show){let A=es($b,b);if(a>0){let N=Ve.width(s,a);N&&(A.style.border=N+"px "+Ve.dash(s,a)+" "+Ve.stroke(s,a)),A.style.background=Ve.fill(s,a)}}let $=es(Kp,b);i.label instanceof HTMLElement?$.appendChild(i.label):$.textContent=i.label,a>0&&(Ve.show||($.style.color=i.width>0?Ve.stroke(s,a):Ve.fill(s,a)),vt("click",b,A=>{if(B._lock)return;Ln(A);let N=R.indexOf(i);if((A.ctrlKey||A.metaKey)!=ce.isolate){let L=R.some((I,U)=>U>0&&U!=N&&I.show);R.forEach((I,U)=>{U>0&&$s(U,L?U==N?kr:Vo:kr,!0,ze.setSeries)})}else $s(N,{show:!i.show},!0,ze.setSeries)},!1),xr&&vt(Jp,b,A=>{B._lock||(Ln(A),$s(R.indexOf(i),Wr,!0,ze.setSeries))},!1));for(var x in Ws){let A=fs("td",kb,h);A.textContent="--",u.push(A)}return[h,u]}let Mn=new Map;function vt(i,a,u,h=!0){let b=Mn.get(a)||{},$=B.bind[i](s,a,u,h);$&&(sr(i,a,b[i]=$),Mn.set(a,b))}function Sr(i,a,u){let h=Mn.get(a)||{};for(let b in h)(i==null||b==i)&&(Cc(b,a,h[b]),delete h[b]);i==null&&Mn.delete(a)}let Vs=0,Nn=0,ie=0,W=0,Ae=0,Ze=0,Tr=Ae,On=Ze,vs=ie,Pn=W,Dt=0,jt=0,Rt=0,ls=0;s.bbox={};let Ra=!1,el=!1,_r=!1,Cn=!1,tl=!1,zt=!1;function Aa(i,a,u){(u||i!=s.width||a!=s.height)&&Du(i,a),Nr(!1),_r=!0,el=!0,Or()}function Du(i,a){s.width=Vs=ie=i,s.height=Nn=W=a,Ae=Ze=0,Gm(),Jm();let u=s.bbox;Dt=u.left=Xn(Ae*we,.5),jt=u.top=Xn(Ze*we,.5),Rt=u.width=Xn(ie*we,.5),ls=u.height=Xn(W*we,.5)}let Km=3;function jm(){let i=!1,a=0;for(;!i;){a++;let u=og(a),h=ig(a);i=a==Km||u&&h,i||(Du(s.width,s.height),el=!0)}}function zm({width:i,height:a}){Aa(i,a)}s.setSize=zm;function Gm(){let i=!1,a=!1,u=!1,h=!1;F.forEach((b,$)=>{if(b.show&&b._show){let{side:x,_size:A}=b,N=x%2,L=b.label!=null?b.labelSize:0,I=A+L;I>0&&(N?(ie-=I,x==3?(Ae+=I,h=!0):u=!0):(W-=I,x==0?(Ze+=I,i=!0):a=!0))}}),Dn[0]=i,Dn[1]=u,Dn[2]=a,Dn[3]=h,ie-=tn[1]+tn[3],Ae+=tn[3],W-=tn[2]+tn[0],Ze+=tn[0]}function Jm(){let i=Ae+ie,a=Ze+W,u=Ae,h=Ze;function b($,x){switch($){case 1:return i+=x,i-x;case 2:return a+=x,a-x;case 3:return u-=x,u+x;case 0:return h-=x,h+x}}F.forEach(($,x)=>{if($.show&&$._show){let A=$.side;$._pos=b(A,$._size),$.label!=null&&($._lpos=b(A,$.labelSize))}})}if(B.dataIdx==null){let i=B.hover,a=i.skip=new Set(i.skip??[]);a.add(void 0);let u=i.prox=pe(i.prox),h=i.bias??=0;B.dataIdx=(b,$,x,A)=>{if($==0)return x;let N=x,L=u(b,$,x,A)??Ee,I=L>=0&&L<Ee,U=P.ori==0?ie:W,se=B.left,ve=r[0],be=r[$];if(a.has(be[x])){N=null;let ue=null,Q=null,K;if(h==0||h==-1)for(K=x;ue==null&&K-- >0;)a.has(be[K])||(ue=K);if(h==0||h==1)for(K=x;Q==null&&K++<be.length;)a.has(be[K])||(Q=K);if(ue!=null||Q!=null)if(I){let Le=ue==null?-1/0:q(ve[ue],P,U,0),qe=Q==null?1/0:q(ve[Q],P,U,0),at=se-Le,_e=qe-se;at<=_e?at<=L&&(N=ue):_e<=L&&(N=Q)}else N=Q==null?ue:ue==null?Q:x-ue<=Q-x?ue:Q}else I&&tt(se-q(ve[x],P,U,0))>L&&(N=null);return N}}let Ln=i=>{B.event=i};B.idxs=Te,B._lock=!1;let mt=B.points;mt.show=pe(mt.show),mt.size=pe(mt.size),mt.stroke=pe(mt.stroke),mt.width=pe(mt.width),mt.fill=pe(mt.fill);let ws=s.focus=Je({},t.focus||{alpha:.3},B.focus),xr=ws.prox>=0,Er=xr&&mt.one,Gt=[],Rr=[],Ar=[];function Iu(i,a){let u=mt.show(s,a);if(u instanceof HTMLElement)return Yt(u,gb),Yt(u,i.class),Ls(u,-10,-10,ie,W),M.insertBefore(u,Gt[a]),u}function Wu(i,a){if(n==1||a>0){let u=n==1&&O[i.scale].time,h=i.value;i.value=u?dh(h)?yh(he,bh(h,j)):h||ge:h||My,i.label=i.label||(u?ky:$y)}if(Er||a>0){i.width=i.width==null?1:i.width,i.paths=i.paths||qy||Cb,i.fillTo=pe(i.fillTo||Ly),i.pxAlign=+ye(i.pxAlign,S),i.pxRound=Eh(i.pxAlign),i.stroke=pe(i.stroke||null),i.fill=pe(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let u=Ny(Tt(1,i.width),1),h=i.points=Je({},{size:u,width:Tt(1,u*.2),stroke:i.stroke,space:u*2,paths:By,_stroke:null,_fill:null},i.points);h.show=pe(h.show),h.filter=pe(h.filter),h.fill=pe(h.fill),h.stroke=pe(h.stroke),h.paths=pe(h.paths),h.pxAlign=i.pxAlign}if(Qe){let u=Xi(i,a);Fe.splice(a,0,u[0]),ys.splice(a,0,u[1]),ce.values.push(null)}if(yt){Te.splice(a,0,null);let u=null;Er?a==0&&(u=Iu(i,a)):a>0&&(u=Iu(i,a)),Gt.splice(a,0,u),Rr.splice(a,0,0),Ar.splice(a,0,0)}lt("addSeries",a)}function Qm(i,a){a=a??R.length,i=n==1?Uc(i,a,wh,_h):Uc(i,a,{},Th),R.splice(a,0,i),Wu(R[a],a)}s.addSeries=Qm;function Zm(i){if(R.splice(i,1),Qe){ce.values.splice(i,1),ys.splice(i,1);let a=Fe.splice(i,1)[0];Sr(null,a.firstChild),a.remove()}yt&&(Te.splice(i,1),Gt.splice(i,1)[0].remove(),Rr.splice(i,1),Ar.splice(i,1)),lt("delSeries",i)}s.delSeries=Zm;let Dn=[!1,!1,!1,!1];function Xm(i,a){if(i._show=i.show,i.show){let u=i.side%2,h=O[i.scale];h==null&&(i.scale=u?R[1].scale:V,h=O[i.scale]);let b=h.time;i.size=pe(i.size),i.space=pe(i.space),i.rotate=pe(i.rotate),bn(i.incrs)&&i.incrs.forEach(x=>{!yn.has(x)&&yn.set(x,Uh(x))}),i.incrs=pe(i.incrs||(h.distr==2?sy:b?Y==1?ry:ly:er)),i.splits=pe(i.splits||(b&&h.distr==1?Et:h.distr==3?Dc:h.distr==4?_y:Ty)),i.stroke=pe(i.stroke),i.grid.stroke=pe(i.grid.stroke),i.ticks.stroke=pe(i.ticks.stroke),i.border.stroke=pe(i.border.stroke);let $=i.values;i.values=bn($)&&!bn($[0])?pe($):b?bn($)?gh(he,mh($,j)):dh($)?uy(he,$):$||We:$||Sy,i.filter=pe(i.filter||(h.distr>=3&&h.log==10?Ry:h.distr==3&&h.log==2?Ay:Wh)),i.font=Nh(i.font),i.labelFont=Nh(i.labelFont),i._size=i.size(s,null,a,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Dn[a]=!0,i._el=es(pb,w))}}function Uo(i,a,u,h){let[b,$,x,A]=u,N=a%2,L=0;return N==0&&(A||$)&&(L=a==0&&!b||a==2&&!x?et(vh.size/3):0),N==1&&(b||x)&&(L=a==1&&!$||a==3&&!A?et(kh.size/2):0),L}let Vu=s.padding=(t.padding||[Uo,Uo,Uo,Uo]).map(i=>pe(ye(i,Uo))),tn=s._padding=Vu.map((i,a)=>i(s,a,Dn,0)),pt,nt=null,rt=null,sl=n==1?R[0].idxs:null,as=null,Ho=!1;function Uu(i,a){if(r=i??[],s.data=s._data=r,n==2){pt=0;for(let u=1;u<R.length;u++)pt+=r[u][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),as=r[0],pt=as.length;let u=r;if(le==2){u=r.slice();let h=u[0]=Array(pt);for(let b=0;b<pt;b++)h[b]=b}s._data=r=u}if(Nr(!0),lt("setData"),le==2&&(_r=!0),a!==!1){let u=P;u.auto(s,Ho)?Ma():nn(V,u.min,u.max),Cn=Cn||B.left>=0,zt=!0,Or()}}s.setData=Uu;function Ma(){Ho=!0;let i,a;n==1&&(pt>0?(nt=sl[0]=0,rt=sl[1]=pt-1,i=r[0][nt],a=r[0][rt],le==2?(i=nt,a=rt):i==a&&(le==3?[i,a]=na(i,i,P.log,!1):le==4?[i,a]=qc(i,i,P.log,!1):P.time?a=i+et(86400/Y):[i,a]=ea(i,a,Bc,!0))):(nt=sl[0]=i=null,rt=sl[1]=a=null)),nn(V,i,a)}let nl,Mr,Na,Oa,Pa,Ca,La,Da,Ia,At;function Hu(i,a,u,h,b,$){i??=zp,u??=jc,h??="butt",b??=zp,$??="round",i!=nl&&(g.strokeStyle=nl=i),b!=Mr&&(g.fillStyle=Mr=b),a!=Na&&(g.lineWidth=Na=a),$!=Pa&&(g.lineJoin=Pa=$),h!=Ca&&(g.lineCap=Ca=h),u!=Oa&&g.setLineDash(Oa=u)}function Yu(i,a,u,h){a!=Mr&&(g.fillStyle=Mr=a),i!=La&&(g.font=La=i),u!=Da&&(g.textAlign=Da=u),h!=Ia&&(g.textBaseline=Ia=h)}function Wa(i,a,u,h,b=0){if(h.length>0&&i.auto(s,Ho)&&(a==null||a.min==null)){let $=ye(nt,0),x=ye(rt,h.length-1),A=u.min==null?Rb(h,$,x,b,i.distr==3):[u.min,u.max];i.min=gs(i.min,u.min=A[0]),i.max=Tt(i.max,u.max=A[1])}}let Fu={min:null,max:null};function eg(){for(let h in O){let b=O[h];z[h]==null&&(b.min==null||z[V]!=null&&b.auto(s,Ho))&&(z[h]=Fu)}for(let h in O){let b=O[h];z[h]==null&&b.from!=null&&z[b.from]!=null&&(z[h]=Fu)}z[V]!=null&&Nr(!0);let i={};for(let h in z){let b=z[h];if(b!=null){let $=i[h]=fo(O[h],Ib);if(b.min!=null)Je($,b);else if(h!=V||n==2)if(pt==0&&$.from==null){let x=$.range(s,null,null,h);$.min=x[0],$.max=x[1]}else $.min=Ee,$.max=-Ee}}if(pt>0){R.forEach((h,b)=>{if(n==1){let $=h.scale,x=z[$];if(x==null)return;let A=i[$];if(b==0){let N=A.range(s,A.min,A.max,$);A.min=N[0],A.max=N[1],nt=ms(A.min,r[0]),rt=ms(A.max,r[0]),rt-nt>1&&(r[0][nt]<A.min&&nt++,r[0][rt]>A.max&&rt--),h.min=as[nt],h.max=as[rt]}else h.show&&h.auto&&Wa(A,x,h,r[b],h.sorted);h.idxs[0]=nt,h.idxs[1]=rt}else if(b>0&&h.show&&h.auto){let[$,x]=h.facets,A=$.scale,N=x.scale,[L,I]=r[b],U=i[A],se=i[N];U!=null&&Wa(U,z[A],$,L,$.sorted),se!=null&&Wa(se,z[N],x,I,x.sorted),h.min=x.min,h.max=x.max}});for(let h in i){let b=i[h],$=z[h];if(b.from==null&&($==null||$.min==null)){let x=b.range(s,b.min==Ee?null:b.min,b.max==-Ee?null:b.max,h);b.min=x[0],b.max=x[1]}}}for(let h in i){let b=i[h];if(b.from!=null){let $=i[b.from];if($.min==null)b.min=b.max=null;else{let x=b.range(s,$.min,$.max,h);b.min=x[0],b.max=x[1]}}}let a={},u=!1;for(let h in i){let b=i[h],$=O[h];if($.min!=b.min||$.max!=b.max){$.min=b.min,$.max=b.max;let x=$.distr;$._min=x==3?zs($.min):x==4?Ec($.min,$.asinh):x==100?$.fwd($.min):$.min,$._max=x==3?zs($.max):x==4?Ec($.max,$.asinh):x==100?$.fwd($.max):$.max,a[h]=u=!0}}if(u){R.forEach((h,b)=>{n==2?b>0&&a.y&&(h._paths=null):a[h.scale]&&(h._paths=null)});for(let h in a)_r=!0,lt("setScale",h);yt&&B.left>=0&&(Cn=zt=!0)}for(let h in z)z[h]=null}function tg(i){let a=Lc(nt-1,0,pt-1),u=Lc(rt+1,0,pt-1);for(;i[a]==null&&a>0;)a--;for(;i[u]==null&&u<pt-1;)u++;return[a,u]}function sg(){if(pt>0){let i=R.some(a=>a._focus)&&At!=ws.alpha;i&&(g.globalAlpha=At=ws.alpha),R.forEach((a,u)=>{if(u>0&&a.show&&(qu(u,!1),qu(u,!0),a._paths==null)){let h=At;At!=a.alpha&&(g.globalAlpha=At=a.alpha);let b=n==2?[0,r[u][0].length-1]:tg(r[u]);a._paths=a.paths(s,u,b[0],b[1]),At!=h&&(g.globalAlpha=At=h)}}),R.forEach((a,u)=>{if(u>0&&a.show){let h=At;At!=a.alpha&&(g.globalAlpha=At=a.alpha),a._paths!=null&&Bu(u,!1);{let b=a._paths!=null?a._paths.gaps:null,$=a.points.show(s,u,nt,rt,b),x=a.points.filter(s,u,$,b);($||x)&&(a.points._paths=a.points.paths(s,u,nt,rt,x),Bu(u,!0))}At!=h&&(g.globalAlpha=At=h),lt("drawSeries",u)}}),i&&(g.globalAlpha=At=1)}}function qu(i,a){let u=a?R[i].points:R[i];u._stroke=u.stroke(s,i),u._fill=u.fill(s,i)}function Bu(i,a){let u=a?R[i].points:R[i],{stroke:h,fill:b,clip:$,flags:x,_stroke:A=u._stroke,_fill:N=u._fill,_width:L=u.width}=u._paths;L=Re(L*we,3);let I=null,U=L%2/2;a&&N==null&&(N=L>0?"#fff":A);let se=u.pxAlign==1&&U>0;if(se&&g.translate(U,U),!a){let ve=Dt-L/2,be=jt-L/2,ue=Rt+L,Q=ls+L;I=new Path2D,I.rect(ve,be,ue,Q)}a?Va(A,L,u.dash,u.cap,N,h,b,x,$):ng(i,A,L,u.dash,u.cap,N,h,b,x,I,$),se&&g.translate(-U,-U)}function ng(i,a,u,h,b,$,x,A,N,L,I){let U=!1;N!=0&&ee.forEach((se,ve)=>{if(se.series[0]==i){let be=R[se.series[1]],ue=r[se.series[1]],Q=(be._paths||wi).band;bn(Q)&&(Q=se.dir==1?Q[0]:Q[1]);let K,Le=null;be.show&&Q&&Mb(ue,nt,rt)?(Le=se.fill(s,ve)||$,K=be._paths.clip):Q=null,Va(a,u,h,b,Le,x,A,N,L,I,K,Q),U=!0}}),U||Va(a,u,h,b,$,x,A,N,L,I)}let Ku=mo|Wc;function Va(i,a,u,h,b,$,x,A,N,L,I,U){Hu(i,a,u,h,b),(N||L||U)&&(g.save(),N&&g.clip(N),L&&g.clip(L)),U?(A&Ku)==Ku?(g.clip(U),I&&g.clip(I),ol(b,x),rl(i,$,a)):A&Wc?(ol(b,x),g.clip(U),rl(i,$,a)):A&mo&&(g.save(),g.clip(U),I&&g.clip(I),ol(b,x),g.restore(),rl(i,$,a)):(ol(b,x),rl(i,$,a)),(N||L||U)&&g.restore()}function rl(i,a,u){u>0&&(a instanceof Map?a.forEach((h,b)=>{g.strokeStyle=nl=b,g.stroke(h)}):a!=null&&i&&g.stroke(a))}function ol(i,a){a instanceof Map?a.forEach((u,h)=>{g.fillStyle=Mr=h,g.fill(u)}):a!=null&&i&&g.fill(a)}function rg(i,a,u,h){let b=F[i],$;if(h<=0)$=[0,0];else{let x=b._space=b.space(s,i,a,u,h),A=b._incrs=b.incrs(s,i,a,u,h,x);$=Qy(a,u,A,h,x)}return b._found=$}function Ua(i,a,u,h,b,$,x,A,N,L){let I=x%2/2;S==1&&g.translate(I,I),Hu(A,x,N,L,A),g.beginPath();let U,se,ve,be,ue=b+(h==0||h==3?-$:$);u==0?(se=b,be=ue):(U=b,ve=ue);for(let Q=0;Q<i.length;Q++)a[Q]!=null&&(u==0?U=ve=i[Q]:se=be=i[Q],g.moveTo(U,se),g.lineTo(ve,be));g.stroke(),S==1&&g.translate(-I,-I)}function og(i){let a=!0;return F.forEach((u,h)=>{if(!u.show)return;let b=O[u.scale];if(b.min==null){u._show&&(a=!1,u._show=!1,Nr(!1));return}else u._show||(a=!1,u._show=!0,Nr(!1));let $=u.side,x=$%2,{min:A,max:N}=b,[L,I]=rg(h,A,N,x==0?ie:W);if(I==0)return;let U=b.distr==2,se=u._splits=u.splits(s,h,A,N,L,I,U),ve=b.distr==2?se.map(K=>as[K]):se,be=b.distr==2?as[se[1]]-as[se[0]]:L,ue=u._values=u.values(s,u.filter(s,ve,h,I,be),h,I,be);u._rotate=$==2?u.rotate(s,ue,h,I):0;let Q=u._size;u._size=ts(u.size(s,ue,h,i)),Q!=null&&u._size!=Q&&(a=!1)}),a}function ig(i){let a=!0;return Vu.forEach((u,h)=>{let b=u(s,h,Dn,i);b!=tn[h]&&(a=!1),tn[h]=b}),a}function lg(){for(let i=0;i<F.length;i++){let a=F[i];if(!a.show||!a._show)continue;let u=a.side,h=u%2,b,$,x=a.stroke(s,i),A=u==0||u==3?-1:1,[N,L]=a._found;if(a.label!=null){let $t=a.labelGap*A,Vt=et((a._lpos+$t)*we);Yu(a.labelFont[0],x,"center",u==2?"top":jp),g.save(),h==1?(b=$=0,g.translate(Vt,et(jt+ls/2)),g.rotate((u==3?-Zl:Zl)/2)):(b=et(Dt+Rt/2),$=Vt);let Vn=Dh(a.label)?a.label(s,i,N,L):a.label;g.fillText(Vn,b,$),g.restore()}if(L==0)continue;let I=O[a.scale],U=h==0?Rt:ls,se=h==0?Dt:jt,ve=a._splits,be=I.distr==2?ve.map($t=>as[$t]):ve,ue=I.distr==2?as[ve[1]]-as[ve[0]]:N,Q=a.ticks,K=a.border,Le=Q.show?Q.size:0,qe=et(Le*we),at=et((a.alignTo==2?a._size-Le-a.gap:a.gap)*we),_e=a._rotate*-Zl/180,Be=H(a._pos*we),It=(qe+at)*A,wt=Be+It;$=h==0?wt:0,b=h==1?wt:0;let Jt=a.font[0],cs=a.align==1?ao:a.align==2?Tc:_e>0?ao:_e<0?Tc:h==0?"center":u==3?Tc:ao,Ss=_e||h==1?"middle":u==2?"top":jp;Yu(Jt,x,cs,Ss);let Wt=a.font[1]*a.lineGap,Qt=ve.map($t=>H(c($t,I,U,se))),us=a._values;for(let $t=0;$t<us.length;$t++){let Vt=us[$t];if(Vt!=null){h==0?b=Qt[$t]:$=Qt[$t],Vt=""+Vt;let Vn=Vt.indexOf(`
`)==-1?[Vt]:Vt.split(/\n/gm);for(let kt=0;kt<Vn.length;kt++){let dd=Vn[kt];_e?(g.save(),g.translate(b,$+kt*Wt),g.rotate(_e),g.fillText(dd,0,0),g.restore()):g.fillText(dd,b,$+kt*Wt)}}}Q.show&&Ua(Qt,Q.filter(s,be,i,L,ue),h,u,Be,qe,Re(Q.width*we,3),Q.stroke(s,i),Q.dash,Q.cap);let Ts=a.grid;Ts.show&&Ua(Qt,Ts.filter(s,be,i,L,ue),h,h==0?2:1,h==0?jt:Dt,h==0?ls:Rt,Re(Ts.width*we,3),Ts.stroke(s,i),Ts.dash,Ts.cap),K.show&&Ua([Be],[1],h==0?1:0,h==0?1:2,h==1?jt:Dt,h==1?ls:Rt,Re(K.width*we,3),K.stroke(s,i),K.dash,K.cap)}lt("drawAxes")}function Nr(i){R.forEach((a,u)=>{u>0&&(a._paths=null,i&&(n==1?(a.min=null,a.max=null):a.facets.forEach(h=>{h.min=null,h.max=null})))})}let il=!1,Ha=!1,Yo=[];function ag(){Ha=!1;for(let i=0;i<Yo.length;i++)lt(...Yo[i]);Yo.length=0}function Or(){il||(qb(ju),il=!0)}function cg(i,a=!1){il=!0,Ha=a,i(s),ju(),a&&Yo.length>0&&queueMicrotask(ag)}s.batch=cg;function ju(){if(Ra&&(eg(),Ra=!1),_r&&(jm(),_r=!1),el){if(Ie(E,ao,Ae),Ie(E,"top",Ze),Ie(E,gi,ie),Ie(E,bi,W),Ie(M,ao,Ae),Ie(M,"top",Ze),Ie(M,gi,ie),Ie(M,bi,W),Ie(w,gi,Vs),Ie(w,bi,Nn),v.width=et(Vs*we),v.height=et(Nn*we),F.forEach(({_el:i,_show:a,_size:u,_pos:h,side:b})=>{if(i!=null)if(a){let $=b===3||b===0?u:0,x=b%2==1;Ie(i,x?"left":"top",h-$),Ie(i,x?"width":"height",u),Ie(i,x?"top":"left",x?Ze:Ae),Ie(i,x?"height":"width",x?W:ie),Pc(i,tr)}else Yt(i,tr)}),nl=Mr=Na=Pa=Ca=La=Da=Ia=Oa=null,At=1,Bo(!0),Ae!=Tr||Ze!=On||ie!=vs||W!=Pn){Nr(!1);let i=ie/vs,a=W/Pn;if(yt&&!Cn&&B.left>=0){B.left*=i,B.top*=a,Pr&&Ls(Pr,et(B.left),0,ie,W),Cr&&Ls(Cr,0,et(B.top),ie,W);for(let u=0;u<Gt.length;u++){let h=Gt[u];h!=null&&(Rr[u]*=i,Ar[u]*=a,Ls(h,ts(Rr[u]),ts(Ar[u]),ie,W))}}if(Ce.show&&!tl&&Ce.left>=0&&Ce.width>0){Ce.left*=i,Ce.width*=i,Ce.top*=a,Ce.height*=a;for(let u in ja)Ie(Ir,u,Ce[u])}Tr=Ae,On=Ze,vs=ie,Pn=W}lt("setSize"),el=!1}Vs>0&&Nn>0&&(g.clearRect(0,0,v.width,v.height),lt("drawClear"),oe.forEach(i=>i()),lt("draw")),Ce.show&&tl&&(ll(Ce),tl=!1),yt&&Cn&&(Wn(null,!0,!1),Cn=!1),ce.show&&ce.live&&zt&&(Ba(),zt=!1),p||(p=!0,s.status=1,lt("ready")),Ho=!1,il=!1}s.redraw=(i,a)=>{_r=a||!1,i!==!1?nn(V,P.min,P.max):Or()};function Ya(i,a){let u=O[i];if(u.from==null){if(pt==0){let h=u.range(s,a.min,a.max,i);a.min=h[0],a.max=h[1]}if(a.min>a.max){let h=a.min;a.min=a.max,a.max=h}if(pt>1&&a.min!=null&&a.max!=null&&a.max-a.min<1e-16)return;i==V&&u.distr==2&&pt>0&&(a.min=ms(a.min,r[0]),a.max=ms(a.max,r[0]),a.min==a.max&&a.max++),z[i]=a,Ra=!0,Or()}}s.setScale=Ya;let Fa,qa,Pr,Cr,zu,Gu,Lr,Dr,Ju,Qu,Pe,Ue,sn=!1,ht=B.drag,ot=ht.x,it=ht.y;yt&&(B.x&&(Fa=es(fb,M)),B.y&&(qa=es(mb,M)),P.ori==0?(Pr=Fa,Cr=qa):(Pr=qa,Cr=Fa),Pe=B.left,Ue=B.top);let Ce=s.select=Je({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),Ir=Ce.show?es(hb,Ce.over?M:E):null;function ll(i,a){if(Ce.show){for(let u in i)Ce[u]=i[u],u in ja&&Ie(Ir,u,i[u]);a!==!1&&lt("setSelect")}}s.setSelect=ll;function ug(i){if(R[i].show)Qe&&Pc(Fe[i],tr);else if(Qe&&Yt(Fe[i],tr),yt){let u=Er?Gt[0]:Gt[i];u!=null&&Ls(u,-10,-10,ie,W)}}function nn(i,a,u){Ya(i,{min:a,max:u})}function $s(i,a,u,h){a.focus!=null&&mg(i),a.show!=null&&R.forEach((b,$)=>{$>0&&(i==$||i==null)&&(b.show=a.show,ug($),n==2?(nn(b.facets[0].scale,null,null),nn(b.facets[1].scale,null,null)):nn(b.scale,null,null),Or())}),u!==!1&&lt("setSeries",i,a),h&&Ko("setSeries",s,i,a)}s.setSeries=$s;function dg(i,a){Je(ee[i],a)}function pg(i,a){i.fill=pe(i.fill||null),i.dir=ye(i.dir,-1),a=a??ee.length,ee.splice(a,0,i)}function hg(i){i==null?ee.length=0:ee.splice(i,1)}s.addBand=pg,s.setBand=dg,s.delBand=hg;function fg(i,a){R[i].alpha=a,yt&&Gt[i]!=null&&(Gt[i].style.opacity=a),Qe&&Fe[i]&&(Fe[i].style.opacity=a)}let Us,rn,In,Wr={focus:!0};function mg(i){if(i!=In){let a=i==null,u=ws.alpha!=1;R.forEach((h,b)=>{if(n==1||b>0){let $=a||b==0||b==i;h._focus=a?null:$,u&&fg(b,$?1:ws.alpha)}}),In=i,u&&Or()}}Qe&&xr&&vt(Qp,$e,i=>{B._lock||(Ln(i),In!=null&&$s(null,Wr,!0,ze.setSeries))});function ks(i,a,u){let h=O[a];u&&(i=i/we-(h.ori==1?Ze:Ae));let b=ie;h.ori==1&&(b=W,i=b-i),h.dir==-1&&(i=b-i);let $=h._min,x=h._max,A=i/b,N=$+(x-$)*A,L=h.distr;return L==3?po(10,N):L==4?Ob(N,h.asinh):L==100?h.bwd(N):N}function gg(i,a){let u=ks(i,V,a);return ms(u,r[0],nt,rt)}s.valToIdx=i=>ms(i,r[0]),s.posToIdx=gg,s.posToVal=ks,s.valToPos=(i,a,u)=>O[a].ori==0?o(i,O[a],u?Rt:ie,u?Dt:0):l(i,O[a],u?ls:W,u?jt:0),s.setCursor=(i,a,u)=>{Pe=i.left,Ue=i.top,Wn(null,a,u)};function Zu(i,a){Ie(Ir,ao,Ce.left=i),Ie(Ir,gi,Ce.width=a)}function Xu(i,a){Ie(Ir,"top",Ce.top=i),Ie(Ir,bi,Ce.height=a)}let Fo=P.ori==0?Zu:Xu,qo=P.ori==1?Zu:Xu;function bg(){if(Qe&&ce.live)for(let i=n==2?1:0;i<R.length;i++){if(i==0&&Kt)continue;let a=ce.values[i],u=0;for(let h in a)ys[i][u++].firstChild.nodeValue=a[h]}}function Ba(i,a){if(i!=null&&(i.idxs?i.idxs.forEach((u,h)=>{Te[h]=u}):Db(i.idx)||Te.fill(i.idx),ce.idx=Te[0]),Qe&&ce.live){for(let u=0;u<R.length;u++)(u>0||n==1&&!Kt)&&yg(u,Te[u]);bg()}zt=!1,a!==!1&&lt("setLegend")}s.setLegend=Ba;function yg(i,a){let u=R[i],h=i==0&&le==2?as:r[i],b;Kt?b=u.values(s,i,a)??en:(b=u.value(s,a==null?null:h[a],i,a),b=b==null?en:{_:b}),ce.values[i]=b}function Wn(i,a,u){Ju=Pe,Qu=Ue,[Pe,Ue]=B.move(s,Pe,Ue),B.left=Pe,B.top=Ue,yt&&(Pr&&Ls(Pr,et(Pe),0,ie,W),Cr&&Ls(Cr,0,et(Ue),ie,W));let h,b=nt>rt;Us=Ee,rn=null;let $=P.ori==0?ie:W,x=P.ori==1?ie:W;if(Pe<0||pt==0||b){h=B.idx=null;for(let A=0;A<R.length;A++){let N=Gt[A];N!=null&&Ls(N,-10,-10,ie,W)}xr&&$s(null,Wr,!0,i==null&&ze.setSeries),ce.live&&(Te.fill(h),zt=!0)}else{let A,N,L;n==1&&(A=P.ori==0?Pe:Ue,N=ks(A,V),h=B.idx=ms(N,r[0],nt,rt),L=q(r[0][h],P,$,0));let I=-10,U=-10,se=0,ve=0,be=!0,ue="",Q="";for(let K=n==2?1:0;K<R.length;K++){let Le=R[K],qe=Te[K],at=qe==null?null:n==1?r[K][qe]:r[K][1][qe],_e=B.dataIdx(s,K,h,N),Be=_e==null?null:n==1?r[K][_e]:r[K][1][_e];if(zt=zt||Be!=at||_e!=qe,Te[K]=_e,K>0&&Le.show){let It=_e==null?-10:_e==h?L:q(n==1?r[0][_e]:r[K][0][_e],P,$,0),wt=Be==null?-10:te(Be,n==1?O[Le.scale]:O[Le.facets[1].scale],x,0);if(xr&&Be!=null){let Jt=P.ori==1?Pe:Ue,cs=tt(ws.dist(s,K,_e,wt,Jt));if(cs<Us){let Ss=ws.bias;if(Ss!=0){let Wt=ks(Jt,Le.scale),Qt=Be>=0?1:-1,us=Wt>=0?1:-1;us==Qt&&(us==1?Ss==1?Be>=Wt:Be<=Wt:Ss==1?Be<=Wt:Be>=Wt)&&(Us=cs,rn=K)}else Us=cs,rn=K}}if(zt||Er){let Jt,cs;P.ori==0?(Jt=It,cs=wt):(Jt=wt,cs=It);let Ss,Wt,Qt,us,Ts,$t,Vt=!0,Vn=mt.bbox;if(Vn!=null){Vt=!1;let kt=Vn(s,K);Qt=kt.left,us=kt.top,Ss=kt.width,Wt=kt.height}else Qt=Jt,us=cs,Ss=Wt=mt.size(s,K);if($t=mt.fill(s,K),Ts=mt.stroke(s,K),Er)K==rn&&Us<=ws.prox&&(I=Qt,U=us,se=Ss,ve=Wt,be=Vt,ue=$t,Q=Ts);else{let kt=Gt[K];kt!=null&&(Rr[K]=Qt,Ar[K]=us,rh(kt,Ss,Wt,Vt),sh(kt,$t,Ts),Ls(kt,ts(Qt),ts(us),ie,W))}}}}if(Er){let K=ws.prox,Le=In==null?Us<=K:Us>K||rn!=In;if(zt||Le){let qe=Gt[0];qe!=null&&(Rr[0]=I,Ar[0]=U,rh(qe,se,ve,be),sh(qe,ue,Q),Ls(qe,ts(I),ts(U),ie,W))}}}if(Ce.show&&sn)if(i!=null){let[A,N]=ze.scales,[L,I]=ze.match,[U,se]=i.cursor.sync.scales,ve=i.cursor.drag;if(ot=ve._x,it=ve._y,ot||it){let{left:be,top:ue,width:Q,height:K}=i.select,Le=i.scales[U].ori,qe=i.posToVal,at,_e,Be,It,wt,Jt=A!=null&&L(A,U),cs=N!=null&&I(N,se);Jt&&ot?(Le==0?(at=be,_e=Q):(at=ue,_e=K),Be=O[A],It=q(qe(at,U),Be,$,0),wt=q(qe(at+_e,U),Be,$,0),Fo(gs(It,wt),tt(wt-It))):Fo(0,$),cs&&it?(Le==1?(at=be,_e=Q):(at=ue,_e=K),Be=O[N],It=te(qe(at,se),Be,x,0),wt=te(qe(at+_e,se),Be,x,0),qo(gs(It,wt),tt(wt-It))):qo(0,x)}else za()}else{let A=tt(Ju-zu),N=tt(Qu-Gu);if(P.ori==1){let se=A;A=N,N=se}ot=ht.x&&A>=ht.dist,it=ht.y&&N>=ht.dist;let L=ht.uni;L!=null?ot&&it&&(ot=A>=L,it=N>=L,!ot&&!it&&(N>A?it=!0:ot=!0)):ht.x&&ht.y&&(ot||it)&&(ot=it=!0);let I,U;ot&&(P.ori==0?(I=Lr,U=Pe):(I=Dr,U=Ue),Fo(gs(I,U),tt(U-I)),it||qo(0,x)),it&&(P.ori==1?(I=Lr,U=Pe):(I=Dr,U=Ue),qo(gs(I,U),tt(U-I)),ot||Fo(0,$)),!ot&&!it&&(Fo(0,0),qo(0,0))}if(ht._x=ot,ht._y=it,i==null){if(u){if(ud!=null){let[A,N]=ze.scales;ze.values[0]=A!=null?ks(P.ori==0?Pe:Ue,A):null,ze.values[1]=N!=null?ks(P.ori==1?Pe:Ue,N):null}Ko(_c,s,Pe,Ue,ie,W,h)}if(xr){let A=u&&ze.setSeries,N=ws.prox;In==null?Us<=N&&$s(rn,Wr,!0,A):Us>N?$s(null,Wr,!0,A):rn!=In&&$s(rn,Wr,!0,A)}}zt&&(ce.idx=h,Ba()),a!==!1&&lt("setCursor")}let on=null;Object.defineProperty(s,"rect",{get(){return on==null&&Bo(!1),on}});function Bo(i=!1){i?on=null:(on=M.getBoundingClientRect(),lt("syncRect",on))}function ed(i,a,u,h,b,$,x){B._lock||sn&&i!=null&&i.movementX==0&&i.movementY==0||(Ka(i,a,u,h,b,$,x,!1,i!=null),i!=null?Wn(null,!0,!0):Wn(a,!0,!1))}function Ka(i,a,u,h,b,$,x,A,N){if(on==null&&Bo(!1),Ln(i),i!=null)u=i.clientX-on.left,h=i.clientY-on.top;else{if(u<0||h<0){Pe=-10,Ue=-10;return}let[L,I]=ze.scales,U=a.cursor.sync,[se,ve]=U.values,[be,ue]=U.scales,[Q,K]=ze.match,Le=a.axes[0].side%2==1,qe=P.ori==0?ie:W,at=P.ori==1?ie:W,_e=Le?$:b,Be=Le?b:$,It=Le?h:u,wt=Le?u:h;if(be!=null?u=Q(L,be)?c(se,O[L],qe,0):-10:u=qe*(It/_e),ue!=null?h=K(I,ue)?c(ve,O[I],at,0):-10:h=at*(wt/Be),P.ori==1){let Jt=u;u=h,h=Jt}}N&&(a==null||a.cursor.event.type==_c)&&((u<=1||u>=ie-1)&&(u=Xn(u,ie)),(h<=1||h>=W-1)&&(h=Xn(h,W))),A?(zu=u,Gu=h,[Lr,Dr]=B.move(s,u,h)):(Pe=u,Ue=h)}let ja={width:0,height:0,left:0,top:0};function za(){ll(ja,!1)}let td,sd,nd,rd;function od(i,a,u,h,b,$,x){sn=!0,ot=it=ht._x=ht._y=!1,Ka(i,a,u,h,b,$,x,!0,!1),i!=null&&(vt(xc,Nc,id,!1),Ko(Gp,s,Lr,Dr,ie,W,null));let{left:A,top:N,width:L,height:I}=Ce;td=A,sd=N,nd=L,rd=I}function id(i,a,u,h,b,$,x){sn=ht._x=ht._y=!1,Ka(i,a,u,h,b,$,x,!1,!0);let{left:A,top:N,width:L,height:I}=Ce,U=L>0||I>0,se=td!=A||sd!=N||nd!=L||rd!=I;if(U&&se&&ll(Ce),ht.setScale&&U&&se){let ve=A,be=L,ue=N,Q=I;if(P.ori==1&&(ve=N,be=I,ue=A,Q=L),ot&&nn(V,ks(ve,V),ks(ve+be,V)),it)for(let K in O){let Le=O[K];K!=V&&Le.from==null&&Le.min!=Ee&&nn(K,ks(ue+Q,K),ks(ue,K))}za()}else B.lock&&(B._lock=!B._lock,Wn(a,!0,i!=null));i!=null&&(Sr(xc,Nc),Ko(xc,s,Pe,Ue,ie,W,null))}function vg(i,a,u,h,b,$,x){if(B._lock)return;Ln(i);let A=sn;if(sn){let N=!0,L=!0,I=10,U,se;P.ori==0?(U=ot,se=it):(U=it,se=ot),U&&se&&(N=Pe<=I||Pe>=ie-I,L=Ue<=I||Ue>=W-I),U&&N&&(Pe=Pe<Lr?0:ie),se&&L&&(Ue=Ue<Dr?0:W),Wn(null,!0,!0),sn=!1}Pe=-10,Ue=-10,Te.fill(null),Wn(null,!0,!0),A&&(sn=A)}function ld(i,a,u,h,b,$,x){B._lock||(Ln(i),Ma(),za(),i!=null&&Ko(Zp,s,Pe,Ue,ie,W,null))}function ad(){F.forEach(Zy),Aa(s.width,s.height,!0)}sr(Xl,uo,ad);let Vr={};Vr.mousedown=od,Vr.mousemove=ed,Vr.mouseup=id,Vr.dblclick=ld,Vr.setSeries=(i,a,u,h)=>{let b=ze.match[2];u=b(s,a,u),u!=-1&&$s(u,h,!0,!1)},yt&&(vt(Gp,M,od),vt(_c,M,ed),vt(Jp,M,i=>{Ln(i),Bo(!1)}),vt(Qp,M,vg),vt(Zp,M,ld),Vc.add(s),s.syncRect=Bo);let al=s.hooks=t.hooks||{};function lt(i,a,u){Ha?Yo.push([i,a,u]):i in al&&al[i].forEach(h=>{h.call(null,s,a,u)})}(t.plugins||[]).forEach(i=>{for(let a in i.hooks)al[a]=(al[a]||[]).concat(i.hooks[a])});let cd=(i,a,u)=>u,ze=Je({key:null,setSeries:!1,filters:{pub:ch,sub:ch},scales:[V,R[1]?R[1].scale:null],match:[uh,uh,cd],values:[null,null]},B.sync);ze.match.length==2&&ze.match.push(cd),B.sync=ze;let ud=ze.key,Ga=lf(ud);function Ko(i,a,u,h,b,$,x){ze.filters.pub(i,a,u,h,b,$,x)&&Ga.pub(i,a,u,h,b,$,x)}Ga.sub(s);function wg(i,a,u,h,b,$,x){ze.filters.sub(i,a,u,h,b,$,x)&&Vr[i](null,a,u,h,b,$,x)}s.pub=wg;function $g(){Ga.unsub(s),Vc.delete(s),Mn.clear(),Cc(Xl,uo,ad),m.remove(),$e?.remove(),lt("destroy")}s.destroy=$g;function Ja(){lt("init",t,r),Uu(r||t.data,!1),z[V]?Ya(V,z[V]):Ma(),tl=Ce.show&&(Ce.width>0||Ce.height>0),Cn=zt=!0,Aa(t.width,t.height)}return R.forEach(Wu),F.forEach(Xm),e?e instanceof HTMLElement?(e.appendChild(m),Ja()):e(s,Ja):Ja(),s}st.assign=Je;st.fmtNum=Kc;st.rangeNum=ea;st.rangeLog=na;st.rangeAsinh=qc;st.orient=rr;st.pxRatio=we;st.join=Fb;st.fmtDate=zc,st.tzDate=ey;st.sync=lf;{st.addGap=Dy,st.clipGaps=ia;let t=st.paths={points:hf};t.linear=mf,t.stepped=Vy,t.bars=Uy,t.spline=Yy}var Xy={write:Yr,limits:sv,line:"yes",area:"yes-tint",labelRoom:48},Tf={write:t=>Mt(t,je).text,limits:(t,r)=>st.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},vf={tall:260,low:200},wf={wide:140,narrow:100},$f=16,nu=60,_f=60*nu,tu=24*_f,ev=[1,2,5,10,30,...[1,5,10,30].map(t=>t*nu),...[1,2,4,6,12].map(t=>t*_f),...[1,2,3,7,14,30,90,180,365].map(t=>t*tu)],kf="13px system-ui, sans-serif",tv="600 13px system-ui, sans-serif",bs,wo,ki,Si,_t,su,xf,Ef,Rf,Af,Mf,vo=class extends X{constructor(){super(...arguments);_(this,_t);this.lines=[];this.scale=Xy;_(this,bs);_(this,wo,"");_(this,ki,"");_(this,Si,new ResizeObserver(()=>f(this,bs)?.setSize(k(this,_t,su).call(this))))}disconnectedCallback(){super.disconnectedCallback(),f(this,Si).disconnect(),f(this,bs)?.destroy(),C(this,bs,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:o})=>{let[l,c]=[o[0],o.at(-1)];return l&&c?`${n}: from ${e(l[1])} on ${Ys(l[0])} to ${e(c[1])} now.`:""});return d`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=k(this,_t,xf).call(this),o=JSON.stringify([n,this.lines.map(({name:p,chosen:m})=>[p,m])]),l=JSON.stringify(this.lines.map(({points:p})=>[p.length,p[0],p.at(-1)]));if(o===f(this,wo)&&l===f(this,ki)&&f(this,bs))return;let c=st.join(this.lines.map(({points:p})=>[p.map(([m])=>m/1e3),p.map(([,m])=>m)]));o===f(this,wo)&&f(this,bs)?f(this,bs).setData(c):(f(this,bs)?.destroy(),C(this,bs,new st(k(this,_t,Ef).call(this,n),c,s)),f(this,Si).observe(s)),C(this,wo,o),C(this,ki,l)}};bs=new WeakMap,wo=new WeakMap,ki=new WeakMap,Si=new WeakMap,_t=new WeakSet,su=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?vf.low:vf.tall}},xf=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={ofLines:this.lines.map((n,o)=>e(this.lines.length>1?`answer-${o+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",s},Ef=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:kf,ticks:{show:!1}};return{...k(this,_t,su).call(this),padding:[8,s?0:Sf(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(o,l,c)=>this.scale.limits(l,c)}},axes:[{...n,grid:{show:!1},space:100,incrs:ev,size:28,values:(o,l,c,p,m)=>l.map(v=>nv(o,v)?"":ov(v*1e3,m))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(o,l,c,p)=>[c,(c+p)/2,p],values:(o,l)=>l.map(c=>s&&!k(this,_t,Rf).call(this,o,c)?this.scale.write(c):"")}],series:[{},...this.lines.map(({chosen:o,name:l},c)=>({label:l,stroke:e.ofLines[c],width:o?s?2.5:3:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[o=>k(this,_t,Af).call(this,o,e,s)],setCursor:[o=>k(this,_t,Mf).call(this,o)]}}},Rf=function({scales:e,height:s},n){let{min:o=0,max:l=1}=e.y,c=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-c)/(l-o)<$f},Af=function(e,s,n){let{ctx:o,bbox:l}=e,c=devicePixelRatio,p=this.lines.flatMap(({name:v,points:g,chosen:w},E)=>{let M=g.at(-1);return M?[{text:`${n?"":`${v} `}${this.scale.write(M[1])}`,y:e.valToPos(M[1],"y",!0),chosen:w,color:s.ofLines[E]}]:[]}).sort((v,g)=>v.y-g.y);o.save(),o.textBaseline="middle",o.textAlign="left";let m=-1/0;for(let{text:v,y:g,chosen:w,color:E}of p){let M=Math.max(g,m);m=M+$f*c,o.font=(w?tv:kf).replace("13px",`${13*c}px`);let S=l.left+l.width+8*c;o.fillStyle=E,o.fillText(iv(o,v,(Sf()-8)*c),S,M)}o.restore()},Mf=function(e){let{idx:s,left:n}=e.cursor,o=this.lines.findIndex(m=>m.chosen)+1,l=s==null?null:e.data[o]?.[s],c=e.over.querySelector(".hint");if(c||(c=document.createElement("span"),c.className="hint",e.over.append(c)),c.hidden=l==null,l==null||s==null)return;c.textContent=`${this.scale.write(l)} \xB7 ${Ys(e.data[0][s]*1e3)}`;let p=e.over.clientWidth-c.offsetWidth;c.style.left=`${Math.max(0,Math.min(p,(n??0)-c.offsetWidth/2))}px`},T([xe({attribute:!1})],vo.prototype,"lines",2),T([xe({attribute:!1})],vo.prototype,"scale",2),vo=T([Z("price-chart")],vo);function sv(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let o=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=o+2*n&&o+2*n<=100)return[o/100,(o+2*n)/100]}return[0,1]}var Sf=()=>innerWidth<760?wf.narrow:wf.wide,nv=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),rv={second:Go({timeStyle:"medium"}),hour:Go({timeStyle:"short"}),day:Go({day:"numeric",month:"short"}),month:Go({month:"short",year:"numeric"})},ov=(t,r)=>rv[r<nu?"second":r<tu?"hour":r<28*tu?"day":"month"].format(t);function iv(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var lu=6e4,ua=1440*lu,da={Hour:60*lu,Day:ua,Week:7*ua,Month:30*ua,All:3650*ua},Nf={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},lv=750,av=5,cv=5e3,ru=1e3,Of={step:lu,loadedAt:0,data:{}},wn,Ti,ou,vn=class extends X{constructor(){super(...arguments);_(this,Ti);this.markets=[];this.candles=Of;_(this,wn,"")}willUpdate(e){let s=f(this,Ti,ou).map(({id:l})=>l).sort((l,c)=>l-c),n=`${s} ${this.range} ${Jo()}`;if(n===f(this,wn))return;C(this,wn,n);let o=iu(this.chosen);Pf(s,o-da[this.range??"All"],o,He(this.chosen)&&o===this.chosen.closes_at).catch(()=>(y.status?.history&&setTimeout(()=>n===f(this,wn)&&C(this,wn,""),cv),Of)).then(l=>n===f(this,wn)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=As(e),o=He(e)?d`<p class="now"><b>${Ms(e)}</b></p>`:n?d`<p class="now">
            <b class="live">${Yr(n)}</b> chance of ${fe(e,"yes")}
            ${e.series?"":vl(e)}
          </p>`:d`<p class="now">No price yet</p>`,l=f(this,Ti,ou).sort((v,g)=>v.id-g.id).map(v=>({name:v.name,chosen:v===e,points:uv(v,this.candles,da[this.range??"All"])})),c={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},p=iu(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),m=Object.keys(da).find(v=>p<=da[v])??"All";return d`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?d`<h2>Chances</h2>`:o}
        ${bt("range","Time shown",c,this.range??m,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?d`<price-chart .lines=${l}></price-chart>`:d`<p class="empty">No trades yet</p>`}
    </section>`}};wn=new WeakMap,Ti=new WeakSet,ou=function(){let e=[...this.markets].sort((s,n)=>Number(As(n))-Number(As(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,av)},T([xe({attribute:!1})],vn.prototype,"markets",2),T([xe({attribute:!1})],vn.prototype,"chosen",2),T([D()],vn.prototype,"range",2),T([D()],vn.prototype,"candles",2),vn=T([Z("event-chart")],vn);function iu(t){let r=De()-(Se()-y.stream.heard);return Math.min(He(t)&&t.closes_at||1/0,Math.ceil(r/ru)*ru)}async function Pf(t,r,e,s,n){let o=([,E])=>e-r<=lv*E*1e3,[l,c]=Object.entries(Nf).find(o)??["1d",Nf["1d"]],p=c*1e3;if(n&&p>=n.step)return n;let m=`markets=${t}&interval=${l}&from=${r-r%p}${s?`&to=${e}`:""}`,{data:v}=await St(`/v1/candles?${m}`,Math.min(30,c)),g=Math.min(...Object.values(v).map(E=>E[0]?.[0]??1/0)),w={step:p,loadedAt:e,data:v};return g===1/0?w:Pf(t,Math.max(r,g),e,s,w)}function uv(t,{data:r,step:e,loadedAt:s},n){let[o,l]=[r[t.id]??[],iu(t)],c=y.trades.get(t.id)?.toReversed()??[],p=o[0]?[[o[0][0],Number(o[0][1])],...o.map(([S,,,,H])=>[Math.min(S+e,s),Number(H)])]:c.map(({time:S,price:H})=>[S,Number(H)]),m=y.tickers.trail(t.id),v=[...p.filter(([S])=>S<(m[0]?.[0]??1/0)),...m],g=[],w=(S,H)=>{let Y=g.at(-1);Y&&S-Y[0]>1.5*ru&&(S-Y[0]>1.5*e||S>s)&&g.push([S-1,Y[1]]),g.push([Math.max(S,(Y?.[0]??0)+1),H])},E=Math.max(0,v.findLastIndex(([S])=>S<=l-n));for(let[S,H]of v.slice(E))S<=l&&w(Math.max(S,l-n),H);let M=He(t)?t.last_price:As(t);return g.length&&w(l,M===null?g.at(-1)[1]:Number(M)),g}var dv={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",outcome:"Outcome",source:"Source",match:"Its number for the match",rule:"Rule",result:"A YES share pays"};function pv(t){try{let r=JSON.parse(t,hd);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function hv(t,r){return t==="result"?G(r):t==="value"||t==="price_to_beat"?Fr(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function Cf({evidence:t,up_or_down:r,sides:e}){if(!t)return"";let s=new Map(pv(t.text)),n=e?.length?`A share of ${e[0]}`:r?"An Up share":"A YES share",o=Object.entries(dv).filter(([l])=>s.has(l));return d`<section>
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
  </section>`}function fv(t,r,e,s){let n=c=>y.orders.filter(p=>p.market===t.id&&p.side==="buy"==(p.outcome===e)).filter(p=>Math.abs(Number(p.price)-(p.side==="buy"?c:1-c))<1e-9).reduce((p,{remaining:m})=>p+Number(m),0),[o,l]=[0,0];for(let[c,p]of r.levels(e).bids){if(o>=s)break;let m=Math.min(s-o,Math.max(0,p-n(c)));o+=m,l+=m*(c-Zd(t,c,t.fee.taker_bps))}return{sold:o,total:l}}function mv(t,r,e,s){let n=y.books.get(t.id);if(!n)return"";let{sold:o,total:l}=fv(t,n,r,e);if(o<rc/2)return d`<small>Nobody buys at the moment</small>`;let c=s?Mt(l-o*Number(s)):void 0,p=e-o<rc/2?"if you sell now":`for the ${Ne(o)} that you can sell now`;return d`<b class="live">${G(l)}</b>
    ${c&&d`<span class=${c.tone}>${c.text}</span>`}<br />
    <small>${p}${t.fee.taker_bps?", after the fee":""}</small>`}function Lf(t,r){let e=y.position(t.id);return["yes","no"].filter(s=>Number(e?.[s])).map(s=>{let[n,o]=[fe(t,s),Number(e[s])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return d`<section class="panel bar ${s}">
        <p>
          <b>You hold ${Ne(o)} ${n}</b><br /><small
            >${l?`bought at ${Hr(l)} \xB7 `:""}pays ${G(o)} if ${n}</small
          >
        </p>
        ${He(t)?"":d`<p>${mv(t,s,o,l)}</p>
                <button @click=${()=>r(s)}>Sell</button>`}
      </section>`})}var So=(t,r,e)=>d`<b class=${r}>${Ne(e)} ${fe(t,r)}</b>`,$n=t=>t?d`<a href="/events/${t.event}?market=${t.id}">${t.name}</a>
        <small>${hl(t)}</small>`:"",ko,or,Df,au,$o=class extends X{constructor(){super(...arguments);_(this,or);this.trouble="";_(this,ko,new Set)}render(){let{markets:e}=this,s=y.orders.filter(({market:n})=>e?.some(({id:o})=>o===n)??!0);return s.length?d`<section>
      ${e?d`<h2>Your open orders</h2>`:""}
      ${this.trouble?d`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${s.length>1&&!e?d`<button @click=${()=>k(this,or,au).call(this,"",s)}>Cancel all</button>`:d`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${s.map(n=>k(this,or,Df).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":d`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};ko=new WeakMap,or=new WeakSet,Df=function(e){let{markets:s}=this,n=s?.find(({id:l})=>l===e.market)??y.markets.get(e.market),o=s?s.length>1?d`<small>${n?.name}</small>`:"":$n(n);return d`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${So(n,e.outcome,e.shares)} at
        ${Nt(e.price)} ${o}
      </td>
      <td class="far">${Ne(e.filled)} of ${Ne(e.shares)}</td>
      <td>
        ${e.side==="buy"?G(Number(e.remaining)*Number(e.price)):`${Ne(e.remaining)} ${fe(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${f(this,ko).has(e.order_id)}
          @click=${()=>k(this,or,au).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},au=async function(e,s){this.trouble="";for(let{order_id:n}of s)f(this,ko).add(n);this.requestUpdate(),await an(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${Ke(n)}`);for(let{order_id:n}of s)f(this,ko).delete(n);this.requestUpdate()},T([xe({attribute:!1})],$o.prototype,"markets",2),T([D()],$o.prototype,"trouble",2),$o=T([Z("open-orders")],$o);var kn=6,gv=34,To=class extends X{constructor(){super(...arguments);this.outcome="yes"}render(){let e=y.books.get(this.market.id);if(!e)return Zo(kn);let{bids:s,asks:n}=e.levels(this.outcome),o=[...Array(kn).keys()].filter(S=>s[S]||n[S]);if(!o.length)return d`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,kn),...n.slice(0,kn)],c=Xa(l.map(([S])=>S)),p=Za(l.map(([,S])=>S)),m=([S,H],Y)=>{let R=(F,O)=>F.slice(0,O).reduce((ee,[,V])=>ee+V,0);return`${gv*R(S,Y+1)/Math.max(R(S,kn),R(H,kn))}%`},[v,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],w=S=>`--tint0: var(--${v}-tint); --depth0: ${m([s,n],S)}; --tint1: var(--${g}-tint); --depth1: ${m([n,s],S)}`,E=S=>S&&Nt(S[0],c),M=S=>S&&p(S[1]);return d`<table class="book">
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
              <td>${M(s[S])}</td>
              <td class=${v}>${E(s[S])}</td>
              <td class=${g}>${E(n[S])}</td>
              <td>${M(n[S])}</td>
            </tr>`)}
      </tbody>
    </table>`}};T([xe({attribute:!1})],To.prototype,"market",2),T([xe({attribute:!1})],To.prototype,"outcome",2),To=T([Z("order-book")],To);var _i=class extends X{render(){let r=y.trades.get(this.market.id);if(!r)return Zo(kn);if(!r.length)return d`<p class="empty">No trades yet</p>`;let e=r.slice(0,kn),s=Xa(e.map(({price:o})=>o)),n=Za(e.map(({shares:o})=>o));return d`<table>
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
              <td>${Ys(o)}</td>
              <td>${Nt(l,s)}</td>
              <td>${Nt(1-Number(l),s)}</td>
              <td>${n(c)}</td>
            </tr>`)}
      </tbody>
    </table>`}};T([xe({attribute:!1})],_i.prototype,"market",2),_i=T([Z("recent-trades")],_i);var If={invitation:"invitation",ref:"referrer"};for(let[t,r]of Object.entries(If)){let e=new URLSearchParams(location.search).get(t);e&&(Ye[r]=e)}function Wf(){if(!y.session)return;let t=new URL(location.href);for(let[r,e]of Object.entries(If)){let s=!y.session.account&&Ye[e]||null;s!==t.searchParams.get(r)&&(s?t.searchParams.set(r,s):t.searchParams.delete(r))}t.href!==location.href&&history.replaceState(history.state,"",t)}var bv=({target:t})=>t.dispatchEvent(new Event("connect",{bubbles:!0})),yv=()=>{Bs().then(({openDialog:t})=>t("",!0),()=>{})},Vf=()=>d`<span class="visitor"
    ><button class="plain link" @click=${yv}>Log in</button><button class="main" @click=${bv}>Join</button></span
  >`;function Uf(){return Wf(),""}var Hf=()=>me&&Bn("name",()=>import("./name-form-BD3MIMPX.js"),()=>d`<name-form></name-form>`),cu={account:()=>y.session&&y.status?Bn("account",()=>import("./account-page-PFPL52TD.js"),()=>d`<account-page></account-page>`):"",login:()=>me&&y.status?Bn("login",()=>import("./login-page-O2J5JJ72.js"),()=>d`<login-page></login-page>`):cu.account(),members:()=>op()?Bn("members",()=>import("./members-page-VNTAL4PR.js"),()=>d`<members-page .isFounder=${rp()==="founder"}></members-page>`):d`<h1>Members</h1>
          <p>Only moderators see this page.</p>`};var vv=6e4,wv=2e3,$v=7,kv=10,Yf;function Ri(){return!Ye.referrer||!y.session?.account?Promise.resolve():Yf??=ln("/v1/rewards/referrer",{code:Ye.referrer}).then(()=>{delete Ye.referrer},t=>{t instanceof Hs&&t.status==="rejected"?delete Ye.referrer:setTimeout(()=>Yf=void 0,wv)})}var Ff=t=>`${t/100}%`,Ei,ir,pa,qf,ha,xi=class extends X{constructor(){super(...arguments);_(this,pa);this.isCopied=!1;_(this,Ei);_(this,ir,new gt(async()=>(await Ri(),Promise.all([Me("/v1/rewards"),Me("/v1/rewards/me")]))));_(this,ha,async()=>{let e=this.querySelector("input");try{await navigator.clipboard.writeText(e.value),this.isCopied=!0}catch{e.select()}})}connectedCallback(){super.connectedCallback(),f(this,ir).start(),C(this,Ei,setInterval(()=>document.hidden||f(this,ir).start(),vv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,Ei))}render(){if(!f(this,ir).value)return _s;let[{pools:e,referrals:s},n]=f(this,ir).value;if(!e.length&&!s&&!Number(n.earned))return _s;let o=n.days.filter(c=>!c.is_final).reduce((c,p)=>c+Number(p.liquidity)+Number(p.referral)+Number(p.refund),0),l=(c,p)=>d`<div>
        <dt>${c}</dt>
        <dd>${je(p)}</dd>
      </div>`;return d`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">Rewards</h2>
      <dl class="totals">
        ${l("Today so far",o)} ${l("To be paid",Math.max(0,Number(n.earned)-Number(n.paid)))}
        ${l("Paid to you",n.paid)}
      </dl>
      <small>Rewards are added to your cash after midnight UTC, once they reach ${G(1)}.</small>
      ${n.days.length?Sv(n):""} ${s&&n.referral_link?k(this,pa,qf).call(this,s,n):""}
      ${e.length?Tv(e):""}
    </section>`}};Ei=new WeakMap,ir=new WeakMap,pa=new WeakSet,qf=function(e,s){let n=`${Ff(e.refund_bps)} back for ${e.refund_days} days`;return d`<h3>Invite friends</h3>
      <p>
        You get ${Ff(e.share_bps)} of a friend’s fees for ${e.share_days}
        days${e.refund_bps?`, and they get ${n}`:""}. Trades among you and your friends do not count.
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label="Your referral link" .value=${s.referral_link} />
        <button @click=${f(this,ha)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </div>
      <small
        >Friends who have joined: ${gd(s.friends)}.${s.is_referred?" A friend has invited you.":""}</small
      >`},ha=new WeakMap,T([D()],xi.prototype,"isCopied",2),xi=T([Z("rewards-panel")],xi);function Sv({days:t}){return d`<table class="wide">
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
            ${[r.liquidity,r.referral,r.refund].map(e=>d`<td>${Number(e)?je(e):"\u2013"}</td>`)}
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
                ${$n(y.markets.get(e.market))}
                <small>${Ne(e.min_shares)} shares or more, within ${Nt(e.max_spread)} of the middle</small>
              </td>
              <td>${je(e.daily)}</td>
            </tr>`)}
      </tbody>
    </table>`}var _v=2e3,xv=1e5,Ev=6e5,du={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through. We keep asking until we know.",next:"Keep asking in the background"},Rv={title:"\u2715 Order not found",text:"The connection broke when you sent it, and it was not sent again. Your portfolio shows all that you hold."},pu=(t,r="Try again")=>({title:"\u2715 Not placed",text:`${Pt(t)} Nothing was traded and no money moved.`,next:r}),uu=new Set,ar=Xo(tc.sentOrders).map(t=>({...t,state:"unknown",report:du,isInTicket:!1}));ar.forEach(zf);function Bf(){tc.sentOrders=JSON.stringify(ar.filter(({state:t})=>t!=="done")),Ut()}function lr(t,r,e){t.state!=="done"&&Object.assign(t,{state:r,report:e}),Bf()}function fa(t){ar=ar.filter(r=>r!==t),Bf()}function hu(t,r,e=""){let s={firstSentAt:De(),lastSentAt:De()},n=y.session?.account??0,o={order:t,market:r,account:n,key:Ur(),...s,state:"sending",isInTicket:!0};return ar.push(o),e?lr(o,"done",pu(e)):jf(o,!0),o}var fu=t=>t.state==="unknown"&&t.account===y.session?.account&&De()-t.firstSentAt<xv,mu=t=>t.state==="unknown"&&t.account!==y.session?.account?{...du,text:"Your order may have gone through. Log in again to see what became of it."}:t.report;function Kf(t){fu(t)?jf(t,!1):Ut()}async function jf(t,r){let e=Se();t.lastSentAt=De(),lr(t,"sending");try{await Ri();let s=await ct("/v1/orders",t.order,t.key,e);lr(t,"done",ic(t.order,s,t.market))}catch(s){if(r&&s instanceof Hs&&s.status!=="unknown")return lr(t,"done",pu(Ke(s),s.status==="refused"?void 0:"Change the order"));lr(t,"unknown",du),zf(t)}}async function zf(t){if(uu.has(t))return;uu.add(t);let r=`/v1/placed-order?idempotency_key=${t.key}&from=${Math.floor(t.firstSentAt)}`,e=()=>t.state==="unknown"&&t.account===y.session?.account;for(let s=0;t.state!=="done"&&ar.includes(t);){if(await pd(_v),!e())continue;let{lastSentAt:n}=t,o=De()-n;try{lr(t,"done",ic(t.order,await Me(r),t.market))}catch(l){if(s=l instanceof Hs&&l.code==="not_found"?s+1:0,s<2||o<ul)continue;await y.checkLogin(),e()&&t.lastSentAt===n&&lr(t,"done",o>Ev?Rv:pu("The connection broke."))}}uu.delete(t)}var Gf=()=>ar.filter(({isInTicket:t,account:r})=>!t&&(r===y.session?.account||y.hasLostLogin)).map(t=>{let[{order:r,market:e},s]=[t,mu(t)],n=fe(e,r.outcome),o=r.spend?`${n} for ${G(r.spend)}`:`${Ne(r.shares)} ${n}`;return d`<div class="panel">
        <p>
          <b>${s?.title??"Sending\u2026"}</b> ${s?.text}
          <small>Your order of ${Rs(t.firstSentAt)}: ${r.side} ${o}</small>
          <a href="/events/${e.event}?market=${e.id}">${dn(e)}</a>
        </p>
        ${s?d`<button class="close" aria-label="Dismiss" @click=${()=>fa(t)}>✕</button>`:""}
      </div>`});var Av=1e3,Mv=3e4,_o=["approval_missing","approval_ended"],gu=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],cr=t=>[..._o,...gu,qn].includes(t?.code??""),Ai=t=>JSON.stringify([t,y.session?.account??null]),Jf=()=>ds()?.expires_at,ma=class{constructor(r,e){this.isUsed=!1;this.trouble="";this.#e={order:"",state:"",time:0,waits:!1};this.#s=r,this.#r=e}#t;#e;#n;#s;#r;get last(){return this.#t?.value}stop(){clearTimeout(this.#n)}afterApproval(){cr(this.last)&&(this.#t=void 0),this.#e.order="",this.#s()}ask(r){let e=ti(r);if(typeof e=="string"||this.#e.waits||!y.books.has(r.market.id))return;let s={order:Ai(e),approval:Jf(),price:e.price},n=JSON.stringify(s),o=`${y.books.get(r.market.id)?.version} ${y.balances?.cash} ${r.market.state}`;if(n===this.#e.order&&o===this.#e.state)return;let c=!this.isUsed&&!y.session?.address&&this.of(e)?Mv:n===this.#e.order?Av:0,p=c&&this.#e.time+c-Se();if(p>0){clearTimeout(this.#n),this.#n=setTimeout(this.#s,p);return}this.#e={order:n,state:o,time:Se(),waits:!0},ct("/v1/orders/preview",e).then(m=>{this.#t={...s,value:m},this.trouble=""}).catch(m=>{this.trouble=Ke(m),this.isUsed&&this.#t?.price!==e.price&&(this.#t=void 0),m.status!=="rejected"&&(this.#e.state="")}).finally(()=>{this.#e.waits=!1,this.#s()})}of(r){let e=this.#t;if(!e||cr(e.value)&&e.approval!==Jf())return;let s=this.#r()?e.price:r.price;return e.order===Ai({...r,price:s})?e.value:void 0}asShown(r){let{price:e}=this.of(r)?this.#t:r;return Number(e)<Number(r.price)===(r.side==="buy")?{...r,price:e}:r}};function Qf({market:t,outcome:r,preview:e},s){return y.hasLostLogin?"Log in to trade":e?.code===qn?"Read the terms to trade":cr(e)?_o.includes(e.code)?"Set a limit to trade":"Raise your limit":jr()||zn()?`Buy ${fe(t,r)} with play money`:y.session?.address?y.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"}function Zf({market:t,outcome:r,side:e,kind:s,held:n,order:o,preview:l,trouble:c}){let{state:p}=t;return y.stream.state!=="live"?"Waiting for live prices":He(t)?"Trading is over":p==="halted"?"Trading is paused":p==="created"||p==="uncrossing"?"Trading has not begun":typeof o=="string"?o==="Set a price"&&s==="market"?`Nobody ${e==="buy"?"sells":"buys"} now`:o:!y.session||!y.status?"One moment\u2026":y.hasLostLogin?"":!y.session.account&&e==="sell"?"You hold no shares":e==="sell"&&Number(o.shares)>n?`You hold ${Ne(n)} ${fe(t,r)}`:l?y.session.account?l.code==="insufficient_funds"?"Not enough cash":cr(l)?"":Md(l.code)?"You can only sell":l.code!=="ok"?"Not possible now":Number(l.filled)||Number(l.rests)?"":"Nothing at this price":"":c?"Waiting for the exchange":"One moment\u2026"}function Xf({market:t,kind:r,price:e,order:s,preview:n,trouble:o,sending:l}){if(y.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(y.hasLostLogin)return Qa.login_required;if(l.startsWith("Waiting"))return"Orders wait briefly here, so that speed gives nobody an advantage.";if(typeof s=="string")return s==="Set a price"&&r==="market"?"Choose Limit, and set a price that others can accept.":"";if(!n)return o;if(zn()&&["ok","insufficient_funds","account_missing"].includes(n.code))return Nv();if(n.code==="insufficient_funds"&&y.session?.address)return me?"Buy less, or sell some shares.":d`<a href="/portfolio">Deposit</a> first, or buy less.`;if(n.code===qn)return"Accept the exchange\u2019s terms before you buy.";if(_o.includes(n.code))return"Your wallet signs once. After that, orders need no signature.";if(gu.includes(n.code))return"This order and your open ones are above your trading limit.";if(n.code!=="ok")return Qa[n.code]??Pt(n.message);if(jr())return`You get a test wallet with ${G(1e3)} of play money, and this order is placed.`;if(t.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[c,p]=[Number(n.filled),Number(n.rests)],m=tp(s,n);if(c&&t.taker_delay_ms){let w=p?" The rest waits in the book.":m?" The rest is dropped.":"";return`Fills after ${si(t)} if still on offer. You cannot cancel meanwhile.${w}`}if(p)return`${c?`${Ne(c)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;if(m)return`Only this much fills at ${e} or better. The rest is dropped.`;let[v,g]=[n.fills[0]?.price,n.fills.at(-1)?.price];return v&&g&&v!==g?`Fills now, at prices from ${Nt(v)} to ${Nt(g)}.`:c?"Fills now, from the best price on.":""}function Nv(){return d`You join with free ${me}, and this order is placed.
    <button type="button" class="plain link" @click=${({target:r})=>r.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`}var Ov=6e4,Js,Mi,ss,J,xo,Ni,Sn,Eo,bu,yu,ga,em,tm,sm,nm,rm,om,vu,im,wu,xt=class extends X{constructor(){super(...arguments);_(this,J);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.isJoining=!1;this.isSheet=!1;_(this,Js,!1);_(this,Mi,"");_(this,ss,new ma(()=>this.requestUpdate(),()=>this.kind==="market"&&!f(this,Js)));_(this,Ni,()=>{f(this,ss).isUsed=!0,zn()&&Bs().catch(()=>{}),this.requestUpdate()})}open(e="buy"){f(this,Ni).call(this),k(this,J,yu).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let e of["focusin","pointerdown"])this.addEventListener(e,f(this,Ni));C(this,Mi,location.pathname)}disconnectedCallback(){super.disconnectedCallback(),f(this,ss).stop(),k(this,J,wu).call(this,!1),k(this,J,xo).call(this,location.pathname!==f(this,Mi))}get answer(){return this.sent?mu(this.sent):this.failure}get sending(){return this.isJoining?"Getting play money\u2026":this.sent?.state!=="sending"?"":(this.sent.order.time_in_force!=="gtc"||Number(f(this,ss).last?.filled))&&this.market.taker_delay_ms?`Waiting ${si(this.market)}\u2026`:"Sending\u2026"}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(s?.series&&s.event!==this.market.event||k(this,J,xo).call(this),C(this,Js,!1),this.side==="sell"&&(this.amount=f(this,J,bu))),f(this,Js)||(this.price=Xd(f(this,J,Sn)))}updated(){this.answer||f(this,ss).ask(f(this,J,Sn))}render(){let{market:e,outcome:s,side:n}=this,o=fe(e,s),l=ti(f(this,J,Sn)),c=typeof l=="string"?void 0:f(this,ss).of(l),p=typeof l=="string"||!c?void 0:ep(e,l,c),{trouble:m}=f(this,ss),v={...f(this,J,Sn),order:l,preview:c,trouble:m,held:f(this,J,Eo),sending:this.sending},g=Zf(v),w=E=>{E.preventDefault(),!(typeof l=="string"||this.sending||this.answer)&&(!y.hasLostLogin&&(jr()||zn())?k(this,J,om).call(this,f(this,ss).asShown(l)):y.session?.address?y.session.account?cr(c)?k(this,J,nm).call(this,c):k(this,J,vu).call(this,hu(f(this,ss).asShown(l),e)):Jr("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0})))};return d`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${w}
      @toggle=${({newState:E})=>k(this,J,im).call(this,E==="open")}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[e.taker_delay_ms&&`${si(e)} delay`,hl(e)].filter(Boolean).join(" \xB7 ")}</small
          >
          <h2 aria-level=${this.isSheet?1:_s}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?so(e,e):""}
      <div class="bar">
        ${bt("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,E=>k(this,J,yu).call(this,E))}
        ${bt("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,E=>{this.kind=E,k(this,J,ga).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(E=>d`<label class=${E}
              ><input
                type="radio"
                name="outcome"
                .checked=${E===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:E}))}
              /><span>${fe(e,E)}</span><b class="live">${Yn(e,E,n)}</b></label
            >`)}
      </fieldset>
      ${k(this,J,tm).call(this,o)} ${k(this,J,sm).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${sp(n,o,p,y.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${Xf(v)}</p>
          <button class="send" ?disabled=${!!g||!!this.sending}>
            ${this.sending||g||Qf(v,`${n==="buy"?"Buy":"Sell"} ${o} for ${G(p?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">${this.answer&&k(this,J,em).call(this,this.answer)}</div>
      </div>
    </form>`}};Js=new WeakMap,Mi=new WeakMap,ss=new WeakMap,J=new WeakSet,xo=function(e=!0){let{sent:s}=this;this.sent=this.failure=void 0,s&&(s.isInTicket=!1,e&&s.state==="done"?fa(s):Ut())},Ni=new WeakMap,Sn=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},Eo=function(){let e=y.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},bu=function(){return f(this,J,Eo)?xs(f(this,J,Eo)):""},yu=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":f(this,J,bu)),this.side=e,k(this,J,ga).call(this)},ga=function(){k(this,J,xo).call(this),C(this,Js,!1),this.requestUpdate()},em=function({title:e,text:s,next:n="New order"}){let{sent:o}=this,l=o?.market.id!==this.market.id&&o?.market.series,[c,p]=o&&fu(o)?["Send again (it counts once)",()=>Kf(o)]:s===Hd?["Load the page again",()=>location.reload()]:[n,()=>k(this,J,ga).call(this)];return d`<h3 aria-level=${this.isSheet?2:_s}>${e}</h3>
      <p>${s} ${l?`This order was for the period until ${Rs(l.ends_at)}.`:""}</p>
      ${/^[✓◐]/.test(e)?Hf():""}
      <button type="button" class="main" @click=${p}>${c}</button>`},tm=function(e){let s=this.side==="buy",n=y.balances?.cash,o=c=>{this.amount=c,this.kind==="limit"&&C(this,Js,!0)},l=()=>{this.unit=s?"money":"shares",o(xs(s?Math.floor(Number(n??0)*100)/100:f(this,J,Eo)))};return d`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${G(n)}`:`You hold ${Ne(f(this,J,Eo))} ${e}`}</small>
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
        ${s?bt("unit","Amount in",{money:me||"$",shares:"Shares"},this.unit,c=>this.unit=c):d`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(c=>d`<button type="button" @click=${()=>o(c)}>${c}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},sm=function(){let e=s=>{this.price=s,C(this,Js,!0)};return d`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(oc(f(this,J,Sn),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(oc(f(this,J,Sn),1))}>+</button>
    </div>`},nm=async function({code:e}){try{await ut(),e===qn?await Nd():_o.includes(e)?ds()||await eo():await ai()}catch(s){this.failure={title:"\u2715 Not approved",text:Pt(Ke(s)),next:"Try again"}}f(this,ss).afterApproval()},rm=async function(){let e=this.isSheet,s=await(await Bs()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),s},om=async function(e){let[s,n,o]=[this.market,Se(),!zn()];this.isJoining=!0;try{if(o)await fc(jr());else if(!await k(this,J,rm).call(this))return;let l=this.market.event!==s.event&&"The period ended while you joined.",c=(!this.isConnected||this.market.id!==s.id)&&"You left the order while you joined.",p=Se()-n>Ov&&"You have joined, but prices may have moved meanwhile.",m=o&&ti(f(this,J,Sn)),v=typeof m=="object"&&Ai({...m,price:e.price})===Ai(e);k(this,J,vu).call(this,hu(v?m:e,s,l||c||p||""))}catch(l){this.failure={title:"\u2715 Not placed",text:Ht(l),next:"Try again"}}finally{this.isJoining=!1}},vu=function(e){this.sent=e,this.querySelector("form")?.getClientRects().length||k(this,J,xo).call(this,!1)},im=function(e){k(this,J,wu).call(this,e),!(e||!this.sent)&&(this.sent.state==="done"?fa(this.sent):k(this,J,xo).call(this))},wu=function(e){this.isSheet=e,document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},T([xe({attribute:!1})],xt.prototype,"market",2),T([xe({attribute:!1})],xt.prototype,"outcome",2),T([D()],xt.prototype,"side",2),T([D()],xt.prototype,"kind",2),T([D()],xt.prototype,"unit",2),T([D()],xt.prototype,"amount",2),T([D()],xt.prototype,"price",2),T([D()],xt.prototype,"isJoining",2),T([D()],xt.prototype,"sent",2),T([D()],xt.prototype,"failure",2),T([D()],xt.prototype,"isSheet",2),xt=T([Z("order-ticket")],xt);var Pv=4e3,ba,ur=class extends X{constructor(){super(...arguments);this.path="";this.name="";this.outcome="";_(this,ba,async()=>{let e=location.origin+this.path;try{return await navigator.share({title:this.name,url:e})}catch(s){if(s instanceof DOMException&&s.name==="AbortError")return}try{await navigator.clipboard.writeText(e),this.outcome="copied",setTimeout(()=>this.outcome="",Pv)}catch{this.outcome="shown",await this.updateComplete,this.querySelector("input")?.select()}})}render(){return d`<button type="button" @click=${f(this,ba)}>Share</button>
      <small aria-live="polite">${this.outcome==="copied"?"Link copied":""}</small>
      ${this.outcome==="shown"?d`<input type="text" readonly aria-label="Link to copy" .value=${location.origin+this.path} />`:""}`}};ba=new WeakMap,T([xe({attribute:!1})],ur.prototype,"path",2),T([xe({attribute:!1})],ur.prototype,"name",2),T([D()],ur.prototype,"outcome",2),ur=T([Z("share-button")],ur);var lm={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function am(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>lm[n]));return r.rules_changed&&s.add("rules"),s.size?d`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:o,changed_at:l})=>d`<small>The ${lm[n]} at first, last changed ${Es(l)}:</small>
          <p class="text">${o||"None."}</p>`)}
    ${e.length?"":d`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function cm(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:o})=>o==="rules").map(({before:o})=>o),n=[...new Set([t.rules,r.rules])].filter(o=>o&&!s.includes(o));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var Qs,Zs,Tn,Oi,Pi,Bt,Ci,Oe,um,$u,dm,pm,dr,hm,ya,fm,Ro=class extends X{constructor(){super(...arguments);_(this,Oe);this.slug="";this.follows=!1;_(this,Qs,0);_(this,Zs,"yes");_(this,Tn);_(this,Oi);_(this,Pi,!1);_(this,Bt,new gt(()=>k(this,Oe,pm).call(this)));_(this,Ci,()=>{C(this,Pi,!0),f(this,Bt).start()})}connectedCallback(){super.connectedCallback(),C(this,Oi,setInterval(()=>k(this,Oe,dm).call(this),Ad))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(f(this,Oi)),(e=f(this,Tn))==null||e.call(this),C(this,Tn,void 0)}willUpdate(e){if(!e.has("slug"))return k(this,Oe,um).call(this);f(this,Bt).value=void 0,C(this,Zs,Ge("side")==="no"?"no":"yes"),f(this,Bt).start()}render(){return f(this,Bt).show(e=>k(this,Oe,hm).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!Ge("side"))return;let s=Ge("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};Qs=new WeakMap,Zs=new WeakMap,Tn=new WeakMap,Oi=new WeakMap,Pi=new WeakMap,Bt=new WeakMap,Ci=new WeakMap,Oe=new WeakSet,um=function(){let e=f(this,Bt).value,s=e&&this.follows&&di(this.slug)?.current;if(!s||(f(this,Bt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:o})=>o===f(this,Qs))]??s.markets[0];n&&k(this,Oe,dr).call(this,n.id)},$u=async function(){let e=f(this,Pi)||y.session?.scopes.includes("operator");if(this.follows)return(await yc(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await St(s,e?0:2),o=Number(Ge("market"));return o&&!n.markets.some(({id:l})=>l===o)?St(s,0):n},dm=async function(){let e=f(this,Bt).value;if(this.follows||!e?.markets.some(n=>xd(n,y.fresh(n))))return;let s=await k(this,Oe,$u).call(this).catch(()=>e);f(this,Bt).value===e&&(f(this,Bt).value=s),this.requestUpdate()},pm=async function(){let e=await k(this,Oe,$u).call(this),s=f(this,Bt).value?f(this,Qs):Number(Ge("market")),n=e.markets.find(({id:o})=>o===s)??gl(e.markets)[0];return n&&this.isConnected&&k(this,Oe,dr).call(this,n.id),e},dr=function(e,s=f(this,Zs)){var n;C(this,Zs,s),(e!==f(this,Qs)||!f(this,Tn))&&((n=f(this,Tn))==null||n.call(this),C(this,Tn,y.follow(e)),C(this,Qs,e)),this.requestUpdate()},hm=function(e){Zt(qr(e));let s=Yl(e.markets.map(S=>y.fresh(S))),n=s.find(({id:S})=>S===f(this,Qs));if(!n)return d`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[o,l]=[fe(n,"yes"),fe(n,"no")],c=s.length>1,p=[kd(e),fl(e,s,Es),Sd(s)],m=y.session?.scopes.includes("operator"),v=n.sides?.length?`A share of the winning team pays ${G(1)}. In a draw, both pay ${G(.5)}.`:"",g=(c?e:n).description||e.description||v,w=e.series?di(e.series.name):void 0,E=He(n)&&!(this.follows&&n.result===null),M=n.source||n.source_url?n:e;return d`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${ml(e)}
              <div>
                <small
                  >${e.category?d`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${p.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${qr(e)}</h1>
              </div>
            </header>
            <p>
              <span
                >${g||(e.kind==="independent"?`${o} pays ${G(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${l} pays ${G(1)}.`:`Exactly one answer wins. Its YES pays ${G(1)}, and so does NO of every other answer.`)}</span
              >
              <a href="#rules">Full rules</a>
            </p>
            ${c&&n.description&&n.description!==g?d`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            <share-button
              .name=${qr(e)}
              .path=${this.follows?ni(this.slug):Gr(e.slug)}
            ></share-button>
            ${am(e,n)} ${ap(e,n,f(this,Ci))}
          </section>
          ${e.series?d`<section class="panel bar">
                  ${so(e,n)}
                  ${w&&w.current.id!==e.id?d`<a class="button main" href=${ni(w.name)}>Go to the present period</a>`:d`<p class="soft">${o} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${c?d`<ul class="outcomes">
                  ${s.map(S=>k(this,Oe,fm).call(this,S))}
                </ul>`:""}
          ${Lf(n,S=>k(this,Oe,ya).call(this,n.id,S,"sell"))}
          <open-orders .markets=${s}></open-orders>
          ${this.follows&&w?[Cv(w),Dp(w.past,n)]:""}
          ${Cf(n.evidence?n:Hl(s)??n)}
          <div class="pair">
            <section ?hidden=${E}>
              <div class="bar">
                <h2>Order book${c?` of ${n.name}`:""}</h2>
                ${bt("book","Show prices of",{yes:o,no:l},f(this,Zs),S=>k(this,Oe,dr).call(this,n.id,S))}
              </div>
              <order-book .market=${n} .outcome=${f(this,Zs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${Lv({...n,rules:cm(e,n),source:M.source,source_url:M.source_url},n)}
        </div>
        ${m?d`<catalogue-editor .about=${e} .market=${n} @saved=${f(this,Ci)}></catalogue-editor>`:E?Mp(n,s):d` <order-ticket
                  .market=${n}
                  .outcome=${f(this,Zs)}
                  @outcome=${({detail:S})=>k(this,Oe,dr).call(this,n.id,S)}
                ></order-ticket>`}
      </div>
      ${E||m?"":d`<div class="buy">
              ${c?d`<p>${n.name}</p>`:""}
              ${["yes","no"].map(S=>d` <button class="button ${S}" @click=${()=>k(this,Oe,ya).call(this,n.id,S,"buy")}>
                    Buy ${fe(n,S)} <b class="live">${Yn(n,S)}</b>
                  </button>`)}
            </div>`}`},ya=function(e,s,n){k(this,Oe,dr).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},fm=function(e){let s=e.id===f(this,Qs);return d`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>k(this,Oe,dr).call(this,e.id)}>${e.name}</button>
      </h2>
      ${Ed(e)}
      ${He(e)?"":["yes","no"].map(n=>d`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>k(this,Oe,ya).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Yn(e,n)}</b>
                </button>`)}
    </li>`},T([xe({attribute:!1})],Ro.prototype,"slug",2),T([xe({type:Boolean})],Ro.prototype,"follows",2),Ro=T([Z("event-page")],Ro);function Cv({past:t}){return y.learn(y.positions.map(({market:r})=>r)).catch(()=>{}),y.positions.flatMap(r=>{let e=t.find(({event:o})=>o===y.markets.get(r.market)?.event),s=["yes","no"].filter(o=>Number(r[o]));if(!e||!s.length)return[];let n=s.map(o=>`${Ne(r[o])} ${fe(y.markets.get(r.market),o)}`).join(" and ");return d`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${Rs(e.ends_at)} wait for the answer.
    </p>`})}function Lv(t,r){let e=He(r)?"The market is closed.":"when the operator closes the market.";return d`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?d`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?d`<dt>Source</dt>
              <dd>${mc(t)}</dd>`:""}
      ${r.starts_at&&!r.series?d`<dt>Start</dt>
              <dd>${Es(r.starts_at)}.</dd>`:""}
      <dt>${He(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${Es(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${G(1)} into your cash.</dd>
    </dl>
  </section>`}var gm=50,mm=5,Dv=15e3,va=t=>`${t} from ${y.session?.address}`,ku=()=>`payouts shown ${y.session?.address}`;function bm(t){Ye[ku()]=JSON.stringify([...Xo(Ye[ku()]),t].slice(-gm))}async function Iv(t,r){let e=Ye[va(t)],s=t==="refunds"?"/v1/play/refunds/me?":`/v1/activity?kind=redeem&limit=${e?gm:1}&`,{data:n}=await Me(`${s}from=${Number(e)||0}`);if(r!==y.session?.address)return[];let o=n.map(p=>({...p,kind:t})),l=t==="payouts"?Xo(Ye[ku()]):[],c=e?o.filter(({market:p})=>!l.includes(p)):[];return Ye[va(t)]||="0",c.length||Su(o),c}async function Wv(t){let r=me?["payouts","refunds"]:["payouts"],e=await Promise.all(r.map(s=>Iv(s,t)));return t===y.session?.address?e.flat():[]}function Su(t){for(let{kind:r,time:e}of t)e>=(Number(Ye[va(r)])||0)&&(Ye[va(r)]=String(e+1))}var Vv=t=>t.toSorted((r,e)=>e.time-r.time).filter((r,e,s)=>s.findIndex(({market:n})=>n===r.market)===e),Di,pr,wa,Li=class extends X{constructor(){super(...arguments);this.results=[];_(this,Di,"");_(this,pr);this.readAgain=()=>{C(this,pr,void 0),this.requestUpdate()};_(this,wa,()=>{Su(this.results),this.results=[]})}firstUpdated(){Rd(this.readAgain)}willUpdate(){let e=y.session?.account&&y.session.address||"";e!==f(this,Di)&&([jo(this,Di)._,jo(this,pr)._,this.results]=[e,void 0,[]]),!(!e||!y.status?.history||document.hidden||f(this,pr)===Jo())&&(C(this,pr,Jo()),Wv(e).then(s=>this.results=[...s,...this.results],()=>setTimeout(this.readAgain,Dv)))}updated(){(this.querySelector("section")?.getBoundingClientRect().top??-1)>=0&&!document.hidden&&!document.querySelector(":popover-open, dialog[open]")&&Su(this.results)}render(){if(!this.results.length)return"";let e=Vv(this.results),s=e.slice(0,mm);return y.learn(s.map(({market:n})=>n)).catch(()=>{}),d`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">Since your last visit</h2>
        <button class="close" aria-label="Dismiss" @click=${f(this,wa)}>✕</button>
      </div>
      <ul>
        ${s.map(Uv)}
      </ul>
      ${e.length>mm?d`<a href="/portfolio">More results are in your history</a>`:""}
    </section>`}};Di=new WeakMap,pr=new WeakMap,wa=new WeakMap,T([D()],Li.prototype,"results",2),Li=T([Z("last-visit")],Li);function Uv({market:t,amount:r,kind:e}){let s=y.markets.get(t),n=e==="refunds"?"Cancelled":s?.result&&Ms(s),o=e==="refunds"?pl(r):yl(r,s);return d`<li>
    ${s?d`<a href="/events/${s.event}?market=${s.id}">${dn(s)}</a>`:""}
    <p>${n?d`<b>${n}.</b>`:""} ${o}.</p>
  </li>`}var ym={profit:"Profit",volume:"Money traded"},Hv=100,Yv=1e4,Tu="/v1/leaderboard/me",Ii,hr,Wi,fr,mr,Ds,_n,ns,vm,wm,$m,$a,Ao=class extends X{constructor(){super(...arguments);_(this,ns);this.sort="profit";this.trouble="";_(this,Ii,!1);_(this,hr);_(this,Wi);_(this,fr,[]);_(this,mr);_(this,Ds,new gt(async()=>{me&&C(this,fr,(await St("/v1/play",5)).seasons);let e=f(this,mr)??C(this,mr,f(this,fr).find(({ended_at:n})=>!n)?.id),s=`sort=${this.sort}&limit=${Hv}${e?`&season=${e}`:""}`;return St(`/v1/leaderboard?${s}`,f(this,Ii)?0:5)}));_(this,_n,new gt(()=>Me(Tu)))}connectedCallback(){super.connectedCallback(),f(this,Ds).start(),C(this,Wi,setInterval(()=>document.hidden||f(this,Ds).start(),Yv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(f(this,Wi))}willUpdate(){let e=y.session?.account;e!==f(this,hr)&&(C(this,hr,e),f(this,_n).value=void 0,e&&f(this,_n).start())}render(){return Zt("Leaderboard"),d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${bt("sort","Rank by",ym,this.sort,e=>{this.sort=e,f(this,Ds).start()})}
          </div>
          ${f(this,fr).length?k(this,ns,vm).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${me&&`Amounts are in ${me}.`}
          </p>
          ${f(this,Ds).show(({data:e})=>k(this,ns,wm).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${f(this,hr)?f(this,_n).show(({name:e})=>k(this,ns,$m).call(this,e),2):d`<p>Only traders who choose to appear are listed. <a href="/portfolio">${me?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};Ii=new WeakMap,hr=new WeakMap,Wi=new WeakMap,fr=new WeakMap,mr=new WeakMap,Ds=new WeakMap,_n=new WeakMap,ns=new WeakSet,vm=function(){return d`<select class="seasons" aria-label="Season" @change=${({target:s})=>{C(this,mr,Number(s.value)),f(this,Ds).value=void 0,f(this,Ds).start(),this.requestUpdate()}}>
      ${f(this,fr).map(({id:s,name:n,began_at:o,ended_at:l})=>d`<option value=${s} .selected=${s===f(this,mr)}>
            ${n}, ${l?`${cn(o)} to ${cn(l)}`:`since ${cn(o)}`}
          </option>`)}
      <option value="0" .selected=${!f(this,mr)}>All time</option>
    </select>`},wm=function(e){if(!e.length)return d`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=y.session?.scopes.includes("operator");return d`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${me?"Traded":ym.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:o,profit:l,volume:c})=>{let{text:p,tone:m}=Mt(l,je),v=()=>k(this,ns,$a).call(this,ct("/v1/operator/leaderboard/remove",{name:o}));return d`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${o}</bdi></b> ${o===f(this,_n).value?.name?d`<span class="soft">(you)</span>`:""}
              ${s?d`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${m}>${p}</td>
            <td>${je(c)}</td>
          </tr>`})}
      </tbody>
    </table>`},$m=function(e){let s=n=>{n.preventDefault(),k(this,ns,$a).call(this,ln(Tu,{name:this.querySelector("#name").value}))};return d`<p>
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
      ${e?d`<button @click=${()=>k(this,ns,$a).call(this,an(Tu))}>Leave the leaderboard</button>`:""}`},$a=async function(e){this.trouble="",await e.catch(s=>this.trouble=Pt(Ke(s))),C(this,Ii,!0),await Promise.all([f(this,Ds).start(),f(this,hr)&&f(this,_n).start()])},T([D()],Ao.prototype,"sort",2),T([D()],Ao.prototype,"trouble",2),Ao=T([Z("leaderboard-page")],Ao);var Fv=2e4,qv=3e4,Bv=3,_u="";function xu(t=""){_u=t,Ut()}var ka=()=>y.leave().then(()=>xu(),t=>xu(Ke(t))),Kv=()=>_u&&d`<div class="panel">
    <p><b>You may still be logged in</b> ${_u}</p>
    <button class="close" aria-label="Dismiss" @click=${()=>xu()}>✕</button>
  </div>`;function jv(){if(!y.hasLostLogin)return"";let t=()=>{y.hasLostLogin=!1,Ut()},r=({target:e})=>e.dispatchEvent(new Event("connect",{bubbles:!0}));return d`<div class="panel">
    <p>
      <b>Your login has ended</b>
      ${navigator.cookieEnabled&&Ld()?"Your cash and shares are safe.":"Allow cookies for this site to stay logged in."}
      <button class="plain link" @click=${r}>Continue</button>
    </p>
    <button class="close" aria-label="Dismiss" @click=${t}>✕</button>
  </div>`}var Ui,Eu,Vi=class extends X{constructor(){super(...arguments);_(this,Ui);this.payouts=[]}connectedCallback(){super.connectedCallback(),y.listeners.add(e=>{if(e.kind!=="payout")return;if(y.status?.history&&(document.hidden||De()-e.time>qv))return document.querySelector("last-visit")?.readAgain();let s=e;bm(s.market),this.payouts=[...this.payouts,s].slice(-Bv),setTimeout(()=>k(this,Ui,Eu).call(this,s),Fv)})}render(){return d`<div class="notices" role="status">
      ${Yd()}${jv()}${Kv()}${Gf()}
      ${this.payouts.map(e=>{y.learn([e.market]).catch(()=>{});let s=y.markets.get(e.market);return d`<div class="panel">
          <p>
            <b>${yl(e.amount,s)}</b>
            ${s?d`<a href="/events/${s.event}?market=${s.id}">${dn(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>k(this,Ui,Eu).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};Ui=new WeakSet,Eu=function(e){this.payouts=this.payouts.filter(s=>s!==e)},T([D()],Vi.prototype,"payouts",2),Vi=T([Z("page-notices")],Vi);var Ru=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],zv=["below_relay_minimum","contract_wallet_unsupported","relay_budget_used","relay_limit_reached","relayer_unavailable"],Gv=3,Jv=2e3,Qv=15e3,Zv=5e3,Xv=1e4,ew="Deposits count before they are final. If the network ever removes one, all trades since then are undone.",km="The connection broke, and your withdrawal may have gone through. Check your cash before you try again.",Yi=0;async function tw(t,r,e,s){let n=Se(),{available:o}=await ut();if(o&&!ds()?.may_withdraw){if(!await eo())return!1;n=Se()}await s();try{await(o?ct("/v1/withdrawals",{amount:e},Ur(),n):mp(t,r,e,n))}catch(l){throw l instanceof Hs&&l.status==="unknown"?(Yi=Se()+ul,new Error(km,{cause:l})):l}return!0}var Hi=()=>ft()===hn;function sw(t){let{claimed_from:r,withdrawal_seconds:e}=y.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,o=`wallet ${Fs(y.session.address)}`;return r===null?`It can be paid to ${o} about ${n} later.`:t&&t<Number(r)?`Below ${G(r)}, you come back after about ${n} and have it paid to ${o}.`:`It arrives in ${o} by itself, about ${n} later.`}var rs,gr,Mo,No,Ct,br,Fi,qi,Bi,Ki,Oo,os,yr,xn,Po,ne,Sa,Sm,Au,Tm,Mu,_m,Nu,xm,Em,Ou,Rm,Am,Mm,Nm,ji,Om,Pm,Cm,Lm,Is=class extends X{constructor(){super(...arguments);_(this,ne);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";_(this,rs);_(this,gr,!1);_(this,Mo,!1);_(this,No);_(this,Ct);_(this,br);_(this,Fi,0);_(this,qi,0);_(this,Bi,0);_(this,Ki);_(this,Oo,"");_(this,os);_(this,yr,[]);_(this,xn,[]);_(this,Po);_(this,ji,async(e,s=Ot(this.amount))=>{e.preventDefault();let n=ft(),{session:o,status:l}=y;if(!(!n||!s||!o?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{if(this.tab==="withdraw"){let c=f(this,Ct);await tw(n,o.address,Hn(s),()=>k(this,ne,xm).call(this,c))&&(this.amount="",C(this,No,void 0),await k(this,ne,Ou).call(this),this.done=`${G(s-Number(f(this,Ct)?.fee??0))} will be paid out.`)}else await k(this,ne,Em).call(this,n,Hn(s))||(await Rl(n,Hn(s),c=>this.step=c),await k(this,ne,Au).call(this),this.done=`${G(s)} is in your cash.`)}catch(c){this.trouble=Ht(c),this.trouble===km&&(this.amount="")}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),k(this,ne,Sa).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,Po))}render(){let{session:e,status:s}=y;if(!s||!e?.address)return d`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;if(!s.vault)return d`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;let n={deposit:"Deposit",withdraw:"Withdraw",...s.vault.relays&&{send:"Send"}};return d`<section class="panel money" aria-label="Deposit and withdraw">
      ${zr("money","Direction",n,this.tab,o=>{this.tab=o,o==="withdraw"&&k(this,ne,Nu).call(this),this.trouble=this.done="",f(this,os)?.forgetNews()})}
      ${s.vault.relays?d`<relay-progress></relay-progress>`:""}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${k(this,ne,Rm).call(this)}</div>
      ${f(this,gr)?d`<small>Your wallet is on another network. This exchange uses ${ec(s.vault.chain_id)}.</small>`:""}
      ${f(this,br)&&Xt()?.available===!1?d`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}. Never send USDC to that address: it would be lost.</p>`:""}
      ${f(this,Mo)?d`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${this.tab==="deposit"&&s.vault.fast_deposits?d`<small>${ew}</small>`:""}
      ${k(this,ne,Mu).call(this)?k(this,ne,Mm).call(this):""} ${k(this,ne,Pm).call(this)} ${k(this,ne,Cm).call(this)} ${k(this,ne,Om).call(this)}
    </section>`}};rs=new WeakMap,gr=new WeakMap,Mo=new WeakMap,No=new WeakMap,Ct=new WeakMap,br=new WeakMap,Fi=new WeakMap,qi=new WeakMap,Bi=new WeakMap,Ki=new WeakMap,Oo=new WeakMap,os=new WeakMap,yr=new WeakMap,xn=new WeakMap,Po=new WeakMap,ne=new WeakSet,Sa=async function(){await Promise.all([k(this,ne,Au).call(this).then(()=>k(this,ne,Tm).call(this)),k(this,ne,Ou).call(this),k(this,ne,_m).call(this),k(this,ne,Sm).call(this),(!f(this,Ct)||this.tab==="withdraw"&&Se()>=f(this,qi))&&k(this,ne,Nu).call(this)]),clearTimeout(f(this,Po)),this.isConnected&&C(this,Po,setTimeout(()=>k(this,ne,Sa).call(this),Jv))},Sm=async function(){let e=y.status?.vault;e&&import("./wallet-address-MSHCTKXU.js").catch(()=>{}),!(f(this,os)||!e||!(e.relays||Hi()))&&(C(this,os,await Al(import("./relay-forms-7S5ZPAKT.js")).catch(s=>{C(this,Oo,Ht(s))})),this.requestUpdate())},Au=async function(){let[e,s]=[ft(),y.session?.address];if(!(!e||Hi()||!s||!y.status?.vault)){try{C(this,rs,await Ud(e,s)),C(this,gr,f(this,rs)===void 0)}catch{C(this,rs,void 0),C(this,gr,!1)}f(this,gr)||(f(this,br)??C(this,br,await Ml(e,s).catch(()=>{}))),this.requestUpdate()}},Tm=async function(){if(!(f(this,rs)===void 0||El().length)||!k(this,ne,Mu).call(this)||this.works||document.hidden||Se()<f(this,Bi))return;C(this,Bi,Se()+Zv);let s=await Me("/v1/wallet").catch(()=>{});C(this,Ki,s&&Number(s.usdc));let n=s&&El().some(({entry:o})=>o<=s.booked_entry);n&&!y.session?.account&&await y.checkLogin(),n&&y.session?.account&&(this.done=`${G(Vd(s.booked_entry))} is in your cash.`),this.requestUpdate()},Mu=function(){return this.tab==="deposit"&&!Hi()&&!!(y.session?.address&&y.status?.vault)},_m=async function(){!y.session?.account||Se()<f(this,Fi)||(C(this,Fi,Se()+Qv),await ut().catch(()=>{}))},Nu=async function(){!y.session?.account||!y.status?.vault||(C(this,qi,Se()+Xv),C(this,Ct,await Me("/v1/withdrawal-terms").catch(()=>f(this,Ct))),this.requestUpdate())},xm=async function(e){if(C(this,Ct,await Me("/v1/withdrawal-terms")),Number(f(this,Ct).fee)>Number(e.fee))throw new Error(`The fee has just risen to ${dl(f(this,Ct).fee)}. Nothing was withdrawn.`)},Em=async function(e,s){if(!f(this,os)||!y.status?.vault?.relays||f(this,br)||jn(e))return!1;try{return await f(this,os).pay(e,s),!0}catch(n){if(zv.includes(String(Tl(n))))return!1;throw n}},Ou=async function(){if(!y.session?.account||!y.status?.vault)return;let e=`${y.session.account} ${y.balances?.cash}`;if(!f(this,yr).length&&!f(this,Mo)&&!Yi&&e===f(this,No))return;let s=Se(),n=await Me("/v1/withdrawals").catch(()=>{});C(this,yr,n?.data??f(this,yr)),this.tab==="withdraw"&&n?.paid[0]&&n.paid[0].id!==f(this,xn)[0]?.id&&(this.done=""),C(this,xn,n?.paid??f(this,xn)),n&&s>Yi&&(Yi=0),C(this,Mo,!n),C(this,No,e),this.requestUpdate()},Rm=function(){return this.tab==="send"||this.tab==="deposit"&&Hi()?!f(this,os)&&f(this,Oo)?d`<p role="alert">${f(this,Oo)}</p>`:f(this,os)?this.tab==="send"?d`<wallet-transfer></wallet-transfer>`:d`<passkey-deposit></passkey-deposit>`:d`<div class="bars"><span></span><span></span></div>`:d`<form @submit=${f(this,ji)}>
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
      ${this.tab==="deposit"?k(this,ne,Am).call(this):k(this,ne,Nm).call(this)}
      <p class="note" role="status">${this.trouble||this.done}</p>
    </form>`},Am=function(){let e=y.session.address,s=Ot(this.amount),n=s&&f(this,rs)!==void 0&&s>f(this,rs),o=ft()?n?"Your wallet holds less":s?`Deposit ${G(s)}`:"Enter an amount":"Open the wallet first";return d` <small
        >Wallet ${Fs(e)}${f(this,rs)===void 0?"":` holds ${Ne(f(this,rs))}`}</small
      >
      ${this.step?xl([...Ru.slice(0,-1),sc()],this.step):""}
      <button
        class="main"
        ?disabled=${this.works||f(this,os)?.isPaying()||!s||!!n||!ft()}
      >
        ${this.works?Ru[this.step||1]:o}
      </button>`},Mm=function(){let{chain_id:e,relays:s}=y.status.vault,n=f(this,rs)??f(this,Ki),o=l=>{this.amount=xs(n),this.querySelector(".money")?.scrollIntoView(),f(this,ji).call(this,l,n)};return d`${(this.works?[]:El()).map(({amount:l})=>d`<div class="under">
            <h2>Depositing ${G(l)}</h2>
            ${xl([...Ru.slice(0,-1),sc()],3)}
          </div>`)}
      <div class="under">
        <h2>From an exchange or another wallet</h2>
        <p>
          Send <b>USDC on ${ec(e)}</b> to your address, then move it in here.
          ${s&&!f(this,br)?"":"Your wallet needs a little ETH for that."}
        </p>
        <wallet-address address=${y.session.address}></wallet-address>
        <button ?disabled=${!n||this.works||f(this,os)?.isPaying()||!ft()} @click=${o}>
          ${n?`Move in all ${G(Math.floor(n*100+1e-6)/100)}`:n===0?"Waiting for USDC to arrive":"Reading your wallet\u2026"}
        </button>
      </div>`},Nm=function(){let e=Number(y.balances?.cash??0),[s,n]=[Number(f(this,Ct)?.minimum??0),Number(f(this,Ct)?.fee??0)],o=Ot(this.amount)??0,l=o>=e&&!Number(y.balances?.locked),p=[[Yi>0,"Checking your last withdrawal\u2026"],[!o,"Enter an amount"],[o>e,"More than your cash"],[o<s&&!l,"Less than the minimum"],[o<=n,"Not more than the fee"],[Hi()&&o-n<Number(y.status.vault.claimed_from),"Too little to arrive by itself"],[!ft(),"Open the wallet first"]].find(([m])=>m)?.[1];return d` <small>
        You can withdraw up to ${G(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${dl(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${xs(e)}. Your agents must have none.`:""}
        ${sw(Math.max(0,o-n))}
      </small>
      ${n?d`<p>The fee is ${dl(n)}.${p?"":d` You receive <b>${G(o-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!f(this,Ct)||!!p}>
        ${this.works?"Confirm in your wallet":p??`Withdraw ${G(o)}`}
      </button>`},ji=new WeakMap,Om=function(){let[e,s]=[ds(),Xt()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/Pl,o=()=>{Cl(0).catch(l=>this.trouble=Ht(l))};return d`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${G(e.budget)} ${n===1?"a day":`in ${Ne(n*24)} hours`}, until ${cn(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${G(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${ai}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&d`<button @click=${o}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},Pm=function(){let e=f(this,yr);return e.length?d`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],o=["In the next payout",s.payable_at?`Safety wait until ${yd(s.payable_at)}`:"Safety wait","Paid to your wallet"];return d`<p><b>${G(s.amount)}</b></p>
          ${xl(o,n)}
          ${s.automatic?d`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?d`<button class="main" ?disabled=${this.works||!ft()} @click=${()=>k(this,ne,Lm).call(this,s)}>Have ${G(s.amount)} paid</button>`:""}`})}
    </div>`:""},Cm=function(){return f(this,xn).length?d`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${f(this,xn).slice(0,Gv).map(({amount:e,transaction:s})=>d`<p>
              <b>${G(e)}</b> <small title=${s}>Transaction ${Fs(s)}</small>
            </p>`)}
    </div>`:""},Lm=async function({id:e}){this.trouble=this.done="",this.works=!0,await Id(ft(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=Ht(s)),this.works=!1,await k(this,ne,Sa).call(this)},T([D()],Is.prototype,"tab",2),T([D()],Is.prototype,"amount",2),T([D()],Is.prototype,"step",2),T([D()],Is.prototype,"works",2),T([D()],Is.prototype,"trouble",2),T([D()],Is.prototype,"done",2),Is=T([Z("money-panel")],Is);var Pu=864e5,nw={Day:Pu,Week:7*Pu,Month:30*Pu,All:1/0},rw={Day:"Day",Week:"Week",Month:"Month",All:"All"},vr,wr,Co,Ta,Dm,zi=class extends X{constructor(){super(...arguments);_(this,Ta);this.range="All";_(this,vr,[]);_(this,wr,new gt(async()=>{let e=De();return{now:e,...await Me(`/v1/profit?from=${Math.max(0,e-nw[this.range])}`)}}));_(this,Co,({kind:e})=>{if(e!=="fill"&&e!=="payout"||f(this,vr).length>1)return;let s=()=>{f(this,vr).shift(),f(this,wr).start()};f(this,vr).push(setTimeout(s,Qo),setTimeout(s,5*Qo))})}connectedCallback(){super.connectedCallback(),y.listeners.add(f(this,Co)),f(this,wr).start(),f(this,Co).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),y.listeners.delete(f(this,Co)),f(this,vr).splice(0).forEach(clearTimeout)}render(){return d`<section class="panel profit" aria-label="Realized profit">
      ${f(this,wr).show(e=>k(this,Ta,Dm).call(this,e),2)}
    </section>`}};vr=new WeakMap,wr=new WeakMap,Co=new WeakMap,Ta=new WeakSet,Dm=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),o=[],l=(m,v)=>o.push([Math.max(m,(o.at(-1)?.[0]??0)+1),v]);for(let[m,v]of e)o.length&&l(m-1,o.at(-1)[1]),l(m,Number(v)-n);let{text:c,tone:p}=Mt(o.at(-1)?.[1]??0);return o.length&&l(s,o.at(-1)[1]),d`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${p}>${c}</dd>
          </div>
        </dl>
        ${bt("profit-range","Time shown",rw,this.range,m=>{this.range=m,f(this,wr).start()})}
      </div>
      ${e.length>1?d`<price-chart .scale=${Tf} .lines=${[{name:"Profit",chosen:!0,points:o}]}></price-chart>`:d`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},T([D()],zi.prototype,"range",2),zi=T([Z("profit-chart")],zi);var Im=wl(class extends $l{constructor(t){if(super(t),t.type!==qs.PROPERTY&&t.type!==qs.ATTRIBUTE&&t.type!==qs.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!Pd(t))throw Error("`live` bindings can only contain a single expression")}render(t){return t}update(t,[r]){if(r===Un||r===_s)return r;let e=t.element,s=t.name;if(t.type===qs.PROPERTY){if(r===e[s])return Un}else if(t.type===qs.BOOLEAN_ATTRIBUTE){if(!!r===e.hasAttribute(s))return Un}else if(t.type===qs.ATTRIBUTE&&e.getAttribute(s)===r+"")return Un;return kl(t),r}});var Wm="/v1/privacy",Gi,En,_a,Vm,Lo=class extends X{constructor(){super(...arguments);_(this,_a);this.trouble="";_(this,Gi);_(this,En,new gt(()=>Me(Wm)))}willUpdate(){let e=y.session?.account;e!==f(this,Gi)&&(C(this,Gi,e),f(this,En).value=void 0,e&&f(this,En).start())}render(){let e=f(this,En).value;if(!e)return"";let s=this.asked??e.public_positions;return d`<label class="option"
        ><input
          type="checkbox"
          .checked=${Im(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>k(this,_a,Vm).call(this,!s)}
        /><span
          ><b>Make my positions public</b><br /><small
            >Anybody who knows your wallet’s address can then see your shares, their cost and their profit. Bots written
            for Polymarket need this.</small
          ></span
        ></label
      >
      ${this.trouble&&d`<p class="down" role="alert">${this.trouble}</p>`}`}};Gi=new WeakMap,En=new WeakMap,_a=new WeakSet,Vm=async function(e){this.trouble="",this.asked=e;try{f(this,En).value=await ln(Wm,{public_positions:e})}catch(s){this.trouble=Pt(Ke(s)),await f(this,En).start()}this.asked=void 0},T([D()],Lo.prototype,"trouble",2),T([D()],Lo.prototype,"asked",2),Lo=T([Z("public-positions")],Lo);var ow=1e4,Um=({subaccount:t})=>Number(t.cash)+Number(t.positions_value),Cu=()=>{ut().catch(()=>{})},Qi,Rn,Do,Io,Wo,Zi,Xs,Lu,Hm,Ym,Ji=class extends X{constructor(){super(...arguments);_(this,Xs);this.tab="positions";_(this,Qi);_(this,Rn,[]);_(this,Do,null);_(this,Io,new gt(()=>k(this,Xs,Lu).call(this,null)));_(this,Wo);_(this,Zi,({kind:e})=>{e==="transfer"&&Cu(),!(this.tab!=="history"||f(this,Wo))&&C(this,Wo,setTimeout(()=>{C(this,Wo,void 0),f(this,Io).start()},Qo))})}connectedCallback(){super.connectedCallback(),y.listeners.add(f(this,Zi)),Xt()&&Cu(),C(this,Qi,setInterval(()=>document.hidden||!Ns()?.some(Um)||Cu(),ow))}disconnectedCallback(){super.disconnectedCallback(),y.listeners.delete(f(this,Zi)),clearInterval(f(this,Qi))}render(){Zt("Portfolio");let{session:e,balances:s,positions:n,orders:o}=y;if(e&&!e.address)return d`<h1>Portfolio</h1>
        <p class="empty">
          ${me?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${me?"Join":"Connect wallet"}
          </button>
        </p>`;me&&Bs().catch(()=>{});let l=[...n,...o,...f(this,Rn)].flatMap(({market:R})=>R??[]);y.learn(l).catch(()=>{});let c=n.flatMap(iw),p=c.reduce((R,{held:F,now:O,paid:ee})=>R+F*(O??ee??0),0),m=c.reduce((R,{held:F,now:O,paid:ee})=>R+(O!==null&&ee!==null?F*(O-ee):0),0),v=(Ns()??[]).reduce((R,F)=>R+Um(F),0),g=c.some(({paid:R})=>R!==null),{text:w,tone:E}=Mt(m,je),[M,S,H]=[s?.cash,s?.locked,s?.withdrawing].map(Number),Y=(R,F,O="")=>d`<div>
        <dt>${R}</dt>
        <dd class=${O}>${s||!e?.account?F:"\u2013"}</dd>
      </div>`;return d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?d`<small>Wallet ${Fs(e.address)} · <a href="/account">Your account</a> · <a href="/agents">Your agents</a> · <button class="plain link" @click=${ka}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${Y("All together",je((M||0)+(S||0)+(H||0)+p+v),"live")}
            ${Y("Cash to trade with",je(M||0))} ${Y("Set aside in orders",je(S||0))}
            ${v?Y("With your agents",je(v)):""}
            ${g?Y("Profit on your shares",w,`${E} live`):""}
          </dl>
          ${e?.account&&y.status?.history?d`<profit-chart></profit-chart>`:""}
          ${zr("portfolio","Portfolio",{positions:`Positions ${c.length||""}`,orders:`Open orders ${o.length||""}`,history:"History"},this.tab,R=>k(this,Xs,Hm).call(this,R))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>lw(c),orders:()=>d`<open-orders></open-orders>`,history:()=>y.status?.history?f(this,Io).show(()=>k(this,Xs,Ym).call(this)):d`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
          ${this.tab==="positions"&&!me?d`<public-positions></public-positions>`:""}
        </section>
      </div>
      ${me?d`<play-panel></play-panel>`:d`<money-panel></money-panel>`}
      ${e?.account?Kr(e.account,d`<rewards-panel></rewards-panel>`):""}
    </div>`}};Qi=new WeakMap,Rn=new WeakMap,Do=new WeakMap,Io=new WeakMap,Wo=new WeakMap,Zi=new WeakMap,Xs=new WeakSet,Lu=async function(e){let{data:s,next_cursor:n}=await Me(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return C(this,Rn,e?[...f(this,Rn),...s]:s),C(this,Do,n),this.requestUpdate(),!0},Hm=function(e){this.tab=e,e==="history"&&f(this,Io).start()},Ym=function(){return f(this,Rn).length?d`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${f(this,Rn).map(e=>d`<tr>
                <td>${cw(e)}<small>${Ys(e.time)}</small></td>
                <td>${Mt(e.amount,je).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${f(this,Do)?d`<p class="empty"><button @click=${()=>k(this,Xs,Lu).call(this,f(this,Do))}>Show more</button></p>`:""}`:d`<p class="empty">
        Nothing yet. Every trade, payout${me?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},T([D()],Ji.prototype,"tab",2),Ji=T([Z("portfolio-page")],Ji);function iw(t){let r=y.markets.get(t.market),e=r&&y.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let o=(e&&_d(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:o?Number(o):null}})}function lw(t){return t.length?d`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:o})=>{let l=n!==null&&o!==null?Mt(s*(o-n),je):void 0,c=y.markets.get(r),p=c&&y.fresh(c),m=p&&He(p),v=p&&!m&&Td(p,e),g=[m&&Ms(p),n!==null&&`bought at ${Hr(n)}`,o!==null&&v&&`now ${Hr(o)}`,o!==null&&!v&&p?.last_price&&!p.result&&`last traded at ${Hr(o)}`,p&&!m&&!v&&"nobody buys at the moment"];return d`<tr>
          <td>
            ${So(c,e,s)} ${$n(c)}<small>${g.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${je(s)}</td>
          <td>
            <b class="live">${o===null?"\u2013":je(s*o)}</b
            >${l&&d`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${m?"":d`<a class="button" href=${`/events/${c?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:d`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var aw={get deposit(){return me?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function cw({kind:t,side:r,outcome:e,shares:s,price:n,market:o,amount:l}){let c=o?y.markets.get(o):void 0;return t==="withdrawal"?me?"Taken back after a cancelled question":Number(l)>0?"Withdrawal came back":y.session?.address?`Withdrawal to ${Fs(y.session.address)}`:"Withdrawal":t==="redeem"?d`${uw(c,n,s,l)} ${$n(c)}`:t==="fill"&&e&&s&&n?d`${r==="buy"?"Bought":"Sold"} ${So(c,e,s)} at ${Nt(n)}
    ${$n(c)}`:d`${aw[t]??(Number(l)<0?"Paid":"Received")} ${$n(c)}`}function uw(t,r,e,s){let n=Fn(r);return!n||!e?r?`Paid out at ${Nt(r)} for ${fe(t,"yes")}`:"Paid out":Number(s)?d`Paid out ${So(t,n,s)}`:d`Lost ${So(t,n==="yes"?"no":"yes",e)}`}var dw=7,Ea=document.documentElement;Ye.theme&&(Ea.dataset.theme=Ye.theme);function pw(){Ea.dataset.theme=Ye.theme=qd()?"light":"dark",Ut()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",un);var An,Fm,qm,Bm,xa=class extends X{constructor(){super(...arguments);_(this,An)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",np),this.addEventListener("connect",()=>{me?Bs().then(({openDialog:e})=>e(),()=>{}):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",Ut),y.start()}render(){let[e="events"]=lc();Ri();let s=y.session?.scopes.includes("operator"),n=(o,l,c)=>d`<a href=${l} aria-current=${c?"page":_s}>${o}</a>`;return d` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${Kn.name}, all events">${Bd()}<span>${Kn.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${y.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":d`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
          ${ip()}
        </nav>
        ${k(this,An,Fm).call(this)} ${k(this,An,qm).call(this)}
        <button class="theme" aria-label="Change theme" @click=${pw}></button>
      </header>
      <main id="main" tabindex="-1">
        ${up()}${Uf()}<access-notice></access-notice><last-visit></last-visit>${k(this,An,Bm).call(this,e)}
      </main>
      ${Kd()}
      <connect-dialog></connect-dialog>
      <page-notices></page-notices>`}};An=new WeakSet,Fm=function(){let{state:e,heard:s}=y.stream;e==="live"?delete Ea.dataset.connection:Ea.dataset.connection=e;let o={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((Se()-s)/1e3)} s old`}[e];return d`<span class="connection" role="status">${o}</span>`},qm=function(){let{session:e,balances:s}=y;if(!e)return"";if(e.scopes.includes("operator"))return d`<button class="plain link" @click=${ka}>Log out</button>`;if(me&&!e.account)return Vf();if(!e.address)return d`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`;let n=me&&me.length<=dw?me:"Cash";return d`<a class="cash" href="/portfolio"
      >${s?d`${n} <b>${je(s.cash)}</b>`:Fs(e.address)}</a
    >`},Bm=function(e){let[,s]=lc();if(e==="events"&&s)return d`<event-page .slug=${s}></event-page>`;if(e==="series"&&s)return d`<event-page follows .slug=${s}></event-page>`;if(e==="leaderboard")return d`<leaderboard-page></leaderboard-page>`;if(e==="portfolio")return d`<portfolio-page></portfolio-page>`;if(e==="agents")return d`<agents-page></agents-page>`;if(e==="operator")return Bn("operator",()=>import("./operator-page-3ZUUOM4D.js"),()=>d`<operator-page></operator-page>`);if(e==="events")return d`<event-list></event-list>`;let n={...cu,...cp};return Object.hasOwn(n,e)?n[e]():(Zt("Not found"),d`<h1>There is no such page</h1>
      <p><button @click=${()=>Jr("/")}>All events</button></p>`)},xa=T([Z("quorumbook-page")],xa);export{xa as Page};

import"./chunk-J6C5PP2L.js";import{b as Et,e as Wt,f as Nt,j as Rt}from"./chunk-F3AQ2VOM.js";import{c as Dt}from"./chunk-TQGXGOCB.js";import{b as Mt,c as it}from"./chunk-QGQWOQQQ.js";import"./chunk-CJQW66B3.js";import{b as zt}from"./chunk-ZXIXQ5RK.js";import{b as _t,e as Ct}from"./chunk-JR4T4TDP.js";import"./chunk-FM3BBQ3H.js";import{a as Q,e as Pt,g as It,j as B,o as Ut,p as Z,s as Vt,x as lt}from"./chunk-OYH7UHWW.js";import{c as m}from"./chunk-FFCI6GBC.js";import{a as E,c as g}from"./chunk-BCCNDUYX.js";import"./chunk-FYDJ46K6.js";import{E as J,I as X,M as Tt,R as f,c as i,ca as xt,da as At,f as kt,h as x,i as St,l as rt,n as z,na as L,q as Y,t as q,x as F}from"./chunk-WL3FVDYW.js";import{a as c,b as h,c as w,d as at,e as b,g as l,h as e,i as P,l as vt,s as V}from"./chunk-54RABJQB.js";var ee=6e4,qt=11*6e4,se=15*6e4,Lt=new Map,ct=new Map,dt=new Set,A=()=>m.session?.address??"",$=()=>Lt.get(A()),Bt=()=>ct.get(A())??"",Ot=()=>{ct.delete(A())},S=(s=A())=>vt(P[`payments ${s}`]),N=()=>S().some(({wait:s})=>s!=="booking"),W=s=>s.replace(/^./,a=>a.toUpperCase()).replace(/\.?$/,".");function _(s,a,t){let o=S(s).filter(({authorization:n})=>n!==a.authorization);t?ct.set(s,t):o.push(a),P[`payments ${s}`]=JSON.stringify(o),Y()}var ut=({tappedAt:s,signedAt:a})=>s!==void 0&&(!St()||x()>s+ee&&x()<a+qt),Ht=s=>_(A(),{...s,tappedAt:x()});async function oe({authorization:s,signature:a,amount:t,signedAt:o}){let n=x()>o+qt,r=n&&await X("/v1/relays",{authorization:s,signature:a}).catch(()=>{});return!n||r&&r.state==="done"?e(l`${f(t)} is in your cash.`):Rt(f(t))}async function tt(){let s=A();for(let t of S(s))t.wait!=="booking"&&jt(s,t,!1);let a=await J("/v1/wallet");Lt.set(s,a);for(let t of S(s))t.entry===void 0||t.entry>a.booked_entry||(m.session?.account||(await m.loadSession()).account)&&_(s,t,await oe(t));return Y(),a}var mt=()=>document.querySelector("meta[name=vault]")?.content??m.status.vault.address;function ne({primaryType:s,message:a},t,o){let[n,r=""]=t.split(".");if(!(s===(o?"TransferWithAuthorization":"ReceiveWithAuthorization")&&a.to.toLowerCase()===(o??mt()).toLowerCase()&&a.value===String(BigInt(n+r.padEnd(6,"0")))))throw new Error(e("The server has prepared another payment than yours. Nothing was signed."))}async function ae(s,a,t){return s===B?(await(await It(import("./passkey-HZJ32M2P.js"))).unlock(a)).signData(t):(await Pt(s,a,m.status.vault.chain_id),s.request({method:"eth_signTypedData_v4",params:[a,JSON.stringify(t)]}))}async function et(s,a,t){let o=A();Ot();let n=await Ct(()=>X("/v1/relays/prepare",{amount:a,to:t}));ne(n.typed_data,a,t);let r=await ae(s,o,n.typed_data),{authorization:d}=n,u={authorization:d,signature:r,amount:a,to:t,signedAt:x(),wait:"waiting"};t&&(u.tappedAt=x()),_(o,u),jt(o,u,!0)}async function jt(s,a,t){if(!dt.has(a.authorization)){dt.add(a.authorization);for(let o=t;s===A()&&!await re(s,a,o);o=!1)await Et();dt.delete(a.authorization)}}async function re(s,a,t){let o=S(s).find(({authorization:v})=>v===a.authorization)??a;if(!t&&ut(o))return!1;let{authorization:n,signature:r,amount:d,to:u}=o,y=v=>(_(s,o,v),!0),p;try{p=await X("/v1/relays",{authorization:n,signature:r})}catch(v){return t&&v instanceof F&&v.status==="rejected"?y(W(v.message)):x()>o.signedAt+se?y(e(l`We can’t tell whether ${f(d)} was sent. Check what your wallet holds before you try again.`)):(_(s,{...o,wait:"unreachable"}),!1)}return p.state==="failed"?y(`${W(z(p.code,p.message))} ${e("Your money is still in your wallet.")}`):p.state!=="done"?(_(s,{...o,wait:p.state,tappedAt:void 0,refusal:p.message&&z(p.code,p.message)}),!1):(await tt().catch(()=>{}),u?y(e(l`${f(d)} was sent to ${L(u)}.`)):(_(s,{...o,wait:"booking",entry:p.entry}),!0))}var Gt=3,pt=s=>!!P[`words saved ${s}`],I,Kt,Ft,R,st,ot,C=class extends q{constructor(){super(...arguments);w(this,I);this.owner="";this.words=[];this.asked=[];this.trouble="";w(this,R,()=>this.querySelector("dialog").close());w(this,st,()=>{let t=this.words.length/Gt;this.trouble="",this.asked=Array.from({length:Gt},(o,n)=>Math.floor((n+Math.random())*t))});w(this,ot,t=>{t.preventDefault();let o=[...this.querySelectorAll("input")].map(({value:r})=>r.trim().toLowerCase()),n=this.asked.find((r,d)=>o[d]!==this.words[r]);if(n!==void 0)return void(this.trouble=e(l`Word ${n+1} is not right. Look at the words again.`));P[`words saved ${this.owner}`]="yes",h(this,R).call(this),Y()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(t){t.has("asked")&&this.querySelector("input")?.focus()}render(){return i`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">${e("Your recovery words")}</h2>
          <button class="close" aria-label=${e("Close")} @click=${h(this,R)}>✕</button>
        </div>
        ${this.asked.length?b(this,I,Ft).call(this):b(this,I,Kt).call(this)}
      </div>
    </dialog>`}};I=new WeakSet,Kt=function(){let t=Q(m.status.vault.chain_id);return i`<p>
        ${e("Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone.")}
        <b>${e("Whoever has them can take it.")}</b> ${e("We never ask for all of them.")}
      </p>
      <ol class="words" translate="no">
        ${this.words.map(o=>i`<li>${o}</li>`)}
      </ol>
      <small
        >${e(l`Also keep this: your cash is on ${t}, in the vault ${mt()}. Never send USDC there: it would be lost.`)}</small
      >
      <button class="main" @click=${pt(this.owner)?h(this,R):h(this,st)}>
        ${e("I have written them down")}
      </button>`},Ft=function(){return i`<form @submit=${h(this,ot)} @input=${()=>this.trouble=""}>
      <p>${e("Enter these words from your copy.")}</p>
      ${this.asked.map(t=>i`<label for="word-${t}"><b>${e(l`Word ${t+1}`)}</b></label>
            <input
              type="text"
              id="word-${t}"
              autocomplete="off"
              autocapitalize="none"
              autocorrect="off"
              spellcheck="false"
            />`)}
      <button class="main">${e("Confirm")}</button>
      <button type="button" @click=${()=>this.asked=[]}>${e("Show the words again")}</button>
      <p class="note" role="alert">${this.trouble}</p>
    </form>`},R=new WeakMap,st=new WeakMap,ot=new WeakMap,c([g()],C.prototype,"asked",2),c([g()],C.prototype,"trouble",2),C=c([E("words-dialog")],C);async function Jt(s){let{words:a}=await Dt(s);document.body.append(Object.assign(new C,{owner:s,words:a}))}var ht=3e3,ie=15e3,Xt=100,le="0xa9059cbb",nt=()=>m.session.address,ft=()=>Q(m.status.vault.chain_id),wt=()=>Z()===B?e("Confirm with your passkey"):e("Confirm in your wallet"),yt=()=>f(Math.floor(Number($()?.usdc??0)*100+1e-6)/100);function Qt(){let s=$();return s&&!s.relay?e("The exchange cannot pay for gas at the moment. Your money is safe in your wallet."):s?.relay?.obstacle?W(z("relayer_unavailable",s.relay.obstacle)):""}var D=class extends q{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(t,o){this.works=t,this.trouble="",await o().catch(n=>this.trouble=n instanceof F?W(lt(n)):lt(n)),this.works="",N()&&this.closest(".money")?.scrollIntoView()}button(t,o,n){let r=this.works||(N()?e("A payment is on its way"):$()?o:e("Reading your wallet\u2026"));return i`<button class="main" ?disabled=${!!(r||Qt())} @click=${n}>${r||t}</button>
      <p role="alert">${this.trouble||(N()?"":Qt())}</p>`}};c([g()],D.prototype,"works",2),c([g()],D.prototype,"trouble",2);var T,bt,Zt,j,te,O=class extends D{constructor(){super(...arguments);w(this,T);w(this,j,()=>this.attempt(wt(),()=>Jt(nt())))}connectedCallback(){super.connectedCallback(),b(this,T,bt).call(this)}render(){if(!m.status.vault.relays)return i`<p>
        ${e("This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app.")}
      </p>`;if(!pt(nt()))return i`<h2>${e("First, save your recovery words")}</h2>
        <p>${e("Nobody can reset a passkey. If you lose it, only these twelve words get your money back.")}</p>
        <button class="main" ?disabled=${!!this.works} @click=${h(this,j)}>
          ${this.works||e("Show my recovery words")}
        </button>
        <p role="alert">${this.trouble}</p>`;let{usdc:t="0",relay:o}=$()??{},n=Number(o?.minimum??0),r=Number(t)?Number(t)<n?e("Less than the minimum"):"":e("Waiting for USDC to arrive"),d=Ut().find(Vt),u=_t(this.access??""),y=o&&!o.obstacle&&this.access!==void 0&&!u;return i`${y?b(this,T,Zt).call(this):""}
      <p>
        ${V(l`Your wallet holds ${i`<b>${$()?yt():"\u2026"}</b>`}.`)}
        ${n?e(l`The minimum is ${f(n)}.`):""}
      </p>
      ${this.button(e(l`Deposit ${yt()}`),u?e("You can\u2019t deposit"):r,()=>this.attempt(wt(),()=>et(B,t)))}
      <small>
        <button class="plain link" @click=${h(this,j)}>${e("Show my recovery words")}</button>
        ${d?i` · <button class="plain link" @click=${()=>b(this,T,te).call(this,d)}>${e(l`Get ${Xt} test USDC`)}</button>`:""}
      </small>`}};T=new WeakSet,bt=async function(){this.access=(await J("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>b(this,T,bt).call(this),ht)},Zt=function(){let t=Mt(nt());return i`<p>
        ${V(l`Send ${i`<b>${e(l`USDC on ${ft()}`)}</b>`} to your address. Nothing else counts here, and you need no ETH.`)}
      </p>
      <wallet-address address=${t}></wallet-address>`},j=new WeakMap,te=function(t){let o=[nt().slice(2),(Xt*1e6).toString(16)].map(r=>r.padStart(64,"0")),n={to:m.status.vault.usdc,data:le+o.join("")};return this.attempt(e("Getting test USDC\u2026"),async()=>{await t.request({method:"eth_requestAccounts"}),await t.request({method:"eth_sendTransaction",params:[n]})})},c([g()],O.prototype,"access",2),O=c([E("passkey-deposit")],O);var M=class extends D{constructor(){super(...arguments);this.to=""}render(){let{usdc:t="0",relay:o}=$()??{},[n,r]=[this.to.trim(),this.amount??(Number(t)?Tt(t):"")],[d,u,y]=[At(r)??0,Number(t),Number(o?.minimum??0)],p=[[!u,e("Your wallet is empty")],[!n,e("Enter an address")],[!it(n),e("This is no valid address")],[!d,e("Enter an amount")],[d>u,e("Your wallet holds less")],[d<y&&d<u,e("Less than the minimum")],[!Z(),e("Open the wallet first")]],v=k=>{k.preventDefault(),this.attempt(wt(),async()=>{await et(Z(),xt(d),n),[this.to,this.amount]=["",void 0]})},$t=({target:k})=>k.value;return i`<form @submit=${v}>
      <p>
        ${V(l`Your wallet holds ${i`<b>${$()?yt():"\u2026"}</b>`}. To send your cash, withdraw it first.`)}
      </p>
      <label for="recipient"><b>${e(l`Address on ${ft()}`)}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${k=>this.to=$t(k)}
      />
      ${it(n)?i`<small>${V(l`Check all of it: ${i`<code translate="no">${n}</code>`}`)}</small>`:""}
      <label for="usdc"><b>${e("Amount in USDC")}</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${r}
        ?disabled=${!!this.works}
        @input=${k=>this.amount=$t(k)}
      />
      <small>
        ${e(l`The address must accept USDC on ${ft()}. This cannot be undone.`)}
        ${y?e(l`The minimum is ${f(y)}, or all that your wallet holds.`):""}
      </small>
      ${this.button(e(l`Send ${f(d)} to ${L(n)}`),p.find(([k])=>k)?.[1])}
    </form>`}};c([g()],M.prototype,"to",2),c([g()],M.prototype,"amount",2),M=c([E("wallet-transfer")],M);function de(s){let{amount:a,to:t,wait:o}=s,n=[e("Signed"),e("The exchange sends it"),e("The network confirms")],r={waiting:e("This takes a few seconds. Keep this page open."),sent:e("This takes a few seconds."),unreachable:e("The exchange cannot send it at the moment. This page keeps trying. It is sent once at most."),booking:e("It arrives by itself. You can close this page.")}[o];return i`<div class="payment">
    <h2>
      ${t?e(l`Sending ${f(a)} to ${L(t)}`):e(l`Depositing ${f(a)}`)}
    </h2>
    ${Wt(t?n:[...n,Nt()],{waiting:1,unreachable:1,sent:2,booking:3}[o])}
    ${ut(s)?i`<p>
              ${e("The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed.")}
            </p>
            <button @click=${()=>Ht(s)}>${e("Send again")}</button>`:i`<small
            >${s.refusal?`${W(s.refusal)} ${e("It can still be sent until ten minutes after you signed.")}`:r}</small
          >`}
  </div>`}var U,G,K,gt,H=class extends q{constructor(){super(...arguments);w(this,K);w(this,U);w(this,G,0);this.isOld=!1}connectedCallback(){super.connectedCallback(),b(this,K,gt).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(h(this,U))}render(){return i`${S().map(de)}
      <p role="status"><b>${Bt()}</b></p>
      ${this.isOld?i`<small>${e("Your wallet cannot be read at the moment.")}</small>`:kt}`}};U=new WeakMap,G=new WeakMap,K=new WeakSet,gt=async function(){let t=document.querySelector("passkey-deposit, wallet-transfer"),o=zt()||!$()||S().length&&rt()>h(this,G)+ie,n=N()||!document.hidden&&o&&(S().length||t);n&&at(this,G,rt()),this.isOld=!!n&&await tt().then(()=>!1,()=>!0),clearTimeout(h(this,U)),this.isConnected&&at(this,U,setTimeout(()=>b(this,K,gt).call(this),n?ht:ht/10))},c([g()],H.prototype,"isOld",2),H=c([E("relay-progress")],H);export{O as PasskeyDeposit,H as RelayProgress,M as WalletTransfer,Ot as forgetNews,N as isPaying,et as pay,tt as readWallet,$ as walletView};

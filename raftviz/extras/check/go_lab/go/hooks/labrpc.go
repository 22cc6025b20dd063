// This file joins the lab's package labrpc, so that the driver receives the calls of a server.

package labrpc

// RaftvizEnd returns an end that passes each call to receive. The call returns after finish.
func RaftvizEnd(name string, receive func(method string, args []byte, finish func(bool, []byte))) *ClientEnd {
	end := &ClientEnd{endname: name, ch: make(chan reqMsg)}
	go func() {
		for request := range end.ch {
			replies := request.replyCh
			receive(request.svcMeth, request.args, func(ok bool, reply []byte) {
				replies <- replyMsg{ok: ok, reply: reply}
			})
		}
	}()
	return end
}

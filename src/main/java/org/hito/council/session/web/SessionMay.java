package org.hito.council.session.web;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.council.session.AddRemark;
import org.hito.council.session.AddToAgenda;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.ArrangeAgenda;
import org.hito.council.session.CancelSession;
import org.hito.council.session.CloseSession;
import org.hito.council.session.CountPoint;
import org.hito.council.session.InviteGuest;
import org.hito.council.session.KeepPapers;
import org.hito.council.session.LeaveOutPoint;
import org.hito.council.session.MoveSession;
import org.hito.council.session.ObjectToHand;
import org.hito.council.session.OpenPoint;
import org.hito.council.session.SendApologies;
import org.hito.council.session.Session;
import org.hito.council.session.SessionStanding;
import org.hito.council.session.ShowHands;
import org.hito.council.session.TakeAttendance;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** What the acting person may do at a session now, as the class of each act says. */
@Component
class SessionMay {

    private final TakeAttendance attendance;
    private final CancelSession cancel;
    private final AddToAgenda add;
    private final ArrangeAgenda arrange;
    private final KeepPapers papers;
    private final InviteGuest guests;
    private final SendApologies apologies;
    private final MoveSession move;
    private final AddRemark remark;
    private final CloseSession close;
    private final OpenPoint open;
    private final LeaveOutPoint leaveOut;
    private final ShowHands hands;
    private final CountPoint count;
    private final ObjectToHand object;

    SessionMay(
            TakeAttendance attendance,
            CancelSession cancel,
            AddToAgenda add,
            ArrangeAgenda arrange,
            KeepPapers papers,
            InviteGuest guests,
            SendApologies apologies,
            MoveSession move,
            AddRemark remark,
            CloseSession close,
            OpenPoint open,
            LeaveOutPoint leaveOut,
            ShowHands hands,
            CountPoint count,
            ObjectToHand object) {
        this.attendance = attendance;
        this.cancel = cancel;
        this.add = add;
        this.arrange = arrange;
        this.papers = papers;
        this.guests = guests;
        this.apologies = apologies;
        this.move = move;
        this.remark = remark;
        this.close = close;
        this.open = open;
        this.leaveOut = leaveOut;
        this.hands = hands;
        this.count = count;
        this.object = object;
    }

    List<String> of(Session session, SessionStanding standing) {
        return named(
                given("attendance", attendance.permission(session, standing)),
                given("cancel", cancel.permission(session, standing)),
                given("add", add.permission(session, standing)),
                given("arrange", arrange.permission(session, standing)),
                given("move", move.permission(session, standing)),
                given("remark", remark.permission(session, standing)),
                given("close", close.permission(session, standing)),
                given("apologies", apologies.permission(session, standing)));
    }

    List<String> at(Session session, AgendaPoint point, SessionStanding standing) {
        return named(
                given("open", open.permission(session, point, standing)),
                given("leave-out", leaveOut.permission(session, point, standing)),
                given("hands", hands.permission(session, point, standing)),
                given("count", count.permission(session, point, standing)),
                given("object", object.permission(session, point, standing)),
                given("paper", papers.permission(session, point, standing)),
                given("guest", guests.permission(session, point, standing)));
    }

    private static @Nullable String given(String act, Permission permission) {
        return permission.isGranted() ? act : null;
    }

    private static List<String> named(@Nullable String... acts) {
        return Stream.of(acts).filter(Objects::nonNull).toList();
    }
}

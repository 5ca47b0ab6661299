package org.hito.council.session;

import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Paper;
import org.hito.council.round.AgendaItems;
import org.hito.council.round.RoundAccess;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.core.io.InputStreamSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Chair or secretary add files to a point that was not taken up yet, and take them away; whoever sees the session reads them. */
@Component
public class KeepPapers {

    private final SessionAccess access;
    private final SessionTrail trail;
    private final AgendaPapers papers;
    private final AgendaItems items;
    private final RoundAccess rounds;

    KeepPapers(SessionAccess access, SessionTrail trail, AgendaPapers papers, AgendaItems items, RoundAccess rounds) {
        this.access = access;
        this.trail = trail;
        this.papers = papers;
        this.items = items;
        this.rounds = rounds;
    }

    public Permission permission(Session session, AgendaPoint point, SessionStanding standing) {
        return standing.running(session, Set.of(SessionStatus.CONVENED, SessionStatus.OPEN))
                .unless(
                        point.status() != AgendaStatus.WAITING,
                        () -> new StateMoved("problem.point-is." + point.status()));
    }

    @Transactional
    public void add(UUID id, int number, String fileName, InputStreamSource content) {
        Session session = access.lock(id);
        AgendaPoint point = session.point(number);
        permission(session, point, access.standing(session)).require();
        AgendaPaper paper = papers.add(point.item(), fileName, content);
        items.addPaper(point.item(), new Paper(paper.name(), href(id, paper), paper.sha256()));
        trail.paper(session, point, paper, "council.paper-added");
    }

    @Transactional
    public void remove(UUID id, UUID paperId) {
        Session session = access.lock(id);
        AgendaPaper paper = of(session, paperId);
        AgendaPoint point = point(session, paper);
        permission(session, point, access.standing(session)).require();
        papers.remove(paper);
        items.removePaper(point.item(), href(id, paper));
        trail.paper(session, point, paper, "council.paper-removed");
    }

    /** A file of a session that the acting person sees, unless a conflict of interest closes it. */
    public AgendaPaper readable(Session session, UUID paperId) {
        AgendaPaper paper = of(session, paperId);
        rounds.papersMustBeOpen(paper.item());
        return paper;
    }

    private AgendaPaper of(Session session, UUID id) {
        return papers.find(id)
                .filter(paper ->
                        session.agenda().stream().anyMatch(it -> it.item().equals(paper.item())))
                .orElseThrow(() -> new NotFound("problem.document-not-found"));
    }

    private static AgendaPoint point(Session session, AgendaPaper paper) {
        return session.agenda().stream()
                .filter(it -> it.item().equals(paper.item()))
                .findFirst()
                .orElseThrow();
    }

    private static String href(UUID session, AgendaPaper paper) {
        return "/sessions/" + session + "/papers/" + paper.id();
    }
}

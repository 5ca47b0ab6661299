package org.hito.dashboard.timeline;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.council.agenda.NextSessions;
import org.hito.council.agenda.NextSessions.Next;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.item.Item;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundList.Open;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.proposal.AgendaProposal;
import org.hito.council.session.proposal.ProposeForAgenda;
import org.hito.council.session.proposal.ProposeForAgenda.AgendaCandidates;
import org.hito.council.session.proposal.WithdrawProposal;
import org.hito.council.session.team.TeamAgendas;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.CurrentUser;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Lists, for each council of the current user's initiatives, the matters that its next session could decide and what the
 * other matters still lack.
 */
@Component
public class CouncilOutlook {

    /**
     * A matter that has been submitted to the council.
     *
     * @param path the page of its open round, or of its initiative if there is none
     * @param proposal the proposal to put it on the next agenda, or null
     * @param mayPropose whether the user may propose it now
     * @param mayWithdraw whether the user proposed it and may withdraw the proposal
     * @param inWriting whether a written vote is open; it ends if a session takes up the matter
     */
    public record Matter(
            Item item,
            UUID initiative,
            String initiativeName,
            String path,
            @Nullable AgendaProposal proposal,
            boolean mayPropose,
            boolean mayWithdraw,
            boolean inWriting) {}

    /**
     * @param next the next convened session, or null
     * @param seesSession whether the user may open that session
     * @param convenes whether the user may convene a session
     * @param agenda the matters on that session's agenda
     * @param waiting the matters that could be added to the agenda
     * @param coming the matters not yet submitted, the ready ones first
     */
    public record Council(
            UUID id,
            String name,
            @Nullable Next next,
            boolean seesSession,
            boolean convenes,
            List<Matter> agenda,
            List<Matter> waiting,
            List<UpcomingMatter> coming) {

        public List<UpcomingMatter> ready() {
            return coming.stream().filter(UpcomingMatter::ready).toList();
        }

        public List<UpcomingMatter> lacking() {
            return coming.stream().filter(it -> !it.ready()).toList();
        }
    }

    /** @param next the cursor of the next page of initiatives, sorted by name, or null */
    public record Part(List<Council> councils, @Nullable String next) {}

    private static final InitiativeList.Filter MINE = new InitiativeList.Filter(null, null, null, false, true);

    private final InitiativeList list;
    private final Team team;
    private final CurrentUser currentUser;
    private final Initiatives initiatives;
    private final Bodies bodies;
    private final NextSessions sessions;
    private final SessionAccess sessionAccess;
    private final RoundList rounds;
    private final AgendaVoteTransfers voteTransfers;
    private final ProposeForAgenda propose;
    private final UpcomingMatterFinder upcomingMatterFinder;
    private final Commands commands;
    private final TeamAgendas teamAgendas;

    CouncilOutlook(
            InitiativeList list,
            Team team,
            CurrentUser currentUser,
            Initiatives initiatives,
            Bodies bodies,
            NextSessions sessions,
            SessionAccess sessionAccess,
            RoundList rounds,
            AgendaVoteTransfers voteTransfers,
            ProposeForAgenda propose,
            UpcomingMatterFinder upcomingMatterFinder,
            Commands commands,
            TeamAgendas teamAgendas) {
        this.list = list;
        this.team = team;
        this.currentUser = currentUser;
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.sessions = sessions;
        this.sessionAccess = sessionAccess;
        this.rounds = rounds;
        this.voteTransfers = voteTransfers;
        this.propose = propose;
        this.upcomingMatterFinder = upcomingMatterFinder;
        this.commands = commands;
        this.teamAgendas = teamAgendas;
    }

    /** Sorted by the date of the next session. Councils without a session come last. */
    @Transactional(readOnly = true)
    public List<Council> mine() {
        return of(team.membershipsOf(currentUser.person()).stream()
                .map(Team.Member::initiative)
                .distinct()
                .toList());
    }

    /**
     * The same for one page of the user's initiatives, sorted by name, for users who have many.
     *
     * @param after the cursor from the previous page, or null
     */
    @Transactional(readOnly = true)
    public Part page(@Nullable String after, int limit) {
        PageOf<InitiativeList.Row> page = list.page(MINE, after, limit);
        return new Part(of(page.items().stream().map(InitiativeList.Row::id).toList()), page.next());
    }

    private List<Council> of(List<UUID> ids) {
        Map<UUID, List<Initiative>> before = initiatives.all(ids).stream()
                .filter(it -> it.body() != null && it.status().isActive())
                .collect(groupingBy(it -> Objects.requireNonNull(it.body())));
        Map<UUID, Next> next = sessions.of(before.keySet());
        Map<UUID, List<UpcomingMatter>> coming = upcomingMatterFinder.of(
                before.values().stream().flatMap(List::stream).toList());
        return before.entrySet().stream()
                .map(it -> council(
                        bodies.get(it.getKey()),
                        next.get(it.getKey()),
                        it.getValue().stream().collect(toMap(Initiative::id, Initiative::name)),
                        coming.getOrDefault(it.getKey(), List.of())))
                .sorted(Comparator.comparing(CouncilOutlook::nextSessionTime).thenComparing(Council::name))
                .toList();
    }

    private static Instant nextSessionTime(Council council) {
        return council.next() == null ? Instant.MAX : council.next().planned();
    }

    private Council council(Body body, @Nullable Next next, Map<UUID, String> names, List<UpcomingMatter> coming) {
        AgendaCandidates agendaCandidates = propose.candidates(body.id(), names.keySet());
        Map<UUID, UUID> open = rounds.openIn(names.keySet()).stream().collect(toMap(Open::item, Open::id));
        return new Council(
                body.id(),
                body.name(),
                next,
                next != null && (sessionAccess.sees(next.id()) || teamAgendas.hasOwnItems(next.id())),
                sessionAccess.convenes(body),
                next == null ? List.of() : matters(voteTransfers.all(next.items()), names, open, agendaCandidates),
                matters(agendaCandidates.waiting(), names, open, agendaCandidates),
                coming.stream()
                        .sorted(Comparator.comparing((UpcomingMatter it) -> !it.ready())
                                .thenComparing(it -> it.lacks().size())
                                .thenComparing(UpcomingMatter::initiativeName))
                        .toList());
    }

    private List<Matter> matters(
            List<Item> items, Map<UUID, String> names, Map<UUID, UUID> open, AgendaCandidates agendaCandidates) {
        List<Matter> matters = new ArrayList<>();
        for (Item item : items) {
            UUID initiative = item.initiative();
            String name = initiative == null ? null : names.get(initiative);
            if (initiative != null && name != null) {
                boolean voting = open.containsKey(item.id());
                matters.add(new Matter(
                        item,
                        initiative,
                        name,
                        voting ? "/rounds/" + open.get(item.id()) : "/initiatives/" + initiative,
                        agendaCandidates.proposed().get(item.id()),
                        commands.permits(
                                ProposeForAgenda.class, new ProposeForAgenda.Candidate(item, agendaCandidates)),
                        commands.permits(
                                WithdrawProposal.class,
                                new WithdrawProposal.Proposed(
                                        item, agendaCandidates.proposed().get(item.id()))),
                        voting));
            }
        }
        return matters;
    }
}

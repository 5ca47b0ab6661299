package org.hito.council.session.proposal;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.round.insession.AgendaVoteTransfers.Titled;
import org.hito.form.FormOption;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Offers a body's pending matters as form options for an agenda. */
@Component
public class WaitingMatters {

    /** Hito's own limit: more than any session takes up. */
    private static final int OFFERED = 100;

    private final AgendaVoteTransfers voteTransfers;
    private final AgendaProposals agendaProposals;
    private final MessageSource texts;

    WaitingMatters(AgendaVoteTransfers voteTransfers, AgendaProposals agendaProposals, MessageSource texts) {
        this.voteTransfers = voteTransfers;
        this.agendaProposals = agendaProposals;
        this.texts = texts;
    }

    /** Oldest first. */
    public List<Titled> of(UUID body) {
        return voteTransfers.titles(body);
    }

    /** Each option names who proposed the matter for the agenda, if anyone did, and warns if it would stop a vote. */
    public List<FormOption> options(List<Titled> waiting) {
        Map<UUID, AgendaProposal> proposed =
                agendaProposals.of(waiting.stream().map(Titled::id).toList());
        return waiting.stream()
                .map(it -> new FormOption(it.id().toString(), label(it, proposed)))
                .toList();
    }

    private String label(Titled item, Map<UUID, AgendaProposal> proposed) {
        AgendaProposal agendaProposal = proposed.get(item.id());
        String title = agendaProposal == null
                ? item.title()
                : text("council.agenda.proposed-item", item.title(), agendaProposal.name());
        return item.running() ? title + " — " + warning(item) : title;
    }

    /** Says for each matter in a written vote, by id, what putting it on an agenda does to the ballots. */
    public Map<UUID, String> warnings(UUID body) {
        return of(body).stream().filter(Titled::running).collect(Collectors.toMap(Titled::id, this::warning));
    }

    private String warning(Titled item) {
        return text(item.secret() ? "council.agenda.stops-vote.secret" : "council.agenda.stops-vote");
    }

    /** Limits the field to the oldest matters, and says how many are pending. */
    public PreparedForm oldestOnly(PreparedForm form, String field) {
        int waiting = form.schema().field(field).map(it -> it.options().size()).orElse(0);
        return waiting <= OFFERED
                ? form
                : form.offeringFirst(field, OFFERED, text("council.session.more-waiting", OFFERED, waiting));
    }

    private String text(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

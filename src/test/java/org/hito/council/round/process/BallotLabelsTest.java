package org.hito.council.round.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.council.item.AllowedVotes;
import org.hito.council.round.ballot.AdoptedConditions;
import org.hito.council.round.ballot.BallotSteps;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.Vote;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.platform.CommunityCalendar;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.StaticMessageSource;

/** Tests the label of each option on a ballot. */
class BallotLabelsTest {

    private static final String FILE = "/forms/council/vote-on-milestone.form";
    private static final UUID REPORT = UUID.randomUUID();
    private static final UUID MINUTES = UUID.randomUUID();

    private final VoteOnMilestoneHandler votes = new VoteOnMilestoneHandler(
            mock(CastBallot.class),
            MINUTES::equals,
            List.of(item ->
                    item.equals(REPORT) ? Map.of(Vote.REJECT, "Rechazar: la iniciativa inicia su cierre") : Map.of()),
            mock(CommunityCalendar.class),
            new StaticMessageSource(),
            mock(BallotSteps.class),
            mock(AdoptedConditions.class));

    @Test
    void voteOptionLabelsStateTheirConsequenceAndKeepTheirValue() throws IOException {
        assertThat(options(REPORT))
                .hasSize(Vote.values().length)
                .contains(new FormOption("REJECT", "Rechazar: la iniciativa inicia su cierre"))
                .contains(new FormOption("APPROVE", "Aprobar"));
        assertThat(options(UUID.randomUUID())).contains(new FormOption("REJECT", "Rechazar"));
        assertThat(options(MINUTES)).hasSize(AllowedVotes.PLAIN.size());
    }

    private List<FormOption> options(UUID item) throws IOException {
        try (InputStream form = Objects.requireNonNull(getClass().getResourceAsStream(FILE))) {
            FormSchema ballot = FormSchema.read(FILE, new String(form.readAllBytes(), StandardCharsets.UTF_8));
            return votes.offered(ballot, item, "vote")
                    .field("vote")
                    .orElseThrow()
                    .options();
        }
    }
}

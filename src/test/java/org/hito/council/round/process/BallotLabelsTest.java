package org.hito.council.round.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.RoundTable;
import org.hito.council.rule.Vote;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.StaticMessageSource;

/** Tests the label of each option on a ballot. */
class BallotLabelsTest {

    private static final String FILE = "/forms/council/vote-on-milestone.form";

    @Test
    void voteOptionLabelsStateTheirConsequenceAndKeepTheirValue() throws IOException {
        MatterHandler report = spy(MatterHandler.class);
        when(report.voteLabels()).thenReturn(Map.of(Vote.REJECT, "Rechazar: la iniciativa inicia su cierre"));
        MatterHandler minutes = spy(MatterHandler.class);
        when(minutes.votes()).thenReturn(Set.of(Vote.APPROVE, Vote.RETURN, Vote.ABSTAIN));

        assertThat(options(report))
                .hasSize(Vote.values().length)
                .contains(new FormOption("REJECT", "Rechazar: la iniciativa inicia su cierre"))
                .contains(new FormOption("APPROVE", "Aprobar"));
        assertThat(options(() -> MatterType.MOTION)).contains(new FormOption("REJECT", "Rechazar"));
        assertThat(options(minutes)).hasSize(3);
    }

    private List<FormOption> options(MatterHandler matter) throws IOException {
        UUID item = UUID.randomUUID();
        RoundTable rounds = mock(RoundTable.class, it -> Optional.of(mock(Item.class)));
        VoteOnMilestoneHandler votes = new VoteOnMilestoneHandler(
                mock(),
                mock(),
                new StaticMessageSource(),
                mock(),
                mock(),
                rounds,
                mock(MatterHandlers.class, it -> matter),
                mock());
        try (InputStream form = Objects.requireNonNull(getClass().getResourceAsStream(FILE))) {
            FormSchema ballot = FormSchema.read(FILE, new String(form.readAllBytes(), StandardCharsets.UTF_8));
            return votes.offered(ballot, item, "vote")
                    .field("vote")
                    .orElseThrow()
                    .options();
        }
    }
}

package org.hito.firms.network;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A firm leaves a network. What it did there stays. */
@Component
public class LeaveNetwork extends StartForms.About<FirmNetwork> {

    private static final String FORM = "leave-network";

    /** Letters of what a network did that a refusal repeats. */
    private static final int LONGEST = 80;

    private final FirmNetworkTable table;
    private final FirmNetworks networks;
    private final NetworkTrail trail;
    private final CommunityCalendar calendar;
    private final JsonMapper json;

    LeaveNetwork(
            StartForms forms,
            FirmNetworkTable table,
            FirmNetworks networks,
            NetworkTrail trail,
            CommunityCalendar calendar,
            JsonMapper json) {
        super(forms);
        this.table = table;
        this.networks = networks;
        this.trail = trail;
        this.calendar = calendar;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param network that it leaves */
    @Override
    public FormPrefill prefill(@Nullable UUID network) {
        if (network == null) {
            throw new NotFound(FirmNetworks.UNKNOWN);
        }
        List<FirmNetwork.Member> members = networks.recorded(network).current();
        if (members.isEmpty()) {
            throw new StateMoved("problem.nobody-in-network");
        }
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        return new FormPrefill(
                data, Map.of("firms", members.stream().map(FirmNetworks::option).toList()));
    }

    @Override
    @Transactional
    public FirmNetwork submitted(UUID id, ObjectNode sent) {
        FirmNetwork network = table.lock(id).orElseThrow(() -> new NotFound(FirmNetworks.UNKNOWN));
        LeaveNetworkForm form = forms.accept(
                        handed(id), sent, null, LeaveNetworkForm.class, answers -> tooEarly(network, answers))
                .form();
        FirmNetwork.Member member =
                member(network, form.firm().toString()).findFirst().orElseThrow();
        table.leave(id, form.firm(), form.day(), form.grounds());
        trail.left(network, member.firm().name(), form.day().toString(), form.grounds());
        return networks.get(id);
    }

    private static Stream<FirmNetwork.Member> member(FirmNetwork network, String firm) {
        return network.current().stream().filter(it -> it.firm().id().toString().equals(firm));
    }

    private static List<FieldError> tooEarly(FirmNetwork network, Answers answers) {
        return answers.text("firm").stream()
                .flatMap(it -> member(network, it))
                .flatMap(it -> Stream.concat(
                                answers.notBefore("day", it.since()).stream(), stillThere(network, it, answers))
                        .limit(1))
                .toList();
    }

    /** Whoever came to a meeting had not left; the last thing it took part in is named. */
    private static Stream<FieldError> stillThere(FirmNetwork network, FirmNetwork.Member it, Answers answers) {
        return network.last(it.firm().id()).stream()
                .filter(event -> answers.day("day").filter(event.day()::isAfter).isPresent())
                .map(event -> new FieldError(
                        "day",
                        "min",
                        Map.of(
                                "kind",
                                event.meeting() ? "met" : "took-part",
                                "limit",
                                event.day().toString(),
                                "actual",
                                brief(event.words()))));
    }

    /** Enough to know which one it was. */
    private static String brief(String words) {
        String line = words.strip().lines().findFirst().orElse("").replaceAll("[.\\s]+$", "");
        return line.codePointCount(0, line.length()) <= LONGEST
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LONGEST)).stripTrailing() + "…";
    }
}

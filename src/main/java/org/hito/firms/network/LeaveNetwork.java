package org.hito.firms.network;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records that a firm has left a network of cooperating firms. Its earlier activity stays on record. */
@CommandRoute(
        name = "leave-network",
        summary = "Record that a firm has left a network",
        page = "/networks/{id}/leave",
        operation = "firmNetwork_leave",
        notice = "firm-network.left",
        may = "leave")
@CommandForm(title = "firm-network.leave")
public class LeaveNetwork implements FormCommand<FirmNetwork, None> {

    /** The maximum length of an activity's description when quoted in an error. */
    private static final int LONGEST = 80;

    private final FirmNetworkTable table;
    private final NetworkAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final TeamAccess team;

    LeaveNetwork(
            FirmNetworkTable table,
            NetworkAuditWriter auditLog,
            CommunityCalendar calendar,
            JsonMapper json,
            TeamAccess team) {
        this.table = table;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.json = json;
        this.team = team;
    }

    @Override
    public Permission permission(FirmNetwork network) {
        return team.permission(network.initiative());
    }

    @Override
    public FormPrefill prefill(FirmNetwork network) {
        List<FirmNetwork.Member> members = network.current();
        if (members.isEmpty()) {
            throw new StateConflict("problem.nobody-in-network");
        }
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        return new FormPrefill(
                data, Map.of("firms", members.stream().map(FirmNetworks::option).toList()));
    }

    @Override
    public None execute(FirmNetwork network, FormInput input) {
        LeaveNetworkForm form = input.validate(LeaveNetworkForm.class, answers -> tooEarly(network, answers));
        FirmNetwork.Member member =
                member(network, form.firm().toString()).findFirst().orElseThrow();
        table.leave(network.id(), form.firm(), form.day(), form.grounds());
        auditLog.left(network, member.firm().name(), form.day().toString(), form.grounds());
        return None.NONE;
    }

    private static Stream<FirmNetwork.Member> member(FirmNetwork network, String firm) {
        return network.current().stream().filter(it -> it.firm().id().toString().equals(firm));
    }

    private static List<FieldError> tooEarly(FirmNetwork network, Answers answers) {
        return answers.text("firm").stream()
                .flatMap(it -> member(network, it))
                .flatMap(it -> Stream.concat(
                                answers.notBefore("day", it.since()).stream(),
                                laterActivityErrors(network, it, answers))
                        .limit(1))
                .toList();
    }

    /** Rejects a leaving date before the firm's last meeting or activity. The error names that activity. */
    private static Stream<FieldError> laterActivityErrors(FirmNetwork network, FirmNetwork.Member it, Answers answers) {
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

    /** Shortens the description to its first line, enough to identify the activity. */
    private static String brief(String text) {
        String line = text.strip().lines().findFirst().orElse("").replaceAll("[.\\s]+$", "");
        return line.codePointCount(0, line.length()) <= LONGEST
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LONGEST)).stripTrailing() + "…";
    }
}

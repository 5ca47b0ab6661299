package org.hito.council.session.web;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.council.session.process.RecordAttendance;
import org.hito.platform.AfterRequest;
import org.hito.platform.Ids;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.EnumParser;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Records the attendance that is posted from a session's page. */
@Controller
@RequestMapping("/sessions/{id}")
class SessionAttendancePage {

    private static final String SEAT = "seat-";

    private final TakeAttendance attendance;
    private final Commands commands;
    private final MessageSource messages;

    SessionAttendancePage(TakeAttendance attendance, Commands commands, MessageSource messages) {
        this.attendance = attendance;
        this.commands = commands;
        this.messages = messages;
    }

    /** The page posts one field for each seat instead of the API's form. */
    @PostMapping("/attendance")
    String attendance(
            @PathVariable String id, @RequestParam MultiValueMap<String, String> params, RedirectAttributes flash) {
        UUID session = Ids.of(id);
        Redirect back = new Redirect("/sessions/" + session, Map.of());
        try {
            return commands.execute(commands.definition(RecordAttendance.class), Target.of(session), context -> {
                if (params.toSingleValueMap().entrySet().stream()
                        .anyMatch(it ->
                                it.getKey().startsWith(SEAT) && it.getValue().isEmpty())) {
                    throw StateConflict.harmless("problem.attendance-incomplete");
                }
                attendance.record(context.session(), modes(params));
                return back.notice("council.session.attendance.noted").send(flash);
            });
        } catch (StateConflict rejected) {
            AfterRequest.rememberRejection(rejected);
            return back.notice(
                            messages.getMessage(
                                    rejected.messageKey(), rejected.args(), LocaleContextHolder.getLocale()),
                            "bad")
                    .with("typedAttendance", modes(params))
                    .send(flash);
        }
    }

    private static Map<UUID, AttendanceChoice> modes(MultiValueMap<String, String> params) {
        Map<UUID, AttendanceChoice> modes = new LinkedHashMap<>();
        params.toSingleValueMap().forEach((name, value) -> {
            if (name.startsWith(SEAT) && !value.isEmpty()) {
                modes.put(Ids.of(name.substring(SEAT.length())), EnumParser.of(AttendanceChoice.values(), value));
            }
        });
        return modes;
    }
}

package org.hito.project.small;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ticks with which a small project's proposal answers the screening's questions about the initiative's remit. */
public enum ScopeConcern {
    INSTITUTIONAL_GAP("institutionalGap", "OWN_TASK", "FILLS_GAP"),
    OTHER_AGENDA("otherAgenda", "NO", "YES"),
    JOBS_AS_SUCH("purpose", "COMPETITIVENESS", "JOBS"),
    OPERATIVE_TASKS("operativeTasks", "PARTNERS", "DIRECTION"),
    DAY_TO_DAY("problem", "STRATEGIC", "DAY_TO_DAY"),
    SHORT_TERM("horizon", "MEDIUM_LONG", "SHORT_TERM"),
    DECIDES_FOR_FIRMS("decisions", "FIRMS", "DIRECTION");

    private final String question;
    private final String usual;
    private final String ticked;

    ScopeConcern(String question, String usual, String ticked) {
        this.question = question;
        this.usual = usual;
        this.ticked = ticked;
    }

    public static Map<String, String> answers(List<ScopeConcern> ticks) {
        return Stream.of(values())
                .collect(Collectors.toMap(it -> it.question, it -> ticks.contains(it) ? it.ticked : it.usual));
    }

    public static Stream<ScopeConcern> tickedIn(Map<String, String> answers) {
        return Stream.of(values()).filter(it -> it.ticked.equals(answers.get(it.question)));
    }
}

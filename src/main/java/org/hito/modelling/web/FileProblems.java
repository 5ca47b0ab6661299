package org.hito.modelling.web;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.modelling.web.ReleaseViews.ReleaseProblem;

/** The validation problems of one model file, numbered so that the markers on its diagram can refer to them. */
public record FileProblems(String file, List<Marker> markers) {

    /** @param text the problem's number */
    public record Marker(String element, String text, String marker, String path, String message) {}

    static List<FileProblems> of(List<ReleaseProblem> problems) {
        Map<String, List<Marker>> byFile = new LinkedHashMap<>();
        int number = 0;
        for (ReleaseProblem problem : problems.stream()
                .sorted(Comparator.comparing(ReleaseProblem::file))
                .toList()) {
            number++;
            byFile.computeIfAbsent(problem.file(), file -> new ArrayList<>())
                    .add(new Marker(
                            problem.element(),
                            String.valueOf(number),
                            "is-problem",
                            "#problem-" + number,
                            problem.message()));
        }
        return byFile.entrySet().stream()
                .map(it -> new FileProblems(it.getKey(), it.getValue()))
                .toList();
    }

    public boolean hasDiagram() {
        return file.endsWith(".bpmn")
                && markers.stream().anyMatch(it -> !it.element().isEmpty());
    }
}

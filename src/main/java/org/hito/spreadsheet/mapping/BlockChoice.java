package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.spreadsheet.table.Block;
import org.hito.spreadsheet.table.Sheet;

/** Asks the user which table to import if a sheet has several, one below the other. */
final class BlockChoice {

    private static final String ALL = "ALL";

    private final Map<String, Block> blocks = new LinkedHashMap<>();
    private final Question question;

    BlockChoice(List<Block> found, Sheet whole, Answers answers) {
        List<Question.Option> options = new ArrayList<>();
        for (Block block : found) {
            String title = ColumnGroup.shorten(block.title());
            String value =
                    title.isEmpty() || title.equals(ALL) || blocks.containsKey(title) ? "#" + block.row() : title;
            blocks.put(value, block);
            options.add(new Question.Option(
                    value, Message.of(title.isEmpty() ? "import.block.untitled" : "import.block", block.row(), title)));
        }
        if (!whole.stopsAtOtherTable()) {
            options.add(new Question.Option(ALL, Message.of("import.block.all")));
        }
        String answer = answers.values().getOrDefault(Answers.BLOCK, "");
        question = new Question(Answers.BLOCK, Message.of("import.question.block"), options, answer);
        if (!answer.isEmpty() && question.open()) {
            throw Answers.invalid(Answers.BLOCK, answer, options.stream().map(Question.Option::value));
        }
    }

    Question question() {
        return question;
    }

    Optional<Block> chosen() {
        return question.chosen().map(it -> blocks.get(it.value()));
    }
}

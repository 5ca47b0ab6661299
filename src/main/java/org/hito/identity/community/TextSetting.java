package org.hito.identity.community;

import java.util.List;
import java.util.function.UnaryOperator;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.InvisibleCharacters;

/** A community setting that is typed in rather than chosen from a list. */
record TextSetting(String name, Part part, Kind kind, String configured, UnaryOperator<String> reader)
        implements CommunitySetting {

    /** One line of text. */
    static String line(String typed, int shortest, int longest) {
        String line = typed.replaceAll("\\s+", " ");
        int length = line.codePointCount(0, line.length());
        if (length > longest) {
            throw new BadInput("form.error.maxLength", longest, length);
        }
        if (length < shortest || InvisibleCharacters.hasForbiddenInLine(line)) {
            throw new BadInput("problem.setting-text", shortest, longest);
        }
        return line;
    }

    @Override
    public List<SettingChoice> choices() {
        return List.of();
    }

    @Override
    public String read(String typed) {
        return reader.apply(typed);
    }
}

package io.pgbaton.monitor.api.http;

/// A status without what is another one each time it is asked for: when it was made, and how long ago each node
/// spoke. Two that are equal say the same.
public final class StatusEssence {

    private static final String MADE = "\"asOf\":";
    private static final String AGE = "\"ageMillis\":";

    private StatusEssence() {}

    /// Of the JSON of one status or of many: writing it a second time would take as long as all the rest. Only a
    /// field's name can look like these two, since a text's quotation marks are escaped and no label has a capital.
    public static String of(String json) {
        return withoutValues(withoutValues(json, MADE), AGE);
    }

    private static String withoutValues(String json, String field) {
        StringBuilder rest = new StringBuilder(json.length());
        int from = 0;
        for (int at = json.indexOf(field); at >= 0; at = json.indexOf(field, from)) {
            rest.append(json.substring(from, at));
            from = at + field.length();
            while (json.charAt(from) != ',' && json.charAt(from) != '}') {
                from++;
            }
        }
        return rest.append(json.substring(from)).toString();
    }
}

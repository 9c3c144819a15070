package io.pgbaton.monitor.api;

/// Strips the fields that change on every request (the timestamp and the heartbeat ages) from status JSON, so that
/// two statuses can be compared.
public final class StableStatus {

    private static final String AS_OF_FIELD = "\"asOf\":";
    private static final String AGE_FIELD = "\"ageMillis\":";

    private StableStatus() {}

    /// Strips the JSON of one or more statuses. It works on the text because serializing again would double the
    /// cost. Only field names can match, because quotes inside strings are escaped and label names are lower case.
    public static String of(String json) {
        return withoutValues(withoutValues(json, AS_OF_FIELD), AGE_FIELD);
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

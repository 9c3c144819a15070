package io.pgbaton.fleet.client;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.pgbaton.fleet.FleetException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/// A connection of the system's libpq, which most drivers other than JDBC use.
@SuppressWarnings("restricted") // native calls are the purpose of this class
public final class LibpqSession implements SqlSession {

    private static final int CONNECTION_OK = 0;
    private static final int PGRES_COMMAND_OK = 1;
    private static final int PG_DIAG_SQLSTATE = 'C';

    private static final SymbolLookup LIBRARY = SymbolLookup.libraryLookup("libpq.so.5", Arena.global());
    private static final MethodHandle CONNECT = handle("PQconnectdb", FunctionDescriptor.of(ADDRESS, ADDRESS));
    private static final MethodHandle STATUS = handle("PQstatus", FunctionDescriptor.of(JAVA_INT, ADDRESS));
    private static final MethodHandle MESSAGE = handle("PQerrorMessage", FunctionDescriptor.of(ADDRESS, ADDRESS));
    private static final MethodHandle EXEC = handle("PQexec", FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS));
    private static final MethodHandle RESULT = handle("PQresultStatus", FunctionDescriptor.of(JAVA_INT, ADDRESS));
    private static final MethodHandle FIELD =
            handle("PQresultErrorField", FunctionDescriptor.of(ADDRESS, ADDRESS, JAVA_INT));
    private static final MethodHandle CLEAR = handle("PQclear", FunctionDescriptor.ofVoid(ADDRESS));
    private static final MethodHandle FINISH = handle("PQfinish", FunctionDescriptor.ofVoid(ADDRESS));

    private final String conninfo;
    private MemorySegment connection = MemorySegment.NULL;

    public LibpqSession(String conninfo) {
        this.conninfo = conninfo;
    }

    @Override
    public void execute(String sql) throws SQLException {
        try (Arena arena = Arena.ofConfined()) {
            if (connection.address() == 0) {
                connection = (MemorySegment) call(CONNECT, arena.allocateFrom(conninfo));
            }
            if ((int) call(STATUS, connection) != CONNECTION_OK) {
                throw new SQLException(text(call(MESSAGE, connection)));
            }
            Object result = call(EXEC, connection, arena.allocateFrom(sql));
            try {
                if ((int) call(RESULT, result) != PGRES_COMMAND_OK) {
                    throw new SQLException(
                            text(call(MESSAGE, connection)), text(call(FIELD, result, PG_DIAG_SQLSTATE)));
                }
            } finally {
                call(CLEAR, result);
            }
        }
    }

    @Override
    public void disconnect() {
        call(FINISH, connection);
        connection = MemorySegment.NULL;
    }

    private static @Nullable String text(Object pointer) {
        MemorySegment start = (MemorySegment) pointer;
        return start.address() == 0 ? null : start.reinterpret(Long.MAX_VALUE).getString(0);
    }

    private static Object call(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new FleetException("Failed to call libpq: " + e, e);
        }
    }

    private static MethodHandle handle(String name, FunctionDescriptor signature) {
        return Linker.nativeLinker().downcallHandle(LIBRARY.findOrThrow(name), signature);
    }
}
